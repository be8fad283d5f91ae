package org.milena.service;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Computes a service's status on the service's own thread, so that a service that hangs or throws cannot do so in the console or in a scrape.
 * Concurrent callers share one computation. If it fails or is late, the result is the state {@code FAILED} without metrics.
 */
final class BoundedStatus implements Supplier<Map<String, Object>> {

    private static final System.Logger LOG = System.getLogger(BoundedStatus.class.getName());

    private final Supplier<Map<String, Object>> status;
    private final ExecutorService thread;
    private final Duration timeout;
    private Future<Map<String, Object>> pending;

    BoundedStatus(Supplier<Map<String, Object>> status, ExecutorService thread, Duration timeout) {
        this.status = status;
        this.thread = thread;
        this.timeout = timeout;
    }

    @Override
    public Map<String, Object> get() {
        try {
            return computation().get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return failed("It does not report its status. If this continues, check the server's log and redeploy it.");
        } catch (ExecutionException e) {
            LOG.log(Level.WARNING, "The status of the service cannot be determined", e.getCause());
            return failed("Its status cannot be determined. The server's log has the cause.");
        } catch (RejectedExecutionException e) {
            return Map.of(); // undeployed in the meantime
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Map.of();
        }
    }

    private synchronized Future<Map<String, Object>> computation() {
        if (pending == null || pending.isDone()) {
            pending = thread.submit(status::get);
        }
        return pending;
    }

    private static Map<String, Object> failed(String message) {
        return Map.of("json", ServiceStatus.of(ServiceStatus.State.FAILED, message).toJson());
    }
}
