package org.milena.broker.api.security;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** What a quota limits. Each limit applies to each broker separately. */
public enum QuotaType {
    /** Bytes of Produce requests per second. */
    PRODUCER_BYTE_RATE,
    /** Bytes of fetched records per second. */
    CONSUMER_BYTE_RATE,
    /** The time spent on requests, in percent of one thread. */
    REQUEST_PERCENTAGE,
    /** Partitions created or deleted per second. */
    CONTROLLER_MUTATION_RATE,
    /** New connections per second. It is the only quota of an IP address, and applies to nothing else. */
    CONNECTION_CREATION_RATE;

    public static Optional<QuotaType> forKey(String key) {
        return Arrays.stream(values()).filter(type -> type.key().equals(key)).findAny();
    }

    /** Kafka's name, such as {@code producer_byte_rate}. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    public boolean isByteRate() {
        return this == PRODUCER_BYTE_RATE || this == CONSUMER_BYTE_RATE;
    }
}
