package org.milena.broker.replication;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.time.BrokerClock;

/**
 * Limits the replication traffic of throttled partitions to a byte rate (KIP-73), so that a new or recovering replica leaves disk and network
 * capacity to producers. A broker has one quota for what its leaders send and one for what its followers fetch. Each is a token bucket.
 *
 * <p>Only replicas that lack committed records are throttled. An in-sync replica never is, even when the quota is exhausted, because producers
 * would have to wait for it.
 *
 * <p>Thread-safe; nothing blocks.
 */
public final class ReplicationQuota {

    /** Throttles nothing; for a standalone broker. */
    static final ReplicationQuota NONE = new ReplicationQuota(() -> Long.MAX_VALUE, partition -> false, BrokerClock.SYSTEM);

    /** Unused quota accumulates for at most this long. */
    private static final double BURST_SECONDS = 1;

    private final LongSupplier bytesPerSecond;
    private final Predicate<TopicPartition> throttled;
    private final BrokerClock clock;
    private final LongAdder totalBytes = new LongAdder();
    /** A second quota that applies as well; null if there is none. Set before this quota is used. */
    private ReplicationQuota additionalQuota;
    /** The bytes that may be replicated now. Negative after a response that exceeded them; throttled replicas then wait until it is positive. */
    private double availableBytes;
    private long lastRefillNanos;

    /** @param bytesPerSecond read on every use; {@link Long#MAX_VALUE} means unlimited */
    ReplicationQuota(LongSupplier bytesPerSecond, Predicate<TopicPartition> throttled, BrokerClock clock) {
        this.bytesPerSecond = bytesPerSecond;
        this.throttled = throttled;
        this.clock = clock;
        this.lastRefillNanos = clock.nanoTime();
    }

    /** The quota for what the leaders on this broker send. */
    public static ReplicationQuota ofLeaders(Supplier<BrokerConfig> config, Supplier<MetadataImage> metadata, BrokerClock clock) {
        return of("leader", config, metadata, clock);
    }

    /**
     * The quota for what the followers on this broker fetch. It combines Kafka's follower throttle with {@code milena.move.bytes.per.second}, which
     * applies to all replicas that a reassignment is adding to this broker.
     */
    public static ReplicationQuota ofFollowers(Supplier<BrokerConfig> config, Supplier<MetadataImage> metadata, BrokerClock clock) {
        int broker = config.get().nodeId();
        ReplicationQuota reassignmentQuota = new ReplicationQuota(() -> config.get().longValue("milena.move.bytes.per.second"),
                partition -> isAddingReplica(broker, partition, metadata.get()), clock);
        reassignmentQuota.additionalQuota = of("follower", config, metadata, clock);
        return reassignmentQuota;
    }

    private static boolean isAddingReplica(int broker, TopicPartition partition, MetadataImage image) {
        TopicImage topic = image.topic(partition.topic());
        return topic != null && partition.partition() < topic.partitions().size()
                && topic.partitions().get(partition.partition()).reassignment().adding().contains(broker);
    }

    private static ReplicationQuota of(String side, Supplier<BrokerConfig> config, Supplier<MetadataImage> metadata, BrokerClock clock) {
        ThrottledReplicas replicas = new ThrottledReplicas(side + ".replication.throttled.replicas", config.get().nodeId(), metadata);
        String rate = side + ".replication.throttled.rate";
        return new ReplicationQuota(() -> config.get().longValue(rate), replicas::contains, clock);
    }

    /** Whether a replica of this partition that lacks committed records must currently get no records. */
    boolean shouldThrottle(TopicPartition partition) {
        return isExhausted() && throttled.test(partition) || additionalQuota != null && additionalQuota.shouldThrottle(partition);
    }

    /**
     * Counts replicated bytes. The traffic of in-sync replicas is not throttled but counts too, because the rate is a limit for all replicas
     * together. In-sync traffic can overdraw the quota by at most {@link #BURST_SECONDS} worth of bytes, so throttled replicas resume soon after
     * that traffic ends.
     *
     * @param lacksCommitted whether the replica lacked committed records
     */
    void recordBytes(TopicPartition partition, int bytes, boolean lacksCommitted) {
        totalBytes.add(bytes);
        if (additionalQuota != null) {
            additionalQuota.recordBytes(partition, bytes, lacksCommitted);
        }
        long rate = bytesPerSecond.getAsLong();
        if (bytes > 0 && rate != Long.MAX_VALUE && throttled.test(partition)) {
            synchronized (this) {
                refill(rate);
                availableBytes = lacksCommitted ? availableBytes - bytes
                        : Math.max(availableBytes - bytes, Math.min(availableBytes, -rate * BURST_SECONDS));
            }
        }
    }

    /** All bytes that were counted, throttled or not. */
    public long totalBytes() {
        return totalBytes.sum();
    }

    private boolean isExhausted() {
        long rate = bytesPerSecond.getAsLong();
        if (rate == Long.MAX_VALUE) {
            return false;
        }
        synchronized (this) {
            refill(rate);
            return availableBytes <= 0;
        }
    }

    private void refill(long rate) {
        long now = clock.nanoTime();
        availableBytes = Math.min(rate * BURST_SECONDS, availableBytes + (double) (now - lastRefillNanos) / TimeUnit.SECONDS.toNanos(1) * rate);
        lastRefillNanos = now;
    }
}
