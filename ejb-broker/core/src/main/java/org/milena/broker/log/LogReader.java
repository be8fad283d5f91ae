package org.milena.broker.log;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.message.FetchResponseData;
import org.milena.broker.log.PartitionLog.TimestampedOffset;

/** The reading half of a log: what may be asked of which offsets, and what a failure means. Takes no lock that an append holds. */
final class LogReader {

    private final SegmentedLog log;
    private final NavigableMap<Long, LogSegment> segments;
    private final SegmentSearch search;
    private final TimestampLookup timestamps;

    LogReader(SegmentedLog log, NavigableMap<Long, LogSegment> segments, TailCache tail) {
        this.log = log;
        this.segments = segments;
        this.search = new SegmentSearch(log, segments, tail);
        this.timestamps = new TimestampLookup(segments);
    }

    LogRead read(long offset, int maxBytes, long upperBound, boolean minOneBatch) {
        log.ensureOpen();
        long end = log.logEndOffset();
        if (offset < log.logStartOffset() || offset > end) {
            throw new OffsetOutOfRangeException("Received request for offset " + offset + " for partition " + log.topicPartition()
                    + ", but we only have log segments from offset " + log.logStartOffset() + " up to " + end + ".");
        }
        long bound = Math.min(upperBound, end);
        if (offset >= bound) {
            return new SegmentRead(offset, false);
        }
        while (true) {
            long localFrom = log.tier().localFrom();
            LogRead read = offset < localFrom ? log.tier().history().read(offset, Math.min(bound, localFrom), maxBytes, minOneBatch) : null;
            if (read != null || bound <= localFrom) {
                return read != null ? read : new SegmentRead(offset, false);
            }
            // If segments were deleted meanwhile, the search has skipped their records or has missed a file.
            try {
                read = readLocal(Math.max(offset, localFrom), maxBytes, bound, end, minOneBatch);
                if (isLocalFrom(localFrom)) {
                    return read;
                }
                read.release();
            } catch (ApiException e) {
                if (isLocalFrom(localFrom)) {
                    throw e;
                }
            }
        }
    }

    private boolean isLocalFrom(long offset) {
        return log.tier().localFrom() == offset;
    }

    /** Runs a lookup that is given the first local offset, and repeats it if segments were moved to remote storage meanwhile. */
    private <T> T acrossTiers(LongFunction<T> lookup) {
        while (true) {
            long localFrom = log.tier().localFrom();
            try {
                T result = lookup.apply(localFrom);
                if (isLocalFrom(localFrom)) {
                    return result;
                }
            } catch (ApiException e) {
                if (isLocalFrom(localFrom)) {
                    throw e;
                }
            }
        }
    }

    private LogRead readLocal(long offset, int maxBytes, long bound, long end, boolean minOneBatch) {
        LogLocation.Place place = log.location().place();
        try {
            return search.read(offset, maxBytes, bound, end, minOneBatch);
        } catch (IOException e) {
            if (e instanceof FileNotFoundException || log.location().hasLeft(place)) {
                return readAgain(offset, maxBytes, bound, end, minOneBatch);
            }
            throw failed(offset, e);
        }
    }

    /** Repeats a read whose segment was removed after it was found: by retention, compaction, a move or another process. */
    private LogRead readAgain(long offset, int maxBytes, long bound, long end, boolean minOneBatch) {
        ensureKept(offset);
        return lookUp(offset, () -> search.read(offset, maxBytes, bound, end, minOneBatch));
    }

    private interface Lookup<T> {
        T run() throws IOException;
    }

    /** Repeats a lookup that has failed while the log moved to another log directory. */
    private <T> T lookUp(long offset, Lookup<T> lookup) {
        while (true) {
            LogLocation.Place place = log.location().place();
            try {
                return lookup.run();
            } catch (IOException e) {
                if (!log.location().hasLeft(place)) {
                    throw failed(offset, e);
                }
                log.ensureOpen();
            }
        }
    }

    private void ensureKept(long offset) {
        if (offset < log.logStartOffset()) {
            throw new OffsetOutOfRangeException("Offset " + offset + " of " + log.topicPartition()
                    + " has just been deleted; the log starts at " + log.logStartOffset());
        }
    }

    /** A bad sector is repaired like other damage. A disk that has failed as a whole goes offline when the finding is written. */
    private ApiException failed(long offset, IOException e) {
        if (!log.isOpen()) {
            return new KafkaStorageException("The log of " + log.topicPartition() + " has been closed");
        }
        LogFile file = log.segmentsAround(offset).stream().findFirst().orElse(log.active()).log();
        file.suspect();
        if (e instanceof FileNotFoundException) {
            return new CorruptRecordException(Damage.describe(Path.of(e.getMessage()), 0, "the file is missing"));
        }
        return file.unreadable(0, e);
    }

    Optional<BatchLocation> locate(ByteBuffer header) {
        long offset = BatchHeader.baseOffset(header, 0);
        Map.Entry<Long, LogSegment> entry = segments.floorEntry(offset);
        if (entry == null || !log.isOpen()) {
            return Optional.empty();
        }
        LogSegment segment = entry.getValue();
        CachedSegment cached = segment.content().openCacheEntry(log.topicId(), log.topicPartition());
        long truncations = cached.truncations();
        try {
            BatchPosition batch = segment.walkTo(segment.floorPosition(offset), offset, segment.size());
            boolean same = batch != null && TimestampLookup.header(segment, batch).clear().equals(header);
            return same ? Optional.of(new BatchLocation(cached, truncations, batch.position())) : Optional.empty();
        } catch (IOException | CorruptRecordException e) {
            return Optional.empty(); // whoever needs these records finds the cause, and tells it
        }
    }

    List<FetchResponseData.AbortedTransaction> abortedTransactions(long fromOffset, long toOffset) {
        return acrossTiers(localFrom -> {
            long remoteFrom = Math.max(fromOffset, log.logStartOffset());
            if (remoteFrom >= Math.min(toOffset, localFrom)) {
                return lookUp(fromOffset, () -> told(overlapping(fromOffset, toOffset), toOffset));
            }
            List<FetchResponseData.AbortedTransaction> remote = log.tier().history().abortedTransactions(remoteFrom, Math.min(toOffset, localFrom));
            return toOffset <= localFrom ? remote
                    : Stream.concat(remote.stream(), lookUp(localFrom, () -> told(overlapping(localFrom, toOffset), toOffset)).stream()).distinct()
                            .toList();
        });
    }

    /** Where the read ends is only asked when that matters: most logs hold no aborted transaction. */
    List<FetchResponseData.AbortedTransaction> abortedTransactions(long fromOffset, LogRead read, long bound) {
        if (read instanceof RemoteRead remote) {
            return remote.aborted();
        }
        LogLocation.Place place = log.location().place();
        try {
            List<AbortedTransactions.Entry> found = overlapping(fromOffset, bound);
            ensureKept(fromOffset); // else what was found may not be all
            if (hasLeftDisk(fromOffset, read)) {
                return abortedTransactions(fromOffset, read.endOffset(bound));
            }
            return found.isEmpty() ? List.of() : told(found, read.endOffset(bound));
        } catch (IOException e) {
            if (hasLeftDisk(fromOffset, read)) {
                throw new RemotePendingException(log.topicPartition(), CompletableFuture.completedFuture(null));
            }
            if (read instanceof SegmentRead held && held.isOutside(place.path())) { // the disk that failed may be the one that the log has left
                throw new KafkaStorageException("A read of " + log.topicPartition() + " failed while it moved to another log directory", e);
            }
            throw failed(fromOffset, e);
        }
    }

    /** Whether the segment of a local read was deleted since, together with its index of aborted transactions. */
    private boolean hasLeftDisk(long fromOffset, LogRead read) {
        return read.sizeInBytes() > 0 && Math.max(fromOffset, read.startOffset()) < log.tier().localFrom();
    }

    List<AbortedTransactions.Entry> overlapping(long from, long to) throws IOException {
        List<AbortedTransactions.Entry> found = new ArrayList<>(0);
        Long floor = segments.floorKey(from);
        for (LogSegment segment : segments.tailMap(floor == null ? from : floor, true).values()) {
            if (segment.aborted().collect(from, to, found)) {
                break;
            }
        }
        return found;
    }

    private static List<FetchResponseData.AbortedTransaction> told(List<AbortedTransactions.Entry> found, long to) {
        return found.stream().filter(e -> e.firstOffset() < to).map(e -> new FetchResponseData.AbortedTransaction()
                .setProducerId(e.producerId()).setFirstOffset(e.firstOffset())).toList();
    }

    Optional<TimestampedOffset> offsetForTimestamp(long timestamp, long upperBound) {
        log.ensureOpen();
        long from = log.logStartOffset();
        long bound = Math.min(upperBound, log.logEndOffset());
        return acrossTiers(localFrom -> {
            long remoteEnd = Math.min(bound, localFrom);
            Optional<TimestampedOffset> remote =
                    from < remoteEnd ? log.tier().history().offsetForTimestamp(timestamp, from, remoteEnd) : Optional.empty();
            return remote.or(() -> lookUp(from, () -> timestamps.atOrAfter(timestamp, Math.max(from, localFrom), bound)));
        });
    }

    OptionalLong timestampFrom(long offset, long upperBound) {
        log.ensureOpen();
        long from = Math.max(offset, log.logStartOffset());
        long bound = Math.min(upperBound, log.logEndOffset());
        return acrossTiers(localFrom -> {
            long remoteEnd = Math.min(bound, localFrom);
            OptionalLong remote = from < remoteEnd ? log.tier().history().timestampFrom(from, remoteEnd) : OptionalLong.empty();
            long local = Math.max(from, localFrom);
            return remote.isPresent() || local >= bound ? remote : lookUp(local, () -> timestamps.ofFirst(local, bound, overlapping(local, bound)));
        });
    }

    Optional<TimestampedOffset> offsetOfMaxTimestamp(long upperBound) {
        log.ensureOpen();
        long from = log.logStartOffset();
        long bound = Math.min(upperBound, log.logEndOffset());
        return acrossTiers(localFrom -> {
            Optional<TimestampedOffset> local = lookUp(from, () -> timestamps.largest(Math.max(from, localFrom), bound));
            long remoteEnd = Math.min(bound, localFrom);
            return from >= remoteEnd ? local
                    : log.tier().history().offsetOfMaxTimestamp(from, remoteEnd, local.map(TimestampedOffset::timestamp).orElse(0L)).or(() -> local);
        });
    }
}
