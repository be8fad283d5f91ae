package org.milena.broker.handler.admin;

import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.feature.SupportedVersionRange;

/** Kafka's feature flags (KIP-584), as Milena reports them. Each is finalized at the highest level that Milena supports, and cannot be changed. */
final class KafkaFeatures {

    /**
     * Metadata version 30 is that of Kafka 4.3, which its clients and tools expect of a broker with these APIs. At transaction version 2, every
     * transaction has its own producer epoch and begins with its first records (KIP-890). Share version 2 adds dead-letter topics (KIP-1191).
     */
    static final Map<String, SupportedVersionRange> SUPPORTED = Map.of("metadata.version", range(7, 30), "group.version", range(0, 1),
            "share.version", range(0, 2), "streams.version", range(0, 1), "transaction.version", range(0, 2));

    static final Map<String, Short> FINALIZED =
            SUPPORTED.entrySet().stream().collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, feature -> feature.getValue().max()));

    private KafkaFeatures() {
    }

    private static SupportedVersionRange range(int min, int max) {
        return new SupportedVersionRange((short) min, (short) max);
    }
}
