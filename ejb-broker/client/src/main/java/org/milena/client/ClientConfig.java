package org.milena.client;

import java.util.Locale;
import org.apache.kafka.common.record.internal.CompressionType;
import org.milena.common.retry.Backoff;

/**
 * What a client can be told, in Kafka's terms.
 *
 * @param clientId          {@code client.id}: names this client in the broker's log
 * @param requestTimeoutMs  {@code request.timeout.ms}: a connection that gives no answer for so long is closed and the request repeated
 * @param deliveryTimeoutMs {@code delivery.timeout.ms}: how long a send tries altogether
 * @param retryBackoffMs    {@code retry.backoff.ms}: the first pause between two attempts; it doubles up to a second
 * @param metadataMaxAgeMs  {@code metadata.max.age.ms}: after so long the partitions of a topic are asked for again
 * @param maxRequestBytes   {@code max.request.size}: the largest batch of one partition, before compression
 * @param compression       {@code compression.type}
 */
public record ClientConfig(String clientId, int requestTimeoutMs, int deliveryTimeoutMs, int retryBackoffMs, int metadataMaxAgeMs,
                           int maxRequestBytes, CompressionType compression) {

    public static final ClientConfig DEFAULT = new ClientConfig("milena-client", 30_000, 30_000, 100, 300_000, 1024 * 1024);

    static final int MAX_BACKOFF_MS = 1_000;

    public ClientConfig {
        positive("requestTimeoutMs", requestTimeoutMs);
        positive("deliveryTimeoutMs", deliveryTimeoutMs);
        positive("retryBackoffMs", retryBackoffMs);
        positive("metadataMaxAgeMs", metadataMaxAgeMs);
        positive("maxRequestSize", maxRequestBytes);
    }

    /** A client that does not compress. */
    public ClientConfig(String clientId, int requestTimeoutMs, int deliveryTimeoutMs, int retryBackoffMs, int metadataMaxAgeMs, int maxRequestBytes) {
        this(clientId, requestTimeoutMs, deliveryTimeoutMs, retryBackoffMs, metadataMaxAgeMs, maxRequestBytes, CompressionType.NONE);
    }

    /**
     * @param name null or blank for none
     * @throws IllegalArgumentException naming the valid values
     */
    public static CompressionType compression(String name) {
        try {
            return name == null || name.isBlank() ? CompressionType.NONE : CompressionType.forName(name.strip().toLowerCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("compressionType must be none, gzip, snappy, lz4 or zstd, not \"" + name + "\"", e);
        }
    }

    private static void positive(String name, int value) {
        if (value < 1) {
            throw new IllegalArgumentException(name + " must be at least 1, not " + value);
        }
    }

    long backoff(int attempts) {
        return new Backoff(retryBackoffMs, MAX_BACKOFF_MS).delayMs(attempts);
    }
}
