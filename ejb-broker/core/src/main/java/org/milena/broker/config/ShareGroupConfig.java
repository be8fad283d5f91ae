package org.milena.broker.config;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.milena.common.config.ConfigKey;
import org.milena.protocol.jms.SubscriptionDefinition;

/**
 * The configs that govern the delivery of one share group's records: the group's own, or else the broker's defaults. A stored value outside the
 * broker's current bounds counts as the nearest bound.
 *
 * @param deadLetterTopic null if the group has none
 */
public record ShareGroupConfig(AutoOffsetReset autoOffsetReset, boolean readCommitted, boolean renewEnabled, int recordLockDurationMs,
                               int deliveryCountLimit, int maxRecordLocks, String deadLetterTopic, QueueOptions queue) {

    /**
     * The value of {@code share.auto.offset.reset}.
     *
     * @param durationMs the maximum age of the first record; 0 unless the strategy is {@link Strategy#BY_DURATION}
     */
    public record AutoOffsetReset(Strategy strategy, long durationMs) {

        private static final String BY_DURATION = "by_duration:";

        /** How the start offset is found. */
        public enum Strategy { LATEST, EARLIEST, BY_DURATION }

        /** @throws ConfigException if the text names no strategy */
        static AutoOffsetReset parse(String text) {
            if (text.equals("latest") || text.equals("earliest")) {
                return new AutoOffsetReset(text.equals("latest") ? Strategy.LATEST : Strategy.EARLIEST, 0);
            }
            long durationMs = text.startsWith(BY_DURATION) ? millis(text.substring(BY_DURATION.length())) : -1;
            if (durationMs < 0) {
                throw new ConfigException(ShareKeys.AUTO_OFFSET_RESET, text,
                        "It must be latest, earliest, or by_duration: followed by an ISO 8601 duration that is not negative, such as PT2H");
            }
            return new AutoOffsetReset(Strategy.BY_DURATION, durationMs);
        }

        private static long millis(String duration) {
            try {
                return Duration.parse(duration).toMillis();
            } catch (DateTimeParseException | ArithmeticException e) {
                return -1;
            }
        }
    }

    /** @param overrides the group's own configs */
    public static ShareGroupConfig of(BrokerConfig broker, Map<String, String> overrides) {
        String deadLetterTopic = (String) value(overrides, ShareKeys.DEAD_LETTER_TOPIC);
        boolean readCommitted = value(overrides, ShareKeys.ISOLATION_LEVEL).equals("read_committed");
        return new ShareGroupConfig(AutoOffsetReset.parse((String) value(overrides, ShareKeys.AUTO_OFFSET_RESET)),
                readCommitted, (Boolean) value(overrides, ShareKeys.RENEW_ACKNOWLEDGE_ENABLE),
                bounded(broker, overrides, ShareKeys.RECORD_LOCK_DURATION_MS), bounded(broker, overrides, ShareKeys.DELIVERY_COUNT_LIMIT),
                bounded(broker, overrides, ShareKeys.PARTITION_MAX_RECORD_LOCKS), deadLetterTopic.isEmpty() ? null : deadLetterTopic,
                QueueOptions.of(name -> value(overrides, name), readCommitted, SubscriptionDefinition.of(overrides)));
    }

    /** @param overrides the group's own configs */
    public static boolean copiesDeadLetterRecords(Map<String, String> overrides) {
        return (Boolean) value(overrides, ShareKeys.COPY_DEAD_LETTER_RECORD);
    }

    private static Object value(Map<String, String> overrides, String name) {
        ConfigKey key = GroupKeys.KEYS.get(name);
        return key.parse(overrides.getOrDefault(name, key.defaultValue()));
    }

    private static int bounded(BrokerConfig broker, Map<String, String> overrides, String name) {
        ShareKeys.Bounded key = ShareKeys.BOUNDED.stream().filter(candidate -> candidate.name().equals(name)).findAny().orElseThrow();
        if (!overrides.containsKey(name)) {
            return broker.intValue(key.defaultKey());
        }
        return Math.max(broker.intValue(key.minKey()), Math.min(broker.intValue(key.maxKey()), (Integer) value(overrides, name)));
    }
}
