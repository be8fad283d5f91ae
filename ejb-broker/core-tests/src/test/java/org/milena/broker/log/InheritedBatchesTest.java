package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which of a producer's batches the log still detects as duplicates after leader changes. Each batch has one record. */
class InheritedBatchesTest {

    private final LogFixture fixture = new LogFixture(new SimulatedDisk(), Path.of("/logs"));

    @BeforeEach
    void open() {
        fixture.open();
    }

    private LogAppendInfo append(int producerEpoch, int sequence, int leaderEpoch) {
        return fixture.log().append(fixture.idempotent(1, producerEpoch, sequence, "order"), AppendOrigin.CLIENT, leaderEpoch);
    }

    /** Appends ten batches in each leader epoch. */
    private void appendInLeaderEpochs(int epochs) {
        for (int sequence = 0; sequence < 10 * epochs; sequence++) {
            append(0, sequence, sequence / 10);
        }
    }

    @Test
    void theLastFiveBatchesOfThreeEarlierLeaderEpochsAreDuplicates() {
        appendInLeaderEpochs(5);
        for (int sequence = 0; sequence < 50; sequence++) {
            int retried = sequence;
            if (sequence >= 10 && sequence % 10 >= 5) {
                assertThat(append(0, retried, 4)).matches(LogAppendInfo::duplicate).extracting(LogAppendInfo::firstOffset).isEqualTo((long) retried);
            } else {
                assertThatThrownBy(() -> append(0, retried, 4)).as("batch %d", retried).isInstanceOf(OutOfOrderSequenceException.class);
            }
        }
        assertThat(fixture.log().logEndOffset()).isEqualTo(50);
    }

    @Test
    void batchesOfANewProducerEpochAreNotDuplicates() {
        appendInLeaderEpochs(2);
        for (int sequence = 0; sequence < 10; sequence++) {
            assertThat(append(1, sequence, 1).duplicate()).isFalse();
        }
    }

    @Test
    void wrappedSequenceNumbersAreNotDuplicates() {
        ProducerEntry entry = new ProducerEntry(1);
        entry.enterEpoch((short) 0);
        entry.addBatch(7, 7, 0, 0);
        entry.enterLeaderEpoch(1);
        for (int left = ProducerEntry.BATCHES - 1; left >= 0; left--) {
            entry.addBatch(Integer.MAX_VALUE - left, Integer.MAX_VALUE - left, 0, 0);
        }
        assertThat(entry.duplicate((short) 0, 7, 7)).isNotNull();
        entry.addBatch(6, Integer.MAX_VALUE + 7L, 6, 0);
        assertThat(entry.duplicate((short) 0, 7, 7)).isNull();
    }

    @Test
    void aTruncatedBatchIsNotADuplicate() {
        appendInLeaderEpochs(2);
        fixture.log().truncateTo(7);
        assertThat(append(0, 7, 2)).matches(appended -> !appended.duplicate());
        assertThat(fixture.log().logEndOffset()).isEqualTo(8);
    }
}
