package org.milena.broker.metrics;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.milena.broker.api.Monitoring.Sample;
import org.milena.broker.api.Monitoring.Traffic;
import org.milena.broker.replication.TopicCounters;
import org.milena.broker.time.BrokerClock;

/** The broker's throughput, CPU and heap usage in the last half hour. It samples existing counters periodically into ring buffers. Thread-safe. */
public final class TrafficHistory {

    static final int PERIOD_SECONDS = 5;
    static final int SAMPLES = 360;

    /** Half a second less than the period. Otherwise a tick that comes slightly early would delay the snapshot by a whole second. */
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(PERIOD_SECONDS) - TimeUnit.MILLISECONDS.toNanos(500);
    private static final int MAX_SNAPSHOTS = SAMPLES + 1;

    private final Supplier<TopicCounters.Sums> counters;
    private final LongSupplier cpuNanos;
    private final LongSupplier heapBytes;
    private final BrokerClock clock;

    /** Ring buffers of counter snapshots, with the newest at index {@code latest}. A sample is the difference between two consecutive snapshots. */
    private final long[] atMs = new long[MAX_SNAPSHOTS];
    private final long[] nanos = new long[MAX_SNAPSHOTS];
    private final long[] records = new long[MAX_SNAPSHOTS];
    private final long[] bytesIn = new long[MAX_SNAPSHOTS];
    private final long[] bytesOut = new long[MAX_SNAPSHOTS];
    private final long[] cpu = new long[MAX_SNAPSHOTS];
    private final long[] heap = new long[MAX_SNAPSHOTS];
    private int latest = -1;
    private int snapshotCount;

    /** @param cpuNanos returns the CPU time that the process has used so far, or -1 if it is unknown */
    public TrafficHistory(Supplier<TopicCounters.Sums> counters, LongSupplier cpuNanos, LongSupplier heapBytes, BrokerClock clock) {
        this.counters = counters;
        this.cpuNanos = cpuNanos;
        this.heapBytes = heapBytes;
        this.clock = clock;
        takeSnapshot();
    }

    /** Must be called about once a second. */
    public synchronized void tick() {
        if (clock.nanoTime() - nanos[latest] >= PERIOD_NANOS) {
            takeSnapshot();
        }
    }

    private synchronized void takeSnapshot() {
        TopicCounters.Sums sums = counters.get();
        latest = (latest + 1) % MAX_SNAPSHOTS;
        snapshotCount = Math.min(MAX_SNAPSHOTS, snapshotCount + 1);
        atMs[latest] = clock.millis();
        nanos[latest] = clock.nanoTime();
        records[latest] = sums.messagesIn();
        bytesIn[latest] = sums.bytesIn();
        bytesOut[latest] = sums.bytesOut();
        cpu[latest] = cpuNanos.getAsLong();
        heap[latest] = heapBytes.getAsLong();
    }

    public synchronized Traffic traffic() {
        List<Sample> samples = new ArrayList<>(snapshotCount);
        for (int back = snapshotCount - 2; back >= 0; back--) {
            samples.add(sample((latest - back + MAX_SNAPSHOTS) % MAX_SNAPSHOTS));
        }
        return new Traffic(samples.isEmpty() ? new Sample(Instant.ofEpochMilli(atMs[latest]), 0, 0, 0, -1, heap[latest])
                : samples.get(samples.size() - 1), samples);
    }

    /** Returns the sample that ends at the snapshot with this index. */
    private Sample sample(int end) {
        int begin = (end - 1 + MAX_SNAPSHOTS) % MAX_SNAPSHOTS;
        double seconds = (nanos[end] - nanos[begin]) / 1e9;
        double cpuUsage = cpu[end] < 0 || cpu[begin] < 0 ? -1 : (cpu[end] - cpu[begin]) / 1e9 / seconds;
        return new Sample(Instant.ofEpochMilli(atMs[end]), (records[end] - records[begin]) / seconds, (bytesIn[end] - bytesIn[begin]) / seconds,
                (bytesOut[end] - bytesOut[begin]) / seconds, cpuUsage, heap[end]);
    }

    /** Returns a hash of the records and bytes in the latest sample. The console polls it to detect that the traffic has changed. */
    public synchronized long trafficHash() {
        if (snapshotCount < 2) {
            return 0;
        }
        int begin = (latest - 1 + MAX_SNAPSHOTS) % MAX_SNAPSHOTS;
        return (records[latest] - records[begin]) * 31 + (bytesIn[latest] - bytesIn[begin]) * 17 + bytesOut[latest] - bytesOut[begin];
    }
}
