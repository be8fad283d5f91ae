package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.transaction.Status;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** Tells a callback after a rollback from a method whose transaction has timed out. The helpers are named like the frames of WildFly and Weld. */
class CompletionTest {

    private static final BooleanSupplier ROLLED_BACK = () -> Completion.isInCallback(Status.STATUS_ROLLEDBACK);

    private static boolean afterCompletion(BooleanSupplier callback) {
        return callback.getAsBoolean();
    }

    private static boolean invokeInOurTx(BooleanSupplier method) {
        return method.getAsBoolean();
    }

    private static boolean notifyTransactionObservers(BooleanSupplier observer) {
        return observer.getAsBoolean();
    }

    private static boolean failed(@Observes(during = TransactionPhase.AFTER_FAILURE) BooleanSupplier event) {
        return event.getAsBoolean();
    }

    private static boolean succeeded(@Observes(during = TransactionPhase.AFTER_SUCCESS) BooleanSupplier event) {
        return event.getAsBoolean();
    }

    @Test
    void ofTheObserversThatAreNotifiedEarlyOnlyThoseOfARollbackMaySend() {
        assertThat(notifyTransactionObservers(() -> failed(ROLLED_BACK))).isTrue();
        assertThat(notifyTransactionObservers(() -> succeeded(ROLLED_BACK))).isFalse();
        assertThat(notifyTransactionObservers(() -> invokeInOurTx(() -> failed(ROLLED_BACK)))).isFalse();
        assertThat(failed(ROLLED_BACK)).as("a direct call").isFalse();
    }

    @Test
    void onlyACallbackMaySendAfterARollback() {
        assertThat(invokeInOurTx(() -> afterCompletion(ROLLED_BACK))).isTrue();
        assertThat(invokeInOurTx(ROLLED_BACK)).isFalse();
    }

    @Test
    void aTransactionThatACallbackHasBegunMayTimeOutToo() {
        assertThat(afterCompletion(() -> invokeInOurTx(ROLLED_BACK))).isFalse();
        assertThat(afterCompletion(() -> Completion.isInCallback(Status.STATUS_MARKED_ROLLBACK))).isFalse();
    }
}
