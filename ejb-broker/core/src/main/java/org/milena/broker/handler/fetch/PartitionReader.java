package org.milena.broker.handler.fetch;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.log.DamagedLogException;
import org.milena.broker.log.DeletionHistory;
import org.milena.broker.log.LentBytes;
import org.milena.broker.log.LogIntegrity;
import org.milena.broker.log.LogRead;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.PartitionLog.EpochEnd;
import org.milena.broker.log.RemotePendingException;
import org.milena.broker.log.RemoteRead;
import org.milena.broker.log.RemoteReadException;
import org.milena.broker.log.RemoteTier;
import org.milena.broker.log.ReplicaStart;
import org.milena.broker.replication.Follower;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReadableReplica;

/** Reads one partition for a fetch request. May block on the partition's disk when it has data to give. */
final class PartitionReader {

    private static final Logger LOG = System.getLogger(PartitionReader.class.getName());

    private final boolean readCommitted;
    /** Null for a consumer. */
    private final Follower follower;

    private PartitionReader(boolean readCommitted, Follower follower) {
        this.readCommitted = readCommitted;
        this.follower = follower;
    }

    /** For a consumer. */
    static PartitionReader of(boolean readCommitted) {
        return new PartitionReader(readCommitted, null);
    }

    /** For a replica, which reads up to the log's end; that it asks from an offset says that it has what is before. */
    static PartitionReader of(Follower follower) {
        return new PartitionReader(false, follower);
    }

    /** Null for a consumer. */
    Follower follower() {
        return follower;
    }

    boolean follows() {
        return follower != null;
    }

    /** True when reading would touch the disk; else {@link #read} answers at once. */
    boolean touchesDisk(ReadableReplica partition, FetchPartition request) {
        long offset = request.fetchOffset();
        return !wantsNoRecords(request) && offset < bound(partition) && offset >= partition.log().logStartOffset()
                || request.lastFetchedEpoch() >= 0 && follower == null;
    }

    /** A follower that keeps within its quota still tells how far it is, and hears the high watermark. */
    private boolean wantsNoRecords(FetchPartition request) {
        return follower != null && request.maxBytes() == 0;
    }

    private long bound(ReadableReplica partition) {
        return follower != null ? partition.log().logEndOffset() : readCommitted ? partition.lastStableOffset() : partition.highWatermark();
    }

    PartitionResult read(ReadableReplica partition, FetchPartition request, int maxBytes, boolean minOneBatch) {
        try {
            return readOrThrow(partition, request, maxBytes, minOneBatch);
        } catch (RemoteReadException e) {
            return (e instanceof RemotePendingException ? nothing(partition) : PartitionResult.failed(e)).with(e);
        } catch (DamagedLogException e) {
            return PartitionResult.failed(mayBeRepaired(partition, e) ? new KafkaStorageException(e.getMessage(), e) : e);
        } catch (ApiException e) {
            return PartitionResult.failed(e);
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "Fetch from " + partition.topicPartition() + " at offset " + request.fetchOffset() + " failed", e);
            return PartitionResult.failed(e);
        }
    }

    /** Then the client gets an error that it retries, and its application notices nothing. */
    private static boolean mayBeRepaired(ReadableReplica partition, DamagedLogException damage) {
        if (damage.isIndex() || !(partition instanceof Partition leader)) {
            return true;
        }
        return !leader.isAlone() && !LogIntegrity.of(leader.log()).map(LogIntegrity::isUnrepairable).orElse(true);
    }

    private PartitionResult readOrThrow(ReadableReplica partition, FetchPartition request, int maxBytes, boolean minOneBatch) {
        partition.checkLeaderEpoch(request.leaderEpoch());
        PartitionLog log = partition.log();
        long offset = request.fetchOffset();
        if (request.lastFetchedEpoch() >= 0) {
            EpochEnd end = partition.endOffsetForEpoch(request.lastFetchedEpoch());
            if (end.equals(EpochEnd.UNKNOWN)) {
                throw new OffsetOutOfRangeException("Could not determine the end offset of the last fetched epoch " + request.lastFetchedEpoch()
                        + " for partition " + partition.topicPartition());
            }
            if (end.endOffset() < offset || end.epoch() < request.lastFetchedEpoch()) {
                return unread(partition, end);
            }
        }
        // What the answer says is what was read by; the stable offset first, so that it never lies above the high watermark.
        Partition led = partition instanceof Partition leader ? leader : null; // always, where a follower asks
        if (follower != null && offset >= log.logStartOffset() && offset <= log.logEndOffset()) {
            led.reported(follower, request.logStartOffset(), offset);
        }
        long lastStable = partition.lastStableOffset();
        long highWatermark = partition.highWatermark();
        long bound = follower != null ? followerBound(log, offset, highWatermark) : readCommitted ? lastStable : highWatermark;
        if (offset < log.logStartOffset() || offset > log.logEndOffset()) {
            if (follower != null) { // which goes on where this log begins
                return new PartitionResult(Errors.OFFSET_OUT_OF_RANGE, null, highWatermark, lastStable, log.logStartOffset(), null, null);
            }
            DeletionHistory.fetched(log, offset);
            if (led != null && offset > log.logEndOffset()) {
                led.ensureLogEndIsCurrent();
            }
            throw new OffsetOutOfRangeException("Received request for offset " + offset + " for partition " + partition.topicPartition()
                    + ", but we only have log segments from offset " + log.logStartOffset() + " up to " + log.logEndOffset() + ".");
        }
        if (offset >= bound || wantsNoRecords(request) || follower != null && led.holdsBack(offset)) {
            if (follower == null && led != null) {
                led.ensureLeading(); // what a consumer waits for here may come elsewhere
            }
            return result(partition, null, readCommitted ? List.of() : null, null, lastStable, highWatermark);
        }
        PartitionResult moved = follower == null ? null : movedToTieredStorage(partition, request, maxBytes, minOneBatch);
        if (moved != null) {
            return moved;
        }
        LogRead read = log.read(offset, maxBytes, bound, minOneBatch);
        try {
            if (follower != null && read.sizeInBytes() > 0 && (led.isRepeatedFetch(follower, offset) || read.isCold() || offset < highWatermark)) {
                if (!read.prepareCopy()) {
                    read.release();
                    return result(partition, null, null, null, lastStable, highWatermark);
                }
                read.verifyForCopy(); // A follower checks the CRCs, but cannot know the offsets, the leader epochs and the segment's checksum.
            }
            return result(partition, read, readCommitted ? log.abortedTransactions(offset, read, bound) : null, null, lastStable, highWatermark);
        } catch (RuntimeException e) {
            read.release();
            throw e;
        }
    }

    /** A follower that lacks committed records would confirm whatever it has copied, so it waits for the comparison with one that has them. */
    private static long followerBound(PartitionLog log, long offset, long highWatermark) {
        LogIntegrity integrity = offset < highWatermark ? LogIntegrity.of(log).orElse(null) : null;
        boolean waits = integrity != null && integrity.awaitsComparison(offset, highWatermark) && integrity.isSound();
        return waits ? Math.min(integrity.confirmedEnd(), highWatermark) : log.logEndOffset();
    }

    /** Returns null if the follower is to fetch records. The producer snapshot counts towards the size of the response, as they would. */
    private static PartitionResult movedToTieredStorage(ReadableReplica partition, FetchPartition request, int maxBytes, boolean minOneBatch) {
        boolean isEmpty = request.lastFetchedEpoch() < 0 && request.fetchOffset() == request.logStartOffset();
        if (!isEmpty && request.fetchOffset() >= partition.log().localStartOffset()) {
            return null;
        }
        RemoteTier tier = RemoteTier.of(partition.log()).orElse(null);
        long offset = tier == null ? -1 : tier.startForFollower(request.fetchOffset(), isEmpty);
        if (offset < 0) {
            return null;
        }
        ReplicaStart start = tier.replicaStart(offset);
        return start.sizeInBytes() <= maxBytes || minOneBatch ? PartitionResult.movedToTieredStorage(start) : nothing(partition);
    }

    /** Whether a consumer's records have to come from remote storage. */
    boolean isRemote(ReadableReplica partition, FetchPartition request) {
        return follower == null && request.fetchOffset() < partition.log().localStartOffset();
    }

    /** The answer for a partition that was not read: no records now. */
    static PartitionResult nothing(ReadableReplica partition) {
        return unread(partition, null);
    }

    /** The answer for a partition that the consumer is to read at another broker. */
    static PartitionResult elsewhere(ReadableReplica partition, int broker) {
        long lastStable = partition.lastStableOffset();
        return new PartitionResult(Errors.NONE, null, partition.highWatermark(), lastStable, partition.log().logStartOffset(), null, null, broker,
                null, null);
    }

    private static PartitionResult unread(ReadableReplica partition, EpochEnd diverging) {
        long lastStable = partition.lastStableOffset();
        return result(partition, null, null, diverging, lastStable, partition.highWatermark());
    }

    private static PartitionResult result(ReadableReplica partition, LogRead read, List<FetchResponseData.AbortedTransaction> aborted, EpochEnd diverging,
                                          long lastStable, long highWatermark) {
        return new PartitionResult(Errors.NONE, read, highWatermark, lastStable, partition.log().logStartOffset(), aborted, diverging);
    }

    /**
     * Copies a result's bytes off the disk, so that another thread than the disk's own may send them. Without room for them in the
     * budget, the result is that there is nothing to read now.
     */
    static PartitionResult copied(PartitionResult result, CopyBudget.Share share) {
        LogRead read = result.read();
        if (read == null) {
            share.release();
            return result;
        }
        CopiedRead copy = null;
        try {
            if (share.settle(read.sizeInBytes())) {
                copy = new CopiedRead(read, read instanceof RemoteRead remote ? remote.bytes() : LentBytes.of(bytes(read)), share);
            }
            return new PartitionResult(result.error(), copy, result.highWatermark(), result.lastStableOffset(), result.logStartOffset(),
                    result.aborted(), result.diverging());
        } catch (IOException e) {
            return PartitionResult.failed(new KafkaStorageException("Reading for a fetch failed: " + e.getMessage(), e));
        } finally {
            if (copy == null || !(read instanceof RemoteRead)) { // The copy has taken over remote bytes.
                read.release();
            }
            if (copy == null) {
                share.release();
            }
        }
    }

    private static ByteBuffer bytes(LogRead read) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(read.sizeInBytes());
        while (bytes.hasRemaining()) {
            if (read.read(bytes, bytes.position()) <= 0) {
                throw new IOException("segment ended " + bytes.remaining() + " bytes early");
            }
        }
        return bytes.flip();
    }
}
