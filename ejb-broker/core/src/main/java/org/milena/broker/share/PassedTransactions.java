package org.milena.broker.share;

import static org.milena.broker.share.OffsetTable.NONE;

import java.util.HashMap;
import java.util.Map;
import org.milena.broker.replication.Partition;
import org.milena.broker.share.WaitingRecords.Stage;

/**
 * The undecided transactions that the fetches of a share-partition have passed. Their records are admitted like any others, so they hold their keys
 * and the start offset, and then wait in the stage {@link Stage#UNDECIDED}. Nothing of this is stored: the next leader reads the unfinished records
 * again. Not thread-safe.
 */
final class PassedTransactions {

    private static final int BATCH_BYTES = 16;

    /** A transaction, which its first offset tells from the producer's others. */
    record Transaction(long producerId, long firstOffset) {
    }

    private final UnfinishedRecords records;
    private final MarkerGrace grace = new MarkerGrace();
    /** The first and the last offset of each passed batch. */
    private final Map<Transaction, OffsetTable> batches = new HashMap<>();

    PassedTransactions(UnfinishedRecords records) {
        this.records = records;
    }

    /** Does no I/O. */
    ReadView view(Partition partition, long nowMs) {
        long highWatermark = partition.highWatermark();
        Map<Long, Long> undecided = partition.log().undecidedTransactions(highWatermark);
        return new ReadView(highWatermark, grace.bound(highWatermark, undecided.values(), nowMs), true, undecided);
    }

    /** See {@link MarkerGrace#nextChangeMs}. */
    long nextChangeMs() {
        return grace.nextChangeMs();
    }

    /** Withholds the admitted records of an undecided batch. */
    void pass(Transaction transaction, long first, long last) {
        batches.computeIfAbsent(transaction, key -> new OffsetTable(1)).set(first, 1, last);
        for (Run run : records.runs.carve(first, last)) {
            if (run.state == RecordState.AVAILABLE) { // delivered under read_uncommitted, or before an unclean election removed the marker
                records.park(run, 0);
            }
        }
        records.waiting.withhold(first, last);
    }

    /** A passed transaction that has been decided; null if there is none. */
    Transaction nextDecided(ReadView view) {
        for (Transaction each : batches.keySet()) {
            if (view.undecided().getOrDefault(each.producerId(), NONE) != each.firstOffset()) {
                return each;
            }
        }
        return null;
    }

    /** Applies the outcome to one batch of a decided transaction, and returns whether it has more. */
    boolean settleBatch(Transaction transaction, boolean aborted) {
        OffsetTable table = batches.get(transaction);
        long first = table.next(0);
        long last = table.get(first, 1);
        table.remove(first, first, null);
        if (aborted) {
            records.skip(first, last);
        } else {
            long wallMs = records.wallMs();
            records.notDue.joinDue(wallMs);
            records.waiting.release(first, last, records.keys::isBlocked, wallMs);
        }
        if (table.size() == 0) {
            batches.remove(transaction);
        }
        return table.size() > 0;
    }

    /** An estimate, without the records themselves. */
    long heapBytes() {
        long count = 0;
        for (OffsetTable table : batches.values()) {
            count += table.size();
        }
        return count * BATCH_BYTES;
    }
}
