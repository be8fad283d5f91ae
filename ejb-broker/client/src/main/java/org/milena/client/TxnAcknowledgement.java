package org.milena.client;

import java.util.List;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.TxnShareAcknowledgeRequestData;
import org.milena.protocol.message.TxnShareAcknowledgeRequestData.AcceptedRange;
import org.milena.protocol.message.TxnShareAcknowledgeResponseData;

/**
 * Accepts records of a share group as part of a transaction, which it may begin. The request goes to the broker that granted the locks.
 * It is not redirected to a new leader, which would not know them. When the transaction has ended, the caller releases each lock or reports it as
 * {@link RecordLock#committed}.
 */
final class TxnAcknowledgement implements DeferredWrite {

    private final Cluster cluster;
    private final BatchOwner owner;
    private final List<RecordLock> locks;
    private final RecordLock.Holder holder;
    private final TopicIdPartition partition;
    private final int backoffMs;
    private final boolean awaitsRelease;
    /** The response in a chain, until {@link #send} has taken it. */
    private TxnShareAcknowledgeResponseData chained;

    /** @param locks of one partition, in offset order */
    TxnAcknowledgement(Cluster cluster, BatchOwner owner, List<RecordLock> locks, int backoffMs) {
        this.cluster = cluster;
        this.owner = owner;
        this.locks = locks;
        this.holder = locks.get(0).holder();
        this.partition = locks.get(0).partition();
        this.backoffMs = backoffMs;
        this.awaitsRelease = holder.privateTypes();
    }

    /** What the broker must have when it votes. One offset stands for all, since the request is atomic. */
    BranchContents.Offset content() {
        return new BranchContents.Offset(holder.groupId(), partition.topicPartition(), locks.get(0).firstOffset());
    }

    @Override
    public boolean fitsRequestTo(Cluster client, int nodeId) {
        return client == cluster && holder.broker() == nodeId;
    }

    @Override
    public void addTo(RequestChain chain) throws ClientException {
        checkHeld();
        chain.add(call(chain.broker(), owner.identity(deadline())), response -> chained = response);
    }

    @Override
    public void send() throws ClientException {
        send(deadline());
    }

    private Deadline deadline() {
        return Deadline.after(cluster.config().deliveryTimeoutMs());
    }

    @Override
    public void onConfirmedByVote() {
        locks.forEach(lock -> lock.addedToTransaction(awaitsRelease));
    }

    /** @throws ClientException if the transaction may not contain the acknowledgement, and must be rolled back */
    void send(Deadline deadline) throws ClientException {
        ClientException failure = null;
        for (int attempt = 0; !deadline.over(); attempt++) {
            try {
                sendOnce(deadline);
                locks.forEach(lock -> lock.addedToTransaction(awaitsRelease));
                return;
            } catch (ClientException e) {
                failure = e.orBefore(failure);
                if (!e.retriable() || ShareSession.LEADER_GONE.contains(e.error())) {
                    throw e;
                }
                deadline.pause(cluster.config().backoff(attempt));
            }
        }
        throw ClientException.timedOut("The acknowledgement of " + locks.get(0) + " did not succeed", deadline, failure, false);
    }

    private void checkHeld() throws ClientException {
        for (RecordLock lock : locks) {
            if (!lock.isHeld()) {
                throw ClientException.of("Share group " + holder.groupId() + " has lost the lock on " + lock, Errors.INVALID_RECORD_STATE);
            }
        }
    }

    private BrokerConnection.Call<TxnShareAcknowledgeResponseData> call(BrokerConnection broker, ProducerIdentity identity) throws ClientException {
        if (!broker.serves(PrivateApiKey.TXN_SHARE_ACKNOWLEDGE)) {
            throw ClientException.of(broker.endpoint() + " cannot acknowledge records in a transaction", Errors.UNSUPPORTED_VERSION);
        }
        locks.forEach(lock -> lock.sentToTransaction(identity.id()));
        return broker.call(request(identity), awaitsRelease ? 1 : 0, TxnShareAcknowledgeResponseData.class);
    }

    private TxnShareAcknowledgeResponseData attempt(Deadline deadline) throws ClientException {
        TxnShareAcknowledgeResponseData received = chained;
        chained = null;
        if (received != null) {
            return received;
        }
        checkHeld();
        ProducerIdentity identity = owner.identity(deadline);
        BrokerConnection broker = cluster.node(holder.broker(), deadline);
        return broker.send(call(broker, identity)).await(deadline);
    }

    private void sendOnce(Deadline deadline) throws ClientException {
        TxnShareAcknowledgeResponseData response = attempt(deadline);
        Errors error = Errors.forCode(response.errorCode());
        if (error != Errors.NONE) {
            String message = response.errorMessage();
            throw ClientException.of("The acknowledgement of " + locks.get(0) + " in share group " + holder.groupId() + " was refused with " + error
                    + ": " + (message == null ? error.message() : message), error,
                    Needs.toRead(partition.topic()).inGroup(holder.groupId()).inTransaction(owner.transactionalId()));
        }
    }

    private TxnShareAcknowledgeRequestData request(ProducerIdentity identity) {
        TxnShareAcknowledgeRequestData request = new TxnShareAcknowledgeRequestData().setAwaitRelease(awaitsRelease)
                .setTransactionalId(owner.transactionalId()).setProducerId(identity.id())
                .setProducerEpoch(identity.epoch()).setGroupId(holder.groupId()).setMemberId(holder.memberId())
                .setTopicId(partition.topicId()).setPartition(partition.partition()).setBackoffMs(backoffMs);
        AcceptedRange last = null;
        for (RecordLock lock : locks) {
            if (last == null || last.lastOffset() + 1 != lock.firstOffset()) {
                last = new AcceptedRange().setFirstOffset(lock.firstOffset());
                request.ranges().add(last);
            }
            last.setLastOffset(lock.lastOffset());
        }
        return request;
    }
}
