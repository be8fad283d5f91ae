package org.milena.connect.security;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.kafka.connect.errors.ConnectException;
import org.milena.service.BrokerUnavailableException;
import org.milena.service.Caller;
import org.milena.service.ClientAccess;
import org.milena.service.ServiceOperations;
import org.milena.service.UserGoneException;

/**
 * Obtains the login of a connector from the broker. The herder reads a config many times during a rebalance, so a login is reused for some seconds,
 * and for as long as the broker is unavailable. That grants nothing: the broker checks the user's rights for each request. Thread-safe.
 */
final class CreatorLogins {

    static final Duration FRESH = Duration.ofSeconds(10);
    /** Ends a job whose clients need no access to the offsets topic, which a subscription by regex would otherwise include. */
    static final String SINK = "\nsink";

    /** Connect never restarts a connector that failed to start, so a short outage must not fail it. */
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(250);
    private static final int MOST_CACHED = 10_000;

    private record Key(String grant, String job) {

        boolean isOf(String connector) {
            return job.equals(connector) || job.equals(connector + SINK);
        }
    }

    private record Cached(ClientAccess access, long atNanos) {
    }

    private final ServiceOperations operations;
    private final Map<Key, Cached> cache = new ConcurrentHashMap<>();

    CreatorLogins(ServiceOperations operations) {
        this.operations = operations;
    }

    /** @throws ConnectException with the cause and the remedy, which becomes the trace of the failed connector or task */
    ClientAccess of(String grant, String connector) {
        Cached known = cache.get(new Key(grant, connector));
        return known != null && System.nanoTime() - known.atNanos() < FRESH.toNanos() ? known.access() : refresh(grant, connector);
    }

    /** Like {@link #of}, but always calls the broker. */
    ClientAccess refresh(String grant, String connector) {
        Key key = new Key(grant, connector);
        Cached known = cache.get(key);
        return patiently(() -> {
            try {
                return remember(key, operations.client(grant, connector));
            } catch (UserGoneException e) {
                cache.remove(key);
                throw new ConnectException("The connector's creator, " + Caller.nameOf(grant) + ", has been deleted. An administrator can take the "
                        + "connector over by saving its config again");
            } catch (BrokerUnavailableException e) {
                if (known == null) {
                    throw e;
                }
                return remember(key, known.access());
            }
        });
    }

    /** Repeats the call during a short outage of the broker. */
    static <T> T patiently(Supplier<T> call) {
        long start = System.nanoTime();
        while (true) {
            try {
                return call.get();
            } catch (BrokerUnavailableException e) {
                if (System.nanoTime() - start > PATIENCE.toNanos() || !pause()) {
                    throw new ConnectException("The broker did not provide the connector's login. Restart the connector when it is available", e);
                }
            }
        }
    }

    /** Makes the next use call the broker. */
    void expire(String connector) {
        cache.replaceAll((key, known) -> key.isOf(connector) ? new Cached(known.access(), System.nanoTime() - FRESH.toNanos()) : known);
    }

    void forget(String connector) {
        cache.keySet().removeIf(key -> key.isOf(connector));
    }

    private ClientAccess remember(Key key, ClientAccess access) {
        if (cache.size() >= MOST_CACHED) {
            cache.clear();
        }
        cache.put(key, new Cached(access, System.nanoTime()));
        return access;
    }

    /** Returns false if the thread is interrupted. */
    private static boolean pause() {
        try {
            Thread.sleep(RETRY_PAUSE.toMillis());
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
