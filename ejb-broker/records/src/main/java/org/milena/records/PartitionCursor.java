package org.milena.records;

import java.util.List;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordOperations.RecordPage;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;

/**
 * Where a search is in a partition, between the offsets {@code first} and {@code end}. Going back it takes one stretch of offsets after the other,
 * each from its beginning on, as records can be read in their order only.
 */
final class PartitionCursor {

    private static final String OUT_OF_RANGE = "OFFSET_OUT_OF_RANGE";
    private static final int MAX_STRETCH = 1 << 20;

    private final int partition;
    private final boolean backward;
    private final int pageSize;
    private final long first;
    private final long end;
    /** The stretch that is being read, and where; going on, it is the whole partition. */
    private long from;
    private long to;
    private long next;
    private int stretch;
    private int pages;
    private long recordsInStretch;
    private long earliestTime = Long.MAX_VALUE;
    private long reachedTime;
    private boolean knowsTime;

    PartitionCursor(int partition, long first, long end, boolean backward, int pageSize) {
        this.partition = partition;
        this.backward = backward;
        this.pageSize = pageSize;
        this.first = first;
        this.end = Math.max(first, end);
        this.stretch = pageSize;
        this.to = this.end;
        this.from = backward ? Math.max(first, this.end - stretch) : first;
        this.next = from;
    }

    int partition() {
        return partition;
    }

    /** Too little was read to know how far it has come. */
    boolean isNew() {
        return !knowsTime;
    }

    boolean isDone() {
        return backward ? to <= first : next >= end;
    }

    /** How many offsets the search has behind it. */
    long passed() {
        return backward ? end - to + (next - from) : next - first;
    }

    long total() {
        return end - first;
    }

    /** The offset, and the timestamp, that the search has come to: further records lie beyond it, as far as timestamps go with offsets. */
    long reachedOffset() {
        return backward ? to - 1 : next;
    }

    long reachedTime() {
        return reachedTime;
    }

    /** Reads a page. */
    List<StoredRecord> read(RecordSource source) throws InterruptedException {
        RecordPage page;
        try {
            page = source.read(partition, next, (int) Math.min(pageSize, to - next));
        } catch (OperationException e) {
            if (!e.error().equals(OUT_OF_RANGE)) {
                throw e;
            }
            passDeleted(source);
            return List.of();
        }
        List<StoredRecord> records = page.records().stream().filter(stored -> stored.offset() < to).toList();
        pages++;
        recordsInStretch += records.size();
        if (!records.isEmpty()) {
            earliestTime = Math.min(earliestTime, records.get(0).timestamp().toEpochMilli());
            if (!backward) {
                reachedTime = records.get(records.size() - 1).timestamp().toEpochMilli();
                knowsTime = true;
            }
        }
        next = page.next() <= next ? to : Math.min(to, page.next());
        if (backward && next >= to) {
            goBack();
        }
        return records;
    }

    /** Retention was faster, or somebody deleted records. */
    private void passDeleted(RecordSource source) throws InterruptedException {
        next = Math.min(to, Math.max(next + 1, source.offsets(partition).first()));
        if (backward && next >= to) {
            to = first;
        }
    }

    /** To the stretch before. It is to be one page: shorter where records are long, longer where most offsets are empty. */
    private void goBack() {
        if (pages > 1) {
            stretch = Math.max(1, stretch / pages);
        } else if (recordsInStretch < pageSize / 2) {
            stretch = Math.min(MAX_STRETCH, stretch * 2);
        }
        if (recordsInStretch > 0) {
            reachedTime = earliestTime;
            knowsTime = true;
        }
        to = from;
        from = Math.max(first, to - stretch);
        next = from;
        pages = 0;
        recordsInStretch = 0;
    }

    /** So many records are asked for when the filter lets only some of them through. */
    static int pageSize(SearchQuery query) {
        return query.filter().isEmpty() ? Math.min(query.limit(), RecordQuery.MAX_RECORDS) : RecordQuery.MAX_RECORDS;
    }
}
