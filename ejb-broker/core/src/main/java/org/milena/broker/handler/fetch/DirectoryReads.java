package org.milena.broker.handler.fetch;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.replication.ReadableReplica;
import org.milena.broker.time.Timer;

/**
 * The part of a fetch that is copied: partitions of other directories, which those directories' threads read, and those of the
 * connection's own directory where files are scarce. A directory that does not answer in time is left out of the response, so that the
 * others' records are not held up by it.
 *
 * <p>Threading: runs on the connection's event loop, but for the reads themselves.
 */
final class DirectoryReads {

    /** The most that one response carries in copies: they are heap, held for as long as the client takes to read them. */
    static final int MAX_COPIED_BYTES = 1 << 20;
    private static final Logger LOG = System.getLogger(DirectoryReads.class.getName());
    /** What one partition of several may have of that, at least: larger batches come when it is the first. */
    private static final int LEAST_SHARE_BYTES = 1 << 17;
    /** A directory gets at least this long to answer, even if the client wants to wait for less. */
    private static final long LEAST_PATIENCE_MS = 1000;

    private final RequestContext context;
    private final PartitionReads reads;
    private final FetchWait wait;
    private final CopyBudget budget;
    private final Runnable retry;
    private final long patienceMs;
    private final Runnable done;
    /** What the reads of other directories hold, by the partition's index. */
    private final CopyBudget.Share[] shares;
    /** Parts of this read that have no result yet, and one for the read itself while it starts. */
    private int outstanding;
    private Timer.Task patience;
    private volatile boolean closed;

    /** @param done called once for each {@link #start}, when all partitions have a result, unless this is closed before */
    DirectoryReads(RequestContext context, PartitionReads reads, FetchWait wait, CopyBudget budget, int maxWaitMs, Runnable done) {
        this.context = context;
        this.reads = reads;
        this.wait = wait;
        this.budget = budget;
        this.retry = wait::signal;
        this.patienceMs = Math.max(LEAST_PATIENCE_MS, maxWaitMs);
        this.done = done;
        this.shares = new CopyBudget.Share[reads.size()];
    }

    /** Each gets its share of the room before it is known how much it has; the first one a batch of any size, if nothing was read in place. */
    void start(List<Integer> indexes) {
        outstanding = 1;
        int room = Math.min(reads.room(), MAX_COPIED_BYTES);
        boolean minOneBatch = reads.empty();
        for (int n = 0; n < indexes.size() && !closed; n++) { // asking for room may close a connection, this one too
            int i = indexes.get(n);
            FetchPartition want = reads.wanted(i);
            ReadableReplica partition = reads.partition(i);
            int limit = Math.max(0, Math.min(Math.min(want.maxBytes(), room), Math.max(LEAST_SHARE_BYTES, room / (indexes.size() - n))));
            CopyBudget.Share share = (limit > 0 || minOneBatch) ? budget.take(context, limit, retry) : null;
            if (share == null) {
                reads.leaveOut(i);
                continue;
            }
            if (partition.inContext()) { // where files are scarce an answer holds none of them
                reads.setResult(i, PartitionReader.copied(reads.reader().read(partition, want, limit, minOneBatch), share));
            } else {
                readElsewhere(i, partition, want, limit, minOneBatch, share);
            }
            PartitionResult result = reads.result(i);
            int copied = result != null ? result.bytes() : limit;
            room -= copied;
            minOneBatch &= result != null && copied == 0;
        }
        partDone();
    }

    private void readElsewhere(int i, ReadableReplica partition, FetchPartition want, int limit, boolean minOneBatch, CopyBudget.Share share) {
        shares[i] = share;
        if (minOneBatch) {
            reads.favour(i);
        }
        outstanding++;
        partition.executeRead(() -> {
            PartitionResult result = closed ? null : copy(partition, want, limit, minOneBatch, share);
            context.executor().execute(() -> {
                if (!closed) {
                    reads.setResult(i, result);
                    partDone();
                    return;
                }
                share.release();
                if (want.late()) {
                    want.setLate(false);
                    partition.changed();
                }
            });
        });
        if (patience == null) {
            patience = context.schedule(patienceMs, this::giveUp);
        }
    }

    /** Whatever happens, there is an answer: else the session would wait for it for good. */
    private PartitionResult copy(ReadableReplica partition, FetchPartition want, int limit, boolean minOneBatch, CopyBudget.Share share) {
        try {
            return PartitionReader.copied(reads.reader().read(partition, want, limit, minOneBatch), share);
        } catch (Error e) {
            LOG.log(Level.ERROR, "Fetch from " + partition.topicPartition() + " failed", e);
            share.release();
            return PartitionResult.failed(e);
        }
    }

    private void partDone() {
        if (--outstanding == 0 && !closed) {
            done.run();
        }
    }

    /** Has the fetch answered without the directories that have not. */
    private void giveUp() {
        patience = null;
        if (closed || outstanding == 0) {
            return;
        }
        for (int i = 0; i < reads.size(); i++) {
            if (reads.result(i) == null) {
                shares[i].release();
                reads.wanted(i).setLate(true);
                reads.setResult(i, PartitionReader.nothing(reads.partition(i)));
            }
        }
        outstanding = 0;
        wait.expire(); // which it did: the patience is no shorter
        done.run();
    }

    /** What is still being read is no longer wanted. */
    void close() {
        closed = true;
        budget.forget(retry);
        if (patience != null) {
            patience.cancel();
        }
        for (int i = 0; i < shares.length; i++) {
            if (shares[i] != null && reads.result(i) == null) {
                shares[i].release();
            }
        }
    }
}
