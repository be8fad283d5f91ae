package org.milena.jms.source;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.milena.client.Cluster;
import org.milena.client.ShareConsumer;
import org.milena.client.ShareWatches;
import org.milena.client.ShareWatches.State;
import org.milena.client.ShareWatches.Target;
import org.milena.client.ShareWatches.Watch;

/**
 * Parks an idle receiver's {@link ShareConsumer}: it gives up its connections and share sessions, and the leaders watch its partitions instead. For
 * the receiver's turns, except {@link #mayHaveRecords}.
 */
final class Parking {

    /** So many receivers of a client stay awake however idle they are. Further ones are parked after some seconds. */
    private static final int FEW = 32;
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Beyond so many, they are parked almost at once. */
    private static final int MANY = 256;
    private static final long CROWDED_IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long CLOSE_SESSIONS_MS = 3_000;

    /** What the receivers of a client share. */
    record Lot(FetchClients clients, ShareWatches watches, Turns turns) {
    }

    private final Lot lot;
    private final ShareConsumer consumer;
    private final Map<Target, Watch> watches = new ConcurrentHashMap<>();
    /** Null while the consumer is parked. */
    private Cluster fetching;

    /** @param fetching the consumer's, which is borrowed from the lot */
    Parking(Lot lot, ShareConsumer consumer, Cluster fetching) {
        this.lot = lot;
        this.consumer = consumer;
        this.fetching = fetching;
    }

    Turns turns() {
        return lot.turns;
    }

    boolean isCrowded() {
        return lot.turns.running() > MANY;
    }

    /** For how long a receiver may now be idle before it is parked. */
    long allowedIdleNanos() {
        if (lot.turns.running() <= FEW || !lot.watches.isAvailable()) {
            return Long.MAX_VALUE;
        }
        return isCrowded() ? CROWDED_IDLE_NANOS : IDLE_NANOS;
    }

    /** Also true if a fetch would get an error. */
    boolean mayHaveRecords() {
        return watches.values().stream().anyMatch(watch -> watch.state() == State.READY);
    }

    /**
     * Parks the consumer, or keeps its membership and watches up to date. It must have no locks. Returns the nanoseconds until the next call.
     *
     * @param onChange called when the next call is due earlier
     */
    long park(Runnable onChange) {
        if (fetching != null) {
            consumer.suspend(CLOSE_SESSIONS_MS);
            giveBackClient();
        }
        boolean hasLost = watches.values().removeIf(watch -> watch.state() == State.LOST);
        long dueNanos = consumer.rest();
        if (hasLost || !mayHaveRecords() && !watchAll(onChange)) {
            consumer.doubtLeaders();
            return RETRY_NANOS;
        }
        return dueNanos;
    }

    /** Returns false if a leader is not known. */
    private boolean watchAll(Runnable onChange) {
        Set<Target> targets = consumer.watchTargets();
        watches.keySet().stream().filter(target -> !targets.contains(target)).toList().forEach(target -> watches.remove(target).cancel());
        targets.stream().filter(target -> target.leader() >= 0 && !watches.containsKey(target))
                .forEach(target -> watches.put(target, lot.watches.watch(target, onChange)));
        return !targets.isEmpty() && watches.size() == targets.size();
    }

    /** Returns false if the client has been closed. */
    boolean unpark() {
        cancelWatches();
        fetching = lot.clients.borrow();
        if (fetching != null) {
            consumer.resume(fetching);
        }
        return fetching != null;
    }

    private void cancelWatches() {
        watches.values().forEach(Watch::cancel);
        watches.clear();
    }

    private void giveBackClient() {
        lot.clients.giveBack(fetching);
        fetching = null;
    }

    /** The consumer has left. */
    void close() {
        cancelWatches();
        if (fetching != null) {
            giveBackClient();
        }
    }
}
