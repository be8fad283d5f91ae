package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.cluster.ReferenceQueue.NEVER;

import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.milena.broker.cluster.ReferenceQueue.Delivery;
import org.milena.broker.cluster.ReferenceQueue.Job;
import org.milena.broker.cluster.ReferenceQueue.Moment;
import org.milena.broker.cluster.ReferenceQueue.Row;
import org.milena.broker.cluster.ReferenceQueue.Rules;

/** Tests that each check of the {@link ReferenceQueue} can fail, and that it allows the nearest correct history. */
class ReferenceQueueTest {

    private static final Rules RULES = new Rules(true, true, 100, 150, 1_000, 3, true, false);

    private ReferenceQueue queue = new ReferenceQueue(RULES, List.of(new Job(0, "a", "red", 0), new Job(1, "a", "red", 0),
            new Job(2, "b", "red", 5_000), new Job(3, "b", "red", 0), new Job(4, null, "blue", 0), new Job(5, null, "red", NEVER)));
    private long tick;
    private long ms;
    private Object term = 1;

    private Moment now() {
        return new Moment(++tick, ms);
    }

    private void deliver(long offset, int count) {
        queue.delivered(new Delivery(offset, count, "member", colour -> true, now(), now(), term, 7));
    }

    private void release(long offset, int count, long backoffMs, Object onlyIn) {
        queue.releasing(offset, now());
        queue.released(offset, count, backoffMs, onlyIn, now(), now());
    }

    private void list(long end, Row... rows) {
        queue.listed(0, end, offset -> true, List.of(rows), now(), now());
    }

    private static void assertViolates(int invariant, String message, ThrowingCallable observation) {
        assertThatThrownBy(observation).hasMessageStartingWith("Invariant " + invariant + " is broken").hasMessageContaining(message);
    }

    @Test
    void aRecordWaitsForItsTimeOrForTheOperator() {
        ms = 4_999;
        assertViolates(16, "is due at 5000", () -> deliver(2, 1));
        ms = 5_000;
        deliver(2, 1);
        assertViolates(16, "is due at", () -> deliver(5, 1));
        queue.expediting(5);
        deliver(5, 1);
    }

    @Test
    void theLargerBackoffAppliesAndOutlivesTheLeader() {
        deliver(0, 1);
        release(0, 1, 120, null);
        term = 2;
        ms = 119;
        assertViolates(16, "lasts until 120", () -> deliver(0, 2));
        ms = 120;
        assertViolates(14, "lacks a release", () -> deliver(0, 1));
        deliver(0, 2);
        release(0, 2, 120, null);
        assertViolates(16, "lasts until 270", () -> deliver(0, 3));
        queue.expediting(0);
        deliver(0, 3);
    }

    @Test
    void aReleaseThatDoesNotCountPausesOnlyAtItsLeader() {
        deliver(0, 1);
        release(0, 0, 50, term);
        assertViolates(16, "lasts until 50", () -> deliver(0, 1));
        term = 2;
        deliver(0, 1);
    }

    @Test
    void aLockAndItsBackoffLastUntilTheSessionEnds() {
        deliver(0, 1);
        ms = 999;
        assertViolates(14, "holds its lock", () -> deliver(0, 2));
        ms = 1_099;
        assertViolates(16, "after a lock timeout", () -> deliver(0, 2));
        queue.sessionOpened("member", now());
        deliver(0, 2);
    }

    @Test
    void waitingUsesNoDeliveryAndTheLimitHolds() {
        assertViolates(14, "delivery count 2 after 0", () -> deliver(0, 2));
        for (int count = 1; count <= 3; count++) {
            term = count;
            deliver(0, count);
        }
        assertViolates(17, "is unfinished", () -> deliver(1, 1));
        assertViolates(14, "delivery count 4", () -> deliver(0, 4));
    }

    @Test
    void aKeyHasOneRecordAtATimeAndNeverGoesBack() {
        assertViolates(17, "is unfinished", () -> deliver(3, 1));
        deliver(0, 1);
        queue.releasing(0, now());
        queue.prepared(0, now());
        assertViolates(17, "is unfinished", () -> deliver(1, 1));
        queue.rollingBack(0);
        queue.accepting(0);
        deliver(1, 1);
        assertViolates(17, "after a later record", () -> deliver(0, 1));
        assertViolates(17, "committed after a later record", () -> queue.prepared(0, now()));
    }

    @Test
    void onlyAReplacedLeaderDeliversAPreparedOrFinishedRecord() {
        queue.prepared(0, now());
        assertViolates(15, "is prepared", () -> deliver(0, 1));
        assertViolates(15, "twice", () -> queue.prepared(0, now()));
        queue.finished(4, now());
        assertViolates(14, "after it was accepted", () -> deliver(4, 1));
        term = null;
        deliver(0, 1);
        deliver(4, 1);
    }

    @Test
    void aRecordOfATransactionWaitsForItsCommittedMarker() {
        queue.shownAsCommitted(0, 8, 9);
        assertViolates(14, "before its marker", () -> queue.shownAsCommitted(0, 8, 8));
        assertViolates(14, "aborted", () -> queue.shownAsCommitted(6, 8, 9));
    }

    @Test
    void aMemberGetsOnlyWhatItsSelectorMatches() {
        assertViolates(18, "does not match", () -> queue.delivered(new Delivery(4, 1, "member", "red"::equals, now(), now(), term, 0)));
    }

    @Test
    void aListingHasExactlyTheUnfinishedRecords() {
        list(3, new Row(0, 0, 0), new Row(1, 0, 0), new Row(2, 0, 5_000));
        assertViolates(19, "not listed", () -> list(2, new Row(0, 0, 0)));
        assertViolates(19, "not a record", () -> list(0, new Row(9, 0, 0)));
        assertViolates(19, "twice", () -> list(0, new Row(0, 0, 0), new Row(0, 0, 0)));
        assertViolates(19, "had 0 deliveries", () -> list(0, new Row(0, 1, 0)));
        assertViolates(19, "is due at 5000", () -> list(0, new Row(2, 0, 0)));
        queue.accepting(0);
        queue.finished(0, now());
        assertViolates(19, "after it was finished", () -> list(0, new Row(0, 0, 0)));
    }

    @Test
    void onlyRecordsWithAReasonMayWait() {
        assertThat(queue.mayWait(0, colour -> true)).containsOnly(2L, 3L, 5L);
        assertThat(queue.mayWait(5_000, "red"::equals)).containsOnly(4L, 5L);
        queue.expediting(2);
        queue.expedited(2, true, now());
        assertThat(queue.mayWait(0, colour -> true)).containsOnly(5L);
        assertThat(queue.isUnfinished(0)).isTrue();
        queue.accepting(0);
        assertThat(queue.isUnfinished(0)).isFalse();
    }

    @Test
    void inTheEndEachRecordIsAcceptedOrHasItsDeadLetter() {
        queue = new ReferenceQueue(RULES, List.of(new Job(0, "a", null, 0), new Job(1, "a", null, 0)));
        assertViolates(14, "skipped", () -> queue.drained(Map.of()));
        queue.rejecting(0);
        deliver(1, 1);
        queue.accepting(1);
        assertViolates(14, "is lost", () -> queue.drained(Map.of()));
        assertViolates(17, "before its dead letter", () -> queue.drained(Map.of(0L, 7L)));
        assertViolates(14, "too early", () -> queue.drained(Map.of(0L, 6L, 1L, 7L)));
        queue.drained(Map.of(0L, 6L));
    }

    @Test
    void aFollowerNeedsItsMemberToHoldTheEarlierRecordsAndToAcceptThemFirst() {
        assertViolates(17, "does not hold", () -> queue.delivered(new Delivery(1, 1, "member", colour -> true, now(), now(), term, 0), true));
        queue.delivered(new Delivery(0, 1, "member", colour -> true, now(), now(), term, 0));
        assertViolates(17, "does not hold", () -> queue.delivered(new Delivery(1, 1, "other", colour -> true, now(), now(), term, 0), true));
        queue.delivered(new Delivery(1, 1, "member", colour -> true, now(), now(), term, 0), true);
        assertViolates(17, "is accepted before", () -> queue.accepted(1, now()));
    }

    @Test
    void aRecordThatTheLeaderCouldReadOutranksALowerPriority() {
        queue = new ReferenceQueue(RULES, List.of(new Job(0, null, null, 0, 4), new Job(1, null, null, 0, 5)));
        Delivery first = new Delivery(0, 1, "member", colour -> true, now(), now(), term, 0);
        queue.ranked(first, 1, job -> false);
        assertViolates(22, "before", () -> queue.ranked(first, 2, job -> false));
    }
}
