package org.milena.broker.metadata;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;

/**
 * The durable metadata of the cluster; a relational database in the server, memory in unit tests.
 * Every method blocks, runs in a transaction of its own (never the caller's, rules 19) and is durable on return. One that fails has
 * changed nothing, unless it says {@link OutcomeUnknownException}.
 * Never called on the produce or fetch path.
 */
public interface MetadataStore {

    /** Reads everything; called at start. */
    Snapshot load();

    /** Reads the configs of all resources of one type: name → key → value. A store for which {@link #load} is expensive reads only these. */
    default Map<String, Map<String, String>> loadConfigs(String type) {
        return load().configs().getOrDefault(type, Map.of());
    }

    /**
     * From now on each change of topics, partitions and settings is made as this controller: it fails with
     * {@link org.apache.kafka.common.errors.NotControllerException}, having changed nothing, once there is a later one.
     *
     * @param controllerEpoch 0, as it is at first: the broker is alone, and nothing is checked; -1: it decides nothing, and every such change is
     *                        refused in this way
     */
    default void decideAs(long controllerEpoch) {
        if (controllerEpoch != 0) {
            throw new UnsupportedOperationException("This metadata store supports only a standalone broker");
        }
    }

    /**
     * The number of the last change that this broker has made since {@link #decideAs}; 0 before the first. Where the store has fewer, it has
     * gone back in time, and changes are refused as for a controller whose epoch has ended.
     */
    default long lastChange() {
        return 0;
    }

    /**
     * Goes on counting above these numbers, which brokers have seen and the store has forgotten. Everybody then reads everything, and the
     * controller's epoch ends.
     */
    default void countAbove(long changes, long controllerEpoch) {
        throw new UnsupportedOperationException("This metadata store supports only a standalone broker");
    }

    /**
     * What other brokers changed, too. No change is ever missed, in whatever order they were committed; one may be told twice.
     *
     * @param changes of the last answer; 0: tells everything. A broker begins with 0 after each start, when it has registered
     */
    default Changes changesSince(long changes) {
        throw new UnsupportedOperationException("This metadata store supports only a standalone broker");
    }

    /**
     * Creates the cluster id on the first call, returns the same ever after. A {@code preferred} id (found in a data directory) is taken for a new
     * database.
     */
    String clusterId(String preferred);

    /** The last one that was handed out, or 0. */
    long lastIncarnation();

    /** Registers this start of the broker and returns its incarnation: larger than any before (rules 2), and than {@code above}. */
    long newIncarnation(int brokerId, long above);

    /** @throws org.apache.kafka.common.errors.TopicExistsException the name is taken */
    void createTopic(TopicRow topic);

    /** Also remembers the id, in the same transaction, until {@link #forgetDeleted}: what is left of its logs may come to light later. */
    void deleteTopic(Uuid id);

    /** No directory holds anything of these deleted topics any more. */
    void forgetDeleted(Collection<Uuid> ids);

    /** Adds partitions; the rows continue the existing indexes. */
    void addPartitions(Uuid topicId, List<PartitionRow> added);

    /** Takes back partitions from this index on, as far as they have never had a leader. */
    void removePartitions(Uuid topicId, int from);

    /** Compare-and-set of a partition's leadership: @return false when {@code expectedVersion} is not the stored one. */
    boolean updatePartition(Uuid topicId, PartitionRow next, long expectedVersion);

    /**
     * Many compare-and-sets at once, as a broker makes them at its start; a store that can do so writes all or none in one transaction.
     *
     * @return false when any expected version is not the stored one
     */
    default boolean updatePartitions(List<PartitionUpdate> updates) {
        boolean all = true;
        for (PartitionUpdate update : updates) {
            all &= updatePartition(update.topicId(), update.next(), update.expectedVersion());
        }
        return all;
    }

    /**
     * Sets (value) and removes (null) keys of one resource. {@code type} is a {@link MetadataKind#type()}; the store treats all types but
     * {@code topic} alike, and needs no change for a new one.
     */
    void alterConfigs(String type, String name, Map<String, String> changes);

    /** Marks a topic's configs as known (lifts the hold). */
    void releaseConfigs(Uuid topicId);

    /** Hands out {@code size} producer ids, all larger than {@code above} and than any handed out before; returns the first. */
    long allocateProducerIds(long above, int size);

    record TopicRow(Uuid id, String name, boolean internal, boolean configsHeld, List<PartitionRow> partitions, Map<String, String> configs) {
    }

    /** {@code leader} and {@code leaderEpoch} are -1 before the first leader; {@code eligible} and {@code reassignment} are as in the image. */
    record PartitionRow(int index, int leader, int leaderEpoch, List<Integer> replicas, List<Integer> isr, List<Integer> eligible, long version,
            Reassignment reassignment, Reconciliation reconciliation) {

        public PartitionRow(int index, int leader, int leaderEpoch, List<Integer> replicas, List<Integer> isr, long version) {
            this(index, leader, leaderEpoch, replicas, isr, List.of(), version, Reassignment.NONE, Reconciliation.NONE);
        }
    }

    record PartitionUpdate(Uuid topicId, PartitionRow next, long expectedVersion) {
    }

    /**
     * @param configs type → name → key → value
     * @param deleted ids of topics that are gone, while their logs may not be
     */
    record Snapshot(List<TopicRow> topics, Map<String, Map<String, Map<String, String>>> configs, Set<Uuid> deleted) {
    }

    /**
     * @param changes  how many there were; what to ask with the next time. Fewer than were asked with: the store has gone back in time
     * @param whole    this is all there is, and what is not named is gone; so it is for 0, and may be for whoever has missed very many changes
     * @param topics   were made or changed since: each whole, with all its partitions and settings
     * @param gone     topics that were deleted since
     * @param settings all that are not topics' (type → name → key → value) if any of them changed since, else null. A store may
     *                 report a change of ACLs in {@code acls} instead
     * @param deleted  ids of all topics that are gone, while their logs may not be
     * @param acls     the entries of {@link AclMetadata} that changed since, with null for a deleted one; empty if there are {@code settings}
     */
    record Changes(long changes, boolean whole, List<TopicRow> topics, Set<Uuid> gone, Map<String, Map<String, Map<String, String>>> settings,
                   Set<Uuid> deleted, Map<String, String> acls) {

        public Changes(long changes, boolean whole, List<TopicRow> topics, Set<Uuid> gone, Map<String, Map<String, Map<String, String>>> settings,
                       Set<Uuid> deleted) {
            this(changes, whole, topics, gone, settings, deleted, Map.of());
        }
    }
}
