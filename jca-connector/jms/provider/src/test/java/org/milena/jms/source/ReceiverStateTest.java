package org.milena.jms.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.jms.source.ReceiverState.POLLING;

import org.junit.jupiter.api.Test;

/** The transitions that depend on the order in which a receiver's polling thread and its users act. */
class ReceiverStateTest {

    @Test
    void aReceiverThatIsStoppedWhileParkedUnparksAndStaysStopped() {
        ReceiverState stopped = POLLING.park().stop();
        assertThat(stopped).matches(ReceiverState::isParked).matches(ReceiverState::isStopped);
        assertThat(stopped.unpark()).isEqualTo(ReceiverState.STOPPING);
    }

    @Test
    void theFirstReasonToEndDecidesWhetherUsersOpenAnotherReceiver() {
        assertThat(POLLING.dispense().stop().end().stop()).matches(ReceiverState::hasEnded).matches(ReceiverState::isDispensed);
        assertThat(POLLING.stop().dispense().end().stop()).isEqualTo(ReceiverState.ENDED);
    }
}
