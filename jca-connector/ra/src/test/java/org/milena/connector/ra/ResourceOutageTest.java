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
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.transaction.xa.XAException;
import org.junit.jupiter.api.Test;
import org.milena.client.ConsumedRecord;

/** Which failures pause a bean, and for how long, on a clock that the test moves. */
class ResourceOutageTest {

    private static final Outcome DOWN = new Outcome(FAILED, state("08001"));
    private static final Outcome BROKEN = new Outcome(FAILED, state("08006"));

    private long now;
    private ResourceOutage outage = outage("");

    /** Has the methods by which PostgreSQL's driver reports the server's routine. */
    public static final class ServerError extends SQLException {

        private static final long serialVersionUID = 1L;

        private final String routine;

        ServerError(String state, String routine) {
            super(routine, state);
            this.routine = routine;
        }

        public ServerError getServerErrorMessage() {
            return this;
        }

        public String getRoutine() {
            return routine;
        }
    }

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
                new TransactionTimeoutException(1, state("08003")), new ServerError("55000", "currval_oid"), state("53400"),
                new SQLTransientConnectionException("SIGNAL", "45000", 1644), new SQLException("No default value", "HY000", 1364))) {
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

    /** The minutes until a failure of the same record counts, or -1 if none does within a day. */
    private long minutesUntilCounted(Throwable failure) {
        outage = outage("");
        now = 0;
        while (now < TimeUnit.DAYS.toNanos(1)) {
            if (deliver(0, new Outcome(FAILED, failure)) == FAILED) {
                return Duration.ofNanos(now).toMinutes();
            }
            now += TimeUnit.MINUTES.toNanos(1);
        }
        return -1;
    }

    @Test
    void aRefusalNeverCounts() {
        for (Throwable failure : List.of(state("08001"), state("28P01"), state("53100"), state("53300"), state("57P03"),
                rmFail(new ServerError("55000", "MarkAsPreparing")), new ServerError("53200", "MarkAsPreparing"),
                new SQLException("Read-only", "HY000", 1290), new SQLException("Table is full", "HY000", 1114),
                new SQLException("Socket fail to connect to db:3306. Connection refused", "08000"),
                new SQLException("max_user_connections", "42000", 1226), new SQLException("Connection could not be allocated because: no database"),
                new ResourceException("IJ000453", new ResourceException("IJ031084: Unable to create connection", state("3D000"))))) {
            assertThat(minutesUntilCounted(failure)).as(failure.toString()).isEqualTo(-1);
        }
    }

    @Test
    void aFailureThatTheRecordMayCauseCountsAfterAnHour() {
        Throwable raised = new ServerError("53100", "exec_stmt_raise");
        for (Throwable failure : List.of(state("08006"), state("57P01"), state("25006"), new ServerError("53200", "AllocSetAlloc"), raised,
                new SQLException("Batch entry 0 was aborted", "53100", raised), new SQLException("Packet too large", "08S01", 1153),
                new ServerError("53100", "BufFileDumpBuffer"), new SQLException("The table '/tmp/#sql-temptable-1a-5-0' is full", "HY000", 1114),
                new SQLException("The MariaDB server is running with the --secure-file-priv option", "HY000", 1290),
                new ResourceException("IJ000453", new ResourceException("IJ000655")))) {
            assertThat(minutesUntilCounted(failure)).as(failure.toString()).isEqualTo(60);
        }
    }

    @Test
    void aRefusalDoesNotCountEvenIfOtherRecordsSucceed() {
        outage = outage("60000");
        deliver(0, DOWN);
        for (int minute = 1; minute < 10; minute++) {
            now += TimeUnit.MINUTES.toNanos(1);
            assertThat(List.of(deliver(minute, Outcome.DONE), deliver(0, DOWN))).containsExactly(DONE, PREVENTED);
        }
    }

    @Test
    void aRecordThatIsRefusedIsNamedOnceAnHour() {
        List<String> errors = new ArrayList<>();
        Logger logger = Logger.getLogger(ResourceOutage.class.getName());
        logger.setFilter(entry -> entry.getLevel() == Level.SEVERE && !errors.add(entry.getMessage()));
        try {
            while (now < TimeUnit.MINUTES.toNanos(150)) {
                deliver(7, DOWN);
            }
        } finally {
            logger.setFilter(null);
        }
        assertThat(errors).hasSize(2).allMatch(error -> error.contains(record(7).toString()) && error.contains("resourceOutageTimeoutMs=0"));
    }

    @Test
    void theTimeOfRefusalsIsNotChargedToTheRecord() {
        deliver(0, BROKEN);
        while (now < TimeUnit.HOURS.toNanos(2)) {
            deliver(0, DOWN);
        }
        assertThat(deliver(0, BROKEN)).isEqualTo(PAUSED);
    }

    @Test
    void aRecordThatCrashesTheDatabaseCountsInTheEnd() {
        while (now < TimeUnit.DAYS.toNanos(1) && deliver(0, BROKEN) == PAUSED) {
            deliver(0, DOWN);
        }
        assertThat(Duration.ofNanos(now).toMinutes()).isBetween(118L, 121L);
    }

    @Test
    void anAmbiguousOutageCostsAtMostOneRecordForEachTimeout() {
        long[] offsets = {0, 1_000, 2_000};
        int counted = 0;
        for (int probe = 0; now < TimeUnit.HOURS.toNanos(10); probe++) {
            int partition = probe % offsets.length;
            if (deliver(offsets[partition], BROKEN) == FAILED) {
                offsets[partition]++;
                counted++;
            }
        }
        assertThat(counted).isBetween(6, 10);
    }

    @Test
    void aRecordThatBreaksItsConnectionWaitsAloneAndCountsInTheEnd() {
        outage = outage("60000");
        assertThat(List.of(deliver(0, BROKEN), deliver(1, Outcome.DONE), deliver(0, BROKEN))).containsExactly(PAUSED, DONE, PREVENTED);
        assertThat(outage.isPaused()).isFalse();
        now += TimeUnit.MINUTES.toNanos(1);
        assertThat(List.of(deliver(0, BROKEN), deliver(0, BROKEN), deliver(2, BROKEN))).containsExactly(FAILED, FAILED, PAUSED);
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
        deliver(0, BROKEN);
        now += TimeUnit.DAYS.toNanos(1);
        assertThat(deliver(0, BROKEN)).isEqualTo(PAUSED);
    }

    @Test
    void aTimeoutOfZeroCountsEveryFailure() {
        outage = outage("0");
        assertThat(deliver(0, DOWN)).isEqualTo(FAILED);
    }
}
