package org.milena.broker.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.milena.broker.backup.format.Copy;
import org.milena.broker.backup.format.Extent;
import org.milena.broker.backup.format.Run;
import org.milena.broker.log.LogIntegrity;
import org.milena.broker.log.LogRead;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.RemoteTier;
import org.milena.broker.log.ReplicaStart;
import org.milena.broker.remote.Checksums;
import org.milena.broker.remote.RemoteRecords;
import org.milena.broker.replication.Partition;

/** Continues one partition's {@link Copy} up to its {@link Cut}, or begins a new one. It blocks on the log's disk, and is used once. */
final class PartitionCopier {

    /** @param problem why the copy is incomplete although the round had room; empty otherwise */
    record Result(Copy copy, List<Run> runs, String problem) {
    }

    private record Read(long from, long end, int lastEpoch, Packs.Piece piece) {
    }

    private final Cut cut;
    private final Partition partition;
    private final PartitionLog log;
    private final Copy before;
    private final long number;
    private final Packs packs;
    private final int runBytes;
    private final CompactionLimits limits;
    private final List<Read> reads = new ArrayList<>();
    private String problem = "";

    /** @param number of the point */
    PartitionCopier(Cut cut, Copy before, long number, Packs packs, int runBytes, CompactionLimits limits) {
        this.cut = cut;
        this.partition = cut.partition();
        this.log = partition.log();
        this.before = before;
        this.number = number;
        this.packs = packs;
        this.runBytes = runBytes;
        this.limits = limits;
    }

    /** @param hasSameManifest the copy is known to have the cut's remote records */
    Result run(boolean hasSameManifest) throws IOException {
        if (canContinue() && read(before.endOffset(), limits.isFrozen(partition))) {
            return result(before.since(), Math.max(before.logStartOffset(), cut.logStartOffset()), before.endOffset(), before.lastEpoch(),
                    withManifest(before.remote(), hasSameManifest));
        }
        reads.clear();
        return begin();
    }

    private boolean canContinue() {
        long end = before.endOffset();
        if (before.since() == 0 || end > cut.highWatermark() || end < log.localStartOffset()) {
            return false;
        }
        // A standby has deleted the segments that the manifest covered.
        boolean hasLostRemoteRecords = cut.remote().filter(now -> now.endOffset() < before.remote().endOffset()).isPresent()
                && before.remote().endOffset() > cut.logStartOffset();
        if (hasLostRemoteRecords) {
            return false;
        }
        boolean wasEmpty = before.logStartOffset() == end && cut.logStartOffset() == end;
        return wasEmpty || before.leaderEpoch() == partition.leaderEpoch()
                || end > log.logStartOffset() && log.epochForOffset(end - 1).equals(OptionalInt.of(before.lastEpoch()));
    }

    private Result begin() throws IOException {
        long logStart = cut.logStartOffset();
        long remoteEnd = cut.remote().map(RemoteRecords::endOffset).orElse(0L);
        long from = Math.max(logStart, remoteEnd > logStart ? RemoteTier.of(log).orElseThrow().lastStartBy(remoteEnd) : 0);
        if (log.localStartOffset() > from || from > Math.max(logStart, remoteEnd)) {
            return unchanged(cut.remote().isEmpty() ? "its leader has not read its remote records yet" : "its records were deleted too soon");
        }
        ReplicaStart start = from > logStart ? RemoteTier.of(log).orElseThrow().replicaStart(from) : null;
        if (start != null && start.logStartOffset() > logStart) {
            return unchanged("its records were deleted too soon");
        }
        limits.freeze(partition, number, from);
        read(from, true);
        if (reads.isEmpty() && from < cut.highWatermark()) {
            limits.thaw(partition);
            return unchanged(problem);
        }
        Copy.Remote remote = start == null ? Copy.Remote.NONE : new Copy.Remote(from, packs.place(start.toBytes()), 0, Extent.NONE);
        return result(number, logStart, from, from > logStart ? log.epochForOffset(from - 1).orElse(-1) : -1, withManifest(remote, false));
    }

    private Result unchanged(String reason) {
        return new Result(before.incomplete(), List.of(), reason);
    }

    /** An older manifest stays valid for as long as the copy is continued, because its objects are kept. */
    private Copy.Remote withManifest(Copy.Remote remote, boolean hasSameManifest) {
        RemoteRecords records = cut.remote().orElse(null);
        if (records == null || hasSameManifest) {
            return remote;
        }
        if (records.endOffset() == 0) {
            return Copy.Remote.NONE;
        }
        byte[] manifest = records.toBytes();
        boolean isStored = records.endOffset() == remote.endOffset() && manifest.length == remote.manifest().length()
                && Checksums.of(manifest) == remote.manifest().checksum();
        return isStored ? remote : new Copy.Remote(remote.firstOffset(), remote.start(), records.endOffset(), packs.place(manifest));
    }

    private Result result(long since, long logStart, long from, int epochBefore, Copy.Remote remote) {
        Read last = reads.isEmpty() ? new Read(from, from, epochBefore, null) : reads.get(reads.size() - 1);
        boolean isComplete = last.end == cut.highWatermark();
        if (isComplete) {
            limits.thaw(partition);
        } else if (limits.isFrozen(partition)) {
            limits.freeze(partition, since, last.end);
        }
        List<Run> runs = reads.stream().map(read -> new Run(Cut.idOf(partition), read.from, read.end, packs.place(read.piece))).toList();
        Copy copy = new Copy(since, Math.min(logStart, last.end), last.end, partition.leaderEpoch(), last.lastEpoch, remote, isComplete);
        return new Result(copy, runs, problem);
    }

    /** Reads up to the cut, or as far as possible. Returns false at a gap that is not allowed. */
    private boolean read(long from, boolean allowsGaps) throws IOException {
        for (long offset = from; offset < cut.highWatermark() && !packs.isFull(); offset = reads.get(reads.size() - 1).end) {
            LogRead read;
            try {
                read = readVerified(offset);
            } catch (ApiException e) {
                problem = e.getMessage();
                return true;
            }
            boolean isKept = false;
            try {
                ByteBuffer content = packs.contentOf(read);
                Batches batches = Batches.inspect(content, offset);
                if (batches.hasGaps && !allowsGaps) {
                    return false;
                }
                reads.add(new Read(offset, batches.end, batches.lastEpoch, packs.keep(log, read, content)));
                isKept = true;
            } finally {
                if (!isKept) {
                    read.release();
                }
            }
        }
        return true;
    }

    private LogRead readVerified(long offset) {
        if (LogIntegrity.of(log).filter(integrity -> integrity.awaitsComparison(offset, cut.highWatermark())).isPresent()) {
            throw new KafkaStorageException("Its last batches before a crash have not been compared with another replica yet");
        }
        LogRead read = log.read(offset, runBytes, cut.highWatermark(), true);
        try {
            read.verifyForCopy();
            return read;
        } catch (RuntimeException e) {
            read.release();
            throw e;
        }
    }

    /** What the batches of a read show. */
    private record Batches(long end, int lastEpoch, boolean hasGaps) {

        /** Refuses what a restore could not append, so that no point that is called complete depends on it. */
        static Batches inspect(ByteBuffer content, long from) throws IOException {
            long end = from;
            int lastEpoch = -1;
            boolean hasGaps = false;
            int size = 0;
            for (RecordBatch batch : MemoryRecords.readableRecords(content.duplicate()).batches()) {
                if (batch.magic() < RecordBatch.MAGIC_VALUE_V2) {
                    throw new IOException("its records at offset " + end + " have a message format from before Kafka 0.11");
                }
                boolean overlaps = size > 0 && batch.baseOffset() < end;
                if (!batch.isValid() || overlaps) {
                    throw new IOException("its batch at offset " + end + " is damaged");
                }
                hasGaps |= batch.baseOffset() > end || batch.countOrNull() < batch.nextOffset() - batch.baseOffset();
                end = batch.nextOffset();
                lastEpoch = batch.partitionLeaderEpoch();
                size += batch.sizeInBytes();
            }
            if (end <= from || size != content.limit()) {
                throw new IOException("its log has no whole batch at offset " + end);
            }
            return new Batches(end, lastEpoch, hasGaps);
        }
    }
}
