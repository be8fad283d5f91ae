package org.milena.broker.api.operation;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Administrative operations to list, describe, create, alter and delete topics. The default methods fail; the broker overrides them. */
public interface TopicOperations {

    /** Lists topics. All names are scanned, but partitions are inspected only for the topics on the requested page. */
    CompletionStage<Page<Topic>> list(Caller caller, ListQuery query);

    /** Lists topics with their size, throughput and consumer groups. The result may be cached for two seconds. */
    CompletionStage<Page<TopicOverview>> overview(Caller caller, TopicQuery query, NameLimits limits);

    /** Returns the metrics of {@link #overview} for one topic, with all consumer groups that the caller may see. */
    default CompletionStage<TopicOverview> summary(Caller caller, String topic) {
        return unsupported("summary");
    }

    /** Returns the size in bytes of each partition's log on its leader. A partition whose leader is unavailable is omitted. */
    default CompletionStage<Map<Integer, Long>> partitionSizes(Caller caller, String topic) {
        return unsupported("partitionSizes");
    }

    /**
     * Returns the sizes, the upload lag and the problems of tiered storage on all brokers. The result may be cached for two seconds.
     *
     * @param limits narrows the topics that the caller may see. The problems of whole brokers are always included
     */
    default CompletionStage<TieredStorageStatus> tieredStorage(Caller caller, NameLimits limits) {
        return unsupported("tieredStorage");
    }

    /** Asks the leaders of a topic for its displaced records. */
    default CompletionStage<DisplacedStatus> displaced(Caller caller, String topic) {
        return unsupported("displaced");
    }

    /**
     * Begins to read displaced records, without transaction markers and aborted records, and changes nothing. The caller needs the right to read the
     * topic, and must close the cursor. Fails with {@code RESOURCE_NOT_FOUND} for an unknown id.
     *
     * @param id of a {@link DisplacedStatus.Range}
     */
    default CompletionStage<RecordCursor> exportDisplaced(Caller caller, String topic, int partition, String id) {
        return unsupported("exportDisplaced");
    }

    /** Deletes displaced records permanently. The caller needs the right to delete records. Fails as {@link #exportDisplaced} does. */
    default CompletionStage<Void> discardDisplaced(Caller caller, String topic, int partition, String id) {
        return unsupported("discardDisplaced");
    }

    /** Returns the ACL operations that the caller may perform on a topic, by Kafka's names, such as {@code DELETE} and {@code ALTER_CONFIGS}. */
    default CompletionStage<Set<String>> authorizedOperations(Caller caller, String topic) {
        return unsupported("authorizedOperations");
    }

    /** Returns the defaults that this broker's configuration gives to new topics. */
    default CompletionStage<TopicDefaults> defaults(Caller caller) {
        return unsupported("defaults");
    }

    /** Fails exactly as {@link #alterSettings} would, but changes nothing. */
    default CompletionStage<Void> validateSettings(Caller caller, String topic, Map<String, String> changes) {
        return unsupported("validateSettings");
    }

    private static <T> CompletionStage<T> unsupported(String operation) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("This implementation does not support " + operation));
    }

    /** Describes a topic and all its partitions. */
    CompletionStage<TopicDescription> describe(Caller caller, String topic);

    /** Lists the followers of a topic's partitions that lag behind their leaders. The result may be cached for two seconds. */
    CompletionStage<List<Follower>> followersBehind(Caller caller, String topic);

    /** Creates a topic. Fails with {@code TOPIC_ALREADY_EXISTS} if the topic exists. */
    CompletionStage<Void> create(Caller caller, NewTopic topic);

    /** Deletes a topic with all its records. */
    CompletionStage<Void> delete(Caller caller, String topic);

    /** Increases a topic's partition count to {@code total}. Afterwards, a key may map to a different partition than before. */
    CompletionStage<Void> addPartitions(Caller caller, String topic, int total);

    /** Returns all configs of a topic, including defaults, sorted by name. */
    CompletionStage<List<Setting>> settings(Caller caller, String topic);

    /**
     * Alters the configs of a topic. Either all changes are applied or none.
     *
     * @param changes the new values by config name; a null value resets the config to its default
     */
    CompletionStage<Void> alterSettings(Caller caller, String topic, Map<String, String> changes);

    /**
     * Elects a leader for a partition that has none, or elects the preferred leader.
     *
     * @param unclean whether to elect a leader even if no replica that has the partition's records is available; those records are then lost
     */
    CompletionStage<Void> electLeader(Caller caller, String topic, int partition, boolean unclean);

    /**
     * Plans to raise the replication factor of existing topics to the default that new topics get, and changes nothing. This is meant for topics
     * that were created when the cluster had fewer brokers. Internal topics need no plan, because their replication factor is raised automatically.
     * A broker whose log directories are all cordoned gets no new replicas, and the plan fails if too few other brokers remain.
     *
     * @param topics the topic names; empty for all topics that the caller may access
     */
    CompletionStage<ReplicaPlan> planReplicas(Caller caller, Collection<String> topics);

    /**
     * Adds the replicas that {@link #planReplicas} computes. The data is copied in the background while the topics remain available.
     *
     * @return the plan that was started
     */
    CompletionStage<ReplicaPlan> addReplicas(Caller caller, Collection<String> topics);

    /**
     * A topic as it appears in {@link TopicOperations#list}.
     *
     * @param id the topic id, formatted as in Kafka's tools
     * @param internal whether the broker stores its own state in the topic
     * @param partitions the number of partitions
     * @param withoutLeader the number of offline partitions
     */
    record Topic(String name, String id, boolean internal, int partitions, int withoutLeader) {
    }

    /**
     * A topic with its key metrics.
     *
     * @param partitions the number of partitions
     * @param withoutLeader the number of offline partitions
     * @param bytes the size of all partitions on their leaders' disks; see {@link #totalBytes}
     * @param recordsPerSecond messages in per second, averaged over about 30 seconds
     * @param bytesPerSecond bytes in per second, averaged over the same period
     * @param retention null if the topic has no leader to report it
     * @param lag the highest lag of any consumer group on the topic; 0 if there is no group
     * @param readers the groups with committed offsets for the topic, highest lag first; {@link TopicOperations#overview} returns at
     *     most {@value #MAX_READERS}
     * @param readerCount the total number of such groups
     * @param messages the sum over all partitions of high watermark minus log start offset. It includes transaction markers, aborted
     *     records and offsets that compaction has removed. -1 while the offsets of a partition are unavailable
     * @param replicationFactor the lowest replica count of any partition, excluding replicas that a reassignment is adding; -1 if unknown
     * @param underReplicated the number of partitions that have a leader and fewer in-sync replicas than replicas
     * @param tiered the local and remote size and the upload lag; null unless the topic uses tiered storage
     */
    record TopicOverview(String name, String id, boolean internal, int partitions, int withoutLeader, long bytes, double recordsPerSecond,
                         double bytesPerSecond, Retention retention, long lag, List<Reader> readers, int readerCount, long messages,
                         int replicationFactor, int underReplicated, TieredStorageStatus.Usage tiered) {

        public static final int MAX_READERS = 10;

        public TopicOverview {
            readers = List.copyOf(readers);
        }

        /** Creates the overview of a topic without tiered storage. */
        public TopicOverview(String name, String id, boolean internal, int partitions, int withoutLeader, long bytes, double recordsPerSecond,
                             double bytesPerSecond, Retention retention, long lag, List<Reader> readers, int readerCount, long messages,
                             int replicationFactor, int underReplicated) {
            this(name, id, internal, partitions, withoutLeader, bytes, recordsPerSecond, bytesPerSecond, retention, lag, readers, readerCount,
                    messages, replicationFactor, underReplicated, null);
        }

        /** Creates an overview whose message count and replication factor are unknown, with no under-replicated partitions. */
        public TopicOverview(String name, String id, boolean internal, int partitions, int withoutLeader, long bytes, double recordsPerSecond,
                             double bytesPerSecond, Retention retention, long lag, List<Reader> readers, int readerCount) {
            this(name, id, internal, partitions, withoutLeader, bytes, recordsPerSecond, bytesPerSecond, retention, lag, readers, readerCount,
                    -1, -1, 0);
        }

        /** Returns a copy with another {@link #tiered}. */
        public TopicOverview withTiered(TieredStorageStatus.Usage usage) {
            return new TopicOverview(name, id, internal, partitions, withoutLeader, bytes, recordsPerSecond, bytesPerSecond, retention, lag, readers,
                    readerCount, messages, replicationFactor, underReplicated, usage);
        }

        /** The size including the records that are only in remote storage; -1 if theirs is unknown. */
        public long totalBytes() {
            return tiered == null ? bytes : tiered.totalBytes();
        }
    }

    /**
     * The broker's defaults for topics.
     *
     * @param configs         the default value of every topic config, by name
     * @param deletionEnabled whether topics may be deleted ({@code delete.topic.enable})
     */
    record TopicDefaults(int partitions, int replicationFactor, Map<String, String> configs, boolean deletionEnabled) {

        public TopicDefaults {
            configs = Map.copyOf(configs);
        }
    }

    /**
     * A consumer group of a topic.
     *
     * @param lag the group's total lag on the topic
     * @param complete false if the lag lacks a partition that is unavailable, or has records but no committed offset
     */
    record Reader(String group, long lag, boolean complete) {

        /** Creates a group whose lag is complete. */
        public Reader(String group, long lag) {
            this(group, lag, true);
        }
    }

    /**
     * The cleanup policy and retention of a topic.
     *
     * @param delete whether old records are deleted
     * @param compact whether the topic is compacted
     * @param ms the retention time; -1 for no limit
     * @param bytes the retention size per partition; -1 for no limit
     * @param held whether the deletion of old records is suspended because the broker does not know the topic's configs; deletion resumes
     *     when the configs are set
     */
    record Retention(boolean delete, boolean compact, long ms, long bytes, boolean held) {
    }

    /** A detailed description of a topic. */
    record TopicDescription(String name, String id, boolean internal, List<Partition> partitions) {

        public TopicDescription {
            partitions = List.copyOf(partitions);
        }
    }

    /**
     * A partition of a topic.
     *
     * @param leader the id of the leader; -1 if there is none
     * @param replicas the brokers to which the partition is assigned
     * @param inSync the in-sync replicas (ISR)
     */
    record Partition(int index, int leader, int leaderEpoch, List<Integer> replicas, List<Integer> inSync) {

        public Partition {
            replicas = List.copyOf(replicas);
            inSync = List.copyOf(inSync);
        }
    }

    /**
     * A follower replica.
     *
     * @param behind the number of records by which it lags behind the leader; -1 if it has not started fetching
     */
    record Follower(int partition, int broker, long behind) {
    }

    /**
     * A topic to create.
     *
     * @param partitions the number of partitions; -1 for the broker's default
     * @param replicationFactor the replication factor; -1 for the broker's default
     * @param settings the config overrides by name
     */
    record NewTopic(String name, int partitions, int replicationFactor, Map<String, String> settings) {

        public NewTopic {
            settings = Map.copyOf(settings);
        }
    }

    /**
     * A plan to increase the replication factor of topics.
     *
     * @param replicationFactor the target replication factor
     * @param topics the topics that gain replicas
     */
    record ReplicaPlan(int replicationFactor, List<GrowingTopic> topics) {

        public ReplicaPlan {
            topics = List.copyOf(topics);
        }

        /** Returns the number of partitions that gain replicas, over all topics. */
        public int partitions() {
            return topics.stream().mapToInt(GrowingTopic::partitions).sum();
        }

        /** Returns the amount of data to copy to other brokers, over all topics. */
        public long bytes() {
            return topics.stream().mapToLong(GrowingTopic::bytes).sum();
        }
    }

    /**
     * A topic that gains replicas.
     *
     * @param partitions the number of partitions that gain replicas
     * @param bytes the amount of data to copy to other brokers
     */
    record GrowingTopic(String name, int partitions, long bytes) {
    }
}
