package org.milena.broker.api.registry;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.RecordOperations.RecordPage;

/**
 * The schema registry's access to the broker. It is thread-safe, and no method blocks. A stage fails with an
 * {@link org.milena.broker.api.operation.OperationException}. Reads and appends are not authorized here: the registry calls {@link #denial} first.
 */
public interface SchemaStorage {

    /** The compacted topic that holds all schemas. */
    String TOPIC = "_schemas";

    /** Returns the topic as this broker's metadata has it. */
    Optional<Topic> topic();

    /** Whether any broker knows the topic; fails if too few answer. This one's metadata may be stale, even if it takes itself for the controller. */
    CompletionStage<Boolean> exists();

    /** Whether no broker of release 0.3 is in the cluster or can join it. That release ignores contexts and drops GUIDs and most configs. */
    default boolean isUpgradeFinished() {
        return false;
    }

    /** Whether no broker of release 0.4 is in the cluster or can join it. That release ignores the config {@code refuseAmbiguous}. */
    default boolean canRefuseAmbiguous() {
        return false;
    }

    /** How often the cluster was restored from a recovery point. Empty if it never was, and takes no points. */
    default OptionalLong restoreGeneration() {
        return OptionalLong.empty();
    }

    /** Creates the topic, owned by this cluster. Succeeds if it exists. */
    CompletionStage<Void> create();

    /** Makes this cluster the owner of an existing topic. The change is authorized and audited as a change of the topic's configs. */
    CompletionStage<Void> takeOver(Caller caller);

    /** Returns the offset before which all committed records lie, from the leader. */
    CompletionStage<Long> endOffset();

    /** Reads the committed records from an offset, or from the log start offset if that is larger. */
    CompletionStage<RecordPage> read(long offset, int limit);

    /**
     * Appends one batch if the leader's log ends at {@code expectedEnd}, and waits until the in-sync replicas have it on disk. After a retriable
     * failure, the batch may have been appended.
     *
     * @return false if the log ends elsewhere; nothing was appended
     */
    CompletionStage<Boolean> append(String topicId, long expectedEnd, List<Entry> entries);

    /**
     * Authorizes a request. A denial by ACLs is recorded.
     *
     * @param subject null for the whole registry
     * @return the reason if the right is denied
     */
    Optional<String> denial(Caller caller, Right right, String subject);

    /** The same decision without a record, for filtering a list. */
    boolean allows(Caller caller, Right right, String subject);

    /**
     * Records a change, or a refused attempt.
     *
     * @param result {@code done}, or the name of an error
     */
    void audit(Caller caller, String operation, String subject, String before, String after, String result);

    /** What a caller may do with a subject or with the whole registry. */
    enum Right {
        /** Read schemas, configs and modes, and check compatibility. */
        READ,
        /** Register schemas. */
        REGISTER,
        /** Delete versions and subjects. */
        DELETE,
        /** Change the config or the mode. */
        CONFIGURE,
        /** Take over a topic that another registry has written, and confirm its configs. */
        TAKE_OVER
    }

    /**
     * The state of the topic.
     *
     * @param owned                whether this cluster's registry is its only writer
     * @param tombstoneRetentionMs a reader that pauses for longer may miss deletions
     */
    record Topic(String id, boolean owned, int partitions, int leaderEpoch, long tombstoneRetentionMs) {
    }

    /**
     * A record to append.
     *
     * @param value null for a tombstone
     */
    record Entry(byte[] key, byte[] value) {
    }
}
