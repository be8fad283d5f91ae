package org.milena.benchmarks.method;

import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/** Takes the values of one turn. Only {@link #latency} and {@link #isRunning} may be called by several threads. */
public final class Meter {

    /** The measured part of a turn. */
    @FunctionalInterface
    public interface Load {

        /** Returns the number of records, messages or transactions. */
        long run() throws Exception;
    }

    private static final int SIGNIFICANT_DIGITS = 3;

    private final Duration length;
    private final Processes processes;
    private final Map<Metric, Double> values = new EnumMap<>(Metric.class);
    private final Histogram nanos = new ConcurrentHistogram(SIGNIFICANT_DIGITS);
    private volatile long startNanos;
    private Duration measured = Duration.ZERO;

    Meter(Duration length, Processes processes) {
        this.length = length;
        this.processes = processes;
    }

    /** A turn that measures for a shorter time is repeated. */
    public Duration length() {
        return length;
    }

    /** Whether the load is to go on. */
    public boolean isRunning() {
        return System.nanoTime() - startNanos < length.toNanos();
    }

    public void measure(Load load) throws Exception {
        double cpuSeconds = processes.cpuSeconds();
        startNanos = System.nanoTime();
        long count = load.run();
        report(count, Duration.ofNanos(System.nanoTime() - startNanos), processes.cpuSeconds() - cpuSeconds);
    }

    /** Measures how long the event takes. */
    public void time(Callable<?> event) throws Exception {
        long beginNanos = System.nanoTime();
        event.call();
        values.put(Metric.TIME, (System.nanoTime() - beginNanos) / 1e6);
    }

    /** Lets the servers idle for a turn, and then reads their memory. */
    public void memory() throws IOException, InterruptedException {
        TimeUnit.NANOSECONDS.sleep(length.toNanos());
        values.put(Metric.MEMORY, processes.residentMebibytes());
    }

    public void peakMemory() throws IOException {
        values.put(Metric.PEAK_MEMORY, processes.highestPeakMebibytes());
    }

    /** Causes a full collection in each server. */
    public void liveHeap() {
        values.put(Metric.LIVE_HEAP, processes.averageLiveHeapMebibytes());
    }

    /** For a load whose preparations alternate with it, and do not count. */
    public void measureParts(Callable<?> preparation, Load part) throws Exception {
        long count = 0;
        double cpuSeconds = 0;
        Duration elapsed = Duration.ZERO;
        while (elapsed.compareTo(length) < 0) {
            preparation.call();
            cpuSeconds -= processes.cpuSeconds();
            long beginNanos = System.nanoTime();
            count += part.run();
            elapsed = elapsed.plusNanos(System.nanoTime() - beginNanos);
            cpuSeconds += processes.cpuSeconds();
        }
        report(count, elapsed, cpuSeconds);
    }

    /** For a load that a server has measured itself. */
    public void report(long count, Duration elapsed, double cpuSeconds) {
        if (count <= 0 || cpuSeconds <= 0) {
            throw new IllegalStateException("Nothing was done in " + elapsed + ": a count of " + count + ", with " + cpuSeconds + " s of CPU time");
        }
        measured = elapsed;
        values.put(Metric.RATE, count * 1e9 / elapsed.toNanos());
        values.put(Metric.CPU, cpuSeconds * 1e6 / count);
        if (nanos.getTotalCount() > 0) {
            values.put(Metric.P50, nanos.getValueAtPercentile(50) / 1e6);
            values.put(Metric.P99, nanos.getValueAtPercentile(99) / 1e6);
            values.put(Metric.MAX, nanos.getMaxValue() / 1e6);
        }
    }

    /** Counts the time from then until now. */
    public void latency(long sinceNanos) {
        nanos.recordValue(System.nanoTime() - sinceNanos);
    }

    Duration measured() {
        return measured;
    }

    double value(Metric metric) {
        return Objects.requireNonNull(values.get(metric), () -> "The turn has not measured " + metric);
    }
}
