package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.broker.log.SimulatedDisk.Operation;

/** A truncation lowers the stored recovery point first, and many truncations share that write. */
class TruncationCheckpointTest {

    private static final Path DIRECTORY = Path.of("/logs");

    private final SimulatedDisk disk = new SimulatedDisk();
    private final LogFixture fixture = new LogFixture(disk, DIRECTORY);
    private final List<TopicPartition> partitions = IntStream.range(0, 10).mapToObj(index -> new TopicPartition("orders", index)).toList();
    private final List<Path> forced = new ArrayList<>();

    /** Each log has two records below its stored recovery point, and a third in a leader epoch that is not stored yet. */
    @BeforeEach
    void write() {
        fixture.open();
        append("a", 0);
        append("b", 0);
        partitions.forEach(partition -> fixture.log(partition).flush());
        fixture.manager.checkpoint();
        append("c", 1);
        disk.fault((operation, file) -> {
            if (operation == Operation.FORCE) {
                forced.add(file);
            }
        });
    }

    private void append(String value, int epoch) {
        partitions.forEach(partition -> fixture.log(partition).append(fixture.batch(value), AppendOrigin.CLIENT, epoch));
    }

    private Map<TopicPartition, Long> stored() throws IOException {
        return OffsetCheckpoint.read(disk, DIRECTORY.resolve(LogNames.RECOVERY_POINTS));
    }

    /** Those of the whole directory. A log that is truncated below the end of its manifest also writes its own files. */
    private List<String> forcedCheckpoints() {
        return forced.stream().map(Path::toString).filter(file -> file.contains("offset-checkpoint")).toList();
    }

    @Test
    void aTruncationAtTheRecoveryPointWritesNoCheckpoint() {
        partitions.forEach(partition -> fixture.log(partition).truncateTo(2));

        assertThat(forced).noneMatch(file -> file.toString().contains("checkpoint") || file.toString().contains(ManifestFile.NAME));
    }

    @Test
    void aTruncationBelowItWritesOnlyTheRecoveryPoints() throws IOException {
        fixture.log().truncateTo(1);

        assertThat(forcedCheckpoints()).singleElement().asString().contains(LogNames.RECOVERY_POINTS);
        assertThat(stored()).containsEntry(LogFixture.TP, 1L).containsEntry(partitions.get(1), 2L);
    }

    @Test
    void expectedTruncationsShareOneWrite() throws IOException {
        partitions.forEach(partition -> fixture.log().directory().expectTruncation(partition, 0));
        partitions.forEach(partition -> fixture.log(partition).restartAt(100));

        assertThat(forcedCheckpoints()).hasSize(1);
        assertThat(stored().values()).containsOnly(0L);
    }

    @Test
    void anExpectedTruncationThatDoesNotHappenLosesNothing() {
        fixture.log().directory().expectTruncation(partitions.get(1), 0);
        fixture.log().truncateTo(1);
        disk.powerCut(new Random(1));
        fixture.open();

        assertThat(LogFixture.contents(fixture.log(partitions.get(1)))).startsWith("0=a", "1=b");
    }

    @Test
    void aFailedWriteIsRepeatedByTheNextAttempt() throws IOException {
        disk.fault((operation, file) -> {
            if (operation == Operation.WRITE) {
                throw new Disk.FullException("No space left on device", null);
            }
        });
        assertThatThrownBy(() -> fixture.log().truncateTo(1)).isInstanceOf(NoSpaceException.class);
        disk.fault((operation, file) -> { });

        fixture.log().truncateTo(1);

        assertThat(stored()).containsEntry(LogFixture.TP, 1L);
    }

    /** A leader's epoch can end at any offset of a diverged follower, because DeleteRecords moves the start of the leader's next epoch. */
    @ParameterizedTest
    @CsvSource({"0, 5, 3", "0, 6, 3", "3, 5, 3", "4, 5, 4", "5, 5, 5"})
    void aTruncationInsideABatchEndsTheLogWhereARestartDoes(long logStart, long offset, long expectedEnd) {
        fixture.append("d", "e", "f", "g");
        fixture.log().advanceLogStart(logStart);
        fixture.log().flush();
        fixture.manager.checkpoint();

        fixture.log().truncateTo(offset);
        long end = fixture.log().logEndOffset();
        disk.kill();
        fixture.open();

        assertThat(fixture.manager.failure(LogFixture.TP)).isEmpty();
        assertThat(fixture.log().logEndOffset()).isEqualTo(end).isEqualTo(expectedEnd);
        assertThat(fixture.log().logStartOffset()).isEqualTo(logStart);
    }

    @Test
    void aTruncationInsideAGapEndsTheLogAfterItsLastBatch() {
        fixture.log().append(MemoryRecords.withRecords(10, Compression.NONE, 1, new SimpleRecord(LogFixture.START_MS, new byte[1])).buffer(),
                AppendOrigin.REPLICATION, 1);
        fixture.log().flush();
        fixture.manager.checkpoint();

        fixture.log().truncateTo(7);
        disk.kill();
        fixture.open();

        assertThat(fixture.manager.failure(LogFixture.TP)).isEmpty();
        assertThat(LogFixture.contents(fixture.log())).containsExactly("0=a", "1=b", "2=c");
    }
}
