package org.milena.client;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.milena.connector.OutboundRecord;
import org.milena.connector.RecordMetadata;

/**
 * A Kafka transaction, in transaction version 2 (KIP-890): partitions join with their first batch, and its end gives the epoch of the next one of its
 * transactional id. What is sent belongs to this transaction or fails: once it has ended, nothing can be sent in it (rules 19). Used by one thread
 * at a time, but another may roll it back during a send.
 *
 * <p>A send that fails dooms the transaction: {@link #commit} then rolls back. One that the broker could not be told to roll back is rolled back by
 * the broker, when {@code transaction.timeout.ms} is over or its transactional id begins another.
 */
public final class Transaction implements BatchOwner {

    private final Cluster cluster;
    private final TransactionalId id;
    private final int timeoutMs;
    private final boolean patient;
    private final DeferredRecords deferred = new DeferredRecords();
    private volatile ProducerIdentity identity;
    private volatile boolean ended;
    private volatile ClientException doom;
    /** Whether the broker may have ended it, and nobody heard. */
    private volatile boolean unanswered;

    /**
     * @param id        whose last transaction has ended
     * @param timeoutMs {@code transaction.timeout.ms}: how long it may last before the broker ends it
     */
    public Transaction(Cluster cluster, TransactionalId id, int timeoutMs) {
        this(cluster, id, timeoutMs, true);
    }

    /** @param patient whether a send is repeated until {@code delivery.timeout.ms} is over; else the caller begins anew when he likes */
    public Transaction(Cluster cluster, TransactionalId id, int timeoutMs, boolean patient) {
        this.cluster = cluster;
        this.id = id;
        this.timeoutMs = timeoutMs;
        this.patient = patient;
    }

    /**
     * Sends within the transaction, which begins with it.
     *
     * @throws ClientException the transaction can only be rolled back now
     */
    public List<RecordMetadata> send(List<OutboundRecord> records) throws ClientException {
        checkUsable();
        try {
            append(deferred.takeBefore(records));
            List<RecordMetadata> sent = new Delivery(cluster, this, sending()).deliver(records);
            checkOpen(); // else it was acknowledged, and is lost with the transaction
            return sent;
        } catch (ClientException e) {
            doom = e;
            throw e;
        }
    }

    /**
     * Keeps copies of the records, and appends them at the commit.
     *
     * @throws ClientException the transaction can only be rolled back now
     */
    public void sendOnCommit(List<OutboundRecord> records) throws ClientException {
        checkUsable();
        try {
            deferred.addCopies(cluster, records);
        } catch (ClientException e) {
            doom = e;
            throw e;
        }
    }

    private void append(List<DeferredRecords.Portion> portions) throws ClientException {
        for (DeferredRecords.Portion portion : portions) {
            try {
                new Delivery(cluster, this, sending()).deliver(portion.records());
            } catch (IllegalArgumentException e) {
                throw ClientException.of(e.getMessage(), Errors.INVALID_RECORD);
            }
        }
    }

    /** Like {@link #send}, but compresses the record if it exceeds the topic's {@code max.message.bytes}. */
    public void sendCompressingToFit(OutboundRecord record) throws ClientException {
        checkUsable();
        try {
            new Delivery(cluster, this, sending()).deliverCompressingToFit(record);
            checkOpen();
        } catch (ClientException e) {
            doom = e;
            throw e;
        }
    }

    /**
     * Makes offsets of a group a part of the transaction: they hold once it is committed.
     *
     * @throws ClientException the transaction can only be rolled back now
     */
    public void sendOffsets(GroupMember member, Map<TopicIdPartition, GroupOffset> offsets) throws ClientException {
        checkUsable();
        try {
            new GroupCommit(cluster, this, member, offsets).send(sending());
            checkOpen();
        } catch (ClientException e) {
            doom = e;
            throw e;
        }
    }

    /**
     * Makes the acceptance of a share group's record a part of the transaction. Needs Milena.
     *
     * @param backoffMs how long the record stays unavailable if the transaction is rolled back
     * @throws ClientException the transaction can only be rolled back now
     */
    public void acknowledge(RecordLock lock, int backoffMs) throws ClientException {
        checkUsable();
        try {
            new TxnAcknowledgement(cluster, this, List.of(lock), backoffMs).send(Deadline.after(cluster.config().deliveryTimeoutMs()));
            checkOpen();
        } catch (ClientException e) {
            doom = e;
            throw e;
        }
    }

    private void checkUsable() throws ClientException {
        checkOpen();
        if (doom != null) {
            throw ClientException.of("The transaction can only be rolled back, since a send failed: " + doom.getMessage(), Errors.INVALID_TXN_STATE);
        }
    }

    private void checkOpen() throws ClientException {
        if (ended) {
            throw ClientException.of("The transaction has ended", Errors.INVALID_TXN_STATE);
        }
    }

    /** False once it is being committed or rolled back. */
    public boolean isOpen() {
        return !ended;
    }

    /**
     * Commits; nothing is to do where nothing was sent.
     *
     * @throws ClientException it was rolled back; or nobody knows ({@link ClientException#outcomeUnknown()})
     */
    public void commit() throws ClientException {
        try {
            if (doom == null) {
                append(deferred.takeAll());
            }
        } catch (ClientException e) {
            doom = e;
        }
        if (doom != null) {
            rollback();
            throw ClientException.of("Rolled back, since a send failed: " + doom.getMessage(), doom.error());
        }
        ended = true;
        if (identity != null) {
            end(true);
        }
    }

    /** Rolls back. What the broker can't be told now it will do by itself. */
    public void rollback() {
        ended = true;
        if (identity == null) {
            return;
        }
        try {
            end(false);
        } catch (ClientException e) {
            id.ended(null); // the next InitProducerId rolls it back, or the broker's timeout
        }
    }

    private Deadline sending() {
        int millis = cluster.config().deliveryTimeoutMs();
        return patient ? Deadline.after(millis) : Deadline.ofOneAttempt(millis);
    }

    private void end(boolean commit) throws ClientException {
        Deadline deadline = Deadline.after(cluster.config().deliveryTimeoutMs());
        Uninterrupted.ask(deadline, () -> end(commit, deadline));
    }

    private Void end(boolean commit, Deadline deadline) throws ClientException {
        EndTxnRequestData request = new EndTxnRequestData().setTransactionalId(id.name()).setProducerId(identity.id())
                .setProducerEpoch(identity.epoch()).setCommitted(commit);
        ClientException failure = null;
        for (int attempt = 0; !deadline.over(); attempt++) {
            try {
                BrokerConnection broker = id.coordinator(cluster, deadline);
                EndTxnResponseData answer = (EndTxnResponseData) broker.send(ApiKeys.END_TXN, broker.version(ApiKeys.END_TXN, 5, 5), request)
                        .await(deadline);
                Errors error = Errors.forCode(answer.errorCode());
                if (error == Errors.NONE) {
                    id.ended(new ProducerIdentity(answer.producerId(), answer.producerEpoch()));
                    return null;
                }
                throw ClientException.of((commit ? "The commit" : "The rollback") + " was refused with " + error + ": " + error.message(), error,
                        Needs.UNKNOWN.inTransaction(id.name()));
            } catch (ClientException e) {
                unanswered |= e.outcomeUnknown();
                failure = e.orBefore(failure);
                // CONCURRENT_TRANSACTIONS: this one has not begun, since the one before it has not ended everywhere; that can take long
                if (!e.retriable() || !commit && !patient && e.error() == Errors.CONCURRENT_TRANSACTIONS) {
                    throw unanswered ? e.withOutcomeUnknown() : e;
                }
                id.forgetCoordinator(cluster);
                deadline.pause(cluster.config().backoff(attempt));
            }
        }
        throw ClientException.timedOut(commit ? "The commit was not acknowledged" : "The rollback was not acknowledged", deadline, failure,
                unanswered);
    }

    // ---- for Delivery and GroupCommit

    @Override
    public String transactionalId() {
        return id.name();
    }

    /** As {@link #rollback} reads what this writes, and the other way round, either of them sees that the other was first. */
    @Override
    public ProducerIdentity identity(Deadline deadline) throws ClientException {
        if (identity == null) {
            identity = id.begin(cluster, timeoutMs, deadline);
        }
        checkOpen();
        return identity;
    }

    /** The transaction is lost with it. */
    @Override
    public boolean renewIdentity() {
        return false;
    }
}
