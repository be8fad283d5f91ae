package org.milena.client;

import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.milena.connector.RecordMetadata;

/** Appends one portion of a branch's deferred records, within its sender's {@code delivery.timeout.ms}. Used by one thread at a time. */
final class DeferredDelivery implements DeferredWrite {

    private final Branch branch;
    private final DeferredRecords.Portion portion;
    private Deadline deadline;
    private Delivery delivery;

    DeferredDelivery(Branch branch, DeferredRecords.Portion portion) {
        this.branch = branch;
        this.portion = portion;
    }

    /** Another client may have another principal and other limits. */
    @Override
    public boolean fitsRequestTo(Cluster client, int nodeId) throws ClientException {
        return client == portion.sender() && arranged().fitsRequestTo(nodeId);
    }

    private Delivery arranged() throws ClientException {
        if (deadline == null) {
            deadline = Deadline.after(portion.sender().config().deliveryTimeoutMs());
        }
        if (delivery == null) {
            try {
                delivery = new Delivery(portion.sender(), branch, deadline).arrange(portion.records());
            } catch (IllegalArgumentException e) {
                throw ClientException.of(e.getMessage(), Errors.INVALID_RECORD);
            }
        }
        return delivery;
    }

    @Override
    public void addTo(RequestChain chain) throws ClientException {
        delivery.addTo(chain);
    }

    @Override
    public void advance(ProducerIdentity expected) {
        delivery.advance(expected);
    }

    @Override
    public void send() throws ClientException {
        try {
            List<RecordMetadata> sent = arranged().complete();
            branch.onAppended(sent);
        } finally {
            branch.onThrottled(deadline);
        }
    }

    @Override
    public void onConfirmedByVote() {
        branch.onAppended(delivery.assumeAcknowledged());
    }
}
