package org.milena.broker.handler.fetch;

import java.util.List;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.milena.broker.log.LogRead;
import org.milena.broker.log.PartitionLog.EpochEnd;
import org.milena.broker.log.RemoteReadException;
import org.milena.broker.log.ReplicaStart;

/**
 * What reading one partition gave. Owns {@code read} until it is handed to a response or released.
 *
 * @param read      null when there is nothing to send
 * @param aborted   null for read_uncommitted
 * @param diverging null unless the client's log history parts from ours (KIP-595)
 * @param elsewhere the follower that the consumer is to read from (KIP-392); -1: none
 * @param start     null unless a follower is to skip records that are in remote storage
 * @param remote    null unless the records are in remote storage, and are being downloaded or cannot be read
 */
record PartitionResult(Errors error, LogRead read, long highWatermark, long lastStableOffset, long logStartOffset,
                       List<FetchResponseData.AbortedTransaction> aborted, EpochEnd diverging, int elsewhere, ReplicaStart start,
                       RemoteReadException remote) {

    /** The topic is being restored from a recovery point. The fetch waits before it returns this, because clients retry at once. */
    static final PartitionResult RESTORING = new PartitionResult(Errors.NOT_LEADER_OR_FOLLOWER, null, -1, -1, -1, null, null);

    /** Older clients don't know the code, and would not ask for metadata. */
    private static final short STORAGE_ERROR_SINCE = 6;

    PartitionResult(Errors error, LogRead read, long highWatermark, long lastStableOffset, long logStartOffset,
                    List<FetchResponseData.AbortedTransaction> aborted, EpochEnd diverging) {
        this(error, read, highWatermark, lastStableOffset, logStartOffset, aborted, diverging, -1, null, null);
    }

    static PartitionResult movedToTieredStorage(ReplicaStart start) {
        return new PartitionResult(Errors.OFFSET_MOVED_TO_TIERED_STORAGE, null, -1, -1, start.logStartOffset(), null, null, -1, start, null);
    }

    PartitionResult with(RemoteReadException reason) {
        return new PartitionResult(error, read, highWatermark, lastStableOffset, logStartOffset, aborted, diverging, elsewhere, start, reason);
    }

    static PartitionResult failed(Throwable error) {
        return new PartitionResult(Errors.forException(error), null, -1, -1, -1, null, null);
    }

    boolean failed() {
        return error != Errors.NONE;
    }

    /** True when the client has to do something else than wait here. */
    boolean isUrgent() {
        return failed() || diverging != null || elsewhere >= 0;
    }

    int bytes() {
        return read != null ? read.sizeInBytes() : start != null ? start.sizeInBytes() : 0;
    }

    /** True when there was more to read than there was room for. */
    boolean more() {
        return read != null && read.more();
    }

    void release() {
        if (read != null) {
            read.release();
        }
    }

    /** @param version of the request */
    FetchResponseData.PartitionData toResponse(int index, short version) {
        Errors told = error == Errors.KAFKA_STORAGE_ERROR && version < STORAGE_ERROR_SINCE ? Errors.NOT_LEADER_OR_FOLLOWER : error;
        FetchResponseData.PartitionData data = new FetchResponseData.PartitionData()
                .setPartitionIndex(index)
                .setErrorCode(told.code())
                .setHighWatermark(highWatermark)
                .setLastStableOffset(lastStableOffset)
                .setLogStartOffset(logStartOffset)
                .setAbortedTransactions(aborted)
                .setPreferredReadReplica(elsewhere)
                .setRecords(read == null ? MemoryRecords.EMPTY : read);
        if (start != null) {
            start.addTo(data);
        }
        if (diverging != null) {
            data.setDivergingEpoch(new FetchResponseData.EpochEndOffset().setEpoch(diverging.epoch()).setEndOffset(diverging.endOffset()));
        }
        return data;
    }
}
