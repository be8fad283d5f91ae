package org.milena.broker.replication;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.TimeoutException;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.log.LogAppendInfo;
import org.milena.broker.log.LogRead;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.TransactionEnd;
import org.milena.broker.log.TransactionGuard;
import org.milena.broker.metadata.MetadataImage.PartitionImage;

/**
 * One partition that this broker leads: its log, leader epoch and high watermark, and those who wait for it to grow.
 *
 * <p>Where the leader is the only replica, the high watermark follows the log end; where {@code flush.messages} asks for it, it follows what is on
 * disk, so that nobody reads what a power cut can take back. Where there are followers, {@link ReplicatedCommits} tells it.
 *
 * <p>Threading: {@link #append} and {@link #read} may block on the log's directory and are called in its context only.
 * Everything else never blocks.
 */
public final class Partition implements ReadableReplica {

    /** Told whether an append is committed; {@code error} is null when it is. Any thread: must only hand over. */
    public interface CommitListener {
        void committed(Throwable error);

        /** How long the append may wait for the in-sync replicas; negative for the broker's default. See {@link Partition#expireCommits}. */
        default long timeoutMs() {
            return -1;
        }
    }

    private static final VarHandle HIGH_WATERMARK;

    static {
        try {
            HIGH_WATERMARK = MethodHandles.lookup().findVarHandle(Partition.class, "highWatermark", long.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final TopicPartition topicPartition;
    private final Uuid topicId;
    private final PartitionLog log;
    private final int leaderEpoch;
    private final AppendGate gate;
    private final TopicCounters counters;
    private final Waiters waiters = new Waiters();
    private final Waiters followers = new Waiters();
    private final LeaderContext context;
    /** Null where this is the only replica. */
    private final ReplicatedCommits commits;
    /** Likewise. */
    private final DeletedRecords deleted;
    /** Why this broker leads it no longer; or null. */
    private volatile ApiException ended;
    private volatile long highWatermark;

    /** The only replica. */
    Partition(Uuid topicId, PartitionLog log, int leaderEpoch, AppendGate gate, TopicCounters counters) {
        this(topicId, log, new PartitionImage(log.topicPartition().partition(), -1, leaderEpoch, List.of(-1), List.of(-1)), gate, counters,
                LeaderContext.ALONE);
    }

    /** One of the replicas that {@code state} names. */
    Partition(Uuid topicId, PartitionLog log, PartitionImage state, AppendGate gate, TopicCounters counters, LeaderContext context) {
        this.topicPartition = log.topicPartition();
        this.topicId = topicId;
        this.log = log;
        this.leaderEpoch = state.leaderEpoch();
        this.gate = gate;
        this.counters = counters;
        this.context = context;
        this.highWatermark = log.logEndOffset();
        this.commits = state.replicas().size() <= 1 ? null
                : new ReplicatedCommits(context, state, highWatermark, log.lastHighWatermark(), () -> log.config().minInsyncReplicas());
        this.deleted = commits == null ? null : new DeletedRecords();
        log.boundBy(this::highWatermark);
    }

    @Override
    public TopicPartition topicPartition() {
        return topicPartition;
    }

    public Uuid topicId() {
        return topicId;
    }

    @Override
    public PartitionLog log() {
        return log;
    }

    @Override
    public TopicCounters counters() {
        return counters;
    }

    @Override
    public int leaderEpoch() {
        return leaderEpoch;
    }

    /** No other broker has a replica of it. */
    public boolean isAlone() {
        return commits == null;
    }

    /** Never goes back. */
    @Override
    public long highWatermark() {
        return commits == null ? highWatermark : commits.highWatermark();
    }

    /** Whether all that was there when this broker began to lead is committed: until then the high watermark may be less than it was before. */
    public boolean knowsCommitted() {
        return commits == null || commits.highWatermark() >= highWatermark; // which stays where it was, where there are followers
    }

    public boolean online() {
        return ended == null && log.directory().online();
    }

    /** Runs work that may block on this partition's disk; work of one partition runs in order. */
    public void execute(Runnable work) {
        log.directory().executor().forPartition(topicPartition).execute(work);
    }

    /**
     * Appends batches.
     *
     * @param acks     as in the produce request: -1, 0 or 1; with one replica they come to the same, else only -1 awaits the others
     * @param guard    for records of a transaction, see {@link PartitionLog#expectTransaction}; else null
     * @param listener called, now or later, once the records are committed; not called when this throws
     * @throws org.apache.kafka.common.errors.ApiException nothing was appended
     */
    public LogAppendInfo append(ByteBuffer batches, AppendOrigin origin, int acks, TransactionGuard guard, CommitListener listener) {
        ensureWritable(origin);
        if (commits != null && acks < 0) {
            commits.ensureEnough();
        }
        LogAppendInfo info = log.append(batches, origin, leaderEpoch, guard);
        commit(info, info.flushRequired(), acks, listener);
        return info;
    }

    public LogAppendInfo append(ByteBuffer batches, AppendOrigin origin, int acks, CommitListener listener) {
        return append(batches, origin, acks, null, listener);
    }

    /**
     * Appends the marker that ends a transaction.
     *
     * @param flushed  it counts as committed only when it is on disk, whatever the topic's {@code flush.messages} (rules 13)
     * @param listener as for {@link #append}
     * @throws org.apache.kafka.common.errors.ApiException nothing was appended, see {@link PartitionLog#endTransaction}
     */
    public LogAppendInfo endTransaction(TransactionEnd end, boolean flushed, CommitListener listener) {
        ensureWritable(AppendOrigin.TRANSACTION_MARKER);
        LogAppendInfo info = log.endTransaction(end, leaderEpoch);
        commit(info, flushed || info.flushRequired(), -1, !flushed || commits == null ? listener : error -> {
            if (error == null) {
                flush().whenComplete((done, failure) -> listener.committed(failure));
            } else {
                listener.committed(error);
            }
        });
        return info;
    }

    private void ensureWritable(AppendOrigin origin) {
        gate.check(log.directory(), origin);
        ApiException why = ended;
        if (why != null) {
            throw why;
        }
        ensureLeading();
    }

    /** Whether this broker may act as the leader: see {@link LeaderLease}. */
    public boolean isLeading() {
        return commits == null || context.lease().covers(commits);
    }

    /** @throws NotLeaderOrFollowerException another broker may lead by now: clients find it by asking others */
    public void ensureLeading() {
        if (!isLeading()) {
            throw cutOff();
        }
    }

    private NotLeaderOrFollowerException cutOff() {
        return new NotLeaderOrFollowerException("This broker led " + topicPartition + " in epoch " + leaderEpoch
                + ", and is cut off from its followers and the metadata database: another may lead by now");
    }

    private void commit(LogAppendInfo info, boolean flush, int acks, CommitListener listener) {
        long end = info.lastOffset() + 1;
        if (commits != null) {
            commitWithFollowers(info, flush, acks, listener);
        } else if (!flush && !info.duplicate()) {
            advanceHighWatermark(end);
            listener.committed(null);
        } else if (end <= highWatermark && (info.duplicate() || end <= log.recoveryPoint())) { // others may have moved the mark without a flush
            listener.committed(null);
        } else {
            log.directory().groupCommit().await(log, info.lastOffset(), error -> {
                if (error == null) {
                    advanceHighWatermark(end);
                }
                listener.committed(error);
            });
        }
    }

    private void commitWithFollowers(LogAppendInfo info, boolean flush, int acks, CommitListener listener) {
        long end = info.lastOffset() + 1;
        if (!flush || end <= log.recoveryPoint()) {
            written(end, acks, listener);
        } else {
            log.directory().groupCommit().await(log, info.lastOffset(), error -> {
                if (error == null) {
                    written(end, acks, listener);
                } else {
                    listener.committed(error);
                }
            });
        }
        followers.wake();
    }

    private void written(long end, int acks, CommitListener listener) {
        if (commits.written(end)) {
            wake();
        }
        if (acks < 0) {
            commits.await(end, listener); // a batch that came again waits as the original does
        } else {
            listener.committed(null);
        }
    }

    /**
     * Puts all that the log holds now on disk: here, and at each replica that may be elected. So it also finds out whether one of them knows a later
     * leader. Never blocks.
     *
     * @return exceptionally: it may be on disk or not, and there may be another leader
     */
    public CompletableFuture<Void> flush() {
        return flush(log.logEndOffset());
    }

    /** The same for everything before {@code end}. */
    CompletableFuture<Void> flush(long end) {
        CompletableFuture<Void> here = PartitionDurability.flush(log, end);
        if (commits == null) {
            return here;
        }
        CompletableFuture<Void> copied = new CompletableFuture<>();
        commits.await(end, error -> PartitionDurability.complete(copied, null, error));
        return CompletableFuture.allOf(here, copied.thenCompose(done -> flushElsewhere(end))).thenRun(() -> {
            if (ended != null) {
                throw ended;
            }
        });
    }

    private CompletableFuture<Void> flushElsewhere(long end) {
        return CompletableFuture.allOf(commits.promise(end).stream().map(replica ->
                context.flushes().flush(replica, topicId, topicPartition.partition(), leaderEpoch, end)).toArray(CompletableFuture[]::new));
    }

    // ---- followers

    /** A follower's log agrees with this one, begins at {@code start}, and has everything before {@code end}. */
    public void reported(Follower follower, long start, long end) {
        if (commits != null) {
            deleted.told(follower.broker(), start);
            reviewDeleted();
            if (commits.reported(follower, end, log.logEndOffset())) {
                wake();
            }
            reviewFollowers();
        }
    }

    /** Whether a follower whose log ends at {@code end} gets no records for now: see {@link ReplicationQuota}. */
    public boolean holdsBack(long end) {
        return end < highWatermark() && context.quota().holdsBack(topicPartition);
    }

    /** A follower whose log ends at {@code end} is sent so many bytes of records. */
    public void copied(long end, int bytes) {
        context.quota().copied(topicPartition, bytes, end < highWatermark());
    }

    /**
     * Waits until all in-sync replicas have deleted what is before {@code start}, as this one has.
     *
     * @return with the least log start of them all; exceptionally when that takes longer than {@code timeoutMs}, by about a second
     */
    CompletableFuture<Long> awaitDeleted(long start, long timeoutMs) {
        if (commits == null) {
            return CompletableFuture.completedFuture(log.logStartOffset());
        }
        CompletableFuture<Long> done = deleted.await(start, context.clock().nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs));
        reviewDeleted();
        return done;
    }

    private void reviewDeleted() {
        if (!deleted.isAwaited()) {
            return;
        }
        List<Integer> followers = commits.state().isr().stream().filter(replica -> replica != context.broker()).toList();
        deleted.review(deleted.least(followers, log.logStartOffset()), context.clock().nanoTime(), ended);
    }

    /** Asks the controller for another set of in-sync replicas if somebody has fallen behind or caught up. */
    public void reviewFollowers() {
        List<Follower> wish = commits == null ? null : commits.wish(log.logEndOffset());
        if (wish != null) {
            context.proposals().propose(new InSyncChange(topicPartition, topicId, leaderEpoch, commits.state().version(), wish));
        }
        if (commits != null) {
            commits.unflushed().forEach(this::flush);
        }
    }

    /** Before it counts as in sync: see {@link InSyncReplicas#wish}. */
    private void flush(Follower follower) {
        long end = commits.promisedEnd();
        context.flushes().flush(follower.broker(), topicId, topicPartition.partition(), leaderEpoch, end).whenComplete((done, error) -> {
            commits.flushed(follower, error == null ? end : 0);
            if (error == null) {
                reviewFollowers();
            }
        });
    }

    /** The controller has decided otherwise, and the partition's state is still of this version. */
    public void refused(long version) {
        if (commits != null) {
            commits.refused(version);
        }
    }

    /** A newer state in the same leader epoch. */
    void update(PartitionImage state) {
        if (commits != null && commits.update(state)) {
            wake();
        }
    }

    /**
     * Fails the appends that have waited for followers longer than their own timeout, or than {@code patienceMs} if they have none. Fails all of them
     * if another broker may lead by now, so that their clients look for it.
     */
    public void expireCommits(long patienceMs) {
        if (commits != null) {
            reviewDeleted();
        }
        if (!isLeading()) {
            commits.expire(listener -> 0, listener -> cutOff());
        } else if (commits != null) {
            ToLongFunction<CommitListener> timeoutMs = listener -> listener.timeoutMs() < 0 ? patienceMs : listener.timeoutMs();
            commits.expire(timeoutMs, listener -> timedOut(timeoutMs.applyAsLong(listener)));
        }
    }

    /** Fails one append now, if it is waiting for followers: its timeout has passed. */
    public void expireCommit(CommitListener late) {
        if (commits != null) {
            commits.expire(listener -> listener == late ? 0 : Long.MAX_VALUE, listener -> timedOut(late.timeoutMs()));
        }
    }

    private static TimeoutException timedOut(long timeoutMs) {
        return new TimeoutException("The in-sync replicas did not have the records within " + timeoutMs + " ms");
    }

    /** The in-sync followers that have told that they hold {@code offset}, or all before it; the one that is furthest first. */
    public List<Integer> followersAt(long offset) {
        if (commits == null) {
            return List.of();
        }
        long end = log.logEndOffset();
        List<Integer> inSync = commits.state().isr();
        return commits.lags(end).entrySet().stream().filter(lag -> inSync.contains(lag.getKey()) && lag.getValue() >= 0
                && end - lag.getValue() >= offset && deleted.start(lag.getKey()) <= offset).sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey).toList();
    }

    /** By how many records each follower is behind; -1 where that is not known. */
    public Map<Integer, Long> lags() {
        return commits == null ? Map.of() : commits.lags(log.logEndOffset());
    }

    public LogRead read(long offset, int maxBytes, long upperBound, boolean minOneBatch) {
        return log.read(offset, maxBytes, upperBound, minOneBatch);
    }

    private void advanceHighWatermark(long to) {
        long before;
        do {
            before = highWatermark;
            if (to <= before) {
                return;
            }
        } while (!HIGH_WATERMARK.compareAndSet(this, before, to));
        wake();
    }

    @Override
    public void addWaiter(Waiter waiter) {
        waiters.add(waiter);
    }

    @Override
    public void removeWaiter(Waiter waiter) {
        waiters.remove(waiter);
    }

    /** Registers a follower's request: it waits for the log to grow, committed or not. */
    public void addFollower(Waiter waiter) {
        followers.add(waiter);
    }

    public void removeFollower(Waiter waiter) {
        followers.remove(waiter);
    }

    private void wake() {
        waiters.wake();
    }

    /** This broker leads the partition no longer, or not in this epoch: those who wait find out at once. */
    void end(ApiException reason) {
        ended = reason;
        if (commits != null) {
            commits.end(reason);
            reviewDeleted();
        }
        changed();
    }

    @Override
    public void changed() {
        wake();
        followers.wake();
    }

    @Override
    public String toString() {
        return topicPartition + " in epoch " + leaderEpoch + (commits == null ? "" : ": " + commits);
    }
}
