package org.milena.web.groups;

import org.milena.broker.api.operation.UnfinishedRecord;
import org.milena.records.content.Content;
import org.milena.records.content.ContentReader;
import org.milena.records.content.Format;
import org.milena.web.messages.RecordLine;

/**
 * An unfinished record on the page of a share group.
 *
 * @param key  on one line, and in hexadecimal if it is not text; null if the record has none
 * @param line the decoded key and value; null if the record could not be read
 */
public record UnfinishedRow(UnfinishedRecord record, String key, RecordLine line) {

    private static final int KEY_CHARACTERS = 100;

    static UnfinishedRow of(UnfinishedRecord record) {
        if (record.key() == null) {
            return new UnfinishedRow(record, null, null);
        }
        Content key = new Content(record.key(), record.key().length + (record.keyMayBeTruncated() ? 1 : 0));
        String line = ContentReader.preview(key, new ContentReader(null).decode(key, Format.AUTO), KEY_CHARACTERS);
        return new UnfinishedRow(record, key.isTruncated() && !line.endsWith("…") ? line + "…" : line, null);
    }

    UnfinishedRow with(RecordLine decoded) {
        return new UnfinishedRow(record, decoded.key(), decoded);
    }

    /** The style of the state's badge. */
    public String badge() {
        return switch (record.state()) {
            case INVALID_TIME -> "bad";
            case BACKOFF, AWAITING_DEAD_LETTER -> "warn";
            case ACQUIRED, IN_TRANSACTION -> "info";
            case AVAILABLE, DELAYED, WAITING_FOR_KEY -> "neutral";
        };
    }

    /** Whether an operator can deliver, move or delete the record. */
    public boolean isChangeable() {
        return !record.state().isInUse();
    }

    /** Whether "Deliver now" has a wait to end. */
    public boolean isWaitingForTime() {
        return record.due() != null || record.state() == UnfinishedRecord.State.INVALID_TIME;
    }
}
