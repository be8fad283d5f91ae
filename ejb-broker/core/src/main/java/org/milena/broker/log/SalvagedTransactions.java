package org.milena.broker.log;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Follows the transactions of a log that a {@link LogSalvage} reads from its start, and finds the markers that were in its damaged batches. Without
 * its marker, a transaction would share the outcome of its producer's next one.
 *
 * <p>A producer snapshot shows whether a transaction has ended, and the transaction index how. If that index is lost too, the transaction is aborted,
 * because no aborted record may be exposed.
 */
final class SalvagedTransactions {

    private static final System.Logger LOG = System.getLogger(SalvagedTransactions.class.getName());

    record Marker(long producerId, short producerEpoch, boolean isCommit) {
    }

    /** Reads the sound batches of one segment. */
    @FunctionalInterface
    interface Batches {
        void visit(SegmentScanner.Visitor visitor) throws IOException;
    }

    private record Open(long producerId, short producerEpoch, long firstOffset) {
    }

    /** A transaction that was open where a damaged range begins, and has had no marker since. */
    private record Interrupted(Open transaction, DamagedRange range) {
    }

    private final Disk disk;
    private final Path path;
    private final TopicPartition partition;
    /** By producer. */
    private final Map<Long, Open> open = new HashMap<>();

    /** @param firstOffset the base offset of the first segment, at which transactions may be open already */
    SalvagedTransactions(Disk disk, Path path, TopicPartition partition, long firstOffset) {
        this.disk = disk;
        this.path = path;
        this.partition = partition;
        openAt(firstOffset).ifPresent(open::putAll);
    }

    /** Empty if there is no sound snapshot at this offset. */
    private Optional<Map<Long, Open>> openAt(long offset) {
        try {
            return Optional.of(ProducerSnapshots.read(disk, ProducerSnapshots.file(path, offset)).stream().filter(ProducerEntry::inTransaction)
                    .collect(Collectors.toMap(entry -> entry.producerId, entry -> new Open(entry.producerId, entry.epoch, entry.transactionStart))));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Passes a segment without damage, and returns the entries of its transaction index. */
    List<AbortedTransactions.Entry> replay(Batches batches) throws IOException {
        List<AbortedTransactions.Entry> aborted = new ArrayList<>();
        batches.visit((buffer, at, position, size) -> {
            Open ended = apply(open, buffer, at);
            if (ended != null && ProducerStates.isAbort(buffer, at)) {
                long offset = BatchHeader.lastOffset(buffer, at);
                long stableOffset = open.values().stream().mapToLong(Open::firstOffset).min().orElse(offset + 1);
                aborted.add(new AbortedTransactions.Entry(ended.producerId(), ended.firstOffset(), offset, stableOffset));
            }
        });
        return aborted;
    }

    /** Returns the transaction that this batch ends, or null. */
    private static Open apply(Map<Long, Open> transactions, ByteBuffer buffer, int at) {
        long producerId = BatchHeader.producerId(buffer, at);
        if (producerId < 0 || !BatchHeader.transactional(buffer, at)) {
            return null;
        }
        if (BatchHeader.control(buffer, at)) {
            return transactions.remove(producerId);
        }
        transactions.putIfAbsent(producerId, new Open(producerId, BatchHeader.producerEpoch(buffer, at), BatchHeader.baseOffset(buffer, at)));
        return null;
    }

    /**
     * Returns the markers for the next segment's damaged ranges, by offset.
     *
     * @param aborted   the segment's transaction index; empty if that is lost
     * @param endOffset the offset after the segment
     */
    NavigableMap<Long, Marker> lostMarkers(Batches batches, List<DamagedRange> damage, Optional<List<AbortedTransactions.Entry>> aborted,
            long endOffset) throws IOException {
        Search search = new Search(damage, aborted);
        batches.visit((buffer, at, position, size) -> search.onBatch(buffer, at));
        search.finish(openAt(endOffset));
        return search.markers;
    }

    /** The search in one segment. */
    private final class Search {

        private final NavigableMap<Long, Marker> markers = new TreeMap<>();
        private final Map<Long, Open> current = new HashMap<>(open);
        private final Map<Long, Interrupted> interrupted = new HashMap<>();
        private final Deque<DamagedRange> ranges;
        private final List<AbortedTransactions.Entry> aborted;
        private final boolean knowsOutcomes;

        Search(List<DamagedRange> damage, Optional<List<AbortedTransactions.Entry>> index) {
            this.ranges = new ArrayDeque<>(damage);
            this.aborted = index.orElse(List.of());
            this.knowsOutcomes = index.isPresent();
        }

        void onBatch(ByteBuffer buffer, int at) {
            passRangesBefore(BatchHeader.baseOffset(buffer, at));
            Open ended = apply(current, buffer, at);
            Interrupted doubt = ended == null ? null : interrupted.remove(ended.producerId());
            if (doubt == null) {
                return;
            }
            boolean isAbort = ProducerStates.isAbort(buffer, at);
            if (!knowsOutcomes && !isAbort) {
                end(doubt); // This commit may be that of a later transaction.
            } else if (knowsOutcomes && isAbort && !isAborted(ended)) {
                end(doubt);
            }
        }

        private void passRangesBefore(long offset) {
            while (!ranges.isEmpty() && ranges.peek().firstOffset() <= offset) {
                DamagedRange range = ranges.remove();
                current.values().forEach(transaction -> interrupted.putIfAbsent(transaction.producerId(), new Interrupted(transaction, range)));
                List<AbortedTransactions.Entry> lost = aborted.stream()
                        .filter(entry -> entry.lastOffset() >= range.firstOffset() && entry.lastOffset() < range.endOffset()).toList();
                lost.forEach(this::restoreAbort); // First, because these markers have their own offsets.
                lost.forEach(entry -> onLostAbort(entry.producerId()));
            }
        }

        private void restoreAbort(AbortedTransactions.Entry entry) {
            Open transaction = current.get(entry.producerId());
            markers.put(entry.lastOffset(), new Marker(entry.producerId(), transaction == null ? 0 : transaction.producerEpoch(), false));
        }

        /** The abort may be that of a later transaction than the interrupted one. */
        private void onLostAbort(long producerId) {
            current.remove(producerId);
            Interrupted doubt = interrupted.remove(producerId);
            if (doubt != null && !isAborted(doubt.transaction())) {
                end(doubt);
            }
        }

        private boolean isAborted(Open transaction) {
            return aborted.stream().anyMatch(entry -> entry.producerId() == transaction.producerId()
                    && entry.firstOffset() <= transaction.firstOffset() && transaction.firstOffset() <= entry.lastOffset());
        }

        /** Without a snapshot, a transaction stays open until its coordinator is asked. */
        void finish(Optional<Map<Long, Open>> openAtEnd) {
            passRangesBefore(Long.MAX_VALUE);
            for (Interrupted doubt : interrupted.values()) {
                Open later = openAtEnd.orElse(current).get(doubt.transaction().producerId());
                if (later == null || later.firstOffset() > doubt.transaction().firstOffset()) {
                    end(doubt);
                }
            }
        }

        private void end(Interrupted doubt) {
            Open transaction = doubt.transaction();
            long offset = freeOffsetFrom(doubt.range().firstOffset());
            if (offset < doubt.range().endOffset()) {
                markers.put(offset, new Marker(transaction.producerId(), transaction.producerEpoch(), knowsOutcomes));
            }
            if (!knowsOutcomes || offset >= doubt.range().endOffset()) {
                LOG.log(Level.WARNING, "Partition {0} has lost the outcome of the transaction of producer {1,number,#} that begins at offset "
                        + "{2,number,#}. Consumers with read_committed may not get its records, although it may have committed", partition,
                        transaction.producerId(), transaction.firstOffset());
            }
        }

        private long freeOffsetFrom(long first) {
            long offset = first;
            while (markers.containsKey(offset)) {
                offset++;
            }
            return offset;
        }
    }
}
