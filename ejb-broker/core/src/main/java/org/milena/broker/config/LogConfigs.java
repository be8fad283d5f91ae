package org.milena.broker.config;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.record.TimestampType;
import org.milena.broker.log.LogConfig;
import org.milena.broker.log.RemoteLogConfig;
import org.milena.broker.log.RemoteLogConfig.Mode;
import org.milena.broker.log.RetentionGroups;
import org.milena.broker.metadata.MetadataImage;
import org.milena.common.config.ConfigKey;

/** From configuration to {@link LogConfig}: topic over dynamic broker over static broker over default. */
public final class LogConfigs {

    private final BrokerConfig broker;
    private final Map<String, String> overrides;

    private LogConfigs(BrokerConfig broker, Map<String, String> overrides) {
        this.broker = broker;
        this.overrides = overrides;
    }

    /**
     * @param broker    with its dynamic values ({@link BrokerConfig#with(MetadataImage)})
     * @param overrides the topic's own settings; unknown keys among them are ignored (an adopted directory may bring some)
     * @param held      the topic's settings are unknown
     * @throws org.apache.kafka.common.config.ConfigException an override can't be read
     */
    public static LogConfig of(BrokerConfig broker, Map<String, String> overrides, boolean held) {
        return new LogConfigs(broker, overrides).build(held);
    }

    /** Whether every append to the topic is flushed before it is acknowledged. */
    public static boolean flushesEveryRecord(BrokerConfig broker, Map<String, String> overrides) {
        return new LogConfigs(broker, overrides).number("flush.messages") <= 1;
    }

    /** The effective value of a boolean topic key. */
    public static boolean flag(BrokerConfig broker, Map<String, String> overrides, String name) {
        return (Boolean) new LogConfigs(broker, overrides).value(name);
    }

    /** The value of each topic config that has a broker config as its default, for a topic that does not set it. */
    public static Map<String, String> topicDefaults(BrokerConfig broker) {
        Map<String, String> defaults = new TreeMap<>();
        for (ConfigKey key : TopicKeys.KEYS.all().values()) {
            String value = key.synonyms().isEmpty() ? null : effective(broker, Map.of(), key);
            if (value != null) {
                defaults.put(key.name(), value);
            }
        }
        return defaults;
    }

    /** The effective value of a topic key as text, converted to the topic key's unit. */
    static String effective(BrokerConfig broker, Map<String, String> overrides, ConfigKey key) {
        String own = overrides.get(key.name());
        if (own != null) {
            return own;
        }
        if (key.unit() == ConfigKey.Unit.MILLISECONDS) {
            return String.valueOf(broker.millis(key.synonyms(), Long.parseLong(key.defaultValue())));
        }
        BrokerConfig.Setting setting = broker.deciding(key.synonyms());
        return setting == null ? key.defaultValue() : setting.value();
    }

    private Object value(String name) {
        ConfigKey key = TopicKeys.KEYS.get(name);
        return key.parse(effective(broker, overrides, key));
    }

    private int integer(String name) {
        return ((Number) value(name)).intValue();
    }

    private long number(String name) {
        return ((Number) value(name)).longValue();
    }

    private LogConfig build(boolean held) {
        List<?> policy = (List<?>) value("cleanup.policy");
        RetentionGroups groups = new RetentionGroups(RetentionKeys.groups(overrides), number(RetentionKeys.MAX_HELD_BYTES));
        RemoteLogConfig remote = remote();
        // The controller refuses these combinations, but a broker's static default can still ask for compaction.
        boolean compact = policy.contains("compact") && groups.isEmpty() && !remote.isEnabled();
        boolean isCleanupHeld = LogConfig.isCleanupHeld(overrides);
        return new LogConfig(
                integer("segment.bytes"), number("segment.ms"), number("segment.jitter.ms"), integer("segment.index.bytes"),
                integer("index.interval.bytes"), number("flush.messages"), number("flush.ms"),
                isCleanupHeld ? -1 : number("retention.bytes"), isCleanupHeld ? -1 : number("retention.ms"), number("file.delete.delay.ms"),
                policy.contains("delete"), compact,
                number("delete.retention.ms"), isCleanupHeld ? Long.MAX_VALUE : number("min.compaction.lag.ms"), number("max.compaction.lag.ms"),
                ((Number) value("min.cleanable.dirty.ratio")).doubleValue(),
                integer("max.message.bytes"), integer("min.insync.replicas"),
                (String) value("compression.type"), integer("compression.gzip.level"), integer("compression.lz4.level"),
                integer("compression.zstd.level"),
                TimestampType.forName((String) value("message.timestamp.type")),
                number("message.timestamp.before.max.ms"), number("message.timestamp.after.max.ms"), held,
                integer("max.decompressed.message.bytes"), groups, remote);
    }

    private RemoteLogConfig remote() {
        Mode mode = (Boolean) value("remote.storage.enable") ? (Boolean) value("remote.log.copy.disable") ? Mode.READ_ONLY : Mode.COPY
                : (Boolean) value("remote.log.delete.on.disable") ? Mode.DELETE : Mode.OFF;
        if (mode == Mode.OFF) {
            return RemoteLogConfig.OFF;
        }
        // As in Kafka, the local retention applies only while segments are uploaded.
        long localMs = mode == Mode.COPY ? resolved("local.retention.ms", -2, number("retention.ms")) : number("retention.ms");
        long localBytes = mode == Mode.COPY ? resolved("local.retention.bytes", -2, number("retention.bytes")) : number("retention.bytes");
        return new RemoteLogConfig(mode, localMs, localBytes, resolved("remote.copy.lag.ms", -1, localMs),
                resolved("remote.copy.lag.bytes", -1, localBytes));
    }

    private long resolved(String name, long placeholder, long meaning) {
        long value = number(name);
        return value == placeholder ? meaning : value;
    }
}
