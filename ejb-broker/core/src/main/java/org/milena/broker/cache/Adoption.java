package org.milena.broker.cache;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.milena.broker.log.BatchLocation;
import org.milena.broker.log.PartitionLog;

/**
 * Adopts {@linkplain Chunk chunks} that were received from the segment caches of other replicas. To adopt a chunk is to find its position in this
 * replica's segment files and add it to the {@linkplain SegmentChunks index of cached chunks}. The position must be looked up, because replicas have
 * the same batches but split them into segments and chunks differently.
 *
 * <p>For a run of consecutive chunks, only the first and the last batch are looked up in the log, so that little is read from disk. Compacted topics
 * are therefore excluded: a batch in the middle of the run may have been rewritten with the same size.
 */
final class Adoption {

    /** A chunk that has been added to its segment's index, and the received chunk that it was created from. */
    record Adopted(Chunk chunk, ForeignChunk source) {
    }

    private record Partition(Uuid topicId, int index) {
    }

    private final List<Adopted> adopted = new ArrayList<>();

    private Adoption() {
    }

    /** Adopts the chunks that match this broker's logs and returns them, newest first. May block on disk reads. */
    static List<Adopted> adoptAll(Collection<ChunkKey> keys, ChunkStore store, SegmentCache.LogLookup logs) {
        Map<Partition, List<ChunkKey>> byPartition = new LinkedHashMap<>();
        keys.stream().sorted(Comparator.comparingLong(ChunkKey::firstOffset)).forEach(key ->
                byPartition.computeIfAbsent(new Partition(key.topicId(), key.partition()), any -> new ArrayList<>()).add(key));
        Adoption adoption = new Adoption();
        byPartition.forEach((partition, chunkKeys) -> logs.find(partition.topicId(), partition.index())
                .filter(log -> !log.config().cleanupCompact()).ifPresent(log -> adoption.adopt(chunkKeys, store, log)));
        adoption.adopted.sort(Comparator.comparingLong((Adopted each) -> each.source().timestamp())
                .thenComparingLong(each -> each.source().nextOffset()).reversed());
        return adoption.adopted;
    }

    private void adopt(List<ChunkKey> keys, ChunkStore store, PartitionLog log) {
        List<ForeignChunk> run = new ArrayList<>();
        for (ChunkKey key : keys) {
            ForeignChunk.of(key, store.get(key), log).ifPresent(chunk -> {
                if (!run.isEmpty() && run.get(run.size() - 1).nextOffset() != key.firstOffset()) {
                    locateAndAdopt(run, log);
                    run.clear();
                }
                run.add(chunk);
            });
        }
        if (!run.isEmpty()) {
            locateAndAdopt(run, log);
        }
    }

    /**
     * Adopts a run of chunks if its bytes are contiguous in one segment file. Otherwise each half of the run is tried separately, and a single chunk
     * that does not match is skipped.
     */
    private void locateAndAdopt(List<ForeignChunk> run, PartitionLog log) {
        ForeignChunk last = run.get(run.size() - 1);
        // the bytes from the start of the run's first batch to the start of its last batch
        long span = run.stream().mapToLong(chunk -> chunk.key().length()).sum() - last.key().length() + last.lastBatchPosition();
        BatchLocation firstBatch = log.locate(run.get(0).firstHeader()).orElse(null);
        BatchLocation lastBatch = firstBatch == null ? null : log.locate(last.lastHeader()).orElse(null);
        if (lastBatch != null && lastBatch.segment() == firstBatch.segment() && lastBatch.position() - firstBatch.position() == span
                && firstBatch.segment() instanceof SegmentChunks segment) {
            int position = firstBatch.position();
            for (ForeignChunk source : run) {
                Chunk chunk = segment.adopt(source.key(), position, firstBatch.truncations());
                if (chunk != null) {
                    adopted.add(new Adopted(chunk, source));
                }
                position += source.key().length();
            }
        } else if (run.size() > 1) {
            locateAndAdopt(run.subList(0, run.size() / 2), log);
            locateAndAdopt(run.subList(run.size() / 2, run.size()), log);
        }
    }
}
