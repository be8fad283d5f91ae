package org.milena.web.overview;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.concurrent.TimeUnit;
import org.milena.broker.api.Configuration;
import org.milena.broker.api.operation.BrokerOperations;
import org.milena.broker.api.operation.Caller;
import org.milena.web.page.Await;

/** Provides this broker's {@code milena.log.dir.min.free}, the free disk space below which the broker rejects writes from producers. */
@ApplicationScoped
public class DiskReserve {

    private static final String MIN_FREE_CONFIG = "milena.log.dir.min.free";
    /** The value is cached, because every open overview page needs it every few seconds and the broker's response contains all of its configs. */
    private static final long CACHE_TTL_NANOS = TimeUnit.SECONDS.toNanos(10);

    /**
     * The result of the latest lookup. A failed lookup is reused only for the same user, because another user may have the permission that was
     * missing.
     *
     * @param failedUser the user whose lookup failed, or null if it succeeded
     */
    private record CachedValue(long bytes, long atNanos, String failedUser) {

        boolean isValidFor(Caller caller) {
            return System.nanoTime() - atNanos <= CACHE_TTL_NANOS && (failedUser == null || failedUser.equals(caller.name()));
        }
    }

    @EJB
    private BrokerOperations brokers;

    @EJB
    private Configuration configuration;

    private volatile CachedValue cached;

    /** Returns the reserve in bytes, or 0 if there is none or the broker's configs cannot be read. */
    public long bytes(Caller caller) {
        CachedValue current = cached;
        if (current == null || !current.isValidFor(caller)) {
            current = Await.result(brokers.settings(caller, configuration.nodeId()).thenApply(settings -> settings.stream()
                    .filter(config -> config.name().equals(MIN_FREE_CONFIG)).mapToLong(config -> Long.parseLong(config.value()))
                    .findFirst().orElse(0)).thenApply(bytes -> new CachedValue(bytes, System.nanoTime(), null))
                    .exceptionally(unavailable -> new CachedValue(0, System.nanoTime(), caller.name())));
            cached = current;
        }
        return current.bytes();
    }
}
