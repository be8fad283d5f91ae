package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.UnknownProducerIdException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests idempotent producers whose topic is deleted and re-created, which they are not notified of. */
class RecreatedLogTest {

    @TempDir
    private Path first;
    @TempDir
    private Path second;
    private LogFixture fixture;
    private PartitionLog log;
    private Uuid topicId = LogFixture.TOPIC_ID;

    @BeforeEach
    void open() {
        fixture = new LogFixture(new NioDisk(), first, second);
        fixture.open();
        log = fixture.log();
        for (int sequence = 0; sequence < 20; sequence += 2) {
            append(1, sequence, "old", "old");
        }
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private LogAppendInfo append(long producer, int sequence, String... values) {
        return log.append(fixture.idempotent(producer, 0, sequence, values), AppendOrigin.CLIENT, 0);
    }

    private void recreate() {
        fixture.manager.delete(LogFixture.TP, topicId);
        topicId = Uuid.randomUuid();
        log = fixture.manager.getOrCreate(LogFixture.TP, topicId, fixture.config, true);
    }

    private void assertOutOfOrder(long producer, int sequence) {
        assertThatThrownBy(() -> append(producer, sequence, "overtook")).isInstanceOf(OutOfOrderSequenceException.class)
                .hasMessage("Producer " + producer + " starts with sequence number " + sequence + " in the empty partition orders-0; 0 is expected");
    }

    @Test
    void aProducerContinuesWithItsSequenceNumbers() {
        recreate();
        append(1, 20, "a");
        append(1, 21, "b");
        assertThat(append(1, 21, "b").duplicate()).isTrue();
        assertThat(LogFixture.contents(log)).containsExactly("0=a", "1=b");
    }

    /** The response to that batch was lost when the topic was deleted. */
    @Test
    void aProducerMayRetryItsLastBatchInTheNewLog() {
        recreate();
        append(1, 18, "again", "again");
        append(1, 20, "a");
        assertThat(LogFixture.contents(log)).containsExactly("0=again", "1=again", "2=a");
    }

    @Test
    void anOutOfOrderBatchIsRejectedAsInAnyNewLog() {
        recreate();
        assertOutOfOrder(1, 21);
        assertOutOfOrder(2, 1);
        append(1, 20, "a");
        append(1, 21, "b");
        assertThat(LogFixture.contents(log)).containsExactly("0=a", "1=b");
    }

    @Test
    void aNewProducerEpochMustStartAtSequenceZero() {
        recreate();
        assertThatThrownBy(() -> log.append(fixture.idempotent(1, 1, 20, "x"), AppendOrigin.CLIENT, 0))
                .isInstanceOf(OutOfOrderSequenceException.class);
        log.append(fixture.idempotent(1, 1, 0, "x"), AppendOrigin.CLIENT, 0);
    }

    @Test
    void sequenceNumbersSurviveRepeatedRecreation() {
        recreate();
        append(2, 0, "another's");
        recreate();
        recreate();
        append(1, 20, "a");
        recreate();
        append(2, 1, "b");
        assertThat(LogFixture.contents(log)).containsExactly("0=b");
    }

    /**
     * The partition predates this start of the broker, so a power failure or an operator may have removed its records along with the producer state.
     * The error is UNKNOWN_PRODUCER_ID, because OUT_OF_ORDER_SEQUENCE_NUMBER would be fatal for a librdkafka producer.
     */
    @Test
    void anEmptyLogThatMayHaveLostRecordsReportsAnUnknownProducer() {
        fixture.manager.delete(LogFixture.TP, topicId);
        fixture.close();
        fixture.open();
        log = fixture.log();
        assertThatThrownBy(() -> log.append(fixture.idempotent(1, 0, 20, "x"), AppendOrigin.CLIENT, 3)).isInstanceOf(UnknownProducerIdException.class)
                .hasMessage("Producer 1 starts with sequence number 20 in the empty partition orders-0; 0 is expected");
        log.append(fixture.idempotent(1, 1, 0, "x"), AppendOrigin.CLIENT, 3);
    }

    /** Unlike a new log, a log that DeleteRecords or retention has emptied does not start at offset 0. */
    @Test
    void anEmptiedLogAcceptsAnySequenceNumber() {
        log.advanceLogStart(20);
        fixture.now.addAndGet(86_400_001);
        log.expireProducers(fixture.now.get());
        assertThat(log.activeProducers()).isEmpty();
        append(1, 20, "a");

        fixture.config = LogFixture.config(1 << 20, Long.MAX_VALUE, -1, 1000);
        log.updateConfig(fixture.config);
        fixture.now.addAndGet(86_400_001);
        log.enforceRetention(fixture.now.get(), log.logEndOffset());
        log.expireProducers(fixture.now.get());
        assertThat(log.logStartOffset()).isEqualTo(21);
        fixture.close();
        fixture.open();
        log = fixture.log();
        append(1, 21, "b");
        assertThat(LogFixture.contents(log)).containsExactly("21=b");
    }

    @Test
    void theSequencesOfTheOldestDeletedLogsAreEvicted() {
        DeletedLogSequences sequences = new DeletedLogSequences();
        ProducerEntry[] entries = new ProducerEntry[DeletedLogSequences.MAX_PRODUCERS / 2];
        for (int i = 0; i < entries.length; i++) {
            entries[i] = new ProducerEntry(i);
            entries[i].enterEpoch((short) 0);
            entries[i].addBatch(4, 4, 0, 0);
        }
        TopicPartition[] partitions = {new TopicPartition("a", 0), new TopicPartition("b", 0), new TopicPartition("c", 0)};
        for (TopicPartition partition : partitions) {
            sequences.remember(partition, List.of(entries));
        }
        assertThat(partitions).extracting(p -> sequences.hadWrittenAllBefore(5, p, 7, (short) 0)).containsExactly(false, true, true);
        sequences.remember(partitions[1], List.of());
        sequences.remember(partitions[0], List.of(entries));
        assertThat(partitions).extracting(p -> sequences.hadWrittenAllBefore(5, p, 7, (short) 0)).containsExactly(true, true, false);
    }
}
