package org.milena.broker.controller.role;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.logging.Level;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.broker.controller.role.ControllerState.Follower;
import org.milena.broker.controller.role.ControllerState.Recovering;
import org.milena.broker.testing.Logged;

/** Every event in every controller state, and what is logged. */
class ControllerStateMachineTest {

    private static final List<String> EVENTS =
            List.of("follow", "activate", "resign", "readFailed", "writeFailed", "rollbackDetected", "rollbackRepaired");

    private static ControllerStateMachine after(String events) {
        ControllerStateMachine machine = new ControllerStateMachine(1);
        List.of(events.split(" +")).forEach(event -> fire(machine, event));
        return machine;
    }

    private static void fire(ControllerStateMachine machine, String event) {
        switch (event) {
            case "start" -> assertThat(machine.state()).isEqualTo(ControllerState.UNATTACHED);
            case "follow" -> machine.follow(2, 7);
            case "activate" -> machine.activate(8, null);
            case "resign" -> machine.resign("a later epoch has begun");
            case "readFailed" -> machine.readFailed(new IllegalStateException("The database is down"));
            case "writeFailed" -> machine.writeFailed(new IllegalStateException("The response to a commit is lost"));
            case "rollbackDetected" -> machine.rollbackDetected(isImageComplete -> new RollbackRecovery(null, null, null, isImageComplete));
            case "rollbackRepaired" -> machine.rollbackRepaired();
            default -> throw new IllegalArgumentException(event);
        }
    }

    /** The initial of the state; for Recovering, an asterisk after that of the suspended state. */
    private static String symbol(ControllerState state) {
        return state instanceof Recovering recovering ? symbol(recovering.suspended()) + "*" : state.toString().substring(0, 1);
    }

    private static Logged log() {
        return new Logged(ControllerStateMachine.class.getName());
    }

    /** The last column has the next state for each of {@link #EVENTS}, or a dash if the event is not allowed. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            start                     | U  | F A U  U  U  U* -
            follow                    | F  | F A U  U  U  F* -
            activate                  | A  | - A R  -  U  R* -
            activate resign           | R  | F A R  R  U  R* -
            rollbackDetected          | U* | - - U* U* U* -  U
            follow rollbackDetected   | F* | - - U* U* U* -  F
            activate rollbackDetected | R* | - - R* R* R* -  R
            """)
    void eachEventLeadsToItsStateAndIsLoggedOnce(String history, String from, String row) {
        String[] expected = row.split(" +");
        for (int i = 0; i < EVENTS.size(); i++) {
            String event = EVENTS.get(i);
            ControllerStateMachine machine = after(history);
            assertThat(symbol(machine.state())).isEqualTo(from);
            boolean isAllowed = !expected[i].equals("-");
            try (Logged log = log()) {
                if (isAllowed) {
                    fire(machine, event);
                } else {
                    assertThatIllegalStateException().as(event).isThrownBy(() -> fire(machine, event));
                }
                assertThat(symbol(machine.state())).as(event).isEqualTo(isAllowed ? expected[i] : from);
                assertThat(log.messages()).as(event).hasSize(isAllowed ? 1 : 0);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"activate, true", "activate resign, true", "activate resign readFailed, true", "activate writeFailed, false",
        "activate resign follow, false", "follow, false", "start, false"})
    void onlyABrokerWithACompleteImageWritesBackBeforeTheGracePeriodEnds(String history, boolean isImageComplete) {
        RollbackRecovery recovery = ((Recovering) after(history + " rollbackDetected").state()).recovery();
        for (int i = 0; i < 11; i++) {
            recovery.onHeartbeat(5_000);
            assertThat(recovery.claimsControl()).isEqualTo(isImageComplete);
        }
        recovery.onHeartbeat(5_000);
        assertThat(recovery.claimsControl()).isTrue();
    }

    @Test
    void aFailureDuringARecoveryDetachesTheFollowerButDoesNotRestartTheRecovery() {
        ControllerStateMachine machine = after("follow rollbackDetected");
        RollbackRecovery recovery = ((Recovering) machine.state()).recovery();
        assertThat(machine.state().epoch()).isEqualTo(7);

        fire(machine, "readFailed");

        assertThat(machine.state().epoch()).isEqualTo(ControllerState.NO_EPOCH);
        assertThat(((Recovering) machine.state()).recovery()).isSameAs(recovery);
    }

    @Test
    void aFollowerReturnsToItsControllerAfterARecovery() {
        assertThat(after("follow rollbackDetected rollbackRepaired").state()).isEqualTo(new Follower(2, 7));
    }

    @Test
    void theLogNamesBothStatesAndTheReason() {
        try (Logged log = log()) {
            after("follow activate resign");
            assertThat(log.messages()).containsExactly(
                    "Controller state of broker 1 changes from Unattached to Follower (controller 2, epoch 7): broker 2 is the controller",
                    "Controller state of broker 1 changes from Follower (controller 2, epoch 7) to Active (epoch 8): it has been elected and has "
                            + "loaded the metadata",
                    "Controller state of broker 1 changes from Active (epoch 8) to Resigned: a later epoch has begun");
        }
    }

    @Test
    void aDatabaseOutageIsOneWarningHoweverOftenTheFollowerRetries() {
        try (Logged log = log()) {
            ControllerStateMachine machine = after("follow readFailed follow readFailed follow");
            assertThat(log.levels()).containsExactly(Level.INFO, Level.WARNING);

            machine.heartbeatProcessed();
            fire(machine, "readFailed");
            assertThat(log.levels()).containsExactly(Level.INFO, Level.WARNING, Level.WARNING);
        }
    }

    @Test
    void aShutdownIsNoWarning() {
        try (Logged log = log()) {
            after("follow").readFailed(new RejectedExecutionException());
            after("activate").writeFailed(new RejectedExecutionException());
            assertThat(log.levels()).containsOnly(Level.INFO);
        }
    }
}
