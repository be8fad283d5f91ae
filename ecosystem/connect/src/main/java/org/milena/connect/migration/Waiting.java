package org.milena.connect.migration;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.errors.InterruptException;

/** Waits for a change that Connect or a broker applies asynchronously. */
final class Waiting {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long INTERVAL_MS = 100;

    private Waiting() {
    }

    static void until(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new MigrationException(MigrationException.UPSTREAM, "Timed out waiting for " + what + ". Try again.");
            }
            try {
                Thread.sleep(INTERVAL_MS);
            } catch (InterruptedException e) {
                throw new InterruptException(e);
            }
        }
    }
}
