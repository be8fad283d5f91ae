package org.milena.sql.engine.source;

/**
 * The place of a record among those of its key. Queries, look-ups and the stream-table join all order them by it. They keep a key's latest timestamp
 * in a partition, even if a later record has an earlier one, so that the order in which partitions are read does not matter.
 */
public record RecordOrigin(int partition, long timestamp) {

    /** Whether this record counts instead of one that was read earlier. Within a partition it does, and otherwise if it has the later timestamp. */
    public boolean replaces(RecordOrigin earlier) {
        if (partition == earlier.partition) {
            return true;
        }
        // At a tie, the higher partition is more likely the one that an expansion has added.
        return timestamp == earlier.timestamp ? partition > earlier.partition : timestamp > earlier.timestamp;
    }

    /** What to keep when this record has replaced another, which may be null. */
    public RecordOrigin after(RecordOrigin earlier) {
        return earlier == null || timestamp >= earlier.timestamp ? this : new RecordOrigin(partition, earlier.timestamp);
    }
}
