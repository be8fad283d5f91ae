package org.milena.broker.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * The files of a log, for a tool that must change nothing. Opening the log would recover it.
 *
 * @param baseOffsets of its segments, ascending
 */
public record StoredLog(TopicPartition partition, Uuid topicId, Path directory, List<Long> baseOffsets) {

    /** A batch's records are read only on demand, and its checksum is not checked. */
    @FunctionalInterface
    public interface BatchVisitor {
        void visit(RecordBatch batch) throws IOException;
    }

    /** Sorted by partition. */
    public static List<StoredLog> in(Disk disk, List<Path> logDirs) throws IOException {
        List<StoredLog> logs = new ArrayList<>();
        for (Path logDir : logDirs.stream().filter(disk::exists).toList()) {
            for (Path directory : disk.list(logDir)) {
                Optional<TopicPartition> partition = LogNames.partition(directory);
                if (partition.isPresent() && disk.isDirectory(directory)) {
                    logs.add(new StoredLog(partition.get(), PartitionMetadataFile.read(disk, directory), directory,
                            LogSegment.baseOffsets(disk.list(directory)).stream().sorted().toList()));
                }
            }
        }
        logs.sort(Comparator.comparing((StoredLog log) -> log.partition.topic()).thenComparingInt(log -> log.partition.partition()));
        return logs;
    }

    public long firstOffset() {
        return baseOffsets.isEmpty() ? 0 : baseOffsets.get(0);
    }

    /** The leader epoch of the last batch; -1 if there is none. */
    public int lastEpoch() throws IOException {
        int[] epoch = {-1};
        for (int i = baseOffsets.size() - 1; i >= 0 && epoch[0] < 0; i--) {
            visit(baseOffsets.get(i), batch -> epoch[0] = batch.partitionLeaderEpoch());
        }
        return epoch[0];
    }

    /** Returns a sentence for each segment that cannot be read to its end. */
    public List<String> forEachBatch(BatchVisitor visitor) throws IOException {
        List<String> damage = new ArrayList<>();
        for (long baseOffset : baseOffsets) {
            visit(baseOffset, visitor).ifPresent(damage::add);
        }
        return damage;
    }

    private Optional<String> visit(long baseOffset, BatchVisitor visitor) throws IOException {
        Path file = LogSegment.file(directory, baseOffset, LogSegment.LOG);
        int position = 0;
        FileRecords records = FileRecords.open(file.toFile(), false);
        try {
            for (RecordBatch batch : records.batches()) {
                visitor.visit(batch);
                position += batch.sizeInBytes();
            }
        } catch (CorruptRecordException e) {
            return Optional.of(file + " is damaged at position " + position + ": " + e.getMessage());
        } finally {
            records.channel().close(); // Its own close would flush and trim the file.
        }
        return position < records.sizeInBytes() ? Optional.of(file + " ends within a batch, after position " + position) : Optional.empty();
    }
}
