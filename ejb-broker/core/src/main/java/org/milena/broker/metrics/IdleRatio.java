package org.milena.broker.metrics;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.milena.broker.time.BrokerClock;

/**
 * The share of time, from 0 to 1, in which a group of threads used no processor since the previous reading. It is derived from the threads' CPU time,
 * so it costs requests nothing; in return, a thread that waits for a disk counts as idle. Thread-safe.
 */
public final class IdleRatio implements DoubleSupplier {

    /** Readings that follow each other more closely, as from two scrapers, return the same value. */
    private static final long MIN_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final int threads;
    private final LongSupplier cpuNanos;
    private final BrokerClock clock;
    private long readNanos;
    private long usedNanos;
    private double ratio = 1;

    IdleRatio(int threads, LongSupplier cpuNanos, BrokerClock clock) {
        this.threads = threads;
        this.cpuNanos = cpuNanos;
        this.clock = clock;
        this.readNanos = clock.nanoTime();
        this.usedNanos = cpuNanos.getAsLong();
    }

    /**
     * @param size    of the group
     * @param started those of its threads that exist now: event loops start theirs with the first task
     */
    public static IdleRatio of(int size, Supplier<List<Thread>> started, BrokerClock clock) {
        ThreadMXBean vm = ManagementFactory.getThreadMXBean();
        return new IdleRatio(size, () -> !vm.isThreadCpuTimeSupported() ? 0
                : started.get().stream().mapToLong(thread -> Math.max(0, vm.getThreadCpuTime(thread.getId()))).sum(), clock);
    }

    @Override
    public synchronized double getAsDouble() {
        long now = clock.nanoTime();
        if (now - readNanos >= MIN_INTERVAL_NANOS) {
            long used = cpuNanos.getAsLong();
            double busy = (double) (used - usedNanos) / (now - readNanos) / threads;
            ratio = Math.min(1, Math.max(0, 1 - busy));
            readNanos = now;
            usedNanos = used;
        }
        return ratio;
    }
}
