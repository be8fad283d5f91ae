package org.milena.broker.config;

import static org.milena.common.config.ConfigKey.Unit.BYTES;
import static org.milena.common.config.ConfigKey.Unit.BYTES_PER_SECOND;
import static org.milena.common.config.ConfigKey.Unit.MILLISECONDS;

import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.TopicConfig;
import org.milena.broker.cluster.Feature;
import org.milena.common.config.ConfigKey.Scope;
import org.milena.common.config.ConfigKeys;

/** The broker and topic configs of tiered storage, except those that say how to reach the bucket. */
public final class RemoteStorageKeys {

    public static final String SYSTEM_ENABLE = "remote.log.storage.system.enable";
    public static final String TASK_INTERVAL_MS = "remote.log.manager.task.interval.ms";
    public static final String COPY_THREADS = "remote.log.manager.copier.thread.pool.size";
    public static final String COPY_RATE = "remote.log.manager.copy.max.bytes.per.second";
    public static final String FETCH_RATE = "remote.log.manager.fetch.max.bytes.per.second";
    public static final String READER_THREADS = "remote.log.reader.threads";
    public static final String FETCH_MAX_WAIT_MS = "remote.fetch.max.wait.ms";
    public static final String LIST_OFFSETS_TIMEOUT_MS = "remote.list.offsets.request.timeout.ms";
    public static final String DELETE_DELAY_MS = "milena.remote.delete.delay.ms";
    public static final String CLAIM = "milena.remote.claim";

    private static final String UNLIMITED = String.valueOf(Long.MAX_VALUE);

    private RemoteStorageKeys() {
    }

    static void defineBrokerKeys(ConfigKeys keys) {
        keys.key(SYSTEM_ENABLE, Type.BOOLEAN, "false", Scope.BROKER)
                .add("Whether topics can use tiered storage. It needs milena.remote.url, and must be the same on all brokers.");
        keys.key(TASK_INTERVAL_MS, Type.LONG, "30000", Scope.BROKER).atLeast(1).in(MILLISECONDS).low()
                .add("How often each tiered partition looks for segments to upload or delete, and how often the controller renews the cluster's "
                        + "ownership of the bucket. It must be the same on all brokers.");
        keys.key(COPY_THREADS, Type.INT, "10", Scope.BROKER).atLeast(1).add("How many segments this broker uploads at a time.");
        keys.key(READER_THREADS, Type.INT, "10", Scope.BROKER).atLeast(1).add("How many chunks of remote segments this broker downloads at a time.");
        dynamic(keys, COPY_RATE, Type.LONG, UNLIMITED).atLeast(1).in(BYTES_PER_SECOND)
                .add("The bytes per second that this broker uploads to the bucket, on average.");
        dynamic(keys, FETCH_RATE, Type.LONG, UNLIMITED).atLeast(1).in(BYTES_PER_SECOND)
                .add("The bytes per second that this broker downloads from the bucket, on average. Reads from the segment cache do not count.");
        dynamic(keys, FETCH_MAX_WAIT_MS, Type.INT, "500").atLeast(1).in(MILLISECONDS)
                .add("How long a fetch that has no records yet waits for a download, even if its own maximum wait is shorter. The download "
                        + "continues afterwards.");
        dynamic(keys, LIST_OFFSETS_TIMEOUT_MS, Type.LONG, "30000").atLeast(1).in(MILLISECONDS)
                .add("How long ListOffsets waits for the bucket, unless the request has a timeout of its own.");
        dynamic(keys, "log.local.retention.ms", Type.LONG, "-2").atLeast(-2).in(MILLISECONDS).add("The default of local.retention.ms.");
        dynamic(keys, "log.local.retention.bytes", Type.LONG, "-2").atLeast(-2).in(BYTES).add("The default of local.retention.bytes.");
        dynamic(keys, "log.remote.copy.lag.ms", Type.LONG, "0").atLeast(-1).in(MILLISECONDS).add("The default of remote.copy.lag.ms.");
        dynamic(keys, "log.remote.copy.lag.bytes", Type.LONG, "-1").atLeast(-1).in(BYTES).add("The default of remote.copy.lag.bytes.");
        dynamic(keys, DELETE_DELAY_MS, Type.LONG, "600000").atLeast(0).in(MILLISECONDS).low()
                .add("How long the objects of expired segments and deleted topics stay in the bucket, so that reads in progress can finish.");
        dynamic(keys, CLAIM, Type.LONG, "-1").atLeast(-1).low()
                .add("Takes over a bucket that another cluster with this cluster's id has written to last, as after a restore from a backup. Set "
                        + "it, for all brokers, to the number that the alert names. It has no effect while that other cluster is running.");
    }

    private static ConfigKeys.Definition dynamic(ConfigKeys keys, String name, Type type, String defaultValue) {
        return keys.key(name, type, defaultValue, Scope.BROKER).clusterWide().sinceLevel(Feature.TIERED_STORAGE.level());
    }

    static void defineTopicKeys(ConfigKeys keys) {
        topic(keys, TopicConfig.REMOTE_LOG_STORAGE_ENABLE_CONFIG, Type.BOOLEAN, "false")
                .sinceLevel(value -> Boolean.parseBoolean(value.trim()) ? Feature.TIERED_STORAGE.level() : Feature.KAFKA_TOPIC_CONFIGS.level())
                .add("Whether closed segments are uploaded to the bucket. retention.ms and retention.bytes then apply to the whole log, local and "
                        + "remote. It cannot be combined with compaction.");
        topic(keys, TopicConfig.LOCAL_LOG_RETENTION_MS_CONFIG, Type.LONG, "-2").atLeast(-2).in(MILLISECONDS).or("log.local.retention.ms")
                .add("With tiered storage, how long uploaded records also stay on the brokers' disks. -2 means retention.ms, and -1 no limit.");
        topic(keys, TopicConfig.LOCAL_LOG_RETENTION_BYTES_CONFIG, Type.LONG, "-2").atLeast(-2).in(BYTES).or("log.local.retention.bytes")
                .add("With tiered storage, the local size of a partition above which uploaded segments are deleted from the brokers' disks. -2 "
                        + "means retention.bytes, and -1 no limit.");
        topic(keys, TopicConfig.REMOTE_COPY_LAG_MS_CONFIG, Type.LONG, "0").atLeast(-1).in(MILLISECONDS).or("log.remote.copy.lag.ms")
                .add("A closed segment is uploaded when its newest record is this old, or when remote.copy.lag.bytes is reached. 0 means at once, "
                        + "and -1 local.retention.ms.");
        topic(keys, TopicConfig.REMOTE_COPY_LAG_BYTES_CONFIG, Type.LONG, "-1").atLeast(-1).in(BYTES).or("log.remote.copy.lag.bytes")
                .add("A closed segment is uploaded when this many bytes follow it, or when remote.copy.lag.ms is reached. 0 means at once, and -1 "
                        + "local.retention.bytes.");
        topic(keys, TopicConfig.REMOTE_LOG_COPY_DISABLE_CONFIG, Type.BOOLEAN, "false")
                .add("Stops the uploads of a tiered topic. Its remote records stay readable, and expire by retention.ms and retention.bytes.");
        topic(keys, TopicConfig.REMOTE_LOG_DELETE_ON_DISABLE_CONFIG, Type.BOOLEAN, "false")
                .add("Must be true when remote.storage.enable is turned off, and confirms that the topic's remote records are deleted.");
    }

    private static ConfigKeys.Definition topic(ConfigKeys keys, String name, Type type, String defaultValue) {
        return keys.key(name, type, defaultValue, Scope.TOPIC).sinceLevel(Feature.KAFKA_TOPIC_CONFIGS.level());
    }
}
