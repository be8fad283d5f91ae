package org.milena.client;

import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.AWAIT_RELEASE;
import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.BACKOFF;
import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.ERROR;
import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.FIRST_OFFSET;
import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.GROUP;
import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.LAST_OFFSET;
import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.MEMBER;
import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.MESSAGE;
import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.PARTITION;
import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.PRODUCER_EPOCH;
import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.PRODUCER_ID;
import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.RANGES;
import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.REQUEST;
import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.REQUEST_V1;
import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.TOPIC_ID;
import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.TRANSACTIONAL_ID;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.protocol.PrivateApiKey;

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
    private Struct chained;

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

    private BrokerConnection.Call<Struct> call(BrokerConnection broker, ProducerIdentity identity) throws ClientException {
        if (!broker.serves(PrivateApiKey.TXN_SHARE_ACKNOWLEDGE)) {
            throw ClientException.of(broker.endpoint() + " cannot acknowledge records in a transaction", Errors.UNSUPPORTED_VERSION);
        }
        locks.forEach(lock -> lock.sentToTransaction(identity.id()));
        return broker.call(PrivateApiKey.TXN_SHARE_ACKNOWLEDGE, request(identity), struct -> struct);
    }

    private Struct attempt(Deadline deadline) throws ClientException {
        Struct received = chained;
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
        Struct response = attempt(deadline);
        Errors error = Errors.forCode(response.getShort(ERROR.name));
        if (error != Errors.NONE) {
            String message = response.getString(MESSAGE.name);
            throw ClientException.of("The acknowledgement of " + locks.get(0) + " in share group " + holder.groupId() + " was refused with " + error
                    + ": " + (message == null ? error.message() : message), error,
                    Needs.toRead(partition.topic()).inGroup(holder.groupId()).inTransaction(owner.transactionalId()));
        }
    }

    private Struct request(ProducerIdentity identity) {
        Struct request = awaitsRelease ? new Struct(REQUEST_V1).set(AWAIT_RELEASE.name, true) : new Struct(REQUEST);
        request.set(TRANSACTIONAL_ID.name, owner.transactionalId()).set(PRODUCER_ID.name, identity.id())
                .set(PRODUCER_EPOCH.name, identity.epoch()).set(GROUP.name, holder.groupId()).set(MEMBER.name, holder.memberId())
                .set(TOPIC_ID.name, partition.topicId()).set(PARTITION.name, partition.partition()).set(BACKOFF.name, backoffMs);
        List<Struct> ranges = new ArrayList<>();
        Struct last = null;
        for (RecordLock lock : locks) {
            if (last == null || last.getLong(LAST_OFFSET.name) + 1 != lock.firstOffset()) {
                last = request.instance(RANGES.name).set(FIRST_OFFSET.name, lock.firstOffset());
                ranges.add(last);
            }
            last.set(LAST_OFFSET.name, lock.lastOffset());
        }
        return request.set(RANGES.name, ranges.toArray());
    }
}
