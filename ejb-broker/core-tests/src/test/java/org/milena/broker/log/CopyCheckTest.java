package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.utils.internals.Crc32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A copy of some batches is compared with their segment's checksum. The segment has 20 MB, so its prefixes have been thinned out once. */
class CopyCheckTest {

    private static final Path LOGS = Path.of("/logs");
    private static final Path FILE = LogSegment.file(LOGS.resolve("orders-0"), 0, LogSegment.LOG);
    private static final int BATCHES = 300;
    private static final int ATTRIBUTES_POSITION = 21;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final LogFixture fixture = new LogFixture(disk, LOGS);

    @BeforeEach
    void fill() {
        fixture.config = LogFixture.config(1 << 30);
        fixture.open();
        append(BATCHES);
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private void append(int batches) {
        for (int count = 0; count < batches; count++) {
            fixture.append("x".repeat(66_000));
        }
    }

    private void restart() {
        fixture.close();
        fixture.open();
    }

    /** Changes a value, and corrects the CRC. */
    private void forge(int offset) {
        byte[] bytes = disk.content(FILE);
        int size = (int) (bytes.length / fixture.log().logEndOffset());
        ByteBuffer batch = ByteBuffer.wrap(bytes).slice(offset * size, size).put(size / 2, (byte) 'y');
        batch.putInt(DefaultRecordBatch.CRC_OFFSET, (int) Crc32C.compute(batch, ATTRIBUTES_POSITION, size - ATTRIBUTES_POSITION));
        disk.corrupt(FILE, bytes);
    }

    /** Returns false if a follower has to wait for this batch. */
    private boolean copy(long offset) {
        LogRead read = fixture.log().read(offset, 1, fixture.log().logEndOffset(), true);
        try {
            boolean isPrepared = read.prepareCopy();
            if (isPrepared) {
                read.verifyForCopy();
            }
            return isPrepared;
        } finally {
            read.release();
        }
    }

    private void stepWithScrubOff() {
        fixture.log().directory().scrub().orElseThrow().step(0);
    }

    private void assertCopies(int from, int end) {
        for (int offset = from; offset < end; offset++) {
            assertThat(copy(offset)).as("offset %d", offset).isTrue();
        }
    }

    private void assertRefused(int offset) {
        assertThatThrownBy(() -> copy(offset)).isInstanceOf(DamagedLogException.class).hasMessageContaining("not those that were written");
        stepWithScrubOff();
        assertThat(fixture.log().integrity().isSound()).isFalse();
    }

    @Test
    void aCopyReadsOnlyItsSurroundings() {
        forge(150);
        assertCopies(155, BATCHES);
        assertCopies(0, 145);
        assertRefused(150);
    }

    @Test
    void aLaterCopyDoesNotRelyOnAnEarlierCheck() {
        assertCopies(BATCHES - 1, BATCHES);
        forge(BATCHES - 1);
        assertRefused(BATCHES - 1);
    }

    @Test
    void afterARestartOnlyTheEarlierBatchesWaitForTheScrub() {
        restart();
        append(10);
        assertCopies(BATCHES, BATCHES + 10);
        assertThat(copy(200)).isFalse();

        stepWithScrubOff();
        forge(150);
        assertCopies(155, BATCHES + 10);
        assertRefused(150);
    }

    @Test
    void aRecoveryPointDoesNotWaitAndReadsTheWholeSegment() {
        restart();
        forge(150);
        LogRead read = fixture.log().read(200, 1, BATCHES, true);
        assertThatThrownBy(read::verifyForCopy).isInstanceOf(DamagedLogException.class);
        read.release();
    }

    @Test
    void aTruncationLeavesNoOutdatedPrefixes() {
        assertCopies(100, 101);
        fixture.log().truncateTo(101);
        for (int count = 0; count < 100; count++) {
            fixture.append("other".repeat(1_000));
        }
        assertCopies(101, 201);
    }
}
