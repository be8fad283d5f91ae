package org.milena.broker.share;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.log.LogRead;
import org.milena.broker.log.RemoteRead;
import org.milena.broker.log.RemoteReadException;
import org.milena.broker.replication.Partition;
import org.milena.broker.share.PassedTransactions.Transaction;

/**
 * Reads the log for the fetches of one share-partition and acquires records batch by batch. Offsets without a record to deliver are finished on the
 * way: markers, gaps between batches, and aborted records under {@code read_committed}. Undecided batches go to the {@link PassedTransactions}.
 *
 * <p>Fetches read one at a time, so that each gets consecutive batches. Only threads of the log directory wait for that.
 */
final class ShareReader {

    private static final System.Logger LOG = System.getLogger(ShareReader.class.getName());

    /** A response ends rather than include more than this of batches in which it has acquired nothing. */
    private static final int MAX_UNUSED_BYTES = 64 * 1024;
    /** A read ends when it has inspected records for this long, or this many bytes of them, so that the other tasks of its thread get their turn. */
    private static final long MAX_INSPECTION_MS = 20;
    private static final int MAX_INSPECTED_BYTES = 4 << 20;
    /** Added to the estimated size of a remote read, which ends at a boundary of the index and may begin just before one. */
    private static final int REMOTE_MARGIN_BYTES = 64 * 1024;
    /** A fetch looks this far into a backlog, and then takes the best records that are known. The next fetch looks further. */
    private static final long MAX_LOOK_AHEAD_BYTES = 64 << 20;
    /** For admitting records without a fetch. */
    private static final Fetcher NO_MEMBER = new Fetcher("", null, null);

    private final SharePartition share;
    private final String groupId;
    private volatile SubscriptionFilter filter;
    /** Since records were last acquired. */
    private long lookAheadBytes;
    /** Of the latest read from remote storage. */
    private long remoteBytesPerOffset;
    private volatile boolean hasReadWaiting;
    private CompletableFuture<Void> waitingRead = CompletableFuture.completedFuture(null);

    ShareReader(SharePartition share, String groupId) {
        this.share = share;
        this.groupId = groupId;
    }

    /** The state must be loaded. It is loaded again if the subscription changes. */
    SubscriptionFilter filter() {
        if (filter == null) {
            filter = SubscriptionFilter.of(groupId, share.inspect(records -> records.unfinished().mode.subscription()));
        }
        return filter;
    }

    /** See {@link SharePartition#read}. */
    synchronized AcquiredBatches read(Acquisition acquisition, int maxBytes, boolean minOneBatch) {
        ReadView view = settledView();
        long bound = view.bound();
        Fetcher fetcher = acquisition.fetcher();
        long lowest = share.nextOffset(fetcher, bound);
        if (lowest < bound && lookAhead(view, fetcher, nextStep(fetcher, bound))) {
            if (lookAheadBytes < MAX_LOOK_AHEAD_BYTES && isLocal(nextStep(fetcher, bound))) {
                return null;
            }
            lowest = share.nextOffset(fetcher, bound);
        }
        if (lowest >= bound) {
            return null;
        }
        long otherKeys = share.inspect(records -> records.dispatcher().takeOtherKeysTurn(fetcher));
        if (otherKeys < bound) {
            acquisition.skipBusyKeys();
        }
        AcquiredBatches batches = acquire(acquisition, acquisition.skipsBusyKeys() ? otherKeys : lowest, view, maxBytes, minOneBatch);
        if (batches != null) {
            lookAheadBytes = 0;
            share.step(records -> records.dispatcher().fetched(acquisition));
        }
        return batches;
    }

    private LookAhead.Step nextStep(Fetcher fetcher, long bound) {
        return share.inspect(records -> records.dispatcher().lookAhead(fetcher, bound, share.now()));
    }

    /** Reads the expiration times of the backlog, in steps on the log directory's threads. The future tells whether it has reached the end. */
    CompletableFuture<Boolean> readExpirations() {
        CompletableFuture<Void> loaded = share.inspect(Objects::isNull) ? share.confirm() : CompletableFuture.completedFuture(null);
        return loaded.thenCompose(done -> readWithoutFetch(LookAhead::forExpiry))
                .thenApply(done -> share.inspect(records -> records.unfinished().lookAhead.knowsExpirations(share.partition().highWatermark())));
    }

    /**
     * Reads what the records of a newly loaded state wait for, and from then on looks for new records with an invalid delivery time. Does not block.
     * Calls must not overlap.
     */
    void readWaitingRecords() {
        if (!waitingRead.isDone() || share.inspect(Objects::isNull) || !share.partition().knowsCommitted()) {
            return;
        }
        if (!hasReadWaiting && share.inspect(records -> records.unfinished().waiting.size() > 0)) {
            setWaitingRead(readWithoutFetch(LookAhead::forStatistics).thenRun(() -> hasReadWaiting = true));
            return;
        }
        hasReadWaiting = true;
        if (share.inspect(records -> records.unfinished().lookAhead.forInvalidTimes(share.partition().highWatermark()) != null)) {
            setWaitingRead(readWithoutFetch(LookAhead::forInvalidTimes));
        }
    }

    /** A failed read is repeated every second, so only the first failure in a row is logged. */
    private void setWaitingRead(CompletableFuture<Void> read) {
        boolean isRetry = waitingRead.isCompletedExceptionally();
        waitingRead = read.whenComplete((done, error) -> {
            if (error != null && !isRetry && !share.isClosed()) {
                LOG.log(Level.WARNING, "The waiting records of {0} cannot be read: {1}. Their statistics are incomplete until a retry succeeds",
                        share, Errors.maybeUnwrapException(error).toString());
            }
        });
    }

    /** Takes steps on the log directory's threads, as long as the plan has one for the bound of the log. */
    private CompletableFuture<Void> readWithoutFetch(BiFunction<LookAhead, Long, LookAhead.Step> plan) {
        CompletableFuture<Void> complete = new CompletableFuture<>();
        readWithoutFetch(plan, complete);
        return complete;
    }

    private void readWithoutFetch(BiFunction<LookAhead, Long, LookAhead.Step> plan, CompletableFuture<Void> complete) {
        share.partition().executeRead(() -> {
            try {
                if (!share.isClosed() && takeStep(plan)) {
                    readWithoutFetch(plan, complete);
                } else {
                    complete.complete(null);
                }
            } catch (RuntimeException e) {
                complete.completeExceptionally(e);
            } finally {
                share.proceed();
            }
        });
    }

    /** Returns whether it has read anything. */
    private synchronized boolean takeStep(BiFunction<LookAhead, Long, LookAhead.Step> plan) {
        share.partition().ensureLeading();
        ReadView view = settledView();
        long fetchBytes = lookAheadBytes;
        boolean hasRead = lookAhead(view, NO_MEMBER, share.inspect(records -> plan.apply(records.unfinished().lookAhead, view.bound())));
        lookAheadBytes = fetchBytes;
        return hasRead;
    }

    /** A backlog in remote storage is not downloaded before its turn. */
    private boolean isLocal(LookAhead.Step step) {
        return step != null && step.offset() >= share.partition().log().localStartOffset();
    }

    /**
     * Returns whether it has read anything. A damaged batch ends the look-ahead, so that the records before it are still delivered.
     *
     * @param step may be null
     */
    private boolean lookAhead(ReadView view, Fetcher fetcher, LookAhead.Step step) {
        if (!isLocal(step)) {
            return false;
        }
        LogRead read = null;
        try {
            read = share.partition().log().read(step.offset(), MAX_INSPECTED_BYTES, view.bound(), true);
            if (step.admits()) {
                scan(Acquisition.lookingAhead(fetcher), read, step.offset(), view, abortedProducers(read, step.offset(), view));
            } else {
                long startMs = share.now();
                lookAheadBytes += new BacklogScanner(share).scan(read, step.offset(), () -> isLate(startMs));
            }
            return read.sizeInBytes() > 0;
        } catch (OffsetOutOfRangeException | CorruptRecordException | RemoteReadException e) {
            return false;
        } catch (IOException e) {
            throw storageFailure(step.offset(), e);
        } finally {
            if (read != null) {
                read.release();
            }
        }
    }

    private AbortedProducers abortedProducers(LogRead read, long offset, ReadView view) {
        return new AbortedProducers(view.readCommitted() ? share.partition().log().abortedTransactions(offset, read, view.bound()) : List.of());
    }

    private KafkaStorageException storageFailure(long offset, IOException cause) {
        return new KafkaStorageException("Cannot read " + share.partition().topicPartition() + " at offset " + offset + ": " + cause.getMessage(),
                cause);
    }

    private AcquiredBatches acquire(Acquisition acquisition, long offset, ReadView view, int maxBytes, boolean minOneBatch) {
        Partition partition = share.partition();
        long bound = view.bound();
        LogRead read = null;
        AcquiredBatches batches = null;
        try {
            read = offset < partition.log().localStartOffset() ? readRemote(acquisition, offset, maxBytes, bound)
                    : partition.log().read(offset, maxBytes, bound, minOneBatch);
            if (!minOneBatch && read.sizeInBytes() > maxBytes) {
                return null;
            }
            if (read.sizeInBytes() == 0 && !read.more()) {
                share.foundNoBatch(offset, bound);
            }
            batches = scan(acquisition, read, offset, view, abortedProducers(read, offset, view));
            return batches;
        } catch (OffsetOutOfRangeException e) {
            return null; // The log start offset has just advanced. The next attempt begins there.
        } catch (IOException e) {
            throw storageFailure(offset, e);
        } finally {
            if (batches == null && read != null) {
                read.release();
                if (acquisition.count() > 0) {
                    share.undo(acquisition);
                }
            }
        }
    }

    /** A remote read copies all that it returns, so it is sized for the records that the fetch wants. Returns at least one batch. */
    private LogRead readRemote(Acquisition acquisition, long offset, int maxBytes, long bound) {
        long estimate = remoteBytesPerOffset * acquisition.maxRecords() + REMOTE_MARGIN_BYTES;
        LogRead read = share.partition().log().read(offset, (int) Math.min(maxBytes, estimate), bound, true);
        if (read instanceof RemoteRead remote && remote.sizeInBytes() > 0) {
            remoteBytesPerOffset = remote.sizeInBytes() / (remote.nextOffset() - remote.startOffset()) + 1;
        }
        return read;
    }

    /**
     * Returns the current view, after applying the outcomes of the passed transactions that it shows as decided. Their records are thus delivered
     * before any record that follows their markers. Blocks on the disk. If an outcome has to be downloaded first, it throws and leaves that
     * transaction passed.
     */
    synchronized ReadView settledView() {
        ReadView view = share.view();
        if (!share.passesTransactions()) {
            return view;
        }
        share.partition().ensureLeading(); // A follower that truncates its log has no producer state for a moment.
        for (Transaction decided = nextDecided(view); decided != null; decided = nextDecided(view)) {
            settle(decided);
        }
        return view;
    }

    private Transaction nextDecided(ReadView view) {
        return share.inspect(records -> records.unfinished().passed.nextDecided(view));
    }

    /** Takes the share-partition's monitor for one batch at a time, because a transaction may have millions of records. */
    private void settle(Transaction transaction) {
        boolean aborted = isAborted(transaction);
        boolean more = true;
        while (more) {
            more = share.inspect(records -> records.unfinished().passed.settleBatch(transaction, aborted));
        }
    }

    /** False if retention or compaction has removed the transaction from the index. Its records are then gone too. */
    private boolean isAborted(Transaction transaction) {
        long from = Math.max(transaction.firstOffset(), share.partition().log().logStartOffset());
        return share.partition().log().abortedTransactions(from, from + 1).stream()
                .anyMatch(each -> each.producerId() == transaction.producerId() && each.firstOffset() == transaction.firstOffset());
    }

    private AcquiredBatches scan(Acquisition acquisition, LogRead read, long offset, ReadView view, AbortedProducers aborted) throws IOException {
        BatchScanner batch = new BatchScanner(read, offset);
        long nowMs = share.now();
        long expected = offset;
        int start = -1;
        int end = 0;
        long usedBytes = 0;
        int unusedBytes = 0;
        int inspectedBytes = 0;
        boolean yields = false;
        while (!acquisition.isComplete() && unusedBytes <= MAX_UNUSED_BYTES && !yields && batch.next()) {
            if (batch.lastOffset() >= view.bound()) {
                throw batch.corrupt();
            }
            if (batch.firstOffset() > expected) {
                skip(expected, batch.firstOffset() - 1);
            }
            expected = batch.lastOffset() + 1;
            int before = acquisition.count();
            boolean undecided = view.isUndecided(batch);
            if (aborted.includes(batch) && !undecided || batch.isControl()) {
                skip(batch.firstOffset(), batch.lastOffset());
            } else {
                InspectedRecords inspected = inspect(acquisition, batch, nowMs);
                share.step(records -> {
                    if (inspected != null) {
                        records.dispatcher().admit(acquisition, inspected, nowMs);
                    }
                    if (undecided) {
                        Transaction transaction = new Transaction(batch.producerId(), view.undecided().get(batch.producerId()));
                        records.unfinished().passed.pass(transaction, batch.firstOffset(), batch.lastOffset());
                    } else if (!acquisition.looksAhead()) {
                        records.dispatcher().acquire(acquisition, batch.firstOffset(), batch.lastOffset(), inspected, nowMs);
                    }
                    if (acquisition.isOnTrial()) {
                        records.undo(acquisition);
                    }
                });
                inspectedBytes += inspected == null ? 0 : batch.size();
                // Without an acquisition, the next read is better placed than this one to find what is left to do.
                yields = inspected == null ? acquisition.count() == 0
                        : inspected.lastOffset() < batch.lastOffset() || inspectedBytes >= MAX_INSPECTED_BYTES || isLate(nowMs);
            }
            lookAheadBytes += acquisition.looksAhead() ? batch.size() : 0;
            int acquired = acquisition.count() - before;
            if (acquired > 0) {
                start = start < 0 ? batch.position() : start;
                end = batch.position() + batch.size();
                usedBytes += batch.isPlain() ? (long) batch.size() * acquired / (batch.lastOffset() - batch.firstOffset() + 1) : batch.size();
            } else if (start >= 0) {
                unusedBytes += batch.size();
            }
        }
        return start < 0 ? null : new AcquiredBatches(read, start, end - start, usedBytes, acquisition.ranges());
    }

    private void skip(long first, long last) {
        share.step(records -> records.skip(first, last));
    }

    /** Reads the records of the batch if the queue's options or the selector need that. Returns null if they do not. */
    private InspectedRecords inspect(Acquisition acquisition, BatchScanner batch, long nowMs) throws IOException {
        long first = share.inspect(records -> records.dispatcher().firstToInspect(acquisition, batch.firstOffset(), nowMs));
        if (first > batch.lastOffset()) {
            return null;
        }
        InspectedRecords.Criteria criteria = new InspectedRecords.Criteria(acquisition.fetcher().selector(), filter(),
                share.inspect(records -> records.unfinished().waiting.cursors.indexedNames()));
        try (BatchRecords records = new BatchRecords(batch.copy())) {
            return InspectedRecords.read(records, share.partition().topicId(), share.partition().topicPartition().partition(), first,
                    batch.lastOffset(), criteria, () -> isLate(nowMs));
        } catch (InvalidRecordException e) {
            throw new CorruptRecordException("The batch at offset " + batch.firstOffset() + " cannot be read: " + e.getMessage());
        }
    }

    private boolean isLate(long startMs) {
        return share.now() - startMs >= MAX_INSPECTION_MS;
    }
}
