package org.milena.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Kafka's own codecs read what the client compresses. */
class BatchCompressionTest {

    private final Random random = new Random(1);

    private byte[] noise(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void kafkaReadsBatchesOfSeveralBlocks(CompressionType type) {
        List<SimpleRecord> records = IntStream.range(0, 6).mapToObj(i -> new SimpleRecord(i, noise(i), i == 3 ? noise(150_000) : new byte[40_000]))
                .toList();
        MemoryRecords plain = MemoryRecords.withTransactionalRecords(Compression.NONE, 7L, (short) 1, 3, records.toArray(SimpleRecord[]::new));

        MemoryRecords compressed = BatchCompression.compress(plain, type);

        RecordBatch batch = compressed.firstBatch();
        batch.ensureValid();
        assertThat(batch.compressionType()).isEqualTo(type);
        assertThat(batch.isTransactional()).isTrue();
        assertThat(batch.sizeInBytes()).isEqualTo(compressed.sizeInBytes());
        assertThat(StreamSupport.stream(compressed.records().spliterator(), false).map(SimpleRecord::new)).containsExactlyElementsOf(records);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void incompressibleBatchIsSentAsItIs(CompressionType type) {
        MemoryRecords plain = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(noise(1_000)));

        assertThat(BatchCompression.compress(plain, type)).isSameAs(plain);
    }
}
