package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.log.PowerCutBroker.STATE;
import static org.milena.broker.log.PowerCutBroker.T;
import static org.milena.broker.log.PowerCutBroker.U;

import java.util.List;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Ordinary producers and a power cut of which partition t lost nothing, and the transaction coordinator what it wrote last. */
class TornTransactionTest {

    private final PowerCutBroker broker = new PowerCutBroker();

    private void loseAllButT() {
        broker.flush(T);
        broker.powerCut(PrepareCrashTest.NOTHING);
        broker.start();
    }

    /** The client has seen nothing of it, and comes back sooner or later. */
    @ParameterizedTest
    @CsvSource({"false, 0", "false, 2000", "true, 0", "true, 2000"})
    void aCommitTakesAllThatIsThereOrIsRefused(boolean begunBefore, long laterMs) {
        long producer = broker.init("id");
        assertThat(!begunBefore || broker.send(U, "id", producer, 0, "before")).isTrue();
        broker.flush();
        assertThat(broker.send(T, "id", producer, 0, "t")).isTrue();
        loseAllButT();
        broker.advance(laterMs);
        boolean committed = broker.send(U, "id", producer, begunBefore ? 1 : 0, "u") && broker.commit("id", producer, (short) 0, 2).errorCode() == 0;
        broker.advance(3_000);
        assertThat(broker.committed(T)).as("committed: %s", committed).isEqualTo(committed ? List.of("t") : List.of());
        assertThat(broker.committed(U)).isEqualTo(!committed ? List.of() : begunBefore ? List.of("before", "u") : List.of("u"));
        assertThat(broker.isStable(T) && broker.isStable(U)).as("no reader is held up").isTrue();
    }

    /** What was committed last is known no more once the next transaction has begun. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theNextTransactionDoesNotHideHowTheLastOneEnded(boolean endedBefore) {
        long producer = broker.init("id");
        assertThat(broker.send(U, "id", producer, 0, "u")).isTrue();
        broker.flush();
        assertThat(broker.send(T, "id", producer, 0, "t")).isTrue();
        broker.flush(T);
        if (endedBefore) {
            assertThat(broker.commit("id", producer, (short) 0, 2).errorCode()).isZero();
            broker.flush(U);
            broker.flush(STATE); // t's marker is lost
        }
        broker.powerCut(PrepareCrashTest.NOTHING);
        broker.start();
        boolean committed = endedBefore || broker.commit("id", producer, (short) 0, 2).errorCode() == 0;
        broker.send(U, "id", producer, (short) 1, 0, "next");
        broker.advance(3_000);
        assertThat(broker.committed(T)).isEqualTo(committed ? List.of("t") : List.of());
        assertThat(broker.committed(U)).isEqualTo(committed ? List.of("u") : List.of());
    }

    @Test
    void theNextProducerIsNotTakenForAnOldOne() {
        long first = broker.init("id");
        broker.flush();
        short epoch = 0;
        for (int i = 0; i < 20; i++) {
            assertThat(broker.send(T, "id", first, epoch, 0, "old")).isTrue();
            epoch = broker.commit("id", first, epoch, 2).producerEpoch();
        }
        loseAllButT();
        assertTheNextProducerWrites();
    }

    /** Before transaction version 2 its first records look like those that the last one sent. */
    @Test
    void norAreItsRecordsTakenForDuplicates() {
        broker.init("id");
        broker.flush();
        InitProducerIdResponseData last = broker.initialise("id");
        assertThat(broker.send(T, "id", last.producerId(), last.producerEpoch(), 0, "old")).isTrue();
        assertThat(broker.commit("id", last.producerId(), last.producerEpoch(), 0).errorCode()).isZero();
        loseAllButT();
        assertTheNextProducerWrites();
    }

    private void assertTheNextProducerWrites() {
        InitProducerIdResponseData next = broker.initialise("id");
        assertThat(next.errorCode()).isZero();
        assertThat(broker.send(T, "id", next.producerId(), next.producerEpoch(), 0, "new")).as("%s", next).isTrue();
        assertThat(broker.commit("id", next.producerId(), next.producerEpoch(), 2).errorCode()).isZero();
        assertThat(broker.committed(T)).endsWith("old", "new");
    }
}
