package org.milena.broker.cache;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.milena.broker.log.BatchPlace;
import org.milena.broker.log.PartitionLog;

/**
 * Finds the places in this replica's files of chunks that came from the memory of others. Replicas have the same batches, but cut them into segments
 * and chunks differently. Of chunks that follow each other only the first and the last batch are looked up, so little is read from the disk.
 * That rules out compacted topics, where a batch in between may have been rewritten at the same size.
 */
final class Adoption {

    /** A chunk that is in its segment's index now. */
    record Adopted(Chunk chunk, ForeignChunk source) {
    }

    private record Partition(Uuid topicId, int index) {
    }

    private final List<Adopted> adopted = new ArrayList<>();

    private Adoption() {
    }

    /** Returns those that this broker's logs have, the youngest first. May block on the disk. */
    static List<Adopted> of(Collection<ChunkKey> keys, ChunkStore store, SegmentCache.Logs logs) {
        Map<Partition, List<ChunkKey>> byPartition = new LinkedHashMap<>();
        keys.stream().sorted(Comparator.comparingLong(ChunkKey::firstOffset)).forEach(key ->
                byPartition.computeIfAbsent(new Partition(key.topicId(), key.partition()), any -> new ArrayList<>()).add(key));
        Adoption adoption = new Adoption();
        byPartition.forEach((partition, ofIt) -> logs.find(partition.topicId(), partition.index())
                .filter(log -> !log.config().cleanupCompact()).ifPresent(log -> adoption.adopt(ofIt, store, log)));
        adoption.adopted.sort(Comparator.comparingLong((Adopted each) -> each.source().timestamp())
                .thenComparingLong(each -> each.source().nextOffset()).reversed());
        return adoption.adopted;
    }

    private void adopt(List<ChunkKey> keys, ChunkStore store, PartitionLog log) {
        List<ForeignChunk> run = new ArrayList<>();
        for (ChunkKey key : keys) {
            ForeignChunk.of(key, store.get(key), log).ifPresent(chunk -> {
                if (!run.isEmpty() && run.get(run.size() - 1).nextOffset() != key.firstOffset()) {
                    place(run, log);
                    run.clear();
                }
                run.add(chunk);
            });
        }
        if (!run.isEmpty()) {
            place(run, log);
        }
    }

    /** A run that doesn't lie in one file as it is, is halved. A single chunk that doesn't is given up. */
    private void place(List<ForeignChunk> run, PartitionLog log) {
        ForeignChunk last = run.get(run.size() - 1);
        long span = run.stream().mapToLong(chunk -> chunk.key().length()).sum() - last.key().length() + last.lastAt();
        BatchPlace from = log.locate(run.get(0).firstHeader()).orElse(null);
        BatchPlace to = from == null ? null : log.locate(last.lastHeader()).orElse(null);
        if (to != null && to.segment() == from.segment() && to.position() - from.position() == span
                && from.segment() instanceof SegmentChunks segment) {
            int position = from.position();
            for (ForeignChunk source : run) {
                Chunk chunk = segment.adopt(source.key(), position, from.truncations());
                if (chunk != null) {
                    adopted.add(new Adopted(chunk, source));
                }
                position += source.key().length();
            }
        } else if (run.size() > 1) {
            place(run.subList(0, run.size() / 2), log);
            place(run.subList(run.size() / 2, run.size()), log);
        }
    }
}
