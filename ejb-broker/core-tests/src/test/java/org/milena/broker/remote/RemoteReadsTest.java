package org.milena.broker.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.log.LogRead;
import org.milena.broker.log.MaxTimestamps;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.RemotePendingException;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.replication.Partition;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.Tiering;

/** Every way to read a tiered log gives what the same log gives on a disk. The batches have all sizes, and their timestamps are out of order. */
class RemoteReadsTest {

    private static final int MAX_TIMESTAMP = 2_000;
    private static final long LOG_START = 25;

    @TempDir
    static Path dir;

    private static EmbeddedBroker broker;
    private static PartitionLog tiered;
    private static PartitionLog plain;

    @BeforeAll
    static void appendTheSameBatchesToBothLogs() throws Exception {
        broker = EmbeddedBroker.start(dir.resolve("data"), new InMemoryMetadataStore(), Tiering.brokerConfigs(dir.resolve("bucket")));
        List<Integer> replicas = List.of(broker.broker().config().get().nodeId());
        for (String name : List.of("tiered", "plain")) {
            try (TieredTopic topic = new TieredTopic(broker.properties(), name)) {
                topic.create(replicas, "segment.bytes", "10000000", "max.message.bytes", "6000000", "remote.storage.enable",
                        String.valueOf(name.equals("tiered")));
            }
            Partition partition = broker.broker().replicas().partition(name, 0);
            CompletableFuture.runAsync(() -> fill(partition), partition::execute).join();
        }
        tiered = Tiering.log(broker, new TopicPartition("tiered", 0));
        plain = Tiering.log(broker, new TopicPartition("plain", 0));
        assertThat(Tiering.awaitOffloaded(broker, tiered.topicPartition())).isGreaterThan(plain.logEndOffset() / 2);
    }

    /** Three producers have transactions open at any time, so that each segment ends inside some. */
    private static void fill(Partition partition) {
        Random random = new Random(57);
        int[] sequences = new int[3];
        for (int batch = 0; batch < 900; batch++) {
            SimpleRecord[] records = new SimpleRecord[batch == 300 ? 1 : 1 + random.nextInt(5)];
            for (int i = 0; i < records.length; i++) {
                byte[] value = new byte[batch == 300 ? 5_000_000 : random.nextInt(random.nextInt(4) == 0 ? 80_000 : 300)];
                random.nextBytes(value);
                records[i] = new SimpleRecord(1 + random.nextInt(batch < 400 ? MAX_TIMESTAMP : MAX_TIMESTAMP / 2), value);
            }
            int producer = random.nextInt(sequences.length + 1);
            Compression compression = random.nextInt(10) == 0 ? Compression.gzip().level(1).build() : Compression.NONE;
            if (producer == sequences.length) {
                partition.append(MemoryRecords.withRecords(compression, records).buffer(), AppendOrigin.CLIENT, 1, error -> { });
                continue;
            }
            partition.append(MemoryRecords.withTransactionalRecords(compression, producer, (short) 0, sequences[producer], records).buffer(),
                    AppendOrigin.CLIENT, 1, partition.log().expectTransaction(producer, (short) 0, sequences[producer], false), error -> { });
            sequences[producer] += records.length;
            if (random.nextInt(8) == 0) {
                end(partition, producer, random.nextBoolean());
            }
        }
        IntStream.range(0, sequences.length).forEach(producer -> end(partition, producer, false));
        partition.log().advanceLogStart(LOG_START);
    }

    /** Markers get the broker's time, which would differ between the logs and exceed all other timestamps. */
    private static void end(Partition partition, int producer, boolean commits) {
        MemoryRecords marker = MemoryRecords.withEndTransactionMarker(partition.log().logEndOffset(), 1, partition.leaderEpoch(), producer, (short) 0,
                new EndTransactionMarker(commits ? ControlRecordType.COMMIT : ControlRecordType.ABORT, 0));
        partition.append(marker.buffer(), AppendOrigin.REPLICATION, 1, error -> { });
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static <T> T remote(Supplier<T> read) {
        return RemotePendingException.retry(read, Runnable::run, () -> true).join();
    }

    private static <T> void assertSame(Function<PartitionLog, T> read) {
        assertThat(remote(() -> read.apply(tiered))).isEqualTo(read.apply(plain));
    }

    private static ByteBuffer bytes(LogRead read) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(read.sizeInBytes());
        read.read(bytes, 0);
        return bytes.flip();
    }

    /** The two may end at different batches, so the disk is read up to where the remote read has ended. */
    @Test
    void readsReturnTheSameBatchesAndAbortedTransactionsWithinTheirLimits() throws IOException {
        Random random = new Random(1);
        for (int i = 0; i < 300; i++) {
            long offset = random.nextLong(LOG_START, tiered.localStartOffset());
            long bound = random.nextBoolean() ? tiered.logEndOffset() : offset + 1 + random.nextInt(40);
            int maxBytes = 1 << random.nextInt(22);
            boolean minOneBatch = random.nextBoolean();
            LogRead read = remote(() -> tiered.read(offset, maxBytes, bound, minOneBatch));
            LogRead firstBatch = plain.read(offset, 1, bound, true);
            long end = read.endOffset(bound);
            LogRead expected = plain.read(offset, Integer.MAX_VALUE, read.sizeInBytes() == 0 ? offset : end, true);

            assertThat(read.sizeInBytes() > 0).isEqualTo(firstBatch.sizeInBytes() > 0 && (minOneBatch || firstBatch.sizeInBytes() <= maxBytes));
            assertThat(read.more()).isEqualTo(firstBatch.sizeInBytes() > 0);
            assertThat(read.sizeInBytes()).isLessThanOrEqualTo(Math.max(maxBytes, firstBatch.sizeInBytes()));
            assertThat(bytes(read).equals(bytes(expected))).as("the bytes from offset %d", offset).isTrue();
            if (read.sizeInBytes() > 0) {
                assertThat(tiered.abortedTransactions(offset, read, bound)).isEqualTo(plain.abortedTransactions(offset, end));
            }
            firstBatch.release();
            expected.release();
        }
    }

    @Test
    void rangesHaveTheSameAbortedTransactionsAndFirstTimestamp() {
        Random random = new Random(2);
        for (int i = 0; i < 200; i++) {
            long from = random.nextLong(LOG_START, plain.logEndOffset());
            long end = random.nextLong(from, plain.logEndOffset()) + 1;
            assertSame(log -> Set.copyOf(log.abortedTransactions(from, end)));
            long batchStart = batchStart(from); // Inside a large batch, only the remote log gives the exact time.
            assertSame(log -> log.timestampFrom(batchStart, log.logEndOffset()));
        }
    }

    private static long batchStart(long offset) {
        LogRead read = plain.read(offset, 1, plain.logEndOffset(), true);
        read.release();
        return read.startOffset() < LOG_START ? plain.logEndOffset() : read.startOffset();
    }

    @Test
    void timestampsFindTheSameRecords() {
        Random random = new Random(3);
        for (int i = 0; i < 200; i++) {
            long timestamp = MAX_TIMESTAMP + 1 - random.nextInt(1 << random.nextInt(12));
            long bound = random.nextLong(LOG_START, plain.logEndOffset() + 1);
            assertSame(log -> log.offsetForTimestamp(Math.max(0, timestamp), bound));
            assertSame(log -> log.offsetOfMaxTimestamp(bound));
        }
    }

    @Test
    void theUpperBoundOfTheTimestampsIncludesTheRemoteRecords() {
        assertSame(RemoteReadsTest::upperBound);
    }

    private static long upperBound(PartitionLog log) {
        try {
            return MaxTimestamps.upperBound(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
