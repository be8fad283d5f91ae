package org.milena.broker.handler.fetch;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.replication.ReadableReplica;
import org.milena.broker.time.Timer;

/**
 * Reads those partitions of a fetch whose records must be copied to the heap, instead of being sent straight from the segment file.
 *
 * <p>Each log directory has its own threads, so that a slow disk stalls nothing else. A connection's "own directory" is the one on whose thread it
 * runs, which is the case only on a broker with a single log directory. Records are copied in three cases:
 *
 * <ul>
 * <li>The partition is in another directory. A thread of that directory reads and copies the records. If it does not finish in time, the response is
 * sent without them, so that a slow disk does not delay the others.
 * <li>The partition is in the connection's own directory, but file descriptors are scarce, so the response must not keep a file open.
 * <li>The records are in remote storage. The segment cache lends or copies them.
 * </ul>
 *
 * <p>Threading: runs on the connection's event loop, except for the reads in other directories.
 */
final class CopyingReads {

    /** The limit of copied bytes in one response. They occupy the heap until the client has read them. */
    static final int MAX_COPIED_BYTES = 1 << 20;
    /** The limit instead if some records are remote: a reader of history always has more to read, and benefits from fewer round trips. */
    private static final int MAX_REMOTE_BYTES = 8 << 20;

    private static final Logger LOG = System.getLogger(CopyingReads.class.getName());
    /**
     * When several partitions divide that limit, each may read at least this much while bytes remain. A batch that exceeds its partition's limit is
     * returned by a later fetch, in which that partition is read first.
     */
    private static final int MIN_PARTITION_BYTES = 1 << 17;
    /** A directory has at least this long to finish its reads, even if the request's max wait time is shorter. */
    private static final long MIN_TIMEOUT_MS = 1000;

    private final RequestContext context;
    private final PartitionReads reads;
    private final FetchWait wait;
    /** Limits the heap that the copied records of all unsent responses occupy. */
    private final CopyBudget budget;
    /** Signals the fetch to read again when the exhausted {@link CopyBudget} has room. */
    private final Runnable retry;
    private final long timeoutMs;
    private final Runnable onComplete;
    /** The budget reserved for the reads in other directories, by the partition's index in {@code reads}. */
    private final CopyBudget.Share[] reservations;
    /** The number of partition reads without a result, plus one while {@link #start} is running. */
    private int outstanding;
    private Timer.Task timeoutTask;
    private volatile boolean closed;

    /** @param onComplete called once for each {@link #start} when all partitions have a result, unless this object is closed first */
    CopyingReads(RequestContext context, PartitionReads reads, FetchWait wait, CopyBudget budget, int maxWaitMs, Runnable onComplete) {
        this.context = context;
        this.reads = reads;
        this.wait = wait;
        this.budget = budget;
        this.retry = wait::signal;
        this.timeoutMs = Math.max(MIN_TIMEOUT_MS, maxWaitMs);
        this.onComplete = onComplete;
        this.reservations = new CopyBudget.Share[reads.size()];
    }

    /**
     * Starts to read the partitions with these indexes in {@code reads}. The remaining response size is divided among them in advance, because their
     * amount of data is not known yet. If the response has no records so far, the first partition may return one batch of any size.
     */
    void start(List<Integer> indexes) {
        outstanding = 1;
        boolean anyRemote = indexes.stream().anyMatch(i -> reads.reader().isRemote(reads.partition(i), reads.requestedPartition(i)));
        int remaining = Math.min(reads.remainingBytes(), anyRemote ? MAX_REMOTE_BYTES : MAX_COPIED_BYTES);
        boolean minOneBatch = reads.hasNoRecords();
        // To make room, the budget may close a connection whose client does not read its responses. That can be this connection.
        for (int n = 0; n < indexes.size() && !closed; n++) {
            int i = indexes.get(n);
            FetchPartition requested = reads.requestedPartition(i);
            ReadableReplica partition = reads.partition(i);
            int limit = Math.max(0, Math.min(Math.min(requested.maxBytes(), remaining),
                    Math.max(MIN_PARTITION_BYTES, remaining / (indexes.size() - n))));
            // Null if the budget is exhausted; the budget then calls retry once it may have room.
            CopyBudget.Share reservation = (limit > 0 || minOneBatch) ? budget.take(context, limit, retry) : null;
            if (reservation == null) {
                reads.skip(i);
                continue;
            }
            boolean isInOwnDirectory = partition.inContext();
            if (isInOwnDirectory) {
                reads.setResult(i, PartitionReader.copied(reads.reader().read(partition, requested, limit, minOneBatch), reservation));
            } else {
                readOnDirectoryThread(i, partition, requested, limit, minOneBatch, reservation);
            }
            PartitionResult result = reads.result(i);
            int copied = result != null ? result.bytes() : limit;
            remaining -= copied;
            minOneBatch &= result != null && copied == 0;
        }
        decrementOutstanding();
    }

    private void readOnDirectoryThread(int i, ReadableReplica partition, FetchPartition requested, int limit, boolean minOneBatch,
                                       CopyBudget.Share reservation) {
        reservations[i] = reservation;
        if (minOneBatch) {
            reads.markSizeLimitExempt(i);
        }
        outstanding++;
        partition.executeRead(() -> {
            PartitionResult result = closed ? null : readAndCopy(partition, requested, limit, minOneBatch, reservation);
            context.executor().execute(() -> {
                if (!closed) {
                    reads.setResult(i, result);
                    decrementOutstanding();
                    return;
                }
                reservation.release();
                if (result != null) {
                    result.release();
                }
                if (requested.late()) { // the read had timed out, and later fetches have skipped the partition until now
                    requested.setLate(false);
                    partition.wakeWaiters();
                }
            });
        });
        if (timeoutTask == null) {
            timeoutTask = context.schedule(timeoutMs, this::onTimeout);
        }
    }

    /** Returns a result even after an {@link Error}; otherwise the fetch session would wait for this read forever. */
    private PartitionResult readAndCopy(ReadableReplica partition, FetchPartition requested, int limit, boolean minOneBatch,
                                        CopyBudget.Share reservation) {
        try {
            return PartitionReader.copied(reads.reader().read(partition, requested, limit, minOneBatch), reservation);
        } catch (Error e) {
            LOG.log(Level.ERROR, "Fetch from " + partition.topicPartition() + " failed", e);
            reservation.release();
            return PartitionResult.failed(e);
        }
    }

    /** Calls {@code onComplete} once {@link #start} has issued all reads and each of them has a result. */
    private void decrementOutstanding() {
        if (--outstanding == 0 && !closed) {
            onComplete.run();
        }
    }

    /** Completes the fetch without the records of the directories that have not finished. */
    private void onTimeout() {
        timeoutTask = null;
        if (closed || outstanding == 0) {
            return;
        }
        for (int i = 0; i < reads.size(); i++) {
            if (reads.result(i) == null) {
                reservations[i].release();
                reads.requestedPartition(i).setLate(true); // later fetches of the session skip the partition until this read ends
                reads.setResult(i, PartitionReader.nothing(reads.partition(i))); // a result without records
            }
        }
        outstanding = 0;
        wait.expire(); // the max wait time has passed too, because the timeout is at least as long
        onComplete.run();
    }

    /** Abandons the reads that are still in progress, and releases their budget. */
    void close() {
        closed = true;
        budget.forget(retry); // stops waiting for room in the budget
        if (timeoutTask != null) {
            timeoutTask.cancel();
        }
        for (int i = 0; i < reservations.length; i++) {
            if (reservations[i] != null && reads.result(i) == null) {
                reservations[i].release();
            }
        }
    }
}
