package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.testing.Seeds;

/** A power cut without flush.messages: what it took, how far the log goes back, and what is left alone (docs/decisions/0004). */
class TornTailTest {

    private static final Path DIR = Path.of("/logs");
    private static final Path PARTITION = DIR.resolve("orders-0");
    private SimulatedDisk disk = new SimulatedDisk();
    private LogFixture fixture = new LogFixture(disk, DIR);
    private final List<String> appended = new ArrayList<>();
    private final AtomicInteger largestRead = new AtomicInteger();
    private final AtomicLong bytesRead = new AtomicLong();

    private void open(int segmentBytes) {
        fixture.config = LogFixture.config(segmentBytes);
        fixture.open();
        fixture.manager.failure(LogFixture.TP).ifPresent(e -> {
            throw e;
        });
        fixture.log();
    }

    private void append(int count) {
        for (int i = 0; i < count; i++) {
            String value = "v".repeat(600) + appended.size();
            appended.add(fixture.append(value).firstOffset() + "=" + value);
        }
    }

    private List<Path> segments() {
        return disk.image().keySet().stream().filter(p -> p.startsWith(PARTITION) && p.toString().endsWith(LogSegment.LOG)).sorted().toList();
    }

    private void change(Path file, java.util.function.UnaryOperator<byte[]> change) {
        disk.kill();
        Map<Path, byte[]> image = disk.image();
        image.put(file, change.apply(image.get(file)));
        disk.restore(image);
    }

    private void expectTheFirst(int records) {
        open(4000);
        assertThat(LogFixture.contents(fixture.log())).isEqualTo(appended.subList(0, records));
        assertThat(fixture.append("on it goes").firstOffset()).isEqualTo(records);
        disk.kill();
        open(4000);
        assertThat(LogFixture.contents(fixture.log())).hasSize(records + 1);
    }

    @Test
    void aRandomPowerCutLeavesAPrefixNotBelowTheRecoveryPointAndNeverAnOfflinePartition() throws Exception {
        Seeds.forEach(30, 600, random -> {
            disk = new SimulatedDisk();
            fixture = new LogFixture(disk, DIR);
            appended.clear();
            for (int life = 0; life < 4; life++) {
                live(random);
            }
        });
    }

    @Test
    void aTailThatHasBeenCutNeverStandsAgain() {
        open(4000);
        append(2);
        fixture.log().flush();
        fixture.manager.checkpoint();
        Path file = segments().get(0);
        int whole = disk.image().get(file).length;
        change(file, bytes -> Arrays.copyOf(bytes, whole + 19)); // 19 bytes of a batch that was being written
        open(4000);
        disk.powerCut(nothingUnflushedSurvives());
        assertThat(disk.image().get(file)).hasSize(whole);
    }

    private static Random nothingUnflushedSurvives() {
        return new Random() {
            @Override
            public int nextInt(int bound) {
                return 0;
            }
        };
    }

    @Test
    void aDamagedSizeIsNotTakenForATornTail() {
        open(1500);
        append(10);
        Path file = segments().get(0);
        int last = lastBatch(disk.image().get(file));
        change(file, bytes -> {
            bytes[last + 9] ^= 4; // the size field, far beyond the file's end now
            return bytes;
        });
        Map<Path, byte[]> damaged = disk.image();
        assertThatThrownBy(() -> open(1500)).isInstanceOf(KafkaStorageException.class)
                .hasMessageContaining("the batch is complete and its length field is corrupt")
                .hasMessageContaining("kafka-dump-log --deep-iteration --files " + file);
        damaged.forEach((path, bytes) -> {
            if (path.toString().endsWith(LogSegment.LOG)) {
                assertThat(disk.image().get(path)).as(path.toString()).isEqualTo(bytes);
            }
        });
    }

    private static int lastBatch(byte[] log) {
        ByteBuffer bytes = ByteBuffer.wrap(log);
        int at = 0;
        while (at + BatchHeader.size(bytes, at) < log.length) {
            at += BatchHeader.size(bytes, at);
        }
        return at;
    }

    private void live(Random random) {
        open(500 + random.nextInt(3000));
        List<String> found = LogFixture.contents(fixture.log());
        assertThat(appended.subList(0, found.size())).isEqualTo(found);
        appended.subList(found.size(), appended.size()).clear();
        long promised = fixture.log().recoveryPoint();
        for (int i = 0; i < random.nextInt(60); i++) {
            if (random.nextInt(15) == 0) {
                fixture.log().flush();
                promised = fixture.log().recoveryPoint();
            } else if (random.nextInt(15) == 0) {
                fixture.manager.checkpoint();
            } else {
                String value = "v" + random.nextInt(1000) + "x".repeat(random.nextInt(100));
                appended.add(fixture.append(value).firstOffset() + "=" + value);
            }
        }
        disk.powerCut(random);
        fixture.open();
        assertThat(fixture.manager.failure(LogFixture.TP)).isEmpty();
        assertThat(fixture.log().logEndOffset()).isGreaterThanOrEqualTo(promised);
        disk.kill();
    }

    @Test
    void aTailTornBeforeARollTakesTheSegmentsBehindItAlong() {
        open(4000);
        append(20);
        change(segments().get(1), bytes -> Arrays.copyOf(bytes, bytes.length - 100));
        int perSegment = (int) Long.parseLong(segments().get(1).getFileName().toString().substring(0, 20));
        expectTheFirst(2 * perSegment - 1);
        assertThat(segments()).hasSize(2);
    }

    @Test
    void soDoesASegmentThatLostWholeBatches() {
        open(4000);
        append(20);
        int batch = 61 + 600;
        change(segments().get(1), bytes -> Arrays.copyOf(bytes, batch / 2));
        int perSegment = (int) Long.parseLong(segments().get(1).getFileName().toString().substring(0, 20));
        expectTheFirst(perSegment);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aGapInACompactedLogIsATornTailOnlyWhereTheCleanerHasNotBeen(boolean isCleaned) throws IOException {
        open(4000);
        append(20);
        long nextBase = LogSegment.baseOffsets(segments()).get(2);
        long lastInSegment = nextBase - 1;
        change(segments().get(1), bytes -> Arrays.copyOf(bytes, lastBatch(bytes)));
        new OffsetGaps(disk, PARTITION).beforeCompaction(isCleaned ? nextBase : lastInSegment);

        open(4000);

        assertThat(fixture.log().logEndOffset()).isEqualTo(isCleaned ? 20 : lastInSegment);
        assertThat(fixture.log().directory().damage().hasLostRecords()).isEqualTo(!isCleaned);
    }

    /** The log assigns their offsets again, so they would continue other records. */
    @Test
    void segmentsThatWereRemovedBehindATornTailNeverStandAgain() {
        open(4000);
        append(20);
        change(segments().get(1), bytes -> Arrays.copyOf(bytes, lastBatch(bytes)));
        open(4000);

        disk.powerCut(nothingUnflushedSurvives());

        assertThat(segments()).hasSize(2);
    }

    @Test
    void aSectorThatWasNeverWrittenInTheMiddleOfASegmentIsTornTooThoughWholeBatchesFollow() {
        open(1 << 20);
        append(20);
        change(segments().get(0), bytes -> {
            Arrays.fill(bytes, 5 * 1024, 6 * 1024, (byte) 0);
            return bytes;
        });
        int whole = 0;
        for (int size = 0; size + bytesOf(whole) <= 5 * 1024; size += bytesOf(whole), whole++) {
            assertThat(whole).isLessThan(20);
        }
        open(1 << 20);
        assertThat(LogFixture.contents(fixture.log())).isEqualTo(appended.subList(0, whole));
    }

    private int bytesOf(int record) {
        String value = appended.get(record).substring(appended.get(record).indexOf('=') + 1);
        return fixture.batch(value).remaining();
    }

    @Test
    void aWholeButWrongBatchBeforeARollIsDamageAndNothingIsTouched() {
        open(4000);
        append(20);
        change(segments().get(0), bytes -> {
            bytes[bytes.length - 50] ^= 4;
            return bytes;
        });
        stepsAside("whose CRC does not match");
    }

    @Test
    void belowTheRecoveryPointATornTailIsDamage() {
        open(1 << 20);
        append(20);
        fixture.log().flush();
        fixture.manager.checkpoint();
        append(5);
        change(segments().get(0), bytes -> Arrays.copyOf(bytes, bytes.length / 2));
        stepsAside("offsets below 20 were known to be on disk");
    }

    private void stepsAside(String why) {
        Map<Path, byte[]> before = disk.image();
        fixture.open();
        assertThat(fixture.manager.failure(LogFixture.TP)).hasValueSatisfying(e -> assertThat(e).hasMessageContaining(why)
                .hasMessageContaining("kafka-dump-log --deep-iteration --files " + PARTITION).hasMessageContaining("Nothing was changed"));
        segments().forEach(segment -> assertThat(disk.image().get(segment)).isEqualTo(before.get(segment)));
    }

    @Test
    void recordsDeletedUpToTheEndAndThenLostGiveTheirOffsetsToNobody() {
        open(4000);
        append(10);
        fixture.log().flush();
        append(10);
        fixture.log().advanceLogStart(20);
        fixture.log().directory().keepLogStarts();
        disk.powerCut(new Random(5) {
            @Override
            public int nextInt(int bound) {
                return 0;
            }
        });
        open(4000);
        assertThat(fixture.log().logStartOffset()).isEqualTo(20);
        assertThat(fixture.log().logEndOffset()).isEqualTo(20);
        assertThat(fixture.append("next").firstOffset()).isEqualTo(20);
        disk.kill();
        open(4000);
        assertThat(LogFixture.contents(fixture.log())).containsExactly("20=next");
    }

    /** What a Kafka that allots whole segments leaves when it is killed; and a batch that claims all of it. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void howeverLongTheTailIsItIsReadInSmallParts(boolean claimed) {
        open(1 << 30);
        append(2);
        int tail = 16 << 20;
        change(segments().get(0), bytes -> {
            ByteBuffer longer = ByteBuffer.wrap(Arrays.copyOf(bytes, bytes.length + tail));
            if (claimed) {
                longer.put(bytes.length, bytes, lastBatch(bytes), BatchHeader.SIZE);
                longer.putLong(bytes.length, 2).putInt(bytes.length + 8, tail - BatchHeader.LOG_OVERHEAD);
            }
            return longer.array();
        });
        count();
        open(1 << 30);
        assertThat(LogFixture.contents(fixture.log())).isEqualTo(appended);
        assertThat(largestRead).hasValueLessThanOrEqualTo(1 << 20);
    }

    /** Bytes that look like the header of a batch, as there are many in compressed records, don't have all that follows read again. */
    @Test
    void inALargeSegmentDamageIsToldFromATornTailInOneReading() {
        open(1 << 30);
        fixture.append("v".repeat(900_000));
        append(1);
        int size = 32 << 20;
        change(segments().get(0), bytes -> {
            byte[] compressed = new byte[890_000];
            new Random(1).nextBytes(compressed);
            System.arraycopy(compressed, 0, bytes, 1000, compressed.length);
            return Arrays.copyOf(bytes, size);
        });
        count();
        stepsAside("whose CRC does not match");
        assertThat(bytesRead).hasValueLessThan(2L * size);
    }

    private void count() {
        fixture = new LogFixture(new DelegatingDisk(disk) {
            @Override
            public Handle open(Path file, Mode mode) throws IOException {
                return new DelegatingHandle(super.open(file, mode)) {
                    @Override
                    public int read(ByteBuffer into, long position) throws IOException {
                        largestRead.accumulateAndGet(into.remaining(), Math::max);
                        bytesRead.addAndGet(into.remaining());
                        return super.read(into, position);
                    }
                };
            }
        }, DIR);
    }
}
