package org.milena.broker.log;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.milena.broker.log.PartitionLog.TimestampedOffset;

/**
 * The records of one log that are in remote storage. No method waits for the bucket: one that needs a download starts it and throws
 * {@link RemotePendingException}, and one whose download has failed throws {@link RemoteReadException}. Ranges exclude their end, which is at most
 * the local start offset. Thread-safe.
 */
public interface RemoteHistory {

    /**
     * What the remote records from some offset on amount to.
     *
     * @param endOffset the offset after the last remote record; at least the local start offset
     */
    record Remainder(long endOffset, long bytes) {
    }

    /**
     * Lets retention delete records that all groups of {@code milena.retention.groups} have consumed; see {@link RetentionHold#enforceRetention}.
     *
     * @param upperBound the lowest offset of these groups
     */
    record RetentionPermit(LogConfig config, long nowMs, long upperBound) {
    }

    /** As {@link PartitionLog#read}, but returns null if the range has no whole batch. */
    RemoteRead read(long offset, long end, int maxBytes, boolean minOneBatch);

    List<AbortedTransaction> abortedTransactions(long from, long end);

    Optional<TimestampedOffset> offsetForTimestamp(long timestamp, long from, long end);

    /** The first record with the largest timestamp in the range, unless that is below {@code minTimestamp}. */
    Optional<TimestampedOffset> offsetOfMaxTimestamp(long from, long end, long minTimestamp);

    /** See {@link PartitionLog#timestampFrom}. */
    OptionalLong timestampFrom(long from, long end);

    /** A timestamp that no record in the range exceeds. */
    long maxTimestamp(long from, long end);

    /** May count a few batches before {@code from}. */
    Remainder remainder(long from, long end);

    /** The offset after the last record that was ever uploaded, or -1 if there is none. */
    long endOffset();

    /** Like {@link #endOffset}, but it never throws, and is -1 unless this broker leads and has found the remote records to match its log. */
    long verifiedEndOffset();

    /** Finds the objects for this range of local records, and saves the segments for which that fails. It may then block on the disk. */
    void keepUnconfirmedRecords(long from, long end);

    void permitRetention(RetentionPermit permit);
}
