package org.milena.compat;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.log.FileLogManager;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.TransactionEnd;
import org.milena.broker.log.TransactionGuard;
import org.milena.broker.log.clean.CleanerSettings;
import org.milena.broker.log.clean.LogCleaner;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.KafkaPeer;
import org.milena.broker.testing.TopicContents;
import org.milena.testing.Wait;
import org.milena.testing.process.Tools;

/**
 * Apache Kafka's DumpLogSegments reads what our log wrote: records, indexes, producer snapshots, aborted transactions. Its broker starts on a
 * directory that was restored from a recovery point.
 */
class KafkaReadsOurFilesTest {
    private static final String DUMP = "DumpLogSegments";
    private static final TopicPartition PLAIN = new TopicPartition("plain", 0);
    private static final TopicPartition COMPACTED = new TopicPartition("compacted", 0);

    @AutoClose
    private static final Tools TOOLS = new Tools();

    @TempDir
    private Path directory;
    private final Random random = new Random(42);
    private long records;

    @Test
    void segmentsIndexesAndSnapshots() throws Exception {
        try (FileLogManager manager = OurLog.open(directory, OurLog.config(false, 40_000))) {
            write(manager.getOrCreate(PLAIN, Uuid.randomUuid(), OurLog.config(false, 40_000)));
        }
        Path partition = directory.resolve("plain-0");
        List<String> logs = files(partition, ".log");
        assertThat(logs).as("several segments").hasSizeGreaterThan(4);

        String dump = dump(logs, "--deep-iteration", "--print-data-log");
        clean(dump);
        // the tool starts each file at -1 and says so of Kafka's own files too, when a segment's first offset is not 0
        assertThat(dump.lines().filter(line -> line.contains("is followed by"))).allMatch(line -> line.strip().startsWith("-1 "));
        assertThat(dump.lines().filter(line -> line.startsWith("| offset:")).count()).as("records read").isEqualTo(records);
        for (CompressionType codec : CompressionType.values()) {
            assertThat(dump).contains("compresscodec: " + codec.name);
        }
        assertThat(dump).contains("isTransactional: true").contains("isControl: true").contains("endTxnMarker: ABORT")
            .contains("payload: record 7 ").contains("headerKeys: [trace]");

        indexes(partition);
        List<String> others = Stream.concat(files(partition, ".snapshot").stream(), files(partition, ".txnindex").stream()).toList();
        String state = dump(others);
        clean(state);
        assertThat(state).contains("producerId: 77").contains("producerId: 88").contains("coordinatorEpoch: 3")
            .contains("currentTxnFirstOffset: OptionalLong.empty");
        assertThat(state.lines().filter(line -> line.contains("producerId: 88 firstOffset: ") && line.contains("lastStableOffset: ")))
            .as("aborted transactions").hasSize(20);
    }

    @Test
    void compactedSegments() throws Exception {
        try (FileLogManager manager = OurLog.open(directory, OurLog.config(true, 40_000))) {
            manager.compactWith(LogCleaner.factory(() -> CleanerSettings.DEFAULT, Thread::sleep));
            write(manager.getOrCreate(COMPACTED, Uuid.randomUuid(), OurLog.config(true, 40_000)));
            assertThat(manager.cleanOnce(manager.directories().get(0))).isTrue();
        }
        Path partition = directory.resolve("compacted-0");
        String dump = dump(files(partition, ".log"), "--deep-iteration", "--print-data-log");
        clean(dump);
        long left = dump.lines().filter(line -> line.startsWith("| offset:")).count();
        assertThat(left).as("records left of %d", records).isPositive().isLessThan(records / 2);
        assertThat(dump).contains("deleteHorizonMs: OptionalLong[");
        indexes(partition);
    }

    @Test
    void kafkaShowsTheSameRecordsAndOffsetsAsMilenaAfterARestore() throws Exception {
        RestoredPoint point = new RestoredPoint(directory);
        try (KafkaPeer kafka = new KafkaPeer(directory.resolve("kafka"))) {
            point.start(kafka);
            try (EmbeddedBroker milena = point.startMilena(); Admin admin = Admin.create(EmbeddedBroker.clientProperties(kafka.bootstrap()))) {
                // Milena aborts the open transactions at once. Kafka would wait for their timeout, but its coordinator must know them.
                assertThat(admin.describeTransactions(List.of(BookingLoad.OPEN_ID, BookingLoad.BUSY_ID)).all().get().get(BookingLoad.OPEN_ID).state())
                    .isEqualTo(TransactionState.ONGOING);
                assertNothingHangs(kafka.bootstrap());
                admin.fenceProducers(List.of(BookingLoad.OPEN_ID, BookingLoad.BUSY_ID)).all().get();

                Committed expected = committed(milena.bootstrap());
                assertThat(committed(kafka.bootstrap())).isEqualTo(expected);
                assertNothingHangs(milena.bootstrap());
                assertThat(expected.bookings).hasSizeGreaterThanOrEqualTo(20).noneMatch(record -> record.contains(BookingLoad.UNCOMMITTED));
                assertThat(expected.balances).as("compacted").isNotEmpty().hasSizeLessThan(expected.bookings.size());
                assertThat(BookingLoad.GROUPS).allSatisfy(group -> assertThat(expected.offsets.get(group)).isNotEmpty());
                assertThat(expected.offsets.get(BookingLoad.OPEN_ID)).isEmpty();
            }
        }
    }

    /** What {@code read_committed} consumers see. */
    private record Committed(List<String> bookings, List<String> balances, Map<String, Map<TopicPartition, OffsetAndMetadata>> offsets) {
    }

    private static Committed committed(String bootstrap) throws Exception {
        Properties client = EmbeddedBroker.clientProperties(bootstrap, "isolation.level", "read_committed");
        Map<String, Map<TopicPartition, OffsetAndMetadata>> offsets = new HashMap<>();
        try (Admin admin = Admin.create(client)) {
            Wait.forValue("the aborts", () -> admin.describeTransactions(List.of(BookingLoad.OPEN_ID, BookingLoad.BUSY_ID)).all().get().values(),
                all -> all.stream().noneMatch(transaction -> transaction.state() == TransactionState.ONGOING));
            TopicContents.awaitMarkers(admin);
            for (String group : Stream.concat(BookingLoad.GROUPS.stream(), Stream.of(BookingLoad.OPEN_ID)).toList()) {
                offsets.put(group, admin.listConsumerGroupOffsets(group, new ListConsumerGroupOffsetsOptions().requireStable(true))
                    .partitionsToOffsetAndMetadata().get());
            }
        }
        return new Committed(records(client, BookingLoad.BOOKINGS), records(client, BookingLoad.BALANCES), offsets);
    }

    private static List<String> records(Properties client, String topic) {
        return TopicContents.of(client, topic).records().stream().map(record -> record.partition() + "@" + record.offset() + " " + record.timestamp()
            + " " + record.key() + "=" + record.value()).sorted().toList();
    }

    /** The tool prints only its table's heading. It would take a transaction for hanging whose markers are written while it runs. */
    private static void assertNothingHangs(String bootstrap) {
        try (Admin admin = Admin.create(EmbeddedBroker.clientProperties(bootstrap))) {
            TopicContents.awaitMarkers(admin);
        }
        assertThat(TOOLS.run("TransactionsCommand", "--bootstrap-server", bootstrap, "find-hanging", "--broker-id", "1",
            "--max-transaction-timeout", "0").ok().table()).singleElement().satisfies(heading -> assertThat(heading).contains("ProducerId"));
    }

    private void indexes(Path partition) throws Exception {
        List<String> indexes = Stream.concat(files(partition, ".index").stream(), files(partition, ".timeindex").stream()).toList();
        assertThat(indexes.stream().filter(file -> Path.of(file).toFile().length() > 0)).as("indexes with entries").hasSizeGreaterThan(1);
        clean(dump(indexes, "--verify-index-only"));
        String sanity = dump(indexes, "--index-sanity-check");
        clean(sanity);
        assertThat(sanity).contains("passed sanity check");
        clean(dump(indexes));
    }

    private static String dump(List<String> files, String... options) {
        Tools.Result result = TOOLS.run(DUMP, Stream.concat(Stream.of(options), Stream.of("--files", String.join(",", files))).toArray(String[]::new));
        return result.ok().out() + result.err();
    }

    private static void clean(String dump) {
        assertThat(dump).doesNotContainIgnoringCase("mismatch").doesNotContainIgnoringCase("corrupt")
            .doesNotContainIgnoringCase("invalid").doesNotContain("Exception").doesNotContain("isvalid: false")
            .doesNotContainIgnoringCase("out of order").doesNotContain("isValid: false");
    }

    private static List<String> files(Path partition, String suffix) throws IOException {
        try (Stream<Path> files = Files.list(partition)) {
            return files.map(Path::toString).filter(name -> name.endsWith(suffix)).sorted().collect(Collectors.toList());
        }
    }

    private void write(PartitionLog log) {
        int sequence = 0;
        for (int round = 0; round < 40; round++) {
            for (CompressionType codec : CompressionType.values()) {
                Compression compression = Compression.of(codec).build();
                append(log, MemoryRecords.withRecords(compression, some()));
                append(log, MemoryRecords.withIdempotentRecords(compression, 77, (short) 0, sequence, some()));
                TransactionGuard guard = log.expectTransaction(88, (short) 1, sequence, false);
                log.append(MemoryRecords.withTransactionalRecords(compression, 88, (short) 1, sequence, some()).buffer(), AppendOrigin.CLIENT, 4, guard);
                records += 5;
                sequence += 5;
            }
            log.endTransaction(new TransactionEnd(88, (short) 1, 3, round % 2 == 1, (short) 0), 4);
            records++;
        }
    }

    private void append(PartitionLog log, MemoryRecords batch) {
        log.append(batch.buffer(), AppendOrigin.CLIENT, 4);
        records += 5;
    }

    private SimpleRecord[] some() {
        SimpleRecord[] some = new SimpleRecord[5];
        for (int i = 0; i < some.length; i++) {
            String value = "record " + random.nextInt(10) + " " + Long.toString(random.nextLong(), 36).repeat(3);
            boolean tombstone = random.nextInt(10) == 0;
            some[i] = new SimpleRecord(System.currentTimeMillis() - random.nextInt(1000), ("key" + random.nextInt(30)).getBytes(),
                tombstone ? null : value.getBytes(), new Header[] {new RecordHeader("trace", "x".getBytes())});
        }
        return some;
    }
}
