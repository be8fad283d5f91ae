package org.milena.broker.log;

import org.milena.broker.time.BrokerClock;

/** Counts what a start has loaded, and reports it at most every five seconds. Only work that is done causes a report. Thread-safe. */
final class LoadProgress {

    private static final long REPORT_INTERVAL_MS = 5_000;

    private final BrokerClock clock;
    private int found;
    private int loaded;
    private long scannedBytes;
    private long reportedMs;

    LoadProgress(BrokerClock clock) {
        this.clock = clock;
        this.reportedMs = clock.monotonicMillis();
    }

    synchronized void onLogFound() {
        found++;
    }

    synchronized void onLogLoaded() {
        loaded++;
        reportIfDue();
    }

    /** A recovery has read a segment. */
    synchronized void onScanned(long bytes) {
        scannedBytes += bytes;
        reportIfDue();
    }

    /** What unclean stops have made the start read. */
    synchronized long scannedBytes() {
        return scannedBytes;
    }

    private void reportIfDue() {
        if (loaded < found && clock.monotonicMillis() - reportedMs >= REPORT_INTERVAL_MS) {
            reportedMs = clock.monotonicMillis();
            StartProgress.report("Loaded " + loaded + " of " + found + " logs, and recovered " + (scannedBytes >> 20) + " MiB");
        }
    }
}
