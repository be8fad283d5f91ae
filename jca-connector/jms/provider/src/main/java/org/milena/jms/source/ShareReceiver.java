package org.milena.jms.source;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.milena.client.AcquiredRecord;
import org.milena.client.ClientException;
import org.milena.client.JmsDestination;
import org.milena.client.RecordLock;
import org.milena.client.RedeliveryOrder;
import org.milena.client.ShareConsumer;

/**
 * Acquires the records of one share group and selector for all consumers of a client, so that they share fetches and acknowledgements. Its thread
 * polls the {@link ShareConsumer}, which also renews the locks. The monitor guards the state, and is not held during I/O or a callback.
 *
 * <p>Records that are given back must be delivered again before later ones. So the records that were read ahead are released with them, and nothing
 * is fetched or handed out until the broker has all releases. It then delivers the lowest offsets first.
 *
 * <p>Among many receivers, an idle one is {@linkplain Parking parked}, and has a thread only for short turns.
 */
final class ShareReceiver implements Turns.Task {

    private static final Logger LOG = System.getLogger(ShareReceiver.class.getName());

    private static final int MAX_READ_AHEAD = 1_000;
    private static final long MAX_READ_AHEAD_BYTES = 8 << 20;

    /** What was read ahead is released when no record has been taken for this long, or when the first one is older than the other limit. */
    private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** While there are records, acknowledgements are collected for so long. */
    private static final long BUSY_POLL_MS = 10;
    private static final long IDLE_POLL_MS = 1_000;
    private static final long LEAVE_MS = 3_000;
    private static final long MAX_AWAIT_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long DECLARE_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Short, because another process may get the record that this one waits for. */
    private static final long ORDER_PATIENCE_MS = 2_000;

    /** Has the broker complete the topic and the group, if they are missing. */
    @FunctionalInterface
    interface Declaration {

        void declare() throws ClientException;
    }

    /** What becomes of a receiver when its last consumer closes. */
    enum Afterlife {
        /** It stays for a few seconds, for frameworks that open a consumer for each message. */
        LINGERS,
        /** It ends as soon as it has no locks. */
        ENDS,
        /** It also leaves its group at once, because that marks a subscription as in use. */
        LEAVES
    }

    private static final long LINGER_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A dispensable receiver ends when no consumer has waited for this long. */
    private static final long DISPENSE_MS = 50;

    private final ShareConsumer consumer;
    private final Parking parking;
    private final Turns.Ticket ticket;
    private final JmsDestination destination;
    private final Declaration declaration;
    private final Afterlife afterlife;
    private final BooleanSupplier isDispensable;
    private final Runnable settle;
    private final Consumer<ShareReceiver> onEnd;
    private final ReadAhead readAhead;
    private final RedeliveryOrder order = new RedeliveryOrder(ORDER_PATIENCE_MS);
    private final AcquiredBuffer buffer = new AcquiredBuffer();
    /** The unit of work of each waiting consumer; null if it began to wait before {@link #hasGroups}. */
    private final Map<ShareSource, Object> waiters = new LinkedHashMap<>();
    /** The locks whose release must be stored before the next fetch. */
    private final List<RecordLock> releasing = new ArrayList<>();
    private boolean givingBack;
    private int users = 1;
    private int awaiting;
    private long lastUseNanos = System.nanoTime();
    private long lastWaitNanos = lastUseNanos;
    /** When it last had a reason to be awake. */
    private long activeNanos = lastUseNanos;
    private boolean demandSent;
    private boolean probing;
    private long probesBegun;
    private long probesDone;
    /** Whether it has left its group, which may happen before or after it is stopped. */
    private boolean left;
    /** Changed under the monitor, and also read without it. */
    private volatile ReceiverState state = ReceiverState.POLLING;
    private volatile boolean hasGroups;
    private volatile ClientException outage;
    /** Only for the polling thread. */
    private long declareAtNanos = System.nanoTime();

    /**
     * It begins with one user.
     *
     * @param isDispensable whether it is to end when its users are idle. They open another one when they receive again
     * @param settle        ends the transactions whose outcomes are unknown
     */
    ShareReceiver(ShareConsumer consumer, Parking parking, JmsDestination destination, Declaration declaration, Afterlife afterlife,
                  BooleanSupplier isDispensable, Runnable settle, Consumer<ShareReceiver> onEnd) {
        this.isDispensable = isDispensable;
        this.consumer = consumer;
        this.parking = parking;
        this.ticket = parking.turns().ticket(this);
        this.destination = destination;
        this.declaration = declaration;
        this.afterlife = afterlife;
        this.settle = settle;
        this.onEnd = onEnd;
        this.readAhead = new ReadAhead(Math.min(MAX_READ_AHEAD, destination.maxLocks() / 4), System.nanoTime());
    }

    /** @throws java.util.concurrent.RejectedExecutionException if there is no thread */
    void start() {
        ticket.start();
    }

    // ---- for consumers

    JmsDestination destination() {
        return destination;
    }

    /** Returns false if this receiver takes no more users. */
    synchronized boolean addUser() {
        if (state.isStopped() || users == 0 && afterlife == Afterlife.LEAVES) {
            return false;
        }
        users++;
        return true;
    }

    /** @param accepted the last record that the user has accepted, or null */
    void removeUser(ShareSource user, RecordLock accepted) {
        boolean last;
        synchronized (this) {
            waiters.remove(user);
            last = --users == 0;
            if (last) {
                lastUseNanos = System.nanoTime();
                readAhead.reset();
                giveBack();
            }
        }
        await(() -> (accepted == null || accepted.isEnded()) && (!last || users > 0 || !givingBack && (left || afterlife != Afterlife.LEAVES)));
    }

    /**
     * Returns null, and registers the user as waiting, if no record is here for it.
     *
     * @param unit null if the user has not seen {@link #hasGroups}. If that has become true since, the user is woken to try again
     */
    AcquiredRecord take(ShareSource user, Object unit) {
        AcquiredRecord taken;
        boolean wake;
        synchronized (this) {
            taken = unit == null && hasGroups ? null : buffer.take(unit);
            if (taken == null) {
                wake = !waiters.containsKey(user) || waiters.get(user) != unit;
                waiters.put(user, unit);
            } else {
                waiters.remove(user);
                lastUseNanos = System.nanoTime();
                lastWaitNanos = lastUseNanos;
                readAhead.taken(lastUseNanos);
                wake = !demandSent && demand(lastUseNanos) > 0;
                demandSent |= wake;
            }
        }
        if (wake) {
            wakeup();
        }
        return taken;
    }

    void cancel(ShareSource user) {
        boolean waited;
        synchronized (this) {
            waited = waiters.keySet().remove(user);
            lastWaitNanos = System.nanoTime();
        }
        if (waited) {
            wakeup();
        }
    }

    /** Whether a record with a key has arrived. From then on, {@link #take} needs the unit of work. */
    boolean hasGroups() {
        return hasGroups;
    }

    /** Whether it has ended although it has users, because they were idle. */
    boolean isDispensed() {
        return state.isDispensed();
    }

    /** The number of the next probe. One begins when a waiting consumer needs it. */
    synchronized long nextProbe() {
        return probesBegun + 1;
    }

    synchronized boolean isProbing(long number) {
        return probesDone < number && !state.hasEnded();
    }

    ClientException outage() {
        return outage;
    }

    /** A lock has changed. Unless a consumer may be waiting for its effect, it is sent with those of the next milliseconds. */
    void changed() {
        synchronized (this) {
            if (!buffer.isEmpty()) {
                return;
            }
        }
        wakeup();
    }

    /** A record has been accepted or committed, so other consumers may take the next one of its group. */
    void settled(Receipt receipt) {
        if (!hasGroups) {
            return;
        }
        boolean mayServeWaiter;
        synchronized (this) {
            mayServeWaiter = buffer.settled(receipt) && !waiters.isEmpty();
        }
        if (mayServeWaiter) {
            wakeup();
        }
    }

    void redeliver(List<Receipt> receipts, boolean counted) {
        List<RecordLock> locks = receipts.stream().map(Receipt::lock).toList();
        locks.stream().filter(RecordLock::isInTransaction).findFirst().ifPresent(order::await);
        synchronized (this) {
            if (users <= 1) { // Several consumers have no order, and should not wait for each other's transactions.
                consumer.awaitOutcome(locks);
            }
            for (RecordLock lock : locks) {
                if (counted) {
                    lock.releaseAfter(0);
                } else {
                    lock.releaseUncountedAfter(0);
                }
            }
            releasing.addAll(locks);
            giveBack();
            receipts.forEach(buffer::settled);
        }
        wakeup();
    }

    /** Waits until the condition, which is evaluated under the monitor, holds after a poll. An interrupt is kept, and does not end the wait. */
    synchronized void await(BooleanSupplier condition) {
        long end = System.nanoTime() + MAX_AWAIT_NANOS;
        boolean interrupted = false;
        awaiting++;
        wakeup();
        while (!state.hasEnded() && !condition.getAsBoolean() && end - System.nanoTime() > 0) {
            try {
                TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        awaiting--;
        wakeup();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Has the thread send the outstanding acknowledgements, release all other records and end. */
    @Override
    public synchronized void stop() {
        state = state.stop();
        giveBack();
        wakeup();
    }

    void awaitEnd() {
        await(() -> false);
    }

    private void wakeup() {
        consumer.wakeup();
        if (state.isParked() && mustUnpark()) {
            ticket.call();
        }
    }

    private synchronized boolean mustUnpark() {
        boolean isSuperfluous = waiters.isEmpty() && isDispensable.getAsBoolean() && hasNotWaited(System.nanoTime());
        return needsBroker() || isSuperfluous || !waiters.isEmpty() && parking.mayHaveRecords();
    }

    private boolean needsBroker() {
        return state.isStopped() || users == 0 || awaiting > 0 || givingBack || waiters.keySet().stream().anyMatch(ShareSource::awaitsProbe);
    }

    private void giveBack() {
        givingBack = true;
        buffer.clear().forEach(this::release);
    }

    private void release(AcquiredRecord record) {
        record.lock().releaseUncountedAfter(0);
        releasing.add(record.lock());
    }

    private int demand(long now) {
        int ahead = buffer.bytes() > MAX_READ_AHEAD_BYTES ? 0 : readAhead.size(now);
        return givingBack || buffer.size() > ahead / 2 + waiters.size() ? 0 : Math.max(0, waiters.size() + ahead - buffer.size());
    }

    // ---- the polling thread

    @Override
    public long takeTurn() {
        long nextNanos = Turns.END;
        try {
            nextNanos = pollUntilParked() ? parking.park(ticket::call) : Turns.END;
            if (nextNanos == Turns.END) {
                consumer.leave(LEAVE_MS);
            } else if (mustUnpark()) { // A watch may end before the parking knows it.
                nextNanos = 0;
            }
        } catch (RuntimeException | Error e) {
            LOG.log(Level.ERROR, "Parking or ending a receiver failed", e);
            nextNanos = state.isStopped() ? Turns.END : DECLARE_PAUSE_NANOS;
        } finally {
            if (nextNanos == Turns.END) {
                end();
            }
        }
        return nextNanos;
    }

    /** Returns false when it is time to end. */
    private boolean pollUntilParked() {
        if (state.isParked() && mustUnpark()) {
            if (!parking.unpark()) {
                return false;
            }
            synchronized (this) {
                state = state.unpark();
                activeNanos = System.nanoTime();
            }
        }
        while (!state.isParked() && pollOnce()) {
            if (Thread.interrupted()) {
                stop();
            }
        }
        return state.isParked();
    }

    private void end() {
        parking.close();
        onEnd.accept(this);
        synchronized (this) {
            state = state.end();
            notifyAll();
        }
        wakeWaiters(true, null, false);
    }

    boolean hasEnded() {
        return state.hasEnded();
    }

    /** Returns false when it is time to end. */
    private boolean pollOnce() {
        try {
            leaveGroupIfUnused();
            int demand;
            long waitMs;
            synchronized (this) {
                long now = System.nanoTime();
                boolean lingers = afterlife == Afterlife.LINGERS && now - lastUseNanos <= LINGER_NANOS && !parking.isCrowded();
                if (users == 0 && !lingers && !consumer.hasLocks() && !consumer.isFetching()) {
                    state = state.stop();
                }
                boolean mayEndSoon = waiters.isEmpty() && isDispensable.getAsBoolean();
                if (mayEndSoon && isIdle(now)) {
                    state = state.dispense();
                }
                if (state.isStopped()) {
                    return false;
                }
                demand = plan(now);
                waitMs = !buffer.isEmpty() ? BUSY_POLL_MS : mayEndSoon || parking.isCrowded() ? DISPENSE_MS : IDLE_POLL_MS;
                if (isDueToPark(now)) {
                    if (!consumer.isFetching()) {
                        state = state.park();
                        return true;
                    }
                    demand = 0;
                    demandSent = false;
                    consumer.endFetches();
                }
            }
            if (demand > 0 && consumer.awaitsOutcome()) {
                settle.run();
            }
            List<AcquiredRecord> records = consumer.poll(demand, waitMs);
            wakeWaiters(arrived(records), check(consumer.takeFailure(), records), consumer.takeLockLimit());
        } catch (RuntimeException | Error e) {
            LOG.log(Level.ERROR, "Receiving failed, and is retried", e);
            LockSupport.parkNanos(DECLARE_PAUSE_NANOS);
        }
        return true;
    }

    /** After an unparking, every leader must have responded once. The receiver might otherwise never get to fetch. */
    private boolean isDueToPark(long now) {
        if (!buffer.isEmpty() || consumer.hasLocks() || needsBroker() || !waiters.isEmpty() && consumer.isProbing()) {
            activeNanos = now;
        }
        return now - activeNanos > parking.allowedIdleNanos();
    }

    private boolean isIdle(long now) {
        return hasNotWaited(now) && awaiting == 0 && !consumer.hasLocks() && !consumer.isFetching();
    }

    private boolean hasNotWaited(long now) {
        return now - lastWaitNanos > TimeUnit.MILLISECONDS.toNanos(DISPENSE_MS);
    }

    private void leaveGroupIfUnused() {
        synchronized (this) {
            if (left || users > 0 || afterlife != Afterlife.LEAVES) {
                return;
            }
        }
        consumer.leaveGroup(LEAVE_MS);
        synchronized (this) {
            left = true;
            notifyAll();
        }
    }

    /** Returns how many records to fetch. */
    private int plan(long now) {
        if (!buffer.isEmpty() && (now - buffer.firstArrivalNanos() > MAX_AGE_NANOS
                || Math.min(now - buffer.firstArrivalNanos(), now - lastUseNanos) > IDLE_NANOS)) {
            readAhead.reset();
            giveBack();
        }
        finishGivingBack();
        List<Object> starving = starving();
        boolean fetchesForWaiters = hasGroups && !waiters.isEmpty() && buffer.isEmpty() && readAhead.size(now) == 0;
        consumer.follow(fetchesForWaiters ? buffer.ownedByOthers(waiters.values()) : buffer.unfollowed(starving));
        // The response to an acknowledgement waits behind a fetch.
        int demand = awaiting > 0 || givingBack ? 0 : Math.max(demand(now), starving.size());
        if (givingBack || awaiting > 0 || waiters.isEmpty() && readAhead.size(now) == 0) {
            consumer.endFetches();
        }
        if (!probing && demand > 0 && waiters.keySet().stream().anyMatch(ShareSource::awaitsProbe)) {
            probing = true;
            probesBegun++;
            consumer.probe();
        }
        demandSent = demand > 0;
        return demand;
    }

    /** The units of work that wait although records are here, because those belong to the message groups of others. */
    private List<Object> starving() {
        if (!hasGroups || buffer.isEmpty()) {
            return List.of();
        }
        Map<ShareSource, Object> unserved = new LinkedHashMap<>(waiters);
        buffer.servable(waiters).forEach(unserved::remove);
        return new ArrayList<>(unserved.values());
    }

    private void finishGivingBack() {
        if (givingBack) {
            releasing.removeIf(RecordLock::isEnded);
            givingBack = !releasing.isEmpty() || consumer.isFetching();
            notifyAll();
        }
    }

    /** Returns whether a probe has ended. One that has brought records is repeated for the consumers that do not get one of them. */
    private synchronized boolean arrived(List<AcquiredRecord> records) {
        long now = System.nanoTime();
        if (givingBack) {
            records.forEach(this::release);
        } else if (order.admit(records).size() < records.size()) {
            records.forEach(record -> record.lock().releaseUncountedAfter(BUSY_POLL_MS));
            records.forEach(record -> releasing.add(record.lock()));
            giveBack();
        } else {
            hasGroups = hasGroups || records.stream().anyMatch(each -> each.record().key() != null);
            records.forEach(record -> buffer.add(record, now));
        }
        if (awaiting > 0) {
            notifyAll();
        }
        if (probing && (givingBack || !records.isEmpty())) {
            probing = false;
        }
        if (probing && !consumer.isProbing()) {
            probing = false;
            probesDone = probesBegun;
            outage = null;
            return true;
        }
        return false;
    }

    /** Returns the failure that consumers must hear of, or null. */
    private ClientException check(ClientException failure, List<AcquiredRecord> records) {
        if (failure != null || !records.isEmpty()) {
            outage = failure;
        }
        if (failure == null) {
            return null;
        }
        if (failure.error() == Errors.UNKNOWN_TOPIC_OR_PARTITION || failure.error() == Errors.UNKNOWN_TOPIC_ID) {
            return declareAgain();
        }
        return failure.isTemporary() && failure.error() != Errors.SHARE_SESSION_LIMIT_REACHED ? null : failure;
    }

    private ClientException declareAgain() {
        synchronized (this) {
            if (users == 0 || declareAtNanos - System.nanoTime() > 0) {
                return null;
            }
        }
        try {
            declaration.declare();
            return null;
        } catch (ClientException e) {
            return e.isTemporary() && e.error() != Errors.UNKNOWN_TOPIC_OR_PARTITION ? null : e;
        } finally {
            declareAtNanos = System.nanoTime() + DECLARE_PAUSE_NANOS;
        }
    }

    /** A waiter that is woken for a record stops waiting, so that the next ones get their turn if it is busy. */
    private void wakeWaiters(boolean all, ClientException failure, boolean atLockLimit) {
        List<ShareSource> woken;
        synchronized (this) {
            woken = all || failure != null || atLockLimit ? List.copyOf(waiters.keySet()) : buffer.servable(waiters);
            woken.forEach(waiters::remove);
            if (!woken.isEmpty()) {
                lastWaitNanos = System.nanoTime();
            }
        }
        woken.forEach(waiter -> waiter.wake(failure, atLockLimit));
    }
}
