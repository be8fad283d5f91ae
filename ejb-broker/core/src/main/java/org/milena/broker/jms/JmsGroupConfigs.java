package org.milena.broker.jms;

import java.util.HashMap;
import java.util.Map;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.QueueOptions;
import org.milena.broker.config.ShareKeys;

/** The configs that the share group of a queue or subscription needs. */
final class JmsGroupConfigs {

    private static final int DELIVERY_LIMIT = 10;

    /** Restored if an operator changes them. A subscription stores its first offsets itself, so "earliest" applies to added partitions. */
    private static final Map<String, String> REQUIRED = Map.of(ShareKeys.AUTO_OFFSET_RESET, "earliest", ShareKeys.ISOLATION_LEVEL, "read_committed",
            ShareKeys.RENEW_ACKNOWLEDGE_ENABLE, "true", ShareKeys.COPY_DEAD_LETTER_RECORD, "true", QueueOptions.DELAYED_DELIVERY, "true",
            QueueOptions.KEY_ORDER, "true", QueueOptions.ALL_PARTITIONS, "true", QueueOptions.PASS_OPEN_TRANSACTIONS, "true");

    private JmsGroupConfigs() {
    }

    /**
     * Returns the values that must be stored; empty if the group is complete.
     *
     * @param own the values that identify the queue or subscription, and its dead-letter topic
     */
    static Map<String, String> missing(BrokerConfig broker, Map<String, String> current, Map<String, String> own) {
        Map<String, String> values = new HashMap<>(REQUIRED);
        values.putAll(own);
        values.entrySet().removeIf(entry -> entry.getValue().equals(current.getOrDefault(entry.getKey(), "").trim()));
        if (!current.containsKey(ShareKeys.DELIVERY_COUNT_LIMIT)) {
            values.putIfAbsent(ShareKeys.DELIVERY_COUNT_LIMIT, String.valueOf(standardDeliveryLimit(broker)));
        }
        if (!current.containsKey(ShareKeys.PARTITION_MAX_RECORD_LOCKS)) {
            values.put(ShareKeys.PARTITION_MAX_RECORD_LOCKS, String.valueOf(broker.intValue("group.share.max.partition.max.record.locks")));
        }
        return values;
    }

    static int standardDeliveryLimit(BrokerConfig broker) {
        return Math.max(broker.intValue("group.share.min.delivery.count.limit"),
                Math.min(DELIVERY_LIMIT, broker.intValue("group.share.max.delivery.count.limit")));
    }

    /** Empty if the group has none. */
    static String deadLetterTopic(Map<String, String> configs) {
        return configs.getOrDefault(ShareKeys.DEAD_LETTER_TOPIC, "").trim();
    }
}
