package org.milena.connect.migration;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures several migrations at once, so that a source that does not respond neither hides the others nor holds up their list. */
final class ListedLags {

    private static final Logger LOG = LoggerFactory.getLogger(ListedLags.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_THREADS = 16;

    private ListedLags() {
    }

    /** Returns a result for each measurement, which is empty if it has failed or was too slow. */
    static List<Optional<Progress>> measure(List<Callable<Optional<Progress>>> measurements) {
        ExecutorService threads = Executors.newFixedThreadPool(MAX_THREADS, task -> new Thread(task, "milena-connect-migration-lag"));
        try {
            List<Optional<Progress>> results = new ArrayList<>();
            for (Future<Optional<Progress>> measured : threads.invokeAll(measurements, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                results.add(resultOf(measured));
            }
            return results;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return measurements.stream().map(unfinished -> Optional.<Progress>empty()).toList();
        } finally {
            threads.shutdownNow();
        }
    }

    private static Optional<Progress> resultOf(Future<Optional<Progress>> measured) throws InterruptedException {
        try {
            return measured.get();
        } catch (ExecutionException | CancellationException e) {
            LOG.debug("A migration is listed without its lag", e);
            return Optional.empty();
        }
    }
}
