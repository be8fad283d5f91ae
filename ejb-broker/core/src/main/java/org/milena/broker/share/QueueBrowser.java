package org.milena.broker.share;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.InvalidRecordStateException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.OffsetMetadataTooLarge;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.group.share.state.StateRange;
import org.milena.broker.log.DownloadWait;
import org.milena.broker.log.LogRead;
import org.milena.broker.log.RemotePendingException;
import org.milena.broker.replication.Partition;
import org.milena.broker.share.QueuedRecord.State;
import org.milena.broker.share.WaitingRecords.Stage;
import org.milena.protocol.message.KeyWait;

/**
 * Lists the unfinished records of a share-partition, and lets an operator deliver, delete or move them. No method blocks, and the futures
 * complete on any thread. They fail with one of Kafka's exceptions, possibly inside a CompletionException.
 *
 * <p>Listing changes no record. It finishes the offsets that compaction has removed: no fetch reads one that waits for its time, so it would block
 * its key, and the operator could neither see nor move it. It omits the records that do not exist for a subscription.
 */
public final class QueueBrowser {

    /** One page reads little more than this of the log, and is shorter if it has to. */
    private static final int MAX_READ_BYTES = 16 << 20;
    private static final int READ_BYTES = 64 * 1024;
    /** Short, because the later responses on the client's connection wait too. The client retries. */
    private static final long DOWNLOAD_WAIT_MS = 2_000;
    /** Every write of the stored state has all finished ranges, so an operator must not create any number of them. */
    private static final int MAX_RUNS = 10_000;

    /**
     * Consecutive unfinished records, in the order of their offsets.
     *
     * @param nextOffset from which the next page begins; -1 if there is none. A page may be short or empty although there is a next one
     */
    public record Page(List<QueuedRecord> records, long nextOffset) {
    }

    /**
     * The records that an operator has deleted or locked. The other offsets of the request are in use, or no unfinished records.
     *
     * @param refusal why the first record is in use; null if none is
     */
    public record Claim(List<Long> offsets, int inUse, String refusal) {
    }

    private final SharePartition share;
    private final Partition partition;

    /** @param share of a group that has a start offset in the partition. Otherwise loading it stores one */
    public QueueBrowser(SharePartition share) {
        this.share = share;
        this.partition = share.partition();
    }

    /** Under {@code read_committed}, the records end at the first open transaction. A group that passes those leaves out only their records. */
    public CompletableFuture<Page> list(long fromOffset, int maxRecords) {
        return share.confirm().thenCompose(confirmed -> read(() -> new Listing(maxRecords).read(Math.max(0, fromOffset))));
    }

    private <T> CompletableFuture<T> read(Supplier<T> walk) {
        return DownloadWait.runOne(share.timer(), DOWNLOAD_WAIT_MS, walk, partition::executeRead);
    }

    /**
     * Ends the wait of a record for its time. It still waits for the earlier records of its key. The future completes when that is durable, and fails
     * with InvalidRecordStateException if the record is finished or in use.
     */
    public CompletableFuture<Void> deliverNow(long offset) {
        return change(offset, records -> records.deliverNow(offset));
    }

    /** Whether a record for which {@link #deliverNow} has completed still waits for its key. The future does not fail. */
    public CompletableFuture<KeyWait> keyWait(long offset) {
        return read(() -> readKeyWait(offset)).exceptionally(unreadable -> KeyWait.UNKNOWN);
    }

    /** The leader knows the keys only of the records that a fetch has reached. Those of the others are read from the log. Blocks on the disk. */
    private KeyWait readKeyWait(long offset) {
        if (!share.inspect(records -> records.unfinished().mode.ordered())) {
            return KeyWait.NO;
        }
        long unread = share.inspect(records -> records.unfinished().firstUnread());
        Listing listing = new Listing(1);
        QueuedRecord record = listing.read(offset).records().stream().filter(each -> each.offset() == offset).findAny().orElse(null);
        if (record != null && record.state() == State.WAITING_FOR_KEY) {
            return KeyWait.YES;
        }
        if (record == null || record.state() != State.AVAILABLE || record.key() == null) {
            return KeyWait.NO;
        }
        KeySearch earlier = new KeySearch(listing.listedKeys, offset);
        boolean complete = earlier.walk(unread) < 0;
        return earlier.found ? KeyWait.YES : complete ? KeyWait.NO : KeyWait.UNKNOWN;
    }

    /**
     * Moves a record to the group's dead-letter topic. The future completes when that decision is durable; the dead letter follows. It fails as for
     * {@link #deliverNow}, and with InvalidRequestException if the group has no dead-letter topic for the record.
     */
    public CompletableFuture<Void> moveToDeadLetters(long offset) {
        return change(offset, records -> records.moveToDeadLetters(offset, partition.topicPartition().topic()));
    }

    /** Only the log tells whether an offset that no fetch has reached is a record of the queue. */
    private CompletableFuture<Void> change(long offset, Consumer<InFlightRecords> change) {
        return list(offset, 1).thenCompose(page -> {
            if (page.records().isEmpty() || page.records().get(0).offset() != offset) {
                throw new InvalidRecordStateException("Offset " + offset + " of " + share + " is not an unfinished record");
            }
            return share.changeDurably(records -> {
                requireCurrentOptions(records);
                change.accept(records);
            });
        });
    }

    /** A change would follow the old options, and might be lost when the state is loaded again. */
    private static void requireCurrentOptions(InFlightRecords records) {
        if (records.isOutdated()) {
            throw new InvalidRecordStateException("The queue options of the group have just changed. Try again when its members have "
                    + "acknowledged the records that they hold.");
        }
    }

    /**
     * Finishes records without a delivery. The future completes when that is durable, and fails with TimeoutException if the outcome is unknown.
     *
     * @param offsets ascending, and at least one
     */
    public CompletableFuture<Claim> delete(List<Long> offsets) {
        Claiming claiming = new Claiming((records, found) -> records.skip(found.getKey(), found.getKey()));
        return claiming.run(offsets).exceptionallyCompose(failure -> CompletableFuture.failedFuture(claiming.claimed.isEmpty() ? failure
                : new TimeoutException("It is unknown whether the change was stored: " + Errors.maybeUnwrapException(failure).getMessage())));
    }

    /**
     * Keeps records from the members until they are {@linkplain #accept accepted} or {@linkplain #unlock unlocked}. Only one caller at a time may
     * have such locks in a partition.
     *
     * @param offsets ascending, and at least one
     */
    public CompletableFuture<Claim> lock(List<Long> offsets) {
        return new Claiming((records, found) -> OperatorLocks.lock(records, found.getKey(), found.getValue())).run(offsets)
                .whenComplete((claim, failure) -> {
                    if (failure != null) {
                        unlock(offsets);
                    }
                });
    }

    /** Accepts locked records within a transaction. If that aborts, they wait as they did before. */
    public CompletableFuture<Void> accept(List<Long> offsets, String transactionalId, long producerId, short producerEpoch) {
        List<Acknowledgement> ranges = offsets.stream().map(offset -> new Acknowledgement(offset, offset, Acknowledgement.Type.ACCEPT)).toList();
        return share.acknowledgeInTransaction(OperatorLocks.MEMBER, ranges, transactionalId, producerId, producerEpoch, new AbortPolicy(0, false));
    }

    /** Releases those of the locked records that are not accepted. */
    public void unlock(List<Long> offsets) {
        share.changeDurably(records -> offsets.stream().map(records.unfinished().runs::at)
                .filter(run -> run != null && run.isHeldBy(OperatorLocks.MEMBER)).forEach(run -> OperatorLocks.release(records.unfinished(), run)));
    }

    /** Whether this leader has yet to learn the outcome of the transaction that has accepted these records. */
    public boolean isPending(List<Long> offsets) {
        return !share.isClosed() && share.inspect(records -> offsets.stream().map(records.unfinished().runs::at)
                .anyMatch(run -> run != null && run.state == RecordState.PENDING && OperatorLocks.holds(run)));
    }

    /** Applies one change to each of an operator's records that is unfinished and not in use. */
    private final class Claiming {

        /** Receives the record's offset, and the time in its header. */
        private final BiConsumer<InFlightRecords, Map.Entry<Long, Long>> change;
        private final List<Long> claimed = new ArrayList<>();
        private final List<String> refusals = new ArrayList<>();

        Claiming(BiConsumer<InFlightRecords, Map.Entry<Long, Long>> change) {
            this.change = change;
        }

        CompletableFuture<Claim> run(List<Long> offsets) {
            return list(0, 1).thenCompose(oldest -> {
                boolean skipsOldest = !oldest.records().isEmpty() && oldest.records().get(0).offset() < offsets.get(0);
                if (skipsOldest && share.inspect(records -> records.unfinished().runs.all().size()) > MAX_RUNS) {
                    throw new OffsetMetadataTooLarge("Finished and unfinished records of " + share + " alternate too often to be stored. "
                            + "Begin with the oldest unfinished record");
                }
                return read(() -> new Selection(offsets).read());
            }).thenCompose(found -> share.changeDurably(records -> claim(records, found)))
                    .thenApply(durable -> new Claim(List.copyOf(claimed), refusals.size(), refusals.isEmpty() ? null : refusals.get(0)));
        }

        private void claim(InFlightRecords records, Map<Long, Long> found) {
            requireCurrentOptions(records);
            for (Map.Entry<Long, Long> record : found.entrySet()) {
                long offset = record.getKey();
                if (records.unfinished().next(offset) == offset && isUnused(records, offset)) {
                    change.accept(records, record);
                    claimed.add(offset);
                }
            }
        }

        private boolean isUnused(InFlightRecords records, long offset) {
            try {
                records.requireUnused(offset);
                return true;
            } catch (InvalidRecordStateException inUse) {
                refusals.add(inUse.getMessage());
                return false;
            }
        }
    }

    /** One call's walk through the unfinished records in the log. Blocks on the disk. */
    private abstract class Walk {

        private final ReadView view = share.reader.settledView();
        private final SubscriptionFilter filter = share.reader.filter();
        private final boolean readCommitted = view.readCommitted();
        private final long bound = view.end();
        private final long end;
        private long offset;
        private boolean stopped;

        /** @param end exclusive */
        Walk(long end) {
            this.end = Math.min(end, bound);
        }

        /** Called for an unfinished record under the monitor of the share-partition. Returns whether to go on. */
        abstract boolean visit(UnfinishedRecords records, BatchRecords record);

        /** Like {@link #visit}, for a record of an undecided transaction that no fetch has passed yet. It holds up its key. */
        abstract boolean visitUndecided(UnfinishedRecords records, BatchRecords record);

        /** Called for a transaction marker that is not finished. */
        void visitMarker(long markerOffset) {
            // The next fetch finishes it.
        }

        /** Returns the offset from which to continue, or -1 if it has reached the end. A download ends a walk that has made progress. */
        final long walk(long fromOffset) {
            stopped = false;
            moveTo(fromOffset);
            long firstOffset = offset;
            for (long bytes = 0; offset < end && !stopped && bytes < MAX_READ_BYTES;) {
                try {
                    bytes += Math.max(READ_BYTES / 16, readBatches());
                } catch (OffsetOutOfRangeException e) {
                    bytes += READ_BYTES;
                    moveTo(offset); // The log start offset has just advanced.
                } catch (RemotePendingException e) {
                    if (offset == firstOffset) {
                        throw e;
                    }
                    break;
                } catch (IOException e) {
                    throw new KafkaStorageException("Cannot read " + partition.topicPartition() + " at offset " + offset + ": " + e.getMessage(), e);
                }
            }
            return offset < end ? offset : -1;
        }

        private void moveTo(long from) {
            long inLog = Math.max(from, partition.log().logStartOffset());
            offset = share.inspect(records -> records.unfinished().nextDecided(inLog));
        }

        /** Returns the number of bytes that it has looked at. */
        private int readBatches() throws IOException {
            LogRead read = partition.log().read(offset, READ_BYTES, bound, true);
            try {
                AbortedProducers aborted = new AbortedProducers(readCommitted ? partition.log().abortedTransactions(offset, read, bound) : List.of());
                BatchScanner batch = new BatchScanner(read, offset);
                offset = read.sizeInBytes() == 0 && !read.more() ? bound : offset;
                int bytes = 0;
                while (offset < end && !stopped && batch.next()) {
                    boolean hasRecords = (!aborted.includes(batch) || view.isUndecided(batch)) && !batch.isControl();
                    if (batch.lastOffset() >= offset) {
                        bytes += batch.size();
                        finishRemoved(offset, batch.firstOffset() - 1);
                        if (batch.isControl()) {
                            visitMarker(batch.lastOffset());
                        }
                        moveTo(hasRecords ? readRecords(batch) : batch.lastOffset() + 1);
                    }
                }
                return bytes;
            } finally {
                read.release();
            }
        }

        /** Returns the offset after the last one that it has dealt with. */
        private long readRecords(BatchScanner batch) throws IOException {
            long expected = Math.max(offset, batch.firstOffset());
            boolean undecided = view.isUndecided(batch);
            try (BatchRecords record = new BatchRecords(batch.copy())) {
                while (record.next()) {
                    if (record.offset() >= end) {
                        return record.offset();
                    }
                    if (record.offset() >= offset) {
                        finishRemoved(expected, record.offset() - 1);
                        expected = record.offset() + 1;
                        record.read(filter.needsHeaders());
                        boolean exists = !filter.excludes(record, record.selectorInput(partition.topicId(), partition.topicPartition().partition()));
                        stopped = exists && share.inspect(records -> records.unfinished().next(record.offset()) == record.offset()
                                && !(undecided ? visitUndecided(records.unfinished(), record) : visit(records.unfinished(), record)));
                        if (stopped) {
                            return record.offset() + 1;
                        }
                    }
                }
            }
            finishRemoved(expected, batch.lastOffset());
            return batch.lastOffset() + 1;
        }

        /** The range may be empty. */
        private void finishRemoved(long first, long last) {
            if (first <= last) {
                share.step(records -> records.skip(first, last));
            }
        }
    }

    /**
     * Finds out which of some offsets are unfinished records. It finishes the marker that follows such a record: in a queue without consumers, that
     * marker would stay between the finished ranges and hold back the start offset.
     */
    private final class Selection extends Walk {

        /** Beginning a new walk costs about as much as passing this many records. */
        private static final int MAX_PASSED = 1_000;

        private final NavigableSet<Long> wanted;
        private final Map<Long, Long> found = new TreeMap<>();

        Selection(List<Long> offsets) {
            super(Long.MAX_VALUE);
            this.wanted = new TreeSet<>(offsets);
        }

        /** Returns the times in the records' headers, by offset. */
        Map<Long, Long> read() {
            Long from = wanted.first();
            while (from != null) {
                long next = walk(from);
                from = next < 0 ? null : wanted.ceiling(next);
            }
            return found;
        }

        @Override
        boolean visit(UnfinishedRecords records, BatchRecords record) {
            if (wanted.contains(record.offset())) {
                found.put(record.offset(), record.dueMs());
            }
            return visitUndecided(records, record);
        }

        @Override
        boolean visitUndecided(UnfinishedRecords records, BatchRecords record) {
            Long next = wanted.ceiling(record.offset());
            return next != null && next - record.offset() <= MAX_PASSED;
        }

        @Override
        void visitMarker(long markerOffset) {
            if (found.containsKey(markerOffset - 1)) {
                share.step(records -> records.skip(markerOffset, markerOffset));
            }
        }
    }

    /** Looks for a record with one of some keys. */
    private final class KeySearch extends Walk {

        private final Set<Long> keyHashes;
        private boolean found;

        KeySearch(Set<Long> keyHashes, long end) {
            super(end);
            this.keyHashes = keyHashes;
        }

        @Override
        boolean visit(UnfinishedRecords records, BatchRecords record) {
            found = record.hasKey() && keyHashes.contains(record.keyHash()) && !records.notDue.isPassed(record);
            return !found;
        }

        @Override
        boolean visitUndecided(UnfinishedRecords records, BatchRecords record) {
            return visit(records, record);
        }
    }

    /** Collects one page. */
    private final class Listing extends Walk {

        private final int maxRecords;
        private final List<QueuedRecord> found = new ArrayList<>();
        private final Set<Long> listedKeys = new HashSet<>();

        Listing(int maxRecords) {
            super(Long.MAX_VALUE);
            this.maxRecords = maxRecords;
        }

        Page read(long fromOffset) {
            long nextOffset = walk(fromOffset);
            return new Page(List.copyOf(found), nextOffset);
        }

        @Override
        boolean visit(UnfinishedRecords records, BatchRecords record) {
            found.add(describe(records, record));
            return found.size() < maxRecords;
        }

        @Override
        boolean visitUndecided(UnfinishedRecords records, BatchRecords record) {
            if (records.mode.ordered() && record.hasKey() && !records.notDue.isPassed(record)) {
                listedKeys.add(record.keyHash());
            }
            return true;
        }

        private QueuedRecord describe(UnfinishedRecords records, BatchRecords record) {
            boolean isOrdered = records.mode.ordered() && record.hasKey() && !records.notDue.isPassed(record);
            boolean followsListed = isOrdered && !listedKeys.add(record.keyHash());
            WaitingRecords.Entry entry = records.waiting.get(record.offset());
            Run run = entry == null ? records.runs.at(record.offset()) : null;
            if (run != null) {
                return describe(run, record);
            }
            int deliveries = entry == null ? 0 : entry.deliveryCount();
            long dueMs = entry == null ? 0 : entry.dueMs();
            boolean blocked = entry != null && entry.stage() == Stage.BLOCKED;
            if (entry == null || entry.stage() == Stage.UNREAD) {
                dueMs = records.mode.delayed() && deliveries == 0 && dueMs == 0 ? record.dueMs() : dueMs;
                blocked = isOrdered && (followsListed || records.keys.hasUnfinished(record.keyHash()));
            }
            boolean due = WaitingRecords.isDue(dueMs, records.wallMs());
            State state = dueMs == StateRange.NEVER ? State.INVALID_TIME : blocked ? State.WAITING_FOR_KEY : due ? State.AVAILABLE
                    : deliveries == 0 ? State.DELAYED : State.BACKOFF;
            return new QueuedRecord(record.offset(), record.timestamp(), record.keyPrefix(), state, deliveries,
                    due || dueMs == StateRange.NEVER ? -1 : dueMs, null);
        }

        private QueuedRecord describe(Run run, BatchRecords record) {
            State state = switch (run.state) {
                case ACQUIRED -> run.awaitsDeadLetter ? State.AWAITING_DEAD_LETTER : State.ACQUIRED;
                case PENDING -> State.IN_TRANSACTION;
                case ARCHIVING -> State.AWAITING_DEAD_LETTER;
                case AVAILABLE, FINISHED -> State.AVAILABLE;
            };
            boolean held = (run.state == RecordState.ACQUIRED || run.state == RecordState.PENDING) && !OperatorLocks.holds(run);
            return new QueuedRecord(record.offset(), record.timestamp(), record.keyPrefix(), state, run.deliveryCount, -1, held ? run.member : null);
        }
    }
}
