package org.milena.broker.handler.share;

import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.log.RemotePendingException;
import org.milena.broker.log.RemoteReadException;
import org.milena.broker.time.Timer;

/**
 * The partitions that one share fetch could not read from remote storage. A download wakes the fetch when it ends. A failure is reported only with
 * the response and shortens the wait for that, so that a client which retries at once does not spin. Runs on the connection's event loop.
 */
final class RemoteObstacles {

    private static final long FAILURE_DELAY_MS = 500;

    private final RequestContext context;
    private final Runnable wake;
    private final Runnable expire;
    /** By the index of the partition in the fetch. */
    private final Map<Integer, RemoteReadException> obstacles = new HashMap<>();
    private Timer.Task failureDelay;

    /** @param wake and {@code expire} may be called on any thread */
    RemoteObstacles(RequestContext context, Runnable wake, Runnable expire) {
        this.context = context;
        this.wake = wake;
        this.expire = expire;
    }

    void add(int partition, RemoteReadException obstacle) {
        obstacles.put(partition, obstacle);
        if (obstacle instanceof RemotePendingException pending) {
            pending.ready().thenRun(wake);
        } else if (failureDelay == null) {
            failureDelay = context.schedule(FAILURE_DELAY_MS, expire);
        }
    }

    /** The partition is about to be read again. */
    void remove(int partition) {
        obstacles.remove(partition);
    }

    /** @param withDownloads whether a download in progress counts as a failure */
    void forEachFailure(boolean withDownloads, BiConsumer<Integer, Throwable> action) {
        obstacles.forEach((partition, obstacle) -> {
            if (withDownloads || !(obstacle instanceof RemotePendingException)) {
                action.accept(partition, obstacle);
            }
        });
    }

    void close() {
        if (failureDelay != null) {
            failureDelay.cancel();
        }
    }
}
