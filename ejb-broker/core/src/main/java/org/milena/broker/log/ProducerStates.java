package org.milena.broker.log;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ConcurrentTransactionsException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.TransactionCoordinatorFencedException;
import org.apache.kafka.common.errors.UnknownProducerIdException;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;

/**
 * The idempotent and transactional producers of one log (KIP-98). {@link #check} judges a batch before it is written and changes
 * nothing; {@link #apply} notes it afterwards, and replays the log at start. Its monitor is never held over I/O.
 */
final class ProducerStates {

    private record Marker(long producerId, long offset) {
    }

    private final TopicPartition partition;
    private final DeletedLogSequences deleted;
    private final Map<Long, ProducerEntry> entries = new HashMap<>();
    /** First offset of each open transaction, with its producer. */
    private final TreeMap<Long, Long> open = new TreeMap<>();
    /** First offset of each ended transaction, with its marker, until that is committed. */
    private final TreeMap<Long, Marker> ended = new TreeMap<>();
    /** By producer: transactions that the coordinator has been asked about and that have no records here yet. */
    private final Map<Long, TransactionGuard> guards = new HashMap<>(0);
    private volatile long firstUndecidedOffset = Long.MAX_VALUE;
    private volatile long firstEndedOffset = Long.MAX_VALUE;
    private volatile int openCount;

    ProducerStates(TopicPartition partition, DeletedLogSequences deleted) {
        this.partition = partition;
        this.deleted = deleted;
    }

    /**
     * Judges the data batch at {@code at}.
     *
     * @param logEndOffset where it would be appended
     * @return the original when the batch is a duplicate, else null
     */
    synchronized ProducerEntry.Batch check(ByteBuffer b, int at, AppendOrigin origin, TransactionGuard guard, long logEndOffset) {
        long producerId = BatchHeader.producerId(b, at);
        if (producerId < 0 || origin == AppendOrigin.REPLICATION) {
            return null;
        }
        short epoch = BatchHeader.producerEpoch(b, at);
        ProducerEntry entry = entries.get(producerId);
        int sequence = BatchHeader.baseSequence(b, at);
        if (origin == AppendOrigin.CLIENT && entry != null) {
            int last = DefaultRecordBatch.incrementSequence(sequence, BatchHeader.lastOffsetDelta(b, at));
            ProducerEntry.Batch original = entry.duplicate(epoch, sequence, last);
            if (original != null) {
                return original;
            }
        }
        checkEpoch(entry, producerId, epoch, logEndOffset);
        boolean transactional = BatchHeader.transactional(b, at);
        if (transactional) {
            checkGuard(entry, producerId, epoch, guard);
        }
        if (origin == AppendOrigin.CLIENT) {
            checkSequence(entry, producerId, epoch, sequence, logEndOffset, BatchHeader.leaderEpoch(b, at));
        }
        if (!transactional && entry != null && entry.inTransaction()) {
            throw new InvalidTxnStateException("Expected transactional write from producer " + producerId + " at offset " + logEndOffset
                    + " in partition " + partition);
        }
        return null;
    }

    private void checkEpoch(ProducerEntry entry, long producerId, short epoch, long offset) {
        if (entry != null && epoch < entry.epoch) {
            throw new InvalidProducerEpochException("Epoch of producer " + producerId + " at offset " + offset + " in " + partition
                    + " is " + epoch + ", which is smaller than the last seen epoch " + entry.epoch);
        }
    }

    /** Records enter an open transaction of their epoch, or begin one that the coordinator has confirmed. */
    private void checkGuard(ProducerEntry entry, long producerId, short epoch, TransactionGuard guard) {
        boolean open = isOpen(entry, epoch);
        if (open && entry.sealed) {
            throw new InvalidTxnStateException("The transaction of producer " + producerId + " in epoch " + epoch + " is preparing or prepared, "
                    + "so it cannot append more records to " + partition);
        }
        if ((!open || entry.unconfirmed) && (guard == null || guards.get(producerId) != guard)) {
            throw new InvalidTxnStateException("Record was not part of an ongoing transaction");
        }
    }

    private static boolean isOpen(ProducerEntry entry, short epoch) {
        return entry != null && entry.inTransaction() && entry.epoch == epoch;
    }

    /** Whether the first batch belongs to a transaction that already has records in this log. */
    synchronized boolean continuesTransaction(ByteBuffer b) {
        int at = b.position();
        return b.hasRemaining() && BatchHeader.transactional(b, at)
                && isOpen(entries.get(BatchHeader.producerId(b, at)), BatchHeader.producerEpoch(b, at));
    }

    /** See {@link PartitionLog#sealTransaction}. */
    synchronized SealedTransaction seal(long producerId, short epoch, long logEndOffset) {
        ProducerEntry entry = entries.get(producerId);
        if (!isOpen(entry, epoch)) {
            throw new InvalidTxnStateException("The transaction of producer " + producerId + " in epoch " + epoch + " is not open in " + partition);
        }
        entry.sealed = true;
        boolean tracked = entry.lastDataOffset() >= entry.transactionStart; // a snapshot may lack the last batch
        return new SealedTransaction(entry.lastSequence(), tracked ? entry.lastDataOffset() + 1 : logEndOffset);
    }

    /** See {@link PartitionLog#expectTransaction}. */
    synchronized TransactionGuard expectTransaction(long producerId, short epoch, int sequence, boolean epochRises, long nowMs) {
        ProducerEntry entry = entries.get(producerId);
        if (entry != null && epoch < entry.epoch) {
            throw new InvalidProducerEpochException("Epoch of producer " + producerId + " is " + epoch
                    + ", which is smaller than the last seen epoch " + entry.epoch);
        }
        if (epochRises && entry != null && entry.unconfirmed && epoch > entry.epoch) {
            throw new ConcurrentTransactionsException("Producer " + producerId + " has a hanging transaction of epoch " + entry.epoch + " in "
                    + partition + ", which must end before the next transaction can write there");
        }
        if (isOpen(entry, epoch) && !entry.unconfirmed) {
            return null;
        }
        TransactionGuard guard = guards.computeIfAbsent(producerId, id -> new TransactionGuard(epoch, sequence, epochRises, nowMs));
        guard.covers(epoch, sequence);
        return guard;
    }

    /** See {@link PartitionLog#checkTransaction}. */
    synchronized void checkTransaction(long producerId, short epoch, TransactionGuard guard, long logEndOffset) {
        ProducerEntry entry = entries.get(producerId);
        checkEpoch(entry, producerId, epoch, logEndOffset);
        if (guard != TransactionGuard.WITHOUT_RECORDS || !isOpen(entry, epoch)) {
            checkGuard(entry, producerId, epoch, guard);
        }
    }

    /** Judges a marker. */
    synchronized void check(TransactionEnd end, long logEndOffset) {
        ProducerEntry entry = entries.get(end.producerId());
        if (end.ifUnconfirmed() && (entry == null || !entry.unconfirmed || !end.ends(entry.epoch))) {
            throw new InvalidTxnStateException("No unconfirmed transaction of producer " + end.producerId() + " is open in " + partition);
        }
        if (entry == null) {
            return;
        }
        checkMarkerEpoch(entry, end, logEndOffset);
        if (entry.coordinatorEpoch > end.coordinatorEpoch()) {
            throw new TransactionCoordinatorFencedException("Invalid coordinator epoch for producerId " + end.producerId() + " at offset "
                    + logEndOffset + " in partition " + partition + ": " + end.coordinatorEpoch() + " (zombie), "
                    + entry.coordinatorEpoch + " (current)");
        }
    }

    /** With transaction version 2 an equal epoch is that of the next transaction, unless none is open: then the marker comes again. */
    private void checkMarkerEpoch(ProducerEntry entry, TransactionEnd end, long offset) {
        boolean again = end.producerEpoch() == entry.epoch && (!entry.inTransaction() || entry.epoch == Short.MAX_VALUE);
        if (end.producerEpoch() < entry.epoch || end.epochRises() && end.producerEpoch() == entry.epoch && !again) {
            throw new InvalidProducerEpochException("Epoch of producer " + end.producerId() + " at offset " + offset + " in " + partition
                    + " is " + end.producerEpoch() + ", which is " + (end.epochRises() ? "<=" : "<") + " the last seen epoch " + entry.epoch
                    + " (TV" + end.transactionVersion() + ")");
        }
    }

    private void checkSequence(ProducerEntry entry, long producerId, short epoch, int sequence, long offset, int leaderEpoch) {
        if (entry == null || entry.epoch == ProducerEntry.NO_EPOCH) {
            checkFirst(producerId, sequence, offset);
            // A producer whose records were all deleted or which expired may go on anywhere.
            if (sequence != 0 && offset == 0) {
                checkFirstOfLog(producerId, epoch, sequence, leaderEpoch);
            }
            return;
        }
        if (!entry.hasBatches()) {
            checkFirst(producerId, sequence, offset);
        }
        if (epoch != entry.epoch) {
            if (sequence != 0) {
                throw new OutOfOrderSequenceException("Invalid sequence number for new epoch of producer " + producerId + " at offset "
                        + offset + " in partition " + partition + ": " + epoch + " (request epoch), " + sequence
                        + " (seq. number), " + entry.epoch + " (current producer epoch)");
            }
            return;
        }
        int last = entry.lastSequence();
        boolean inSequence = sequence == last + 1L || sequence == 0 && last == Integer.MAX_VALUE;
        if (!inSequence) {
            throw new OutOfOrderSequenceException("Out of order sequence number for producer " + producerId + " at offset " + offset
                    + " in partition " + partition + ": " + sequence + " (incoming seq. number), " + last
                    + " (current end sequence number)");
        }
    }

    /**
     * In a log that never held a record, a producer that does not begin at 0 has sent a batch that overtook the one before it (KAFKA-15591;
     * refused by Kafka from 4.5 on), or goes on where records were lost or deleted. After OUT_OF_ORDER_SEQUENCE_NUMBER every client sends
     * overtaken batches again in their order, but librdkafka's producer ends if there are none; UNKNOWN_PRODUCER_ID it takes for a loss.
     */
    private void checkFirstOfLog(long producerId, short epoch, int sequence, int leaderEpoch) {
        if (deleted.hadWrittenAllBefore(sequence, partition, producerId, epoch)) {
            return;
        }
        String what = "Producer " + producerId + " starts with sequence number " + sequence + " in the empty partition " + partition
                + "; 0 is expected";
        if (leaderEpoch > 0) { // the partition is older than this start of the broker: it may have held records
            throw new UnknownProducerIdException(what);
        }
        throw new OutOfOrderSequenceException(what);
    }

    /** Of several batches that waited for the coordinator the first must come first; and transaction version 2 always begins at 0. */
    private void checkFirst(long producerId, int sequence, long offset) {
        TransactionGuard guard = guards.get(producerId);
        if (guard == null) {
            return;
        }
        int expected = guard.epochRises ? 0 : guard.lowestSequence;
        if (sequence > expected) {
            throw new OutOfOrderSequenceException("Out of order sequence number for producer " + producerId + " at offset " + offset
                    + " in partition " + partition + ": " + sequence + " (incoming seq. number), " + expected
                    + (guard.epochRises ? " (expected of a new epoch)" : " (earliest seen sequence)"));
        }
    }

    /** Notes a batch that is in the log; returns the transaction that its marker aborted, if it did. */
    synchronized AbortedTransactions.Entry apply(ByteBuffer b, int at) {
        long producerId = BatchHeader.producerId(b, at);
        if (producerId < 0) {
            return null;
        }
        ProducerEntry entry = entries.computeIfAbsent(producerId, ProducerEntry::new);
        short epoch = BatchHeader.producerEpoch(b, at);
        if (BatchHeader.control(b, at)) {
            return applyMarker(entry, epoch, b, at);
        }
        long first = BatchHeader.baseOffset(b, at);
        int delta = BatchHeader.lastOffsetDelta(b, at);
        entry.enterEpoch(epoch);
        entry.enterLeaderEpoch(BatchHeader.leaderEpoch(b, at));
        entry.addBatch(DefaultRecordBatch.incrementSequence(BatchHeader.baseSequence(b, at), delta), first + delta, delta,
                BatchHeader.maxTimestamp(b, at));
        if (BatchHeader.transactional(b, at)) {
            if (guards.remove(producerId) != null) {
                entry.unconfirmed = false;
            }
            if (!entry.inTransaction()) {
                entry.transactionStart = first;
                open.put(first, producerId);
                updateUnstable();
            }
        }
        return null;
    }

    private AbortedTransactions.Entry applyMarker(ProducerEntry entry, short epoch, ByteBuffer b, int at) {
        EndTransactionMarker marker = marker(b, at);
        if (marker == null) {
            return null;
        }
        long start = entry.transactionStart;
        entry.enterEpoch(epoch);
        entry.coordinatorEpoch = marker.coordinatorEpoch();
        entry.lastTimestamp = BatchHeader.maxTimestamp(b, at);
        entry.transactionStart = ProducerEntry.NO_TRANSACTION;
        entry.sealed = false;
        entry.unconfirmed = false;
        // With rising epochs the marker bears the epoch of the next transaction, which may have begun to ask already.
        guards.computeIfPresent(entry.producerId, (id, guard) -> guard.epochRises && guard.epoch >= epoch ? guard : null);
        if (start < 0) {
            return null;
        }
        long last = BatchHeader.lastOffset(b, at);
        open.remove(start);
        ended.put(start, new Marker(entry.producerId, last));
        updateUnstable();
        if (marker.controlType() != ControlRecordType.ABORT) {
            return null;
        }
        long stable = open.isEmpty() ? last + 1 : open.firstKey();
        return new AbortedTransactions.Entry(entry.producerId, start, last, stable);
    }

    private void updateUnstable() {
        // In this order, and read in the other: a transaction on its way from open to ended is always seen in one of the two.
        firstEndedOffset = ended.isEmpty() ? Long.MAX_VALUE : ended.firstKey();
        firstUndecidedOffset = open.isEmpty() ? Long.MAX_VALUE : open.firstKey();
        openCount = open.size();
    }

    /** Of a control batch. */
    static boolean isAbort(ByteBuffer b, int at) {
        EndTransactionMarker marker = marker(b, at);
        return marker != null && marker.controlType() == ControlRecordType.ABORT;
    }

    /** Null when compaction has emptied the control batch. */
    private static EndTransactionMarker marker(ByteBuffer b, int at) {
        ByteBuffer batch = b.duplicate();
        batch.limit(at + BatchHeader.size(b, at)).position(at);
        for (Record record : MemoryRecords.readableRecords(batch.slice()).records()) {
            return EndTransactionMarker.deserialize(record);
        }
        return null;
    }

    /** First offset of all transactions that are undecided, or decided by a marker at or above {@code committed}. */
    long firstUnstableOffset(long committed) {
        long undecided = firstUndecidedOffset;
        long decided = firstEndedOffset;
        return Math.min(undecided, decided < committed ? forgetEnded(committed) : decided);
    }

    /** See {@link PartitionLog#undecidedTransactions}. */
    Map<Long, Long> undecided(long committed) {
        if (firstUnstableOffset(committed) >= committed) {
            return Map.of();
        }
        Map<Long, Long> firstOffsets = new HashMap<>();
        synchronized (this) {
            open.headMap(committed).forEach((first, producerId) -> firstOffsets.put(producerId, first));
            ended.headMap(committed).forEach((first, marker) -> {
                if (marker.offset() >= committed) {
                    firstOffsets.put(marker.producerId(), first);
                }
            });
        }
        return firstOffsets;
    }

    private synchronized long forgetEnded(long committed) {
        if (ended.values().removeIf(marker -> marker.offset() < committed)) {
            updateUnstable();
        }
        return firstEndedOffset;
    }

    /** When the producer of the oldest open transaction was last heard of, or -1. */
    long oldestTransactionMs() {
        if (firstUndecidedOffset == Long.MAX_VALUE) {
            return -1;
        }
        synchronized (this) {
            return open.isEmpty() ? -1 : entries.get(open.firstEntry().getValue()).lastTimestamp;
        }
    }

    synchronized void load(Collection<ProducerEntry> loaded) {
        clear();
        for (ProducerEntry e : loaded) {
            entries.put(e.producerId, e);
            if (e.transactionStart >= 0) {
                open.put(e.transactionStart, e.producerId);
            }
        }
        updateUnstable();
    }

    /** All that the log holds has been applied, by a start or a copy: whether what is open may grow only its coordinator can say. */
    synchronized void loaded() {
        open.values().forEach(producerId -> entries.get(producerId).unconfirmed = true);
    }

    int openTransactions() {
        return openCount;
    }

    List<UnconfirmedTransaction> unconfirmedTransactions() {
        if (firstUndecidedOffset == Long.MAX_VALUE) {
            return List.of();
        }
        synchronized (this) {
            return open.values().stream().map(entries::get).filter(entry -> entry.unconfirmed)
                    .map(entry -> new UnconfirmedTransaction(entry.producerId, entry.epoch, entry.coordinatorEpoch)).toList();
        }
    }

    /** The log is deleted. */
    synchronized void outlive() {
        deleted.remember(partition, entries.values());
    }

    synchronized void clear() {
        entries.clear();
        open.clear();
        ended.clear();
        guards.clear();
        updateUnstable();
    }

    /** Checks each batch, and returns the original of the first duplicate, or null. */
    ProducerEntry.Batch checkAll(ByteBuffer batches, AppendOrigin origin, TransactionGuard guard, long logEndOffset) {
        for (int at = batches.position(); at < batches.limit(); at += BatchHeader.size(batches, at)) {
            ProducerEntry.Batch original = check(batches, at, origin, guard, logEndOffset);
            if (original != null) {
                return original;
            }
        }
        return null;
    }

    synchronized byte[] snapshot() {
        return ProducerSnapshots.encode(entries.values());
    }

    synchronized short lastEpoch(long producerId) {
        ProducerEntry entry = entries.get(producerId);
        return entry == null ? ProducerEntry.NO_EPOCH : entry.epoch;
    }

    synchronized long maxProducerId() {
        return entries.keySet().stream().mapToLong(Long::longValue).filter(id -> !RestoredBatches.isRestoredProducer(id)).max().orElse(-1);
    }

    /** Forgets idle producers without an open transaction, and guards that nobody came back with. */
    synchronized void expire(long nowMs, long idleMs) {
        entries.values().removeIf(e -> !e.inTransaction() && nowMs - e.lastTimestamp >= idleMs);
        guards.values().removeIf(guard -> nowMs - guard.createdMs >= idleMs);
    }

    /** What compaction must leave of each producer, so that its sequence numbers and epoch survive a restart without snapshot. */
    synchronized Map<Long, CleanableLog.LastRecord> lastRecords() {
        Map<Long, CleanableLog.LastRecord> last = new HashMap<>();
        for (ProducerEntry e : entries.values()) {
            last.put(e.producerId, new CleanableLog.LastRecord(
                    e.hasBatches() ? OptionalLong.of(e.lastDataOffset()) : OptionalLong.empty(), e.epoch));
        }
        return last;
    }

    synchronized List<DescribeProducersResponseData.ProducerState> active() {
        List<DescribeProducersResponseData.ProducerState> states = new ArrayList<>(entries.size());
        for (ProducerEntry e : entries.values()) {
            states.add(new DescribeProducersResponseData.ProducerState().setProducerId(e.producerId).setProducerEpoch(e.epoch)
                    .setLastSequence(e.lastSequence()).setLastTimestamp(e.lastTimestamp).setCoordinatorEpoch(e.coordinatorEpoch)
                    .setCurrentTxnStartOffset(e.transactionStart));
        }
        return states;
    }
}
