package org.milena.broker.group;

import java.util.List;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.record.internal.CompressionType;
import org.milena.common.config.ConfigValues;

/**
 * The group coordinator's settings. Keys and defaults are Kafka's; times are milliseconds unless a name says otherwise.
 */
public record GroupConfig(Classic classic, Consumer consumer, Share share, Streams streams, Offsets offsets) {

    /** {@code group.min.session.timeout.ms} and its kind. */
    public record Classic(int minSessionTimeoutMs, int maxSessionTimeoutMs, int initialRebalanceDelayMs, int maxSize) {
        /** How long a member may take from its first join to the end of that rebalance; not configurable, as in Kafka. */
        public static final int NEW_MEMBER_JOIN_TIMEOUT_MS = 5 * 60 * 1000;
    }

    /** {@code group.consumer.*}. Session timeout and heartbeat interval are the defaults of a group's own settings. */
    public record Consumer(int sessionTimeoutMs, int minSessionTimeoutMs, int maxSessionTimeoutMs,
                           int heartbeatIntervalMs, int minHeartbeatIntervalMs, int maxHeartbeatIntervalMs,
                           int maxSize, List<String> assignors, MigrationPolicy migrationPolicy,
                           int regexRefreshIntervalMs, int assignmentIntervalMs) {
    }

    /** The part of {@code group.share.*} that concerns membership. A group's own configs override the two times. */
    public record Share(int sessionTimeoutMs, int heartbeatIntervalMs, int maxSize) {
        /** The names of the group configs that the coordinator reads. */
        public static final String SESSION_TIMEOUT_MS = "share.session.timeout.ms";
        public static final String HEARTBEAT_INTERVAL_MS = "share.heartbeat.interval.ms";
        public static final String DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";
        public static final String ALL_PARTITIONS = "milena.share.assign.all.partitions.enable";
    }

    /** {@code group.streams.*}. A group's own configs override all but the size. */
    public record Streams(int sessionTimeoutMs, int heartbeatIntervalMs, int assignmentIntervalMs, int initialRebalanceDelayMs, int standbyReplicas,
                          List<String> rackAwareTags, int maxSize) {

        /** The names of the group configs. The broker's default of each has the prefix {@code group.}. */
        public static final String SESSION_TIMEOUT_MS = "streams.session.timeout.ms";
        public static final String HEARTBEAT_INTERVAL_MS = "streams.heartbeat.interval.ms";
        public static final String ASSIGNMENT_INTERVAL_MS = "streams.assignment.interval.ms";
        public static final String INITIAL_REBALANCE_DELAY_MS = "streams.initial.rebalance.delay.ms";
        public static final String NUM_STANDBY_REPLICAS = "streams.num.standby.replicas";
        public static final String RACK_AWARE_ASSIGNMENT_TAGS = "streams.rack.aware.assignment.tags";

        private static Streams of(ConfigValues c) {
            return new Streams(c.getInt("group." + SESSION_TIMEOUT_MS), c.getInt("group." + HEARTBEAT_INTERVAL_MS),
                    c.getInt("group." + ASSIGNMENT_INTERVAL_MS), c.getInt("group." + INITIAL_REBALANCE_DELAY_MS),
                    c.getInt("group." + NUM_STANDBY_REPLICAS), List.copyOf(c.getList("group." + RACK_AWARE_ASSIGNMENT_TAGS)),
                    c.getInt("group.streams.max.size"));
        }
    }

    /** {@code group.consumer.migration.policy}. */
    public enum MigrationPolicy {
        BIDIRECTIONAL(true, true), UPGRADE(true, false), DOWNGRADE(false, true), DISABLED(false, false);

        private final boolean upgrade;
        private final boolean downgrade;

        MigrationPolicy(boolean upgrade, boolean downgrade) {
            this.upgrade = upgrade;
            this.downgrade = downgrade;
        }

        public boolean allowsUpgrade() {
            return upgrade;
        }

        public boolean allowsDowngrade() {
            return downgrade;
        }
    }

    /** {@code offsets.*} and {@code offset.*}. */
    public record Offsets(int topicPartitions, short topicReplicationFactor, int topicSegmentBytes, CompressionType topicCompression,
                          int metadataMaxBytes, int retentionMinutes, long retentionCheckIntervalMs, int commitTimeoutMs) {
        public long retentionMs() {
            return retentionMinutes * 60_000L;
        }
    }

    /** @throws ConfigException a value is wrong; the message names key, value and what is allowed */
    public static GroupConfig of(ConfigValues c) {
        GroupConfig config = new GroupConfig(
                new Classic(c.getInt("group.min.session.timeout.ms"), c.getInt("group.max.session.timeout.ms"),
                        c.getInt("group.initial.rebalance.delay.ms"), c.getInt("group.max.size")),
                consumer(c), share(c), Streams.of(c), offsets(c));
        config.validate();
        return config;
    }

    private static Consumer consumer(ConfigValues c) {
        return new Consumer(c.getInt("group.consumer.session.timeout.ms"),
                c.getInt("group.consumer.min.session.timeout.ms"), c.getInt("group.consumer.max.session.timeout.ms"),
                c.getInt("group.consumer.heartbeat.interval.ms"),
                c.getInt("group.consumer.min.heartbeat.interval.ms"), c.getInt("group.consumer.max.heartbeat.interval.ms"),
                c.getInt("group.consumer.max.size"), List.copyOf(c.getList("group.consumer.assignors")),
                MigrationPolicy.valueOf(c.getString("group.consumer.migration.policy").toUpperCase(java.util.Locale.ROOT)),
                c.getInt("group.consumer.regex.refresh.interval.ms"), c.getInt("group.consumer.assignment.interval.ms"));
    }

    private static Share share(ConfigValues c) {
        return new Share(c.getInt("group.share.session.timeout.ms"), c.getInt("group.share.heartbeat.interval.ms"), c.getInt("group.share.max.size"));
    }

    private static Offsets offsets(ConfigValues c) {
        return new Offsets(c.getInt("offsets.topic.num.partitions"), c.getShort("offsets.topic.replication.factor"),
                c.getInt("offsets.topic.segment.bytes"), CompressionType.forId(c.getInt("offsets.topic.compression.codec")),
                c.getInt("offset.metadata.max.bytes"), c.getInt("offsets.retention.minutes"),
                c.getLong("offsets.retention.check.interval.ms"), c.getInt("offsets.commit.timeout.ms"));
    }

    private void validate() {
        atMost("group.min.session.timeout.ms", classic.minSessionTimeoutMs, "group.max.session.timeout.ms", classic.maxSessionTimeoutMs);
        atMost("group.consumer.min.session.timeout.ms", consumer.minSessionTimeoutMs, "group.consumer.session.timeout.ms", consumer.sessionTimeoutMs);
        atMost("group.consumer.session.timeout.ms", consumer.sessionTimeoutMs, "group.consumer.max.session.timeout.ms", consumer.maxSessionTimeoutMs);
        atMost("group.consumer.min.heartbeat.interval.ms", consumer.minHeartbeatIntervalMs, "group.consumer.heartbeat.interval.ms", consumer.heartbeatIntervalMs);
        atMost("group.consumer.heartbeat.interval.ms", consumer.heartbeatIntervalMs, "group.consumer.max.heartbeat.interval.ms", consumer.maxHeartbeatIntervalMs);
        if (consumer.heartbeatIntervalMs >= consumer.sessionTimeoutMs) {
            throw new ConfigException("group.consumer.heartbeat.interval.ms", consumer.heartbeatIntervalMs,
                    "must be less than group.consumer.session.timeout.ms (" + consumer.sessionTimeoutMs + ")");
        }
    }

    private static void atMost(String key, int value, String otherKey, int other) {
        if (value > other) {
            throw new ConfigException(key, value, "must not be greater than " + otherKey + " (" + other + ")");
        }
    }
}
