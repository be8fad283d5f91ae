package org.milena.broker.api.operation;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.milena.broker.api.operation.GroupOperations.NewOffset;
import org.milena.broker.api.operation.GroupOperations.PartitionName;

/**
 * The administrative operations that only share groups have. {@link GroupOperations} lists, describes, resets and deletes share groups as it does
 * consumer groups, with the start offset of a partition in place of the committed offset.
 */
public interface ShareGroupOperations {

    /** The type of a share group in {@link GroupOperations.Group#type}. */
    String TYPE = "share";

    /** The group config that names the dead-letter topic. */
    String DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";

    /**
     * Creates a share group without members, with the given start offsets. Fails with {@code INVALID_REQUEST} if a group with this id exists, and
     * with {@code OFFSET_OUT_OF_RANGE} if an offset is outside the range of its partition.
     */
    CompletionStage<Void> create(Caller caller, String group, List<NewOffset> offsets);

    /** Returns one status for each group, in the same order. It is empty for a group that is unknown, or that the caller may not see. */
    CompletionStage<List<Status>> status(Caller caller, List<String> groups);

    /** Returns the group's waiting and skipped records, in the topics that the caller may see. */
    default CompletionStage<QueueStatus> queueStatus(Caller caller, String group) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("This implementation does not report waiting records"));
    }

    /**
     * Lists a group's unfinished records in one partition, and changes none. It needs the right to read the topic. Fails with
     * {@code RESOURCE_NOT_FOUND} if the group has no start offset there, and with {@code INVALID_REQUEST} during a rolling upgrade from release 0.3.
     *
     * @param fromOffset 0 for the first page, and then {@link UnfinishedRecord.Listing#nextOffset}
     * @param maxRecords at least 1; a page has at most 1,000 records
     */
    default CompletionStage<UnfinishedRecord.Listing> unfinishedRecords(Caller caller, String group, PartitionName partition, long fromOffset,
                                                                        int maxRecords) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("This implementation does not list unfinished records"));
    }

    /**
     * Ends a record's wait for its delivery time or backoff. The order per key still applies. Fails as {@link #unfinishedRecords} does, and with
     * {@code INVALID_RECORD_STATE} if the record is finished or {@linkplain UnfinishedRecord.State#isInUse in use}.
     */
    default CompletionStage<UnfinishedRecord.KeyWait> deliverNow(Caller caller, String group, PartitionName partition, long offset) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("This implementation does not alter unfinished records"));
    }

    /**
     * Moves a record to the group's dead-letter topic, to which the caller must be allowed to write. The stage completes when the decision is
     * durable, and the dead letter follows. Fails as {@link #deliverNow} does, and with {@code INVALID_REQUEST} without a dead-letter topic.
     */
    default CompletionStage<Void> moveToDeadLetters(Caller caller, String group, PartitionName partition, long offset) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("This implementation does not alter unfinished records"));
    }

    /**
     * Finishes a record without delivering it to the group. It stays in the log, for other groups. Fails as {@link #deliverNow} does, and with
     * {@code INVALID_REQUEST} during a rolling upgrade from release 0.4.
     */
    default CompletionStage<Void> deleteRecord(Caller caller, String group, PartitionName partition, long offset) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("This implementation does not alter unfinished records"));
    }

    /**
     * Copies a record to another queue and finishes it in the group, in one transaction. Fails as {@link #deleteRecord} does. After
     * {@code REQUEST_TIMED_OUT} or {@code BROKER_NOT_AVAILABLE}, the record may have been moved; repeating the call does not copy it twice.
     *
     * @param target a topic or the name of a JMS queue, to which the caller must be allowed to write. A JMS message needs a JMS queue
     */
    default CompletionStage<Void> moveRecord(Caller caller, String group, PartitionName partition, long offset, String target) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("This implementation does not alter unfinished records"));
    }

    /** Returns the acknowledgements that are part of a producer's current transaction, in the groups and topics that the caller may see. */
    CompletionStage<List<PendingAcknowledgement>> pendingAcknowledgements(Caller caller, long producerId);

    /** Returns the topics that are configured as the dead-letter topic of a group, where the caller may see both. */
    CompletionStage<Set<String>> deadLetterTopics(Caller caller);

    /** Like {@link #deadLetterTopics}, by group. */
    default CompletionStage<Map<String, String>> deadLetterTopicsByGroup(Caller caller) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("This implementation does not list dead-letter topics by group"));
    }

    /** Describes the group configs that apply to share groups, sorted by name. The group need not exist. */
    CompletionStage<List<Setting>> settings(Caller caller, String group);

    /** Alters group configs, all or none. A null value resets a config to its default. */
    CompletionStage<Void> alterSettings(Caller caller, String group, Map<String, String> changes);

    /** Fails as {@link #alterSettings} would, and changes nothing. */
    CompletionStage<Void> validateSettings(Caller caller, String group, Map<String, String> changes);

    /**
     * What the brokers report about the records that a share group is processing. Both lists are sorted by topic and partition.
     *
     * @param partitions omits a partition whose leader has not served the group yet, or has not responded within a second
     */
    record Status(String group, List<PartitionDeliveries> partitions, List<PendingAcknowledgement> pending) {

        public Status {
            partitions = List.copyOf(partitions);
            pending = List.copyOf(pending);
        }

        /** The sum over all partitions. */
        public Deliveries total() {
            return partitions.stream().map(PartitionDeliveries::deliveries).reduce(Deliveries.NONE, Deliveries::plus);
        }
    }

    /**
     * The deliveries of a group in one partition.
     *
     * @param lockLimit the group's {@code share.partition.max.record.locks}
     */
    record PartitionDeliveries(String topic, int partition, int lockLimit, Deliveries deliveries) {

        /** Whether the partition hands out no new records until some are acknowledged. */
        public boolean atLockLimit() {
            return deliveries.inFlight() >= lockLimit;
        }
    }

    /**
     * Numbers of records. The first four describe the present. The others are counted by a partition's leader, and restart at zero when the
     * leader changes, the group's offsets are reset, or the leader unloads a partition that no member uses.
     *
     * @param acquired           locked by a member
     * @param inTransaction      acknowledged in a transaction that has not ended
     * @param awaitingRedelivery delivered before, and available again
     * @param awaitingDeadLetter not yet written to the dead-letter topic
     * @param redeliveries       deliveries other than the first of a record
     * @param exhausted          archived because they reached the delivery count limit
     * @param deadLetters        written to the dead-letter topic
     */
    record Deliveries(long acquired, long inTransaction, long awaitingRedelivery, long awaitingDeadLetter, long accepted, long released,
                      long rejected, long lockTimeouts, long redeliveries, long exhausted, long deadLetters) {

        public static final Deliveries NONE = new Deliveries(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

        /** The records that are locked by a member or a transaction. */
        public long inFlight() {
            return acquired + inTransaction;
        }

        public Deliveries plus(Deliveries other) {
            return new Deliveries(acquired + other.acquired, inTransaction + other.inTransaction, awaitingRedelivery + other.awaitingRedelivery,
                    awaitingDeadLetter + other.awaitingDeadLetter, accepted + other.accepted, released + other.released, rejected + other.rejected,
                    lockTimeouts + other.lockTimeouts, redeliveries + other.redeliveries, exhausted + other.exhausted,
                    deadLetters + other.deadLetters);
        }
    }

    /**
     * The records of one partition that a transaction has acknowledged. They stay locked until the transaction ends.
     *
     * @param lastOffset inclusive
     * @param records    less than the size of the range if the transaction has not acknowledged all offsets in it
     */
    record PendingAcknowledgement(String group, String topic, int partition, long producerId, long firstOffset, long lastOffset, long records) {
    }
}
