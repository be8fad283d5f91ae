package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.connector.ra.Outcome.Kind.DONE;
import static org.milena.connector.ra.Outcome.Kind.FAILED;
import static org.milena.connector.ra.Outcome.Kind.PAUSED;
import static org.milena.connector.ra.Outcome.Kind.PREVENTED;

import jakarta.ejb.ConcurrentAccessTimeoutException;
import jakarta.ejb.EJBException;
import jakarta.ejb.IllegalLoopbackException;
import jakarta.resource.ResourceException;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.XAException;
import org.junit.jupiter.api.Test;
import org.milena.client.ConsumedRecord;

/** Which failures pause a bean, and for how long, on a clock that the test moves. */
class ResourceOutageTest {

    private static final Outcome DOWN = new Outcome(FAILED, state("08001"));

    private long now;
    private ResourceOutage outage = outage("");

    private ResourceOutage outage(String timeoutMs) {
        RecordActivationSpec spec = new RecordActivationSpec();
        spec.setGroupId("group");
        spec.setTopics("topic");
        spec.setResourceOutageTimeoutMs(timeoutMs);
        return new ResourceOutage(spec.config(), FailureRules.of(spec, getClass().getClassLoader()), () -> now);
    }

    private static SQLException state(String state) {
        return new SQLException("failed", state);
    }

    private static Throwable rmFail(Throwable cause) {
        return new XAException(XAException.XAER_RMFAIL).initCause(cause);
    }

    private static ConsumedRecord record(long offset) {
        return new ConsumedRecord("topic", 0, offset, offset + 1, 0, null, null, List.of(), null);
    }

    /** Delivers as soon as that is admitted. */
    private Outcome.Kind deliver(long offset, Outcome outcome) {
        now += outage.nanosToWait();
        return outage.deliver(record(offset), () -> outcome).kind();
    }

    @Test
    void unavailableResourcesAreRecognizedAnywhereInAFailure() {
        Exception suppressing = new Exception();
        suppressing.addSuppressed(rmFail(null));
        SQLException batch = new SQLException();
        batch.setNextException(state("57P01"));
        assertThat(List.of(new RuntimeException(state("08006")), state("57P03"), suppressing, batch, rmFail(state("08003")),
                new SQLTransientConnectionException(), new ResourceException("IJ000655: No managed connections available"),
                new ResourceException("Error in allocating a connection. Cause: jakarta.transaction.SystemException"),
                new SQLException("Cause: In-use connections equal max-pool-size"), new TransactionTimeoutException(1, state("08001"))))
                .allMatch(failure -> ResourceFailures.among(failure) != null);
    }

    @Test
    void failuresThatARecordMayCauseAreNoOutage() {
        Exception circular = new Exception();
        circular.initCause(new Exception(circular));
        for (Throwable failure : List.of(state("23505"), state("57014"), state(null), rmFail(state("P0001")), circular,
                new IllegalArgumentException("IJ000655"), new SQLException("Key IJ000655 exists", "23505"),
                new TransactionTimeoutException(1, state("08003")))) {
            assertThat(ResourceFailures.among(failure)).as(failure.toString()).isNull();
        }
    }

    @Test
    void probesBackOffOneAtATimeUntilOneSucceeds() {
        List<Long> seconds = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            assertThat(deliver(0, DOWN)).isEqualTo(PAUSED);
            seconds.add(TimeUnit.NANOSECONDS.toSeconds(outage.nanosToWait()));
        }
        assertThat(seconds).containsExactly(1L, 2L, 4L, 8L, 10L, 10L);
        now += outage.nanosToWait();
        outage.deliver(record(0), () -> {
            assertThat(outage.deliver(record(1), () -> Outcome.DONE).kind()).isEqualTo(PAUSED);
            return Outcome.DONE;
        });
        assertThat(outage.isPaused()).isFalse();
    }

    @Test
    void aDeliveryFromBeforeThePauseDoesNotEndIt() {
        outage.deliver(record(0), () -> {
            deliver(1, DOWN);
            return Outcome.DONE;
        });
        assertThat(outage.isPaused()).isTrue();
    }

    @Test
    void failuresCountAfterAnHourUntilTheResourceHasReturned() {
        long offset = 0;
        while (offset < 1_000 && deliver(offset, DOWN) == PAUSED) {
            offset++;
        }
        assertThat(Duration.ofNanos(now).toMinutes()).isEqualTo(60);
        assertThat(List.of(deliver(2_000, DOWN), deliver(2_001, Outcome.DONE), deliver(2_002, DOWN))).containsExactly(FAILED, DONE, PAUSED);
    }

    @Test
    void aRecordThatBreaksItsConnectionWaitsAloneAndCountsInTheEnd() {
        outage = outage("60000");
        assertThat(List.of(deliver(0, DOWN), deliver(1, Outcome.DONE), deliver(0, DOWN))).containsExactly(PAUSED, DONE, PREVENTED);
        assertThat(outage.isPaused()).isFalse();
        now += TimeUnit.MINUTES.toNanos(1);
        assertThat(deliver(0, DOWN)).isEqualTo(FAILED);
    }

    @Test
    void theLockOfASingletonPostponesOneRecordAndCountsInTheEnd() {
        outage = outage("60000");
        Outcome locked = new Outcome(FAILED, new EJBException(new ConcurrentAccessTimeoutException()));
        assertThat(List.of(deliver(0, locked), deliver(0, locked), deliver(1, new Outcome(FAILED, new IllegalLoopbackException()))))
                .containsExactly(PREVENTED, PREVENTED, FAILED);
        assertThat(outage.isPaused()).isFalse();
        now += TimeUnit.MINUTES.toNanos(1);
        assertThat(List.of(deliver(0, locked), deliver(2, locked))).containsExactly(FAILED, PREVENTED);
    }

    @Test
    void anIdleDayIsNotPartOfAnOutage() {
        deliver(0, DOWN);
        now += TimeUnit.DAYS.toNanos(1);
        assertThat(deliver(0, DOWN)).isEqualTo(PAUSED);
    }

    @Test
    void aTimeoutOfZeroCountsEveryFailure() {
        outage = outage("0");
        assertThat(deliver(0, DOWN)).isEqualTo(FAILED);
    }
}
