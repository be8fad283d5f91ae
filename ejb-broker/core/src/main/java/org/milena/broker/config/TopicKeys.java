package org.milena.broker.config;

import static org.milena.common.config.ConfigKey.Unit.BYTES;
import static org.milena.common.config.ConfigKey.Unit.COUNT;
import static org.milena.common.config.ConfigKey.Unit.MILLISECONDS;

import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.TopicConfig;
import org.milena.broker.cluster.Feature;
import org.milena.broker.log.LogConfig;
import org.milena.common.config.ConfigKey;
import org.milena.common.config.ConfigKey.Scope;
import org.milena.common.config.ConfigKeys;

/** The keys of a topic. The default of most is a broker key ({@link ConfigKey#synonyms}), whose own default is the same. */
public final class TopicKeys {

    public static final ConfigKeys KEYS = new ConfigKeys();

    static {
        segments();
        flushing();
        retention();
        RetentionKeys.define(KEYS);
        RemoteStorageKeys.defineTopicKeys(KEYS);
        compaction();
        messages();
        replication();
        SchemaRegistryKeys.defineForTopics(KEYS);
        SchemaValidationKeys.defineForTopics(KEYS);
        ShareKeys.defineForTopics(KEYS);
        JmsKeys.defineTopicKeys(KEYS);
        InactiveTopicKeys.define(KEYS);
    }

    private TopicKeys() {
    }

    private static ConfigKeys.Definition key(String name, Type type, String broker) {
        return KEYS.key(name, type, BrokerKeys.KEYS.get(broker).defaultValue(), Scope.TOPIC)
                .check(BrokerKeys.KEYS.get(broker).validator()).in(BrokerKeys.KEYS.get(broker).unit()).or(broker);
    }

    private static ConfigKeys.Definition millis(String name, String defaultValue, String... broker) {
        return KEYS.key(name, Type.LONG, defaultValue, Scope.TOPIC).in(MILLISECONDS).or(broker);
    }

    private static void segments() {
        key(TopicConfig.SEGMENT_BYTES_CONFIG, Type.INT, "log.segment.bytes")
                .add("The size at which a new log segment is rolled. Retention and compaction work on whole segments, so smaller segments make them "
                        + "more precise.");
        millis(TopicConfig.SEGMENT_MS_CONFIG, "604800000", "log.roll.ms", "log.roll.hours").atLeast(1)
                .add("The age at which a new log segment is rolled even if the active one is not full, so that retention and compaction can process "
                        + "its records.");
        millis(TopicConfig.SEGMENT_JITTER_MS_CONFIG, "0", "log.roll.jitter.ms", "log.roll.jitter.hours").atLeast(0)
                .add("The maximum random time that is subtracted from segment.ms, so that the segments of many partitions do not all roll at once.");
        key(TopicConfig.SEGMENT_INDEX_BYTES_CONFIG, Type.INT, "log.index.size.max.bytes")
                .add("The maximum size of a segment's index file. A full index rolls the segment. Unlike in Kafka, the file is not preallocated.");
        key(TopicConfig.INDEX_INTERVAL_BYTES_CONFIG, Type.INT, "log.index.interval.bytes")
                .add("The amount of record data between two entries of the offset index. A smaller value makes lookups faster and the index larger.");
        key(TopicConfig.FILE_DELETE_DELAY_MS_CONFIG, Type.LONG, "log.segment.delete.delay.ms")
                .add("How long the renamed files of a deleted segment remain on disk before they are removed.");
    }

    private static void flushing() {
        key(TopicConfig.FLUSH_MESSAGES_INTERVAL_CONFIG, Type.LONG, "log.flush.interval.messages").in(COUNT)
                .add("The number of unflushed records at which a partition is flushed to disk, before the write is acknowledged. "
                        + "1 flushes every write. By default, durability relies on replication and on the operating system's background flush.");
        millis(TopicConfig.FLUSH_MS_CONFIG, String.valueOf(Long.MAX_VALUE), "log.flush.interval.ms").atLeast(0)
                .add("The maximum time that a record remains unflushed. By default, durability relies on replication and on the operating system's "
                        + "background flush.");
    }

    private static void retention() {
        key(TopicConfig.RETENTION_BYTES_CONFIG, Type.LONG, "log.retention.bytes").in(BYTES)
                .add("The size of each partition above which its oldest segments are deleted; -1 means no size limit. It applies if cleanup.policy "
                        + "includes delete, independently of retention.ms.");
        millis(TopicConfig.RETENTION_MS_CONFIG, "604800000", "log.retention.ms", "log.retention.minutes", "log.retention.hours")
                .atLeast(-1)
                .add("How long records are retained; -1 means no time limit. A segment is deleted when its newest record is older than this. "
                        + "It applies if cleanup.policy includes delete.");
        key(TopicConfig.CLEANUP_POLICY_CONFIG, Type.LIST, "log.cleanup.policy")
                .add("How old records are removed. delete removes segments that exceed retention.ms or retention.bytes, and compact keeps the latest "
                        + "record of each key. Both can be combined, and an empty list retains everything.");
    }

    private static void compaction() {
        key(TopicConfig.DELETE_RETENTION_MS_CONFIG, Type.LONG, "log.cleaner.delete.retention.ms")
                .add("How long tombstones are retained in a compacted topic. A consumer that takes longer than this to read the topic from the "
                        + "beginning may miss deletions.");
        key(TopicConfig.MIN_COMPACTION_LAG_MS_CONFIG, Type.LONG, "log.cleaner.min.compaction.lag.ms")
                .add("The minimum time that a record in a compacted topic remains uncompacted.");
        key(TopicConfig.MAX_COMPACTION_LAG_MS_CONFIG, Type.LONG, "log.cleaner.max.compaction.lag.ms")
                .add("The maximum time that a record in a compacted topic remains ineligible for compaction, regardless of "
                        + "min.cleanable.dirty.ratio.");
        key(TopicConfig.MIN_CLEANABLE_DIRTY_RATIO_CONFIG, Type.DOUBLE, "log.cleaner.min.cleanable.ratio")
                .add("The fraction of a partition that must be uncompacted before it is eligible for compaction. A lower value saves disk space and "
                        + "causes more I/O.");
    }

    private static void messages() {
        key(TopicConfig.MAX_MESSAGE_BYTES_CONFIG, Type.INT, "message.max.bytes")
                .add("The maximum size of a record batch after compression. Larger batches are rejected.");
        key(TopicConfig.MAX_DECOMPRESSED_MESSAGE_BYTES_CONFIG, Type.INT, "max.decompressed.message.bytes")
                // Earlier releases accept the values that limit nothing, so they stay valid although Kafka refuses those above the default.
                .sinceLevel(value -> Integer.parseInt(value.trim()) < LogConfig.UNLIMITED_RECORD_BYTES ? Feature.CONFIGS_OF_0_4.level()
                        : Feature.KAFKA_TOPIC_CONFIGS.level())
                .add("The maximum size of one record of a compressed batch, when it is decompressed. A batch with a larger record is rejected with "
                        + "INVALID_RECORD. Records that are already in the log are not affected.");
        key(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, Type.INT, "min.insync.replicas")
                .add("The minimum number of in-sync replicas, including the leader, that a write with acks=all requires. "
                        + "With fewer, such writes fail with NOT_ENOUGH_REPLICAS. It is capped at the replication factor. A common choice is 2 with "
                        + "replication factor 3.");
        key(TopicConfig.COMPRESSION_TYPE_CONFIG, Type.STRING, "compression.type")
                .add("The compression codec of record batches in the log. producer retains the codec that the producer used; with any other value, "
                        + "the broker recompresses batches that use a different codec.");
        key(TopicConfig.COMPRESSION_GZIP_LEVEL_CONFIG, Type.INT, "compression.gzip.level")
                .add("The compression level if compression.type is gzip.");
        key(TopicConfig.COMPRESSION_LZ4_LEVEL_CONFIG, Type.INT, "compression.lz4.level")
                .add("The compression level if compression.type is lz4.");
        key(TopicConfig.COMPRESSION_ZSTD_LEVEL_CONFIG, Type.INT, "compression.zstd.level")
                .add("The compression level if compression.type is zstd.");
        key(TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG, Type.STRING, "log.message.timestamp.type")
                .add("Whether a record's timestamp is set by the producer (CreateTime) or by the broker (LogAppendTime).");
        key(TopicConfig.MESSAGE_TIMESTAMP_BEFORE_MAX_MS_CONFIG, Type.LONG, "log.message.timestamp.before.max.ms")
                .add("With CreateTime, a record is rejected if its timestamp is earlier than the broker's clock by more than this.");
        key(TopicConfig.MESSAGE_TIMESTAMP_AFTER_MAX_MS_CONFIG, Type.LONG, "log.message.timestamp.after.max.ms")
                .add("With CreateTime, a record is rejected if its timestamp is later than the broker's clock by more than this.");
    }

    private static void replication() {
        key(TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG, Type.BOOLEAN, "unclean.leader.election.enable")
                .sinceLevel(Feature.KAFKA_TOPIC_CONFIGS.level())
                .add("In a cluster, whether a replica outside the ISR, even an empty one, may be elected leader if no in-sync replica is available. "
                        + "This can lose committed records.");
        throttledReplicas("leader")
                .add("In a cluster, the replicas that leader.replication.throttled.rate limits while they are leaders, as a comma-separated list of "
                        + "partition:broker, or * for all. kafka-reassign-partitions sets it, and removes it with --verify.");
        throttledReplicas("follower")
                .add("In a cluster, the replicas that follower.replication.throttled.rate limits while they are followers, as a comma-separated list "
                        + "of partition:broker, or * for all. kafka-reassign-partitions sets it, and removes it with --verify.");
    }

    private static ConfigKeys.Definition throttledReplicas(String side) {
        return KEYS.key(side + ".replication.throttled.replicas", Type.LIST, "", Scope.TOPIC).check(Validators.replicas());
    }
}
