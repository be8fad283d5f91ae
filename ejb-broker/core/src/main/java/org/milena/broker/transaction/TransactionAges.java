package org.milena.broker.transaction;

import java.util.HashMap;
import java.util.Map;
import org.milena.broker.time.BrokerClock;

/**
 * Tracks how long each transaction of a shard has been open, and how long each transactional id has been unused. It uses the monotonic clock, so a
 * change of the wall clock neither aborts a transaction early nor keeps that of a dead producer open. It lives as long as the shard's state, and is
 * used only on the shard's thread.
 */
final class TransactionAges {

    private final BrokerClock clock;
    /** When each open transaction began, by transactional id, on the monotonic clock. */
    private final Map<String, Long> startTimesMs = new HashMap<>();
    /** When each transactional id was last updated, on the monotonic clock. */
    private final Map<String, Long> updateTimesMs = new HashMap<>();

    TransactionAges(BrokerClock clock) {
        this.clock = clock;
    }

    /**
     * Registers a transactional id that was loaded from the log, which has only wall-clock timestamps.
     *
     * <p>An open transaction gets its full timeout again, because its producer could not end it while there was no coordinator, and the wall clock
     * may have been changed meanwhile. The expiration of the id does use the stored timestamp, or an unused id would never expire on a broker that
     * is restarted often. A producer that still uses the id has until the first expiration check to update it.
     */
    void onLoaded(String transactionalId, TransactionMetadata value) {
        onChanged(transactionalId, value);
        updateTimesMs.put(transactionalId, clock.monotonicMillisOf(value.lastUpdateTimeMs()));
    }

    /** @param value null if the id was deleted */
    void onChanged(String transactionalId, TransactionMetadata value) {
        if (value == null) {
            startTimesMs.remove(transactionalId);
            updateTimesMs.remove(transactionalId);
            return;
        }
        long now = clock.monotonicMillis();
        updateTimesMs.put(transactionalId, now);
        if (value.state() == TransactionState.ONGOING) {
            startTimesMs.putIfAbsent(transactionalId, now);
        } else {
            startTimesMs.remove(transactionalId);
        }
    }

    boolean isTimedOut(String transactionalId, TransactionMetadata value) {
        return value.mayTimeOut() && clock.monotonicMillis() - startTimesMs.get(transactionalId) > value.timeoutMs();
    }

    boolean isExpired(String transactionalId, TransactionMetadata value, long expirationMs) {
        return value.mayExpire() && clock.monotonicMillis() - updateTimesMs.get(transactionalId) >= expirationMs;
    }
}
