package org.milena.broker.remote;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.milena.broker.log.ClosedSegment;
import org.milena.broker.log.LentBytes;
import org.milena.broker.log.PartitionLog.TimestampedOffset;
import org.milena.broker.log.RecordTimestamps;
import org.milena.broker.log.RemoteHistory;
import org.milena.broker.log.RemoteRead;

/**
 * Finds records in the remote segments of one log. The methods are those of {@link RemoteHistory}: they use only what is cached, and otherwise throw
 * what {@link Downloads} gives them, to be called again. Thread-safe.
 */
final class RemoteReader {

    private static final int MAX_SEGMENTS_AHEAD = 16;
    /** The most markers and aborted batches that are skipped to find the time of a record. */
    private static final int MAX_SKIPPED_BATCHES = 1_000;
    private static final int MAX_KNOWN_TIMESTAMPS = 128;

    private final Downloads downloads;
    private final ReadAhead readAhead;
    private final RemoteCounters counters;
    private final LongFunction<CompletableFuture<Void>> raiseLogStart;
    /** By offset. The lag of an idle group is sampled again and again, which must not download its chunk each time. */
    private final Map<Long, Long> knownTimestamps = new ConcurrentHashMap<>();

    /** @param raiseLogStart makes the log adopt a manifest's start offset */
    RemoteReader(Downloads downloads, ReadAhead readAhead, RemoteCounters counters, LongFunction<CompletableFuture<Void>> raiseLogStart) {
        this.downloads = downloads;
        this.readAhead = readAhead;
        this.counters = counters;
        this.raiseLogStart = raiseLogStart;
    }

    /** The manifest for a range. If its start has expired without this replica's knowledge, the log learns that before the read is repeated. */
    private Manifest manifest(long from, long end) {
        Manifest manifest = downloads.manifest(end);
        if (from < manifest.logStartOffset()) {
            throw downloads.unavailable("log start", () -> raiseLogStart.apply(manifest.logStartOffset()));
        }
        return manifest;
    }

    private List<RemoteSegment> segments(long from, long end) {
        return manifest(from, end).overlapping(from, end);
    }

    // ---- records

    RemoteRead read(long offset, long end, int maxBytes, boolean minOneBatch) {
        if (maxBytes <= 0 && !minOneBatch) {
            return RemoteRead.tooLarge(offset);
        }
        for (long from = offset; from < end;) {
            Manifest manifest = manifest(from, from + 1);
            RemoteSegment segment = manifest.segments().get(manifest.indexOf(from));
            SegmentIndex index = downloads.index(segment);
            int first = index.blockOf(from);
            if (first < index.blocks()) {
                int last = first + 1;
                int chunkEnd = index.firstBlock(index.chunkOf(first) + 1);
                while (last < chunkEnd && index.position(last + 1) - index.position(first) <= maxBytes) {
                    last++;
                }
                RemoteRead read = select(downloads.lend(segment, index, first, last), index, from, Math.min(end, segment.endOffset()), maxBytes,
                        minOneBatch);
                if (read != null) {
                    served(read, offset, manifest.overlapping(from, end), index.position(last));
                    return read;
                }
            }
            from = segment.endOffset(); // The topic was once compacted, and has lost the end of this segment.
        }
        return null;
    }

    /** See {@link RemoteRead#select}. */
    static RemoteRead select(LentBytes blocks, SegmentIndex index, long from, long end, int maxBytes, boolean minOneBatch) {
        return RemoteRead.select(blocks, from, end, maxBytes, minOneBatch, nextOffset -> asFetched(index.aborted(from, nextOffset).stream()));
    }

    /**
     * @param ahead    the segment that was read, and those after it
     * @param position where the read has ended in that segment
     */
    private void served(RemoteRead read, long offset, List<RemoteSegment> ahead, int position) {
        if (read.sizeInBytes() == 0) {
            return;
        }
        counters.add(RemoteCounters.Event.FETCH_REQUESTS, 1);
        counters.add(RemoteCounters.Event.FETCH_BYTES, read.sizeInBytes());
        long remaining = readAhead.afterRead(offset, read.nextOffset(), read.sizeInBytes());
        for (int i = 0; i < Math.min(ahead.size(), MAX_SEGMENTS_AHEAD) && remaining > 0; i++) {
            int from = i == 0 ? position : 0;
            downloads.prefetch(ahead.get(i), from, from + remaining);
            remaining -= ahead.get(i).recordBytes() - from;
        }
    }

    List<AbortedTransaction> abortedTransactions(long from, long end) {
        return asFetched(segments(from, end).stream().flatMap(segment -> downloads.index(segment).aborted(from, end).stream()));
    }

    private static List<AbortedTransaction> asFetched(Stream<ClosedSegment.Aborted> aborted) {
        return aborted.distinct().map(each -> new AbortedTransaction().setProducerId(each.producerId()).setFirstOffset(each.firstOffset())).toList();
    }

    RemoteHistory.Remainder remainder(long from, long end) {
        Manifest manifest = manifest(from, end);
        List<RemoteSegment> segments = manifest.overlapping(from, manifest.endOffset());
        SegmentIndex first = downloads.index(segments.get(0));
        return new RemoteHistory.Remainder(manifest.endOffset(),
                segments.stream().mapToLong(RemoteSegment::recordBytes).sum() - first.position(first.blockOf(from)));
    }

    // ---- timestamps

    Optional<TimestampedOffset> offsetForTimestamp(long timestamp, long from, long end) {
        for (RemoteSegment segment : segments(from, end)) {
            if (segment.maxTimestamp() < timestamp) {
                continue;
            }
            SegmentIndex index = downloads.index(segment);
            for (int block : blocks(index, from, end).filter(each -> index.maxTimestamp(each) >= timestamp).toArray()) {
                for (MutableRecordBatch batch : downloads.batches(segment, index, block)) {
                    TimestampedOffset found = batch.maxTimestamp() < timestamp ? null
                            : RecordTimestamps.first(batch, timestamp, from, Math.min(end, segment.endOffset()));
                    if (found != null) {
                        return Optional.of(found);
                    }
                }
            }
        }
        return Optional.empty();
    }

    private static IntStream blocks(SegmentIndex index, long from, long end) {
        return IntStream.range(index.blockOf(from), Math.min(index.blocks(), index.blockOf(end - 1) + 1));
    }

    /** Visits segments and blocks by descending timestamp, so that it usually downloads one of each. */
    Optional<TimestampedOffset> offsetOfMaxTimestamp(long from, long end, long minTimestamp) {
        TimestampedOffset best = null;
        for (RemoteSegment segment : segments(from, end).stream().filter(each -> each.maxTimestamp() >= minTimestamp)
                .sorted(Comparator.comparingLong(RemoteSegment::maxTimestamp).reversed()).toList()) {
            if (best != null && !mayBeat(best, segment.maxTimestamp(), segment.baseOffset() <= best.offset())) {
                break;
            }
            best = better(best, maxTimestampIn(segment, from, Math.min(end, segment.endOffset())));
        }
        return Optional.ofNullable(best).filter(found -> found.timestamp() >= minTimestamp);
    }

    private TimestampedOffset maxTimestampIn(RemoteSegment segment, long from, long end) {
        SegmentIndex index = downloads.index(segment);
        TimestampedOffset best = null;
        for (int block : blocks(index, from, end).boxed().sorted(Comparator.comparingLong(index::maxTimestamp).reversed()).toList()) {
            if (best != null && !mayBeat(best, index.maxTimestamp(block), block < index.blockOf(best.offset()))) {
                break;
            }
            for (MutableRecordBatch batch : downloads.batches(segment, index, block)) {
                if (best == null || mayBeat(best, batch.maxTimestamp(), batch.lastOffset() < best.offset())) {
                    best = better(best, RecordTimestamps.later(batch, null, from, end));
                }
            }
        }
        return best;
    }

    /** Of two records with the same timestamp, the earlier one wins. */
    private static boolean mayBeat(TimestampedOffset best, long timestamp, boolean isEarlier) {
        return timestamp > best.timestamp() || timestamp == best.timestamp() && isEarlier;
    }

    private static TimestampedOffset better(TimestampedOffset best, TimestampedOffset other) {
        return best == null || other != null && mayBeat(best, other.timestamp(), other.offset() < best.offset()) ? other : best;
    }

    long maxTimestamp(long from, long end) {
        return segments(from, end).stream().mapToLong(RemoteSegment::maxTimestamp).max().orElse(RecordBatch.NO_TIMESTAMP);
    }

    OptionalLong timestampFrom(long from, long end) {
        Long known = knownTimestamps.get(from);
        OptionalLong found = known != null ? OptionalLong.of(known) : firstTimestamp(from, end);
        if (known == null && found.isPresent()) {
            if (knownTimestamps.size() >= MAX_KNOWN_TIMESTAMPS) {
                knownTimestamps.clear();
            }
            knownTimestamps.put(from, found.getAsLong());
        }
        return found;
    }

    private OptionalLong firstTimestamp(long from, long end) {
        int skipped = 0;
        for (RemoteSegment segment : segments(from, end)) {
            SegmentIndex index = downloads.index(segment);
            for (int block : blocks(index, from, end).toArray()) {
                for (MutableRecordBatch batch : downloads.batches(segment, index, block)) {
                    if (batch.lastOffset() < from) {
                        continue;
                    }
                    TimestampedOffset found = batch.isControlBatch() || isAborted(batch, index) ? null
                            : RecordTimestamps.first(batch, Long.MIN_VALUE, from, Math.min(end, segment.endOffset()));
                    if (found != null || ++skipped == MAX_SKIPPED_BATCHES) {
                        return OptionalLong.of(found == null ? RecordBatch.NO_TIMESTAMP : found.timestamp());
                    }
                }
            }
        }
        return OptionalLong.empty();
    }

    private static boolean isAborted(RecordBatch batch, SegmentIndex index) {
        return batch.isTransactional()
                && index.aborted(batch.lastOffset(), batch.lastOffset() + 1).stream().anyMatch(each -> each.producerId() == batch.producerId());
    }
}
