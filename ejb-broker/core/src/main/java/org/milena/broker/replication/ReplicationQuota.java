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
 * Keeps what a broker copies of throttled partitions within a number of bytes a second (KIP-73), so that a replica that is new or was away leaves
 * disks and network to producers. There is one for what the broker's leaders send and one for what its followers take.
 *
 * <p>Only replicas that lack committed records wait: one in sync never does, however much the others take, or producers would wait with it.
 *
 * <p>Thread-safe; nothing blocks.
 */
public final class ReplicationQuota {

    /** Of a broker that has no others beside it. */
    static final ReplicationQuota NONE = new ReplicationQuota(() -> Long.MAX_VALUE, partition -> false, BrokerClock.SYSTEM);

    /** For so long unused bytes can be made up for. */
    private static final double BURST_SECONDS = 1;

    private final LongSupplier bytesPerSecond;
    private final Predicate<TopicPartition> throttled;
    private final BrokerClock clock;
    private final LongAdder totalBytes = new LongAdder();
    /** Has to be kept to as well; or null. Set before the quota is used. */
    private ReplicationQuota further;
    /** What may be copied now. Below 0 when an answer was larger, which is waited for afterwards. */
    private double left;
    private long sinceNanos;

    /** @param bytesPerSecond asked for each time; the largest number for no limit */
    ReplicationQuota(LongSupplier bytesPerSecond, Predicate<TopicPartition> throttled, BrokerClock clock) {
        this.bytesPerSecond = bytesPerSecond;
        this.throttled = throttled;
        this.clock = clock;
        this.sinceNanos = clock.nanoTime();
    }

    /** For what leaders on this broker send. */
    public static ReplicationQuota ofLeaders(Supplier<BrokerConfig> config, Supplier<MetadataImage> metadata, BrokerClock clock) {
        return of("leader", config, metadata, clock);
    }

    /** For what followers on this broker take: by Kafka's settings, and by Milena's own for all partitions that are moving here. */
    public static ReplicationQuota ofFollowers(Supplier<BrokerConfig> config, Supplier<MetadataImage> metadata, BrokerClock clock) {
        int broker = config.get().nodeId();
        ReplicationQuota moves = new ReplicationQuota(() -> config.get().longValue("milena.move.bytes.per.second"),
                partition -> isMovingTo(broker, partition, metadata.get()), clock);
        moves.further = of("follower", config, metadata, clock);
        return moves;
    }

    private static boolean isMovingTo(int broker, TopicPartition partition, MetadataImage image) {
        TopicImage topic = image.topic(partition.topic());
        return topic != null && partition.partition() < topic.partitions().size()
                && topic.partitions().get(partition.partition()).reassignment().adding().contains(broker);
    }

    private static ReplicationQuota of(String side, Supplier<BrokerConfig> config, Supplier<MetadataImage> metadata, BrokerClock clock) {
        ThrottledReplicas replicas = new ThrottledReplicas(side + ".replication.throttled.replicas", config.get().nodeId(), metadata);
        String rate = side + ".replication.throttled.rate";
        return new ReplicationQuota(() -> config.get().longValue(rate), replicas::contains, clock);
    }

    /** Whether a replica that lacks committed records gets none now. */
    boolean holdsBack(TopicPartition partition) {
        return isUsedUp() && throttled.test(partition) || further != null && further.holdsBack(partition);
    }

    /**
     * Counts records that were copied, as the limit is for all together. Nothing holds back what replicas in sync copy: the others wait for it, but
     * only for a second once it ends.
     *
     * @param lacking the replica lacked committed records
     */
    void copied(TopicPartition partition, int bytes, boolean lacking) {
        totalBytes.add(bytes);
        if (further != null) {
            further.copied(partition, bytes, lacking);
        }
        long rate = bytesPerSecond.getAsLong();
        if (bytes > 0 && rate != Long.MAX_VALUE && throttled.test(partition)) {
            synchronized (this) {
                refill(rate);
                left = lacking ? left - bytes : Math.max(left - bytes, Math.min(left, -rate * BURST_SECONDS));
            }
        }
    }

    /** All bytes that were counted, throttled or not. */
    public long totalBytes() {
        return totalBytes.sum();
    }

    private boolean isUsedUp() {
        long rate = bytesPerSecond.getAsLong();
        if (rate == Long.MAX_VALUE) {
            return false;
        }
        synchronized (this) {
            refill(rate);
            return left <= 0;
        }
    }

    private void refill(long rate) {
        long now = clock.nanoTime();
        left = Math.min(rate * BURST_SECONDS, left + (double) (now - sinceNanos) / TimeUnit.SECONDS.toNanos(1) * rate);
        sinceNanos = now;
    }
}
