package org.milena.broker.share;

import static org.milena.broker.share.ShareErrors.acknowledgeError;
import static org.milena.broker.share.ShareErrors.noLocks;
import static org.milena.broker.share.ShareErrors.notLeader;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.ConcurrentTransactionsException;
import org.apache.kafka.common.errors.FencedLeaderEpochException;
import org.apache.kafka.common.errors.FencedStateEpochException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.cluster.Feature;
import org.milena.broker.config.ShareGroupConfig;
import org.milena.broker.group.share.state.ShareKey;
import org.milena.broker.group.share.state.ShareState;
import org.milena.broker.group.share.state.StateRange;
import org.milena.broker.group.share.state.StateUpdate;
import org.milena.broker.group.share.state.TransactionalAck;
import org.milena.broker.log.RemoteReadException;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReadableReplica.Waiter;
import org.milena.broker.time.Timer;

/**
 * One share group's view of a partition that this broker leads, for one leader epoch and one state epoch. It connects {@link InFlightRecords} with
 * the group coordinator, the timer and the waiting fetches.
 *
 * <p>A change takes effect in memory at once, and the future of an acknowledgement completes once durable. One write is in flight at a time, and
 * the next one carries all changes since, so the number of writes does not grow with the number of acknowledgements. While writes fail, no records
 * are acquired.
 *
 * <p>Thread-safe. Only {@link #read} blocks. The monitor of this object guards the state, and is never held during I/O or a callback.
 */
public final class SharePartition {

    private static final Logger LOG = System.getLogger(SharePartition.class.getName());
    private static final long TICK_MS = 1_000;
    /** Below the default {@code request.timeout.ms} of clients. */
    private static final long ACKNOWLEDGE_TIMEOUT_MS = 20_000;
    /** An idle share-partition checks this often whether its state was reset or deleted. */
    private static final long FENCE_CHECK_MS = 5_000;
    private static final long OUTCOME_READ_MS = 20;
    /** While the group has nothing to do but to wait for keys, every record of a key waits for this read, unless it follows. */
    private static final long URGENT_OUTCOME_READ_MS = 1;
    private static final long UNLOAD_AFTER_MS = 300_000;
    private static final long ABANDON_LOAD_AFTER_MS = 30_000;

    final ShareReader reader;
    private final ShareEnvironment environment;
    private final WaitingBudget budget;
    private final ShareKey key;
    private final Partition partition;
    private final GroupConfigCache config;
    private final Consumer<SharePartition> onClosed;
    private final Waiter logWaiter = this::logChanged;
    private final DeadLetterWriter deadLetters;

    private final WaitingFetches fetches = new WaitingFetches();
    private final LockStall lockStall = new LockStall(this);
    private final AwaitedWrites awaited = new AwaitedWrites();
    /** Paces the load, and then the writes. */
    private final PacedCall writes = new PacedCall(20, 1_000);
    /** Paces the reads that find out whether transactions have ended. */
    private final PacedCall outcomeReads = new PacedCall(OUTCOME_READ_MS, 500);
    /** Null until the state is loaded. */
    private InFlightRecords records;
    private WaitingWarnings warnings;
    /** What this share-partition has taken from the budget. */
    private long heapBytes;
    /** When the state is loaded again at the latest, after a change of the group's queue options. */
    private long reloadAtMs = Long.MAX_VALUE;
    private long stateEpoch;
    private long lastWriteMs;
    private long lastUsedMs;
    private long nextCheckMs = Long.MIN_VALUE;
    private long readsBegun;
    /** The log has no batch from this offset up to this bound. */
    private long emptyFrom = -1;
    private long emptyUpTo = -1;
    private Timer.Task tick;
    private long tickAtMs = Long.MAX_VALUE;
    private volatile ApiException closeReason;

    SharePartition(ShareEnvironment environment, WaitingBudget budget, ShareKey key, Partition partition, Consumer<SharePartition> onClosed) {
        this.environment = environment;
        this.budget = budget;
        this.key = key;
        this.partition = partition;
        this.onClosed = onClosed;
        this.config = new GroupConfigCache(environment, key.groupId());
        this.reader = new ShareReader(this, key.groupId());
        this.deadLetters = new DeadLetterWriter(environment, key.groupId(), partition,
                attempt -> changeDurably(loaded -> loaded.archiving().setAttempt(attempt)));
        this.lastUsedMs = now();
    }

    /** Begins to load the state. */
    void start() {
        partition.addWaiter(logWaiter);
        if (isClosed()) {
            partition.removeWaiter(logWaiter);
        }
        proceed();
    }

    public Partition partition() {
        return partition;
    }

    public boolean isClosed() {
        return closeReason != null;
    }

    /** Null while it is open. */
    public ApiException closeReason() {
        return closeReason;
    }

    long now() {
        return environment.clock().monotonicMillis();
    }

    Timer timer() {
        return environment.timer();
    }

    // ---- fetches

    /**
     * Completes when the state is loaded and the coordinator has confirmed, after this call, that it is current. A new session waits for that,
     * because the group's offsets may have been reset while the group was empty.
     */
    public CompletableFuture<Void> confirm() {
        return change(this::nextWrite);
    }

    /**
     * Returns true if records can probably be acquired now. Otherwise {@code fetch} is called once, on any thread, when that changes or this
     * share-partition is closed. Fetches are woken one at a time in their order of arrival, and each wakes the next by {@link #stopWaiting}.
     */
    public synchronized boolean hasRecordsOrWait(Fetcher fetcher, Runnable fetch) {
        lastUsedMs = now();
        if (isClosed() || isDeliverable(fetcher)) {
            return true;
        }
        fetches.add(fetch, fetcher);
        return false;
    }

    /** Whether a write that is under way may make records available, although no member has done anything. */
    public synchronized boolean isSettling() {
        return records != null && (records.dispatcher().awaitsWrite() || records.unfinished().expiry.isRemoving() && records.waitsOnlyForKeys());
    }

    /** For a fetch that has got nothing. See {@link LockStall#check}. */
    public synchronized boolean checkLockStall() {
        return records != null && !isClosed()
                && lockStall.check(records.dispatcher().lacksLocks(view().bound()), records.endedDeliveries(), config.get().maxRecordLocks(), now());
    }

    /** The member has opened another session, and may not know which records it holds. */
    public void stopFollowing(String member) {
        update(loaded -> loaded.unfinished().followed.forget(member));
    }

    /** Must be called when a fetch ends that has called {@link #hasRecordsOrWait}. */
    public void stopWaiting(Runnable fetch) {
        synchronized (this) {
            fetches.remove(fetch);
        }
        proceed();
    }

    /**
     * Acquires records and returns the batches that contain them. Blocks on the disk, so only a thread of the log directory may call it.
     *
     * @return null if nothing was acquired
     * @throws RemoteReadException they are in remote storage and not cached; nothing was acquired
     */
    public AcquiredBatches read(Acquisition acquisition, int maxBytes, boolean minOneBatch) {
        partition.ensureLeading();
        try {
            return reader.read(acquisition, maxBytes, minOneBatch);
        } finally {
            proceed();
        }
    }

    /** Takes back records that will not be sent. This does not count as a delivery. */
    public void undo(Acquisition acquisition) {
        update(loaded -> loaded.undo(acquisition));
    }

    synchronized ReadView view() {
        if (passesTransactions()) {
            return records.unfinished().passed.view(partition, now());
        }
        boolean readCommitted = config.get().readCommitted();
        return new ReadView(readCommitted ? partition.lastStableOffset() : partition.highWatermark(), readCommitted);
    }

    synchronized boolean passesTransactions() {
        return records != null && records.unfinished().mode.passing();
    }

    private boolean isDeliverable(Fetcher fetcher) {
        ReadView view = view();
        return nextOffset(fetcher, view.bound()) < view.bound()
                || passesTransactions() && records.unfinished().passed.nextDecided(view) != null;
    }

    /** The offset from which to read; at least {@code bound} if nothing can be acquired. */
    synchronized long nextOffset(Fetcher fetcher, long bound) {
        if (records == null || isClosed() || writes.isBackingOff()) {
            return Long.MAX_VALUE;
        }
        configure();
        records.skipDeleted(partition.log().logStartOffset());
        long offset = records.isOutdated() ? Long.MAX_VALUE : records.dispatcher().nextOffset(fetcher, now());
        return offset == emptyFrom && bound == emptyUpTo ? Long.MAX_VALUE : offset;
    }

    private void configure() {
        ShareGroupConfig current = config.get();
        records.configure(current, budget.limit(current.queue()));
        records.unfinished().lookAhead.configure(budget.lookAheadLimit(current.queue()));
    }

    synchronized void foundNoBatch(long offset, long bound) {
        emptyFrom = offset;
        emptyUpTo = bound;
    }

    /** Queries the records, which must be loaded, under the monitor. */
    synchronized <T> T inspect(Function<InFlightRecords, T> query) {
        return query.apply(records);
    }

    /** Changes the records. The future completes when the change is durable. */
    CompletableFuture<Void> changeDurably(Consumer<InFlightRecords> change) {
        return change(() -> {
            change.accept(loaded());
            return nextWrite();
        });
    }

    /** One step of a read, under the monitor. What it makes due starts when the read ends. */
    synchronized void step(Consumer<InFlightRecords> step) {
        step.accept(records);
    }

    private void logChanged() {
        if (partition.online()) {
            proceed();
        } else {
            close(notLeader(partition));
        }
    }

    // ---- acknowledgements

    /**
     * Applies all of the acknowledgements or none. The future completes when they are durable.
     *
     * @param acknowledgements ascending and disjoint
     */
    public CompletableFuture<Void> acknowledge(String member, List<Acknowledgement> acknowledgements) {
        return change(() -> {
            loaded().acknowledge(member, acknowledgements, now());
            for (Acknowledgement each : acknowledgements) {
                if (!each.type().renews()) {
                    return nextWrite();
                }
            }
            return CompletableFuture.completedFuture(null);
        });
    }

    /** Releases the locks of a member whose session has ended. The future completes when their delivery counts are durable. */
    public CompletableFuture<Void> releaseAll(String member) {
        return change(() -> {
            if (records != null) {
                loaded().releaseAll(member);
            }
            return records != null && records.hasChanges() ? nextWrite() : CompletableFuture.completedFuture(null);
        });
    }

    /**
     * Accepts records within a transaction. They are pending until the coordinator reports its outcome, whatever happens to the member.
     *
     * @param ranges ascending and disjoint
     */
    public CompletableFuture<Void> acknowledgeInTransaction(String member, List<Acknowledgement> ranges, String transactionalId, long producerId,
                                                            short producerEpoch, AbortPolicy onAbort) {
        InFlightRecords.Pinned pinned;
        long epoch;
        synchronized (this) {
            try {
                pinned = loaded().pin(member, ranges, new PendingAcknowledgement(producerId, producerEpoch, onAbort));
            } catch (ApiException e) {
                return CompletableFuture.failedFuture(e);
            }
            epoch = stateEpoch;
        }
        TransactionalAck request = new TransactionalAck(transactionalId, producerId, producerEpoch, partition.topicPartition().topic(),
                pinned.ranges());
        return call(() -> environment.store().acknowledge(key, partition.leaderEpoch(), epoch, request)).handle((done, failure) -> {
            Throwable error = failure == null ? null : Errors.maybeUnwrapException(failure);
            if (closeIfFenced(error)) {
                throw acknowledgeError(closeReason);
            }
            update(loaded -> {
                loaded.pinCompleted(pinned, !(error instanceof ConcurrentTransactionsException), readsBegun + 1);
                boolean isUrgent = loaded.waitsOnlyForKeys() && !(fetches.isEmpty() && loaded.unfinished().followed.hasOffers(member));
                outcomeReads.hurry(now(), isUrgent ? URGENT_OUTCOME_READ_MS : OUTCOME_READ_MS);
            });
            if (error != null) {
                throw error instanceof ApiException known ? known : Errors.UNKNOWN_SERVER_ERROR.exception(error.toString());
            }
            return null;
        });
    }

    /** The records, with the current config and without expired locks. */
    private InFlightRecords loaded() {
        if (isClosed()) {
            throw acknowledgeError(closeReason);
        }
        if (records == null) {
            throw noLocks();
        }
        lastUsedMs = now();
        configure();
        records.expire(lastUsedMs);
        return records;
    }

    private CompletableFuture<Void> nextWrite() {
        return awaited.awaitNext(now());
    }

    private CompletableFuture<Void> change(Supplier<CompletableFuture<Void>> change) {
        CompletableFuture<Void> result;
        synchronized (this) {
            try {
                result = isClosed() ? CompletableFuture.failedFuture(acknowledgeError(closeReason)) : change.get();
            } catch (ApiException e) {
                result = CompletableFuture.failedFuture(e);
            }
        }
        proceed();
        return result;
    }

    private void update(Consumer<InFlightRecords> update) {
        synchronized (this) {
            if (records != null) {
                update.accept(records);
            }
        }
        proceed();
    }

    // ---- background work

    /** Starts whatever is due. Called after every change, without the monitor. */
    void proceed() {
        List<Runnable> work = new ArrayList<>(0);
        synchronized (this) {
            if (isClosed()) {
                return;
            }
            long nowMs = now();
            long nextMs = nowMs + TICK_MS;
            if (records != null) {
                nextMs = Math.min(nextMs, planLoaded(nowMs, work));
            } else if (writes.begin(nowMs)) {
                work.add(this::load);
            }
            nextMs = Math.min(nextMs, writes.dueAfter(nowMs));
            if (nextMs < tickAtMs) {
                if (tick != null) {
                    tick.cancel();
                }
                tickAtMs = nextMs;
                tick = environment.timer().schedule(Math.max(0, nextMs - nowMs), this::onTick);
            }
        }
        work.forEach(Runnable::run);
    }

    /** Returns when to look again. */
    private long planLoaded(long nowMs, List<Runnable> work) {
        if (passesTransactions()) {
            view(); // The grace for markers also runs while no fetch waits.
        }
        records.unfinished().expiry.removeExpired(nowMs, config.get().maxRecordLocks());
        Runnable fetch = fetches.takeFirst(records.dispatcher(), this::isDeliverable);
        if (fetch != null) {
            work.add(fetch);
        }
        long bytes = records.unfinished().heapBytes();
        if (bytes != heapBytes) {
            budget.add(bytes - heapBytes);
            heapBytes = bytes;
        }
        // The members get one lock duration to finish what they hold, because loading the state drops all locks.
        reloadAtMs = records.isOutdated() ? Math.min(reloadAtMs, nowMs + config.get().recordLockDurationMs()) : Long.MAX_VALUE;
        boolean settled = records.count(RecordState.ACQUIRED) == 0 && !records.hasChanges() && !writes.isRunning();
        if (records.isOutdated() && (settled || nowMs >= reloadAtMs)) {
            work.add(() -> close(new FencedStateEpochException("The queue options of the group have changed")));
        }
        if ((records.hasChanges() || awaited.isNextAwaited() || nowMs - lastWriteMs >= FENCE_CHECK_MS) && writes.begin(nowMs)) {
            awaited.begin();
            lastWriteMs = nowMs;
            long epoch = stateEpoch;
            StateUpdate update = records.takeUpdate(environment.features().isFinal(Feature.QUEUE_OPTIONS));
            work.add(() -> call(() -> environment.store().write(key, partition.leaderEpoch(), epoch, update))
                    .whenComplete((done, error) -> written(update, error)));
        }
        if (records.count(RecordState.PENDING) > 0 && outcomeReads.begin(nowMs)) {
            long read = ++readsBegun;
            List<StateRange> pending = records.pending();
            work.add(() -> call(() -> environment.store().read(key, partition.leaderEpoch(), pending))
                    .whenComplete((state, error) -> outcomesRead(state, read, error)));
        }
        if (records.count(RecordState.ARCHIVING) > 0 && deadLetters.pace().begin(nowMs)) {
            DeadLetterWriter.Job job = deadLetters.next(records, config.get().deadLetterTopic());
            work.add(() -> call(() -> deadLetters.write(job))
                    .whenComplete((written, error) -> update(loaded -> deadLetters.completed(loaded, job, written, error))));
        }
        long deadlineMs = Math.min(records.nextDeadlineMs(nowMs), records.unfinished().passed.nextChangeMs());
        return Math.min(deadlineMs, Math.min(outcomeReads.dueAfter(nowMs), deadLetters.pace().dueAfter(nowMs)));
    }

    private static <T> CompletableFuture<T> call(Supplier<CompletableFuture<T>> call) {
        try {
            return call.get();
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private void load() {
        call(new StateLoader(environment, key, partition, config)::load).thenAccept(state -> {
            InFlightRecords restored = new InFlightRecords(state, config.get(), environment.clock()::millis);
            if (config.isJms() && restored.unfinished().mode.readsRecords()) {
                restored.unfinished().expiry.enable(() -> config.expiryPolicy(partition.topicPartition().topic()));
            }
            synchronized (this) {
                records = restored;
                configure();
                warnings = new WaitingWarnings(this, state.skipped());
                stateEpoch = state.stateEpoch();
                lastWriteMs = now();
                writes.succeeded();
            }
            LOG.log(Level.DEBUG, () -> "Loaded " + this + " at start offset " + state.startOffset());
        }).whenComplete((done, error) -> {
            if (error != null && !closeIfFenced(Errors.maybeUnwrapException(error))) {
                synchronized (this) {
                    callFailed("load", error);
                }
            }
            proceed();
        });
    }

    private void written(StateUpdate update, Throwable error) {
        if (error != null && closeIfFenced(Errors.maybeUnwrapException(error))) {
            return;
        }
        List<CompletableFuture<Void>> durable = List.of();
        synchronized (this) {
            if (error == null) {
                writes.succeeded();
                records.written(update);
                durable = awaited.succeeded();
            } else {
                callFailed("write", error);
                records.notWritten(update);
                awaited.failed();
            }
        }
        proceed();
        durable.forEach(each -> each.complete(null));
    }

    /** A change of the coordinator causes a few failures, so only a series of them is worth a warning. */
    private void callFailed(String action, Throwable error) {
        if (writes.backOff(now()) == 10) {
            Throwable cause = Errors.maybeUnwrapException(error);
            LOG.log(Level.WARNING, "Cannot {0} the state of {1}: {2}. No records are delivered until {3} is available.",
                    action, this, cause.toString(), cause instanceof RemoteReadException ? "remote storage" : "the group coordinator");
        }
    }

    private void outcomesRead(ShareState state, long read, Throwable error) {
        boolean reset;
        synchronized (this) {
            reset = error == null && state.stateEpoch() != stateEpoch;
        }
        if (!closeIfFenced(reset ? Errors.FENCED_STATE_EPOCH.exception() : Errors.maybeUnwrapException(error))) {
            update(loaded -> {
                if (error == null && loaded.resolve(state, read, now())) {
                    outcomeReads.succeeded();
                }
                outcomeReads.backOff(now());
            });
        }
    }

    private void onTick() {
        List<CompletableFuture<Void>> late;
        boolean unused;
        synchronized (this) {
            long nowMs = now();
            if (tick != null) {
                tick.cancel();
            }
            tickAtMs = Long.MAX_VALUE;
            if (records != null) {
                configure();
                records.expire(nowMs);
                records.skipDeleted(partition.log().logStartOffset());
                records.unfinished().waiting.cursors.dropUnusedSince(nowMs - UNLOAD_AFTER_MS);
                if (nowMs >= nextCheckMs) {
                    nextCheckMs = nowMs + TICK_MS;
                    warnings.check(records.waitingStatistics(), config.get().queue(), nowMs);
                }
            }
            late = awaited.takeWaitingSince(nowMs - ACKNOWLEDGE_TIMEOUT_MS);
            unused = fetches.isEmpty() && (records == null ? nowMs - lastUsedMs >= ABANDON_LOAD_AFTER_MS
                    : nowMs - lastUsedMs >= UNLOAD_AFTER_MS && records.isIdle() && !awaited.isCurrentAwaited());
        }
        late.forEach(each -> each.completeExceptionally(
                new TimeoutException("The coordinator of share group " + key.groupId() + " is not available")));
        if (unused) {
            close(new FencedStateEpochException("The share-partition was unloaded because it was not used"));
        } else {
            logChanged();
        }
    }

    private boolean closeIfFenced(Throwable error) {
        if (error instanceof FencedLeaderEpochException) {
            close(notLeader(partition));
        } else if (error instanceof FencedStateEpochException || error instanceof GroupIdNotFoundException) {
            close((ApiException) error);
        } else {
            return false;
        }
        return true;
    }

    /** Drops all locks, fails the acknowledgements that are not known to be durable, and wakes all fetches. Idempotent. */
    void close(ApiException reason) {
        List<CompletableFuture<Void>> failed;
        List<Runnable> woken;
        synchronized (this) {
            if (isClosed()) {
                return;
            }
            closeReason = reason;
            budget.add(-heapBytes);
            if (tick != null) {
                tick.cancel();
            }
            failed = awaited.takeWaitingSince(Long.MAX_VALUE);
            woken = fetches.takeAll();
        }
        partition.removeWaiter(logWaiter);
        onClosed.accept(this);
        LOG.log(Level.DEBUG, () -> "Unloaded " + this + ": " + reason.getMessage());
        failed.forEach(each -> each.completeExceptionally(acknowledgeError(reason)));
        woken.forEach(Runnable::run);
    }

    synchronized Optional<SharePartitionStatistics> statistics() {
        return Optional.ofNullable(records).map(loaded -> loaded.statistics(key.groupId(), partition.topicPartition()));
    }

    @Override
    public String toString() {
        return partition.topicPartition() + " in share group " + key.groupId();
    }
}
