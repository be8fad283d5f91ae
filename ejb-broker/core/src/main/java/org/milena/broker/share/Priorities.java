package org.milena.broker.share;

import static org.milena.broker.share.OffsetTable.NONE;
import static org.milena.protocol.jms.JmsFields.DEFAULT_PRIORITY;

/**
 * The priorities of a share-partition's unfinished records, and its ready records by priority. Nothing is kept while all have the default
 * priority. Nothing is stored either: the next leader reads the headers again. Not thread-safe.
 */
final class Priorities {

    private static final int PRIORITY_BYTES = 20;
    private static final int RANK_BYTES = 10;

    private final OffsetTable ready;
    /** Those that differ from the default. */
    private final OffsetTable byOffset = new OffsetTable(1);
    /** Null while all records have the default priority. May include records that are no longer ready. */
    private RankedOffsets ranked;

    /** @param ready a live view, which this class does not change */
    Priorities(OffsetTable ready) {
        this.ready = ready;
    }

    /** Whether the records may have different priorities. */
    boolean differ() {
        return ranked != null;
    }

    int of(long offset) {
        return byOffset.contains(offset) ? (int) byOffset.get(offset, 1) : DEFAULT_PRIORITY;
    }

    void set(long offset, int priority) {
        if (priority == DEFAULT_PRIORITY) {
            return;
        }
        byOffset.set(offset, 1, priority);
        if (ranked == null) {
            ranked = new RankedOffsets();
            for (long each = ready.next(0); each != NONE; each = ready.next(each + 1)) {
                becameReady(each);
            }
        } else if (ready.contains(offset)) {
            ranked.remove(offset, offset);
            becameReady(offset);
        }
    }

    void becameReady(long offset) {
        if (ranked != null) {
            ranked.add(offset, of(offset));
        }
    }

    /** The first ready record of a priority from an offset on, or {@link OffsetTable#NONE}. */
    long nextReady(int priority, long from) {
        if (ranked == null) {
            return priority == DEFAULT_PRIORITY ? ready.next(from) : NONE;
        }
        return ranked.next(priority, from, ready::contains);
    }

    /** The ranking is kept while records are ready, so that it is not built again for each urgent one. */
    void finished(long first, long last) {
        if (ranked != null) {
            byOffset.remove(first, last, null);
            ranked.remove(first, last);
            if (byOffset.size() == 0 && ready.size() == 0) {
                ranked = null;
            }
        }
    }

    /** An estimate. */
    long heapBytes() {
        return ranked == null ? 0 : (long) PRIORITY_BYTES * byOffset.size() + (long) RANK_BYTES * ranked.size();
    }
}
