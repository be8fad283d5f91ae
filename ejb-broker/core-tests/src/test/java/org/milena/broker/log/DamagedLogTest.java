package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One log whose files are damaged, without another replica. Its segments begin at the offsets 0, 10, 20 and 30, and the first has an abort. */
class DamagedLogTest {

    private static final Path LOGS = Path.of("/logs");
    private static final Path DIRECTORY = LOGS.resolve("orders-0");
    private static final Path RECOVERY_POINTS = LOGS.resolve("recovery-point-offset-checkpoint");
    private static final long WEEK_MS = 604_800_000;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final LogFixture fixture = new LogFixture(disk, LOGS);
    private List<String> written;

    @BeforeEach
    void fill() {
        fixture.open();
        LogFixture.admitted(log(), fixture.transactional(1, 0, 0, "aborted"));
        fixture.abort(1, 0, 0);
        while (log().logEndOffset() < 35) {
            if (log().logEndOffset() % 10 == 0) {
                fixture.now.addAndGet(WEEK_MS + 1);
                log().rollIfDue(fixture.now.get());
            }
            fixture.append("value " + log().logEndOffset() + "x".repeat(100));
        }
        written = LogFixture.contents(log());
        fixture.close();
    }

    private SegmentedLog log() {
        return fixture.log();
    }

    private static Path segment(long baseOffset, String suffix) {
        return LogSegment.file(DIRECTORY, baseOffset, suffix);
    }

    private int positionOf(Path file, String text) {
        return new String(disk.content(file), StandardCharsets.ISO_8859_1).indexOf(text);
    }

    private void scrub() {
        Scrub scrub = log().directory().scrub().orElseThrow();
        for (int step = 0; step < 12; step++) {
            scrub.step(WEEK_MS);
        }
    }

    private void assertDamaged(long firstOffset, long endOffset) {
        assertThat(log().integrity().damage()).extracting(DamagedRange::firstOffset, DamagedRange::endOffset)
                .containsExactly(tuple(firstOffset, endOffset));
        assertThatThrownBy(() -> log().read(firstOffset, 1 << 20, 35, true)).isInstanceOf(DamagedLogException.class);
        assertThat(LogFixture.contents(log(), endOffset)).isEqualTo(written.subList((int) endOffset, 35));
    }

    private void acceptLoss() throws IOException {
        fixture.close();
        disk.replace(DIRECTORY.resolve("milena-accept-loss"), new byte[0], true);
        fixture.open();
    }

    /** Those of the base offset, the length, the leader epoch, the magic, the CRC and a value. */
    @ParameterizedTest
    @ValueSource(ints = {7, 11, 15, 16, 18, 90})
    void theScrubFindsAFlippedBitInAnyFieldAndARestartRemembersIt(int field) {
        Path file = segment(10, LogSegment.LOG);
        disk.flipBit(file, disk.content(file).length / 2 + field, 0);
        fixture.open();
        scrub();
        assertDamaged(15, 16);
        assertThat(LogFixture.fetch(log(), 10, 1 << 20, 35).batches()).extracting(RecordBatch::baseOffset).containsExactly(10L, 11L, 12L, 13L, 14L);

        disk.kill();
        fixture.open();
        assertDamaged(15, 16);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 10, 20})
    void aLostSegmentIsNoticedAtTheStartAndRepairedInPlace(long baseOffset) {
        byte[] original = disk.content(segment(baseOffset, LogSegment.LOG));
        disk.lose(segment(baseOffset, LogSegment.LOG));
        fixture.open();
        assertThat(log().logStartOffset()).isZero();
        assertDamaged(baseOffset, baseOffset + 10);

        DamagedRange range = log().integrity().damage().get(0);
        assertThat(log().integrity().patch(range, ByteBuffer.wrap(original))).isPresent();
        log().integrity().checkAgain(range);
        assertThat(log().integrity().isSound()).isTrue();
        assertThat(LogFixture.contents(log())).isEqualTo(written);
    }

    @ParameterizedTest
    @ValueSource(strings = {"00000000000000000000.txnindex", "00000000000000000000.index", "00000000000000000010.timeindex",
        "00000000000000000030.index", "leader-epoch-checkpoint", "partition.metadata"})
    void aSmallFileWithAFlippedBitIsRebuilt(String name) {
        Path file = DIRECTORY.resolve(name);
        disk.flipBit(file, disk.content(file).length - 4, 0);
        fixture.open();
        scrub();

        assertThat(log().integrity().isSound()).isTrue();
        assertThat(LogFixture.contents(log(), 6)).isEqualTo(written.subList(6, 35));
        assertThat(log().abortedTransactions(0, 10)).singleElement().satisfies(aborted -> assertThat(aborted.firstOffset()).isZero());
        assertThat(log().epochForOffset(0)).hasValue(0);
    }

    /** The batch is valid, and has the same offset and size, but another timestamp. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anotherValidBatchInTheOpenSegmentIsFoundAfterARestartAndATruncation(boolean truncates) {
        Path file = segment(30, LogSegment.LOG);
        byte[] bytes = disk.content(file);
        fixture.now.incrementAndGet();
        ByteBuffer other = fixture.batch("value 30" + "x".repeat(100));
        other.get(Long.BYTES + 2 * Integer.BYTES, bytes, Long.BYTES + 2 * Integer.BYTES, other.remaining() - Long.BYTES - 2 * Integer.BYTES);
        disk.corrupt(file, bytes);
        fixture.open();
        if (truncates) {
            log().truncateTo(33);
        }

        scrub();

        assertThat(log().integrity().damage()).singleElement().satisfies(range -> {
            assertThat(range.firstOffset()).isEqualTo(30);
            assertThat(range.cause()).contains("not those that were written");
        });
    }

    @Test
    void aWrongEpochInTheLastFlushedBatchKeepsTheLogOffline() {
        Path file = segment(30, LogSegment.LOG);
        disk.flipBit(file, disk.content(file).length / 5 * 4 + 15, 0);

        fixture.open();

        assertThat(fixture.manager.directories().get(0).damage().unopened()).containsExactly(LogFixture.TP);
    }

    /** A crash has come between the marker of a tiered log and the removal of its uploaded segment. */
    @Test
    void theRemoteMarkerDecidesWhereTheLocalLogBeginsAndIsRebuilt() throws IOException {
        ManifestFile.forget(disk, DIRECTORY);
        RemoteMarker marker = new RemoteMarker(0, 10);
        marker.write(disk, DIRECTORY);
        fixture.open();
        fixture.close();
        assertThat(disk.exists(segment(0, LogSegment.LOG))).isFalse();

        new RemoteMarker(0, 30).write(disk, DIRECTORY);
        fixture.open();

        assertThat(RemoteMarker.read(disk, DIRECTORY)).isEqualTo(marker);
        assertThat(log().logStartOffset()).isZero();
        assertThat(LogFixture.contents(log(), 10)).isEqualTo(written.subList(10, 35));
    }

    @Test
    void theManifestGoesOnAfterACrashThatHasFollowedARoll() throws IOException {
        fixture.open();
        log().rollIfDue(fixture.now.addAndGet(WEEK_MS + 1));
        fixture.append("after the roll");
        disk.kill();
        fixture.open();
        fixture.close();

        assertThat(ManifestFile.read(disk, DIRECTORY, new TopicPartition("orders", 0)).orElseThrow().endOffset()).isEqualTo(36);
    }

    @Test
    void aLogWithADamagedManifestStaysSuspectUntilItIsTrusted() {
        disk.flipBit(DIRECTORY.resolve(ManifestFile.NAME), 20, 0);
        fixture.open();
        fixture.close();
        fixture.open();
        assertThat(log().integrity().isSuspect()).isTrue();

        log().integrity().trust();
        disk.kill();
        fixture.open();

        assertThat(log().integrity().isSound()).isTrue();
        assertThat(LogFixture.contents(log())).isEqualTo(written);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLogWithoutAManifestYetIsSuspectOnlyIfItHasLostItsBeginning(boolean isLost) {
        TopicPartition partition = new TopicPartition("orders", 1);
        fixture.open();
        fixture.log(partition).append(fixture.batch("first"), AppendOrigin.CLIENT, 0);
        fixture.log(partition).rollIfDue(fixture.now.addAndGet(WEEK_MS + 1));
        fixture.log(partition).append(fixture.batch("second"), AppendOrigin.CLIENT, 0);
        disk.kill();
        if (isLost) {
            disk.lose(LogSegment.file(LOGS.resolve("orders-1"), 0, LogSegment.LOG));
        }
        fixture.open();

        assertThat(LogIntegrity.of(fixture.log(partition)).orElseThrow().isSuspect()).isEqualTo(isLost);
    }

    @Test
    void aCrashAfterATruncationLeavesNoSuspicion() {
        fixture.open();
        log().truncateTo(15);
        disk.kill();
        fixture.open();

        assertThat(log().integrity().isSound()).isTrue();
        assertThat(LogFixture.contents(log())).isEqualTo(written.subList(0, 15));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUnflushedEpochAboveTheMetadatasIsSuspectOnlyIfItWasNotWritten(boolean isFlipped) {
        fixture.open();
        log().append(fixture.batch("last"), AppendOrigin.CLIENT, 7);
        Path file = log().active().log().path();
        int position = log().active().size() - fixture.batch("last").remaining();
        disk.kill();
        if (isFlipped) {
            disk.flipBit(file, position + 14, 0);
        }
        fixture.open();

        log().integrity().compareEpoch(6);

        assertThat(log().integrity().isSuspect()).isEqualTo(isFlipped);
    }

    @Test
    void aStartDeletesTheLeftoversOfDeletedSegmentsAndNothingElse() throws IOException {
        Path leftover = DIRECTORY.resolve(segment(5, LogSegment.LOG).getFileName() + LogNames.DELETED);
        List<Path> liveFiles = disk.list(DIRECTORY);
        disk.replace(leftover, new byte[1], true);
        fixture.open();

        log().directory().trash().empty(Long.MAX_VALUE);

        assertThat(disk.list(DIRECTORY)).containsAll(liveFiles).doesNotContain(leftover);
    }

    @Test
    void aLostTransactionIndexIsRebuiltAtTheStart() {
        disk.lose(segment(0, LogSegment.TXN_INDEX));
        fixture.open();

        assertThat(disk.exists(segment(0, LogSegment.TXN_INDEX))).isTrue();
        assertThat(log().abortedTransactions(0, 10)).hasSize(1);
    }

    @Test
    void aLogThatHasLostItsManifestAndItsCheckpointAfterACleanStopIsSuspect() {
        disk.lose(DIRECTORY.resolve(ManifestFile.NAME));
        disk.lose(RECOVERY_POINTS);
        fixture.open();

        assertThat(log().integrity().isSuspect()).isTrue();
    }

    /** A follower truncates by the leader epochs, so a missing or surplus one would make it keep or drop the wrong records. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLogOfAnEarlierReleaseKnowsTheEpochsOfExactlyItsRecords(boolean hasLostLastSegment) throws IOException {
        fixture.open();
        log().rollIfDue(fixture.now.addAndGet(WEEK_MS + 1));
        log().append(fixture.batch("of the next leader"), AppendOrigin.CLIENT, 7);
        fixture.close();
        ManifestFile.forget(disk, DIRECTORY);
        if (hasLostLastSegment) {
            disk.lose(segment(35, LogSegment.LOG));
        }
        fixture.open();

        assertThat(log().epochForOffset(0)).hasValue(0);
        assertThat(log().latestEpoch()).hasValue(hasLostLastSegment ? 0 : 7);
    }

    /** Group commit acknowledges what is below the recovery point without an fsync. */
    @Test
    void whatOnlyThePageCacheHasKeptIsNeitherFlushedNorComparedAfterACrash() {
        fixture.open();
        fixture.append("not flushed");
        disk.kill();
        disk.lose(RECOVERY_POINTS);
        fixture.open();

        assertThat(log().logEndOffset()).isEqualTo(36);
        assertThat(log().recoveryPoint()).as("according to the manifest").isEqualTo(35);
        assertThat(log().integrity().uncomparedFrom()).isEqualTo(35);

        fixture.close();
        fixture.open();
        assertThat(log().integrity().uncomparedFrom()).as("after a clean stop").isEqualTo(35);
    }

    @Test
    void aLogOfAnEarlierReleaseThatEndsBelowItsRecoveryPointStaysOffline() throws IOException {
        fixture.open();
        disk.kill();
        ManifestFile.forget(disk, DIRECTORY);
        disk.corrupt(segment(30, LogSegment.LOG), new byte[0]);
        fixture.open();

        assertThat(fixture.manager.failure(LogFixture.TP)).hasValueSatisfying(e -> assertThat(e).hasMessageContaining("ends at offset 30"));
    }

    @Test
    void aGapBelowTheRecoveryPointDoesNotRemoveTheNextSegment() {
        fixture.open();
        log().rollIfDue(fixture.now.addAndGet(WEEK_MS + 1));
        fixture.append("after the roll");
        disk.kill();
        disk.corrupt(segment(30, LogSegment.LOG), new byte[0]);
        fixture.open();

        assertThat(fixture.manager.failure(LogFixture.TP)).isPresent();
        assertThat(disk.exists(segment(35, LogSegment.LOG))).isTrue();
    }

    @Test
    void anUnflushedEpochThatFallsIsSuspect() {
        fixture.open();
        log().append(fixture.batch("first"), AppendOrigin.CLIENT, 7);
        int position = log().active().size();
        log().append(fixture.batch("second"), AppendOrigin.CLIENT, 7);
        disk.kill();
        disk.flipBit(segment(30, LogSegment.LOG), position + 15, 0);
        fixture.open();

        assertThat(log().integrity().isSuspect()).isTrue();
    }

    @Test
    void aCopyTakesBackFromTheOldFilesWhatItsLeaderCannotRead() {
        disk.flipBit(segment(10, LogSegment.LOG), positionOf(segment(10, LogSegment.LOG), "value 15"), 0);
        fixture.open();
        scrub();
        log().integrity().requestCopy();
        log().integrity().beginCopy();

        log().append(log().integrity().keptBatches(0), AppendOrigin.REPLICATION, 0);

        assertThat(LogFixture.contents(log())).isEqualTo(written.subList(0, 15));
        assertThat(log().integrity().keptBatches(0).hasRemaining()).isFalse();
    }

    @Test
    void aBadSectorThatAReaderMeetsIsDamageAndLeavesTheDirectoryOnline() {
        fixture.open();
        disk.makeUnreadable(segment(10, LogSegment.LOG), 0);

        assertThatThrownBy(() -> log().read(10, 1 << 20, 35, true)).isInstanceOf(DamagedLogException.class);
        log().integrity().checkSuspects();

        assertThat(log().directory().online()).isTrue();
        assertThat(log().integrity().damage()).first().satisfies(range -> assertThat(range.firstOffset()).isEqualTo(10));
    }

    /** KAFKA-16304: a fetch reads its records only while its response is sent, and copies them if the connection has TLS. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBadSectorThatFailsAResponseIsFoundWithoutWaitingForTheScrub(boolean isCopied) {
        fixture.open();
        LogRead read = log().read(10, 1 << 20, 35, true);
        Path file = segment(10, LogSegment.LOG);
        disk.makeUnreadable(file, positionOf(file, "value 15"));

        if (isCopied) {
            assertThatThrownBy(() -> read.read(ByteBuffer.allocate(read.sizeInBytes()), 0)).isInstanceOf(IOException.class);
        } else {
            assertThatThrownBy(() -> read.transferTo(0, read.sizeInBytes(), discardingChannel())).isInstanceOf(IOException.class);
        }
        read.release();
        log().integrity().checkSuspects();

        assertThat(log().integrity().damage()).isNotEmpty();
    }

    @Test
    void aClientThatDisconnectsDuringAResponseCausesNoCheckOfTheSegment() throws IOException {
        fixture.open();
        LogRead read = log().read(10, 1 << 20, 35, true);
        WritableByteChannel client = discardingChannel();
        client.close();

        assertThatThrownBy(() -> read.transferTo(0, read.sizeInBytes(), client)).isInstanceOf(IOException.class);
        read.release();

        assertThat(log().segments()).noneMatch(LogSegment::takeSuspicion);
    }

    private static WritableByteChannel discardingChannel() {
        return Channels.newChannel(OutputStream.nullOutputStream());
    }

    @Test
    void aDamagedCopyOfTheTopicsConfigsIsIgnored() throws IOException {
        Path file = DIRECTORY.resolve(TopicConfigsFile.NAME);
        TopicConfigsFile.write(disk, DIRECTORY, Map.of("retention.ms", "9000"));
        assertThat(TopicConfigsFile.read(disk, DIRECTORY)).contains(Map.of("retention.ms", "9000"));

        disk.flipBit(file, positionOf(file, "=9000") + 1, 3);
        assertThat(TopicConfigsFile.read(disk, DIRECTORY)).isEmpty();
        disk.corrupt(file, new byte[0]);
        assertThat(TopicConfigsFile.read(disk, DIRECTORY)).isEmpty();
    }

    @Test
    void aFlippedStartOffsetDeletesNothing() {
        fixture.open();
        log().advanceLogStart(11);
        fixture.close();
        Path file = LOGS.resolve(LogNames.LOG_STARTS);
        disk.flipBit(file, positionOf(file, "orders 0 11") + 9, 1);
        fixture.open();
        assertThat(log().logStartOffset()).isEqualTo(11);
    }

    @Test
    void aLogOfAnEarlierReleaseGetsItsChecksumsAndItsLostTransactionIndexFromTheScrub() throws IOException {
        ManifestFile.forget(disk, DIRECTORY);
        disk.lose(segment(0, LogSegment.TXN_INDEX));
        fixture.open();
        assertThat(log().integrity().isSuspect()).isFalse();
        scrub();
        assertThat(log().abortedTransactions(0, 10)).hasSize(1);
        fixture.close();

        disk.lose(segment(0, LogSegment.LOG));
        fixture.open();
        assertDamaged(0, 10);
    }

    @Test
    void withoutAManifestAMissingSegmentIsStillNotSkipped() {
        disk.lose(DIRECTORY.resolve(ManifestFile.NAME));
        disk.lose(segment(10, LogSegment.LOG));
        fixture.open();
        assertThatThrownBy(() -> log().read(10, 1 << 20, 35, true)).isInstanceOf(DamagedLogException.class);
        scrub();
        assertDamaged(10, 20);
    }

    @Test
    void anOperatorAcceptsTheLossOfExactlyTheDamagedBatches() throws IOException {
        disk.flipBit(segment(10, LogSegment.LOG), positionOf(segment(10, LogSegment.LOG), "value 15"), 0);
        fixture.open();
        scrub();
        acceptLoss();
        assertThat(log().integrity().acceptedLoss()).hasValue(15);
        log().integrity().trust();
        scrub();

        assertThat(log().integrity().isSound()).isTrue();
        assertThat(LogFixture.contents(log())).isEqualTo(written.stream().filter(record -> !record.startsWith("15=")).toList());
        assertThat(disk.exists(DIRECTORY.resolve("milena-accept-loss"))).isFalse();
    }

    @Test
    void anAcceptedLossKeepsTheMarkerOfAnAbort() throws IOException {
        disk.lose(segment(0, LogSegment.LOG));
        fixture.open();
        acceptLoss();

        assertThat(LogFixture.fetch(log(), 0, 1 << 20, 35).batches()).extracting(RecordBatch::baseOffset, RecordBatch::isControlBatch)
                .containsExactly(tuple(1L, true), tuple(9L, false));
    }

    /** Producer 2 ends a transaction at offset 36, and then one with the other outcome. Producer 3 stays open. */
    private void writeTransactions(boolean commitsFirst) {
        fixture.open();
        LogFixture.admitted(log(), fixture.transactional(2, 0, 0, "first"));
        log().rollIfDue(fixture.now.addAndGet(WEEK_MS + 1));
        end(commitsFirst);
        LogFixture.admitted(log(), fixture.transactional(3, 0, 0, "open"));
        log().rollIfDue(fixture.now.addAndGet(WEEK_MS + 1));
        LogFixture.admitted(log(), fixture.transactional(2, 0, 1, "second"));
        end(!commitsFirst);
        fixture.close();
    }

    private void end(boolean isCommit) {
        if (isCommit) {
            fixture.commit(2, 0, 0);
        } else {
            fixture.abort(2, 0, 0);
        }
    }

    /** As a replica that copies the log sees them. */
    private List<Long> firstOffsetsOfAborted() throws IOException {
        SalvagedTransactions replica = new SalvagedTransactions(disk, DIRECTORY, LogFixture.TP, 0);
        List<Long> offsets = new ArrayList<>();
        for (LogSegment segment : log().segmentsFrom(30)) {
            ByteBuffer bytes = ByteBuffer.wrap(disk.content(segment.log().path()));
            replica.replay(visitor -> {
                for (int at = 0; at < bytes.limit(); at += BatchHeader.size(bytes, at)) {
                    visitor.batch(bytes, at, at, BatchHeader.size(bytes, at));
                }
            }).forEach(entry -> offsets.add(entry.firstOffset()));
        }
        assertThat(log().abortedTransactions(30, 40)).extracting(aborted -> aborted.firstOffset()).isEqualTo(offsets);
        return offsets;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAcceptedLossOfAMarkerKeepsTheOutcomeOfItsTransaction(boolean isCommit) throws IOException {
        writeTransactions(isCommit);
        disk.flipBit(segment(36, LogSegment.LOG), 70, 0);
        fixture.open();
        acceptLoss();

        assertThat(firstOffsetsOfAborted()).containsExactly(isCommit ? 38L : 35L);
    }

    @Test
    void aTransactionWhoseMarkerIsLostWithItsIndexIsNotExposed() throws IOException {
        writeTransactions(false);
        disk.lose(segment(36, LogSegment.LOG));
        disk.lose(segment(36, LogSegment.TXN_INDEX));
        fixture.open();
        acceptLoss();

        assertThat(firstOffsetsOfAborted()).containsExactly(35L);
    }

    @Test
    void aLogThatHasLostItsEndStaysOfflineAndAssignsNoOffsetTwiceOnceThatIsAccepted() throws IOException {
        Path file = segment(30, LogSegment.LOG);
        disk.corrupt(file, Arrays.copyOf(disk.content(file), disk.content(file).length / 5 * 2));
        Map<Path, byte[]> before = disk.image();
        fixture.open();
        assertThat(fixture.manager.failure(LogFixture.TP)).get().asString().contains("ends at offset 32", "below 35");
        assertThat(disk.content(file)).isEqualTo(before.get(file));

        acceptLoss();
        assertThat(LogFixture.contents(log())).isEqualTo(written.subList(0, 32));
        assertThat(LogFixture.fetch(log(), 32, 1 << 20, 35).batches()).extracting(RecordBatch::nextOffset).containsExactly(35L);
        assertThat(fixture.append("next").firstOffset()).isEqualTo(35);
    }
}
