package org.milena.broker.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that replicas are compared batch by batch regardless of segment boundaries, and that a mismatch names partition, offset and brokers. */
class ReplicaVerifierTest {

    private static final TopicPartition PARTITION = new TopicPartition("orders", 1);
    private static final List<Integer> NODES = List.of(1, 2, 3);

    @TempDir
    Path dir;

    private ReplicaVerifier replicas;

    @BeforeEach
    void createLogDirs() throws IOException {
        replicas = new ReplicaVerifier("nobody:1", Map.of(1, dir.resolve("1"), 2, dir.resolve("2"), 3, dir.resolve("3")));
        for (int node : NODES) {
            Files.createDirectories(dir.resolve(node + "/" + PARTITION));
        }
    }

    /** Appends a batch of one record to the segment. {@code keyAndValue} has the form "key=value"; an empty value is a tombstone. */
    private void write(int node, long segment, long offset, String keyAndValue) throws IOException {
        String[] parts = keyAndValue.split("=", 2);
        SimpleRecord record = new SimpleRecord(7, parts[0].getBytes(), parts[1].isEmpty() ? null : parts[1].getBytes());
        MemoryRecords batch = MemoryRecords.withRecords(offset, Compression.NONE, 3, record);
        byte[] bytes = new byte[batch.sizeInBytes()];
        batch.buffer().get(bytes);
        Files.write(dir.resolve(node + "/" + PARTITION + "/" + String.format("%020d.log", segment)), bytes, StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    private void writeToAll(long offset, String keyAndValue) throws IOException {
        for (int node : NODES) {
            write(node, 0, offset, keyAndValue);
        }
    }

    @Test
    void differentSegmentBoundariesAreNoMismatch() throws Exception {
        writeToAll(0, "a=1");
        write(1, 0, 1, "b=1");
        write(2, 1, 1, "b=1");
        write(3, 1, 1, "b=1");
        assertThat(replicas.compareBatches(PARTITION, NODES, 0, 2)).isEqualTo(2);
        write(1, 2, 2, "above the high watermark=1");
        assertThat(replicas.compareBatches(PARTITION, NODES, 0, 2)).isEqualTo(2);
        assertThat(replicas.compareBatches(PARTITION, NODES, 1, 2)).isEqualTo(1);
    }

    @Test
    void aDifferentBatchIsReported() throws Exception {
        writeToAll(0, "a=1");
        write(1, 0, 1, "b=1");
        write(2, 0, 1, "b=1");
        write(3, 0, 1, "b=2");
        assertThatThrownBy(() -> replicas.compareBatches(PARTITION, NODES, 0, 2)).isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("orders-1 differ at offset 1,", "node 1 has", "node 3 has", "leader epoch 3");
        assertThatThrownBy(() -> replicas.compareRecords(PARTITION, NODES, 0, 2)).isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("orders-1 differ at offset 1,", "node 1 has", "node 3 has");
    }

    @Test
    void aMissingBatchIsReported() throws Exception {
        writeToAll(0, "a=1");
        write(1, 0, 1, "b=1");
        write(3, 0, 1, "b=1");
        assertThatThrownBy(() -> replicas.compareBatches(PARTITION, NODES, 0, 2)).isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("orders-1 differ at offset 1,", "node 2 has nothing");
        assertThatThrownBy(() -> replicas.compareRecords(PARTITION, NODES, 0, 2)).isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("orders-1 differ at offset 1,", "node 2 has not");
    }

    @Test
    void recordsThatCompactionRemovesMayBeMissing() throws Exception {
        write(1, 0, 0, "a=1");
        write(2, 0, 0, "a=1");
        write(1, 0, 1, "b=");
        writeToAll(2, "a=2");
        assertThat(replicas.compareRecords(PARTITION, NODES, 0, 3)).isEqualTo(3);
        write(2, 0, 3, "a=3");
        assertThatThrownBy(() -> replicas.compareRecords(PARTITION, NODES, 0, 4)).hasMessageContaining("differ at offset 3,");
    }
}
