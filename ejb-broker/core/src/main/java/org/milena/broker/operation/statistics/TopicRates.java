package org.milena.broker.operation.statistics;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.milena.broker.replication.ReplicaManager.TrafficSnapshot;
import org.milena.broker.replication.TopicCounters;
import org.milena.broker.time.BrokerClock;

/**
 * Computes the messages-in and bytes-in rates of each topic on this broker. The counters are sampled every {@value #PERIOD_SECONDS} seconds in the
 * background, so that even the first caller gets a rate. A rate is measured from the older of the last two samples, so it covers the last
 * {@value #PERIOD_SECONDS} to {@value #LONGEST_SECONDS} seconds. Thread-safe.
 */
public final class TopicRates {

    static final int PERIOD_SECONDS = 15;
    static final int LONGEST_SECONDS = 2 * PERIOD_SECONDS;

    private static final double NANOS_PER_SECOND = 1e9;

    /** The counters of all topics at one moment. */
    private record Sample(long nanos, Map<String, Counts> topics) {
    }

    private record Counts(long records, long bytes) {
    }

    /** Messages in and bytes in per second. */
    public record Rate(double records, double bytes) {
        public static final Rate ZERO = new Rate(0, 0);

        public Rate plus(Rate other) {
            return new Rate(records + other.records, bytes + other.bytes);
        }
    }

    private final Supplier<TrafficSnapshot> traffic;
    private final BrokerClock clock;
    private volatile Sample previous;
    private volatile Sample latest;

    public TopicRates(Supplier<TrafficSnapshot> traffic, BrokerClock clock) {
        this.traffic = traffic;
        this.clock = clock;
        this.latest = sample();
        this.previous = latest;
    }

    /** Samples the counters when a sample is due. Must be called about once a second. */
    public void tick() {
        if (clock.nanoTime() - latest.nanos >= PERIOD_SECONDS * NANOS_PER_SECOND) {
            previous = latest;
            latest = sample();
        }
    }

    private Sample sample() {
        Map<String, Counts> topics = new HashMap<>();
        traffic.get().topics().forEach((topic, sums) -> {
            if (sums.messagesIn() > 0) {
                topics.put(topic, new Counts(sums.messagesIn(), sums.bytesIn()));
            }
        });
        return new Sample(clock.nanoTime(), topics);
    }

    /**
     * Returns the topic's rates between the older of the last two samples and now.
     *
     * @param current the topic's counters, which restart from zero if the topic is re-created
     */
    public Rate rateOf(String topic, TopicCounters.Sums current) {
        Sample baseline = previous;
        double seconds = (clock.nanoTime() - baseline.nanos) / NANOS_PER_SECOND;
        Counts start = baseline.topics.getOrDefault(topic, new Counts(0, 0));
        long records = current.messagesIn() < start.records ? current.messagesIn() : current.messagesIn() - start.records;
        long bytes = current.bytesIn() < start.bytes ? current.bytesIn() : current.bytesIn() - start.bytes;
        return records == 0 ? Rate.ZERO : new Rate(records / Math.max(1, seconds), bytes / Math.max(1, seconds));
    }
}
