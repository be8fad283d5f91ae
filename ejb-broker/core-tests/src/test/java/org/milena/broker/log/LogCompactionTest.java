package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.log.clean.CleanerSettings;
import org.milena.broker.log.clean.LogCleaner;
import org.milena.broker.log.validate.BatchCursor;

/** Compaction of a real log, on a real disk. */
class LogCompactionTest {
    @TempDir
    private Path directory;
    private LogFixture fixture;
    private boolean crashAtRename;
    private TopicPartition refused;

    @BeforeEach
    void open() {
        fixture = new LogFixture(new DelegatingDisk(new NioDisk()) {
            @Override
            public void rename(Path from, Path to) throws IOException {
                if (crashAtRename && to.toString().endsWith("-delete")) {
                    throw new IllegalStateException("the process dies");
                }
                super.rename(from, to);
            }

            @Override
            public Handle open(Path file, Mode mode) throws IOException {
                if (refused != null && file.startsWith(LogNames.directory(directory, refused)) && file.toString().endsWith(".cleaned")) {
                    throw new IOException("File too large");
                }
                return super.open(file, mode);
            }
        }, directory);
        fixture.config = compacted(false);
        reopen();
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private void reopen() {
        fixture.open();
        fixture.manager.compactWith(LogCleaner.factory(() -> new CleanerSettings(1 << 20, 0.9, 8192, Double.MAX_VALUE),
                ms -> fixture.now.addAndGet(ms)));
    }

    private static LogConfig compacted(boolean held) {
        return new LogConfig(2000, 604_800_000, 0, 10 << 20, 256, Long.MAX_VALUE, Long.MAX_VALUE, -1, -1, 60_000,
            false, true, 86_400_000, 0, Long.MAX_VALUE, 0.1, 1 << 20, 1, "producer", -1, 9, 3,
            TimestampType.CREATE_TIME, Long.MAX_VALUE, Long.MAX_VALUE, held);
    }

    private ByteBuffer keyed(int key, String value) {
        return MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(fixture.now.get(), ("k" + key).getBytes(), value.getBytes())).buffer();
    }

    private boolean clean() throws InterruptedException {
        return fixture.manager.cleanOnce(fixture.manager.directories().get(0));
    }

    private TreeMap<Long, String> keys(PartitionLog log, long from) {
        TreeMap<Long, String> found = new TreeMap<>();
        for (long next = from; next < log.logEndOffset(); ) {
            MemoryRecords records = LogFixture.fetch(log, next, 700, log.logEndOffset());
            if (records.sizeInBytes() == 0) {
                break;
            }
            for (Record record : records.records()) {
                if (record.offset() >= from) {
                    found.put(record.offset(), new String(org.apache.kafka.common.utils.Utils.toArray(record.key())));
                }
            }
            for (var batch : records.batches()) {
                next = batch.nextOffset();
            }
        }
        return found;
    }

    @Test
    void readsFromEveryOffsetFindWhatSurvivedBeforeAndAfterARestart() throws Exception {
        SegmentedLog log = fixture.log();
        for (int i = 0; i < 200; i++) {
            log.append(keyed(i % 7, "value " + i), AppendOrigin.CLIENT, 0);
        }
        List<Long> bases = new ArrayList<>();
        log.segments().forEach(segment -> bases.add(segment.baseOffset()));
        assertThat(bases).hasSizeGreaterThan(5);
        long active = bases.get(bases.size() - 1);
        long size = log.size();

        assertThat(clean()).isTrue();

        TreeMap<Long, String> survivors = keys(log, 0);
        assertThat(survivors.headMap(active)).containsOnlyKeys(java.util.stream.LongStream.range(active - 7, active).boxed().toList());
        assertThat(survivors.tailMap(active)).hasSize((int) (200 - active));
        assertThat(log.size()).isLessThan(size / 2);
        everyOffsetReads(log, survivors);
        assertThat(clean()).isFalse();

        fixture.close();
        reopen();
        everyOffsetReads(fixture.log(), survivors);
        fixture.log().append(keyed(1, "on it goes"), AppendOrigin.CLIENT, 0);
        assertThat(fixture.log().logEndOffset()).isEqualTo(201);
    }

    private void everyOffsetReads(SegmentedLog log, TreeMap<Long, String> survivors) {
        for (long offset = 0; offset < 200; offset++) {
            assertThat(keys(log, offset)).as("from %d", offset).isEqualTo(survivors.tailMap(offset));
        }
    }

    @Test
    void aReadThatStartedBeforeTheSwapEndsInTheOldFile() throws Exception {
        SegmentedLog log = fixture.log();
        for (int i = 0; i < 100; i++) {
            log.append(keyed(1, "value " + i), AppendOrigin.CLIENT, 0);
        }
        LogRead read = log.read(0, 1500, log.logEndOffset(), true);
        assertThat(clean()).isTrue();
        ByteBuffer bytes = ByteBuffer.allocate(read.sizeInBytes());
        read.read(bytes, 0);
        read.release();
        assertThat(MemoryRecords.readableRecords(bytes.flip()).records().iterator().next().offset()).isZero();
    }

    @Test
    void sequencesGoOnAfterCompactionAndARestartWithoutSnapshots() throws Exception {
        SegmentedLog log = fixture.log();
        log.append(MemoryRecords.withIdempotentRecords(Compression.NONE, 9, (short) 0, 0,
            new SimpleRecord(fixture.now.get(), "k1".getBytes(), "first".getBytes())).buffer(), AppendOrigin.CLIENT, 0);
        for (int i = 0; i < 100; i++) {
            log.append(keyed(1, "value " + i), AppendOrigin.CLIENT, 0);
        }
        assertThat(clean()).isTrue();
        fixture.close();
        for (Path file : new NioDisk().list(LogNames.directory(directory, LogFixture.TP))) {
            if (file.toString().endsWith(".snapshot")) {
                new NioDisk().delete(file);
            }
        }
        reopen();

        LogAppendInfo again = fixture.log().append(MemoryRecords.withIdempotentRecords(Compression.NONE, 9, (short) 0, 0,
            new SimpleRecord(fixture.now.get(), "k1".getBytes(), "first".getBytes())).buffer(), AppendOrigin.CLIENT, 0);

        assertThat(again.duplicate()).isTrue();
        assertThat(again.firstOffset()).isZero();
    }

    @Test
    void abortedRecordsGoAndTheirKeysLastValueStays() throws Exception {
        SegmentedLog log = fixture.log();
        log.append(keyed(1, "committed"), AppendOrigin.CLIENT, 0);
        LogFixture.admitted(log, MemoryRecords.withTransactionalRecords(Compression.NONE, 5, (short) 0, 0,
            new SimpleRecord(fixture.now.get(), "k1".getBytes(), "aborted".getBytes())).buffer());
        for (int i = 0; i < 60; i++) {
            log.append(keyed(2, "filler " + i), AppendOrigin.CLIENT, 0);
        }
        assertThat(clean()).as("undecided from offset 1 on").isFalse();
        fixture.abort(5, 0, 0);

        assertThat(clean()).isTrue();

        assertThat(keys(log, 0)).containsEntry(0L, "k1").doesNotContainKey(1L);
    }

    @Test
    void heldLogsKeepEveryRecord() throws Exception {
        fixture.config = compacted(true);
        SegmentedLog log = fixture.log();
        for (int i = 0; i < 100; i++) {
            log.append(keyed(1, "value " + i), AppendOrigin.CLIENT, 0);
        }
        assertThat(clean()).isFalse();
        assertThat(keys(log, 0)).hasSize(100);
    }

    /** Of a partition that was compacted before: the other, which never was, has more dirt and comes first. */
    private SegmentedLog neighbour() throws InterruptedException {
        SegmentedLog log = fixture.log(new TopicPartition("orders", 1));
        overwrite(log);
        assertThat(clean()).isTrue();
        overwrite(log);
        return log;
    }

    private void overwrite(SegmentedLog log) {
        for (int i = 0; i < 100; i++) {
            log.append(keyed(1, "value " + i), AppendOrigin.CLIENT, 0);
        }
    }

    /** Clients other than Java's send them, and kafka-clients does not write them again. */
    @Test
    void recordsFromBefore1970StayWhatTheyAre() throws Exception {
        ByteBuffer batch = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(0, "k0".getBytes(), "old".getBytes()),
            new SimpleRecord(fixture.now.get() + 5, "k1".getBytes(), "new".getBytes())).buffer();
        batch.putLong(BatchCursor.BASE_TIMESTAMP_OFFSET, -5).putLong(BatchCursor.MAX_TIMESTAMP_OFFSET, fixture.now.get());
        CRC32C crc = new CRC32C();
        crc.update(batch.duplicate().position(BatchCursor.ATTRIBUTES_OFFSET));
        fixture.log().append(batch.putInt(BatchCursor.CRC_OFFSET, (int) crc.getValue()), AppendOrigin.CLIENT, 0);
        overwrite(fixture.log());

        assertThat(clean()).isTrue();

        assertThat(keys(fixture.log(), 0)).containsEntry(0L, "k0").doesNotContainKey(1L);
        Record first = LogFixture.fetch(fixture.log(), 0, 1, fixture.log().logEndOffset()).records().iterator().next();
        assertThat(first.timestamp()).isEqualTo(-5);
    }

    @Test
    void aLogThatCannotBeCompactedKeepsNoOtherFromIt() throws Exception {
        SegmentedLog neighbour = neighbour();
        overwrite(fixture.log());
        Path damaged = LogSegment.file(fixture.log().path(), 0, LogSegment.LOG);
        byte[] bytes = Files.readAllBytes(damaged);
        bytes[BatchHeader.SIZE + 10]++; // of the first record's value
        Files.write(damaged, bytes);
        for (int i = 0; i < 3; i++) {
            clean();
        }
        assertThat(keys(neighbour, 0)).hasSizeLessThan(100);
        assertThat(keys(fixture.log(), 0)).as("left as it was").hasSize(100);
    }

    @Test
    void aLogThatTheDiskRefusesIsTriedAgainAfterTheOthers() throws Exception {
        SegmentedLog neighbour = neighbour();
        overwrite(fixture.log());
        refused = LogFixture.TP;
        for (int i = 0; i < 3; i++) {
            clean();
        }
        assertThat(keys(neighbour, 0)).hasSizeLessThan(100);
        refused = null;
        assertThat(clean()).isTrue();
        assertThat(keys(fixture.log(), 0)).hasSizeLessThan(100);
    }

    /** Each holds all producers that are known. */
    @Test
    void producerSnapshotsGoWithTheSegmentsTheyWereTakenFor() throws Exception {
        SegmentedLog log = fixture.log();
        overwrite(log);
        assertThat(clean()).isTrue();
        overwrite(log);
        assertThat(clean()).as("the small segments become one").isTrue();
        assertThat(ProducerLoader.snapshots(new NioDisk(), log.path())).hasSizeLessThanOrEqualTo(log.segments().size())
            .contains(log.active().baseOffset());
    }

    /** Its offset would be taken for one of the next log of that name: what that one has below it would never be compacted. */
    @Test
    void aCrashDuringADeletionLeavesNoCleanOffsetForASuccessor() throws Exception {
        for (int i = 0; i < 200; i++) {
            fixture.log().append(keyed(i % 3, "v" + i), AppendOrigin.CLIENT, 0);
        }
        assertThat(clean()).isTrue();
        Path checkpoint = directory.resolve("cleaner-offset-checkpoint");
        assertThat(Files.readString(checkpoint)).contains("orders 0");
        crashAtRename = true;
        assertThatThrownBy(() -> fixture.manager.delete(LogFixture.TP, LogFixture.TOPIC_ID)).hasMessageContaining("the process dies");
        assertThat(Files.readString(checkpoint)).doesNotContain("orders 0");
        crashAtRename = false;
    }

    /** Else the old values of keys that were deleted since come back: below a clean offset tombstones go, and nothing else is looked for. */
    @Test
    void aCleanOffsetOfATopicThatIsNoMoreCountsForNoSuccessor() throws Exception {
        overwrite(fixture.log());
        overwrite(fixture.log());
        assertThat(clean()).isTrue();
        fixture.close();

        fixture.open(); // the cleaner comes later
        fixture.manager.deleteLeftovers(Set.of(LogFixture.TOPIC_ID));
        PartitionLog successor = fixture.manager.getOrCreate(LogFixture.TP, new Uuid(8, 8), fixture.config, true);
        fixture.manager.compactWith(LogCleaner.factory(() -> new CleanerSettings(1 << 20, 0.9, 8192, Double.MAX_VALUE),
                ms -> fixture.now.addAndGet(ms)));
        aDeletedKeyStaysDeleted(successor);
    }

    @Test
    void norDoesThatOfADirectoryThatSomebodyRemoved() throws Exception {
        overwrite(fixture.log());
        overwrite(fixture.log());
        assertThat(clean()).isTrue();
        fixture.close();
        new NioDisk().deleteRecursively(LogNames.directory(directory, LogFixture.TP));
        reopen();
        aDeletedKeyStaysDeleted(fixture.log());
    }

    private void aDeletedKeyStaysDeleted(PartitionLog log) throws InterruptedException {
        log.append(keyed(7, "deleted"), AppendOrigin.CLIENT, 0);
        log.append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(fixture.now.get(), "k7".getBytes(), null)).buffer(), AppendOrigin.CLIENT, 0);
        for (int round = 0; round < 3; round++) {
            for (int i = 0; i < 250; i++) {
                log.append(keyed(i % 5, "value " + i), AppendOrigin.CLIENT, 0);
            }
            clean();
            fixture.now.addAndGet(2 * fixture.config.deleteRetentionMs());
        }
        assertThat(keys(log, 0).values()).doesNotContain("k7");
    }
}
