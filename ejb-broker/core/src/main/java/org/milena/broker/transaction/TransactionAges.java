package org.milena.broker.transaction;

import java.util.HashMap;
import java.util.Map;
import org.milena.broker.time.BrokerClock;

/**
 * Tracks how long each transaction has been open, and how long each transactional id has been unused. It uses the monotonic clock, so a change of the
 * wall clock neither aborts a transaction early nor delays the abort of a dead producer's transaction.
 *
 * <p>An instance belongs to one {@link TransactionCoordinatorShard}, the coordinator's state for one partition of {@code __transaction_state}. It
 * lives as long as that state, and is used only on the shard's thread.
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
     * <p>The timeout of an open transaction starts again from now. Its producer could not end it while there was no coordinator, and the wall clock
     * may have been changed meanwhile.
     *
     * <p>The idle time of the id, in contrast, counts from the stored timestamp. Otherwise an unused id would never expire on a broker that is
     * restarted often. A loaded id can therefore be overdue already. The first expiration check, which runs one check interval after loading, then
     * deletes the id unless its producer has used it again.
     */
    void onLoaded(String transactionalId, TransactionMetadata transaction) {
        onChanged(transactionalId, transaction);
        updateTimesMs.put(transactionalId, clock.monotonicMillisOf(transaction.lastUpdateTimeMs()));
    }

    /**
     * Records that a transactional id was updated just now.
     *
     * @param transaction the new state; null if the id was deleted
     */
    void onChanged(String transactionalId, TransactionMetadata transaction) {
        if (transaction == null) {
            startTimesMs.remove(transactionalId);
            updateTimesMs.remove(transactionalId);
            return;
        }
        long now = clock.monotonicMillis();
        updateTimesMs.put(transactionalId, now);
        if (transaction.state() == TransactionState.ONGOING) {
            startTimesMs.putIfAbsent(transactionalId, now);
        } else {
            startTimesMs.remove(transactionalId);
        }
    }

    /** Whether the transaction has been open for longer than its timeout. XA branches and KIP-939 transactions never time out. */
    boolean isTimedOut(String transactionalId, TransactionMetadata transaction) {
        return transaction.mayTimeOut() && clock.monotonicMillis() - startTimesMs.get(transactionalId) > transaction.timeoutMs();
    }

    /** Whether the transactional id may be deleted because it has been unused for {@code expirationMs}. */
    boolean isExpired(String transactionalId, TransactionMetadata transaction, long expirationMs) {
        return transaction.mayExpire() && clock.monotonicMillis() - updateTimesMs.get(transactionalId) >= expirationMs;
    }
}
