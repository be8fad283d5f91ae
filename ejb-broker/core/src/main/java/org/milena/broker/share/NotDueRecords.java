package org.milena.broker.share;

import static org.milena.broker.share.OffsetTable.NONE;

/**
 * The records with a key that stay outside the {@link KeyOrder} until their delivery time, if the group
 * {@linkplain org.milena.broker.config.QueueOptions#passesDelayed passes them}. Each then joins its key behind the records that are admitted by
 * that time. That must happen before it can become ready. Nothing is stored: the next leader puts a record that is due at its offset. Not
 * thread-safe.
 */
final class NotDueRecords {

    private static final int RECORD_BYTES = 40;

    private final UnfinishedRecords records;
    private final OffsetTable dueTimes = new OffsetTable(1);
    private final OffsetTable keyHashes = new OffsetTable(1);
    /** No record is due earlier. */
    private long nextDueMs = NONE;

    NotDueRecords(UnfinishedRecords records) {
        this.records = records;
    }

    /** For a record with a delivery time that is being admitted. If it is due, it must follow the earlier ones that are due too. */
    boolean keeps(long offset, long keyHash, long dueMs, long wallMs) {
        if (WaitingRecords.isDue(dueMs, wallMs)) {
            joinDue(wallMs);
            return false;
        }
        dueTimes.set(offset, 1, dueMs);
        keyHashes.set(offset, 1, keyHash);
        nextDueMs = Math.min(nextDueMs, dueMs);
        return true;
    }

    /** Whether the later records of its key pass this one, which need not be admitted. */
    boolean isPassed(BatchRecords record) {
        if (record.offset() < records.firstUnread() || !records.mode.passesDelayed()) {
            return keyHashes.contains(record.offset());
        }
        WaitingRecords.Entry entry = records.waiting.get(record.offset());
        long dueMs = entry == null || entry.dueMs() == 0 ? record.dueMs() : entry.dueMs();
        return (entry == null || entry.deliveryCount() == 0) && !WaitingRecords.isDue(dueMs, records.wallMs());
    }

    void joinDue(long wallMs) {
        if (nextDueMs <= wallMs) {
            dueTimes.removeValuesBelow(wallMs + 1, (offset, dueMs) -> link(offset));
            nextDueMs = dueTimes.minValue();
        }
    }

    /** Has no effect on any other record. */
    void joinNow(long offset) {
        dueTimes.remove(offset, offset, (same, dueMs) -> link(offset));
    }

    private void link(long offset) {
        long keyHash = keyHashes.get(offset, 1);
        keyHashes.remove(offset, offset, null);
        long predecessor = records.keys.add(offset, keyHash);
        if (predecessor != NONE) {
            records.waiting.block(offset);
            records.followed.admitted(offset, predecessor);
        }
    }

    void finished(long first, long last) {
        if (dueTimes.remove(first, last, null) > 0) {
            keyHashes.remove(first, last, null);
        }
    }

    /** An estimate. */
    long heapBytes() {
        return (long) RECORD_BYTES * dueTimes.size();
    }
}
