package org.milena.broker.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.apache.kafka.common.errors.InvalidRecordStateException;
import org.apache.kafka.common.message.ShareFetchResponseData.AcquiredRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.config.QueueOptions;
import org.milena.broker.config.ShareGroupConfig;
import org.milena.broker.group.share.state.PendingRange;
import org.milena.broker.group.share.state.ShareState;
import org.milena.broker.group.share.state.StateRange;
import org.milena.broker.group.share.state.StateUpdate;

/** Waiting records at their limits, across a change of the leader, and when the log deletes them; without a log or a coordinator. */
class WaitingLimitsTest {

    private static final int BATCH = 100;
    private static final int LOCKS = 100;
    private static final long LATER = 1_000_000;

    private final List<StateRange> stored = new ArrayList<>();
    private long storedStart;
    private long now;
    private long logEnd;
    private long recordsRead;
    private LongUnaryOperator dueTimes = offset -> 0;
    private LongUnaryOperator keys = offset -> offset;
    private InFlightRecords records;

    private void load(boolean delayed, boolean ordered, int maxWaiting, PendingRange... pending) {
        List<StateRange> ranges = StateRange.union(stored).stream().filter(range -> range.firstOffset() >= storedStart).toList();
        records = new InFlightRecords(new ShareState(1, 0, storedStart, ranges, List.of(pending)),
                new ShareGroupConfig(null, false, true, 1_000, 5, LOCKS, "dead",
                        new QueueOptions(delayed, ordered, false, false, 0, 0, maxWaiting, false, null)),
                () -> now);
        recordsRead = 0;
    }

    private void write() {
        StateUpdate update = records.takeUpdate(true);
        stored.addAll(update.changes());
        storedStart = update.startOffset();
        records.written(update);
    }

    /** One read of one batch; null if there is nothing to read. */
    private Acquisition read() {
        RecordDispatcher dispatcher = records.dispatcher();
        long next = dispatcher.nextOffset(new Fetcher("a", null, null), now);
        if (next >= logEnd) {
            return null;
        }
        Acquisition acquisition = new Acquisition(new Fetcher("a", null, null), BATCH, true);
        long first = next / BATCH * BATCH;
        long last = Math.min(logEnd, first + BATCH) - 1;
        long unread = dispatcher.firstToInspect(acquisition, first, now);
        if (unread <= last) {
            InspectedRecords inspected = new InspectedRecords(unread, last);
            LongStream.rangeClosed(unread, last)
                    .forEach(offset -> inspected.add(offset, true, keys.applyAsLong(offset), dueTimes.applyAsLong(offset), false));
            recordsRead += inspected.size();
            dispatcher.admit(acquisition, inspected, now);
        }
        dispatcher.acquire(acquisition, first, last, null, now);
        return acquisition;
    }

    /** Accepts everything that can be delivered, and returns its offsets. */
    private List<Long> drain() {
        List<Long> offsets = new ArrayList<>();
        records.expire(now);
        write();
        for (Acquisition acquisition = read(); acquisition != null; acquisition = read()) {
            acquisition.ranges().forEach(range -> LongStream.rangeClosed(range.firstOffset(), range.lastOffset()).forEach(offsets::add));
            records.acknowledge("a", acquisition.ranges().stream()
                    .map(range -> new Acknowledgement(range.firstOffset(), range.lastOffset(), Acknowledgement.Type.ACCEPT)).toList(), now);
            write();
        }
        return offsets;
    }

    @Test
    void aNewLeaderKnowsTheDueTimesWithoutReadingTheLog() {
        logEnd = 100_000;
        dueTimes = offset -> offset % 2 == 0 ? 2 * LATER - offset : 0;
        load(true, false, 60_000);
        assertThat(drain()).hasSize(50_000).allMatch(offset -> offset % 2 == 1);

        load(true, false, 60_000);
        now = 2 * LATER - 99_996;
        assertThat(drain()).containsExactly(99_996L, 99_998L);
        now = 2 * LATER;
        assertThat(drain()).hasSize(49_998);
        assertThat(List.of(records.startOffset(), recordsRead, records.unfinished().heapBytes())).containsExactly(logEnd, 0L, 0L);
    }

    @Test
    void beyondTheirLimitWaitingRecordsTakeLocksAndThenStopNewOnes() {
        logEnd = 2_000;
        dueTimes = offset -> offset % 2 == 0 ? LATER : 0;
        load(true, false, 500);
        assertThat(drain()).hasSize(500 + LOCKS - 1);
        assertThat(records.waitingStatistics()).extracting(WaitingStatistics::forTime, WaitingStatistics::limitReached).containsExactly(600, true);
        now = LATER;
        assertThat(drain()).hasSize(2_000 - 599);
        assertThat(records.waitingStatistics().limitReached()).isFalse();
    }

    @Test
    void oneKeyWithMoreRecordsThanTheLimitIsDeliveredInOrder() {
        logEnd = 1_000;
        keys = offset -> 7;
        load(false, true, 0);
        assertThat(drain()).isEqualTo(LongStream.range(0, logEnd).boxed().toList());
    }

    @Test
    void aKeyIsFreeOnlyWhenItsPredecessorIsDurablyFinished() {
        logEnd = 2;
        keys = offset -> 7;
        load(false, true, 10);
        read();
        records.acknowledge("a", List.of(new Acknowledgement(0, 0, Acknowledgement.Type.ACCEPT)), now);
        records.notWritten(records.takeUpdate(true));
        assertThat(read()).isNull();
        assertThat(drain()).containsExactly(1L);
    }

    @Test
    void aBranchThatAnEarlierLeaderLeftInDoubtHoldsOnlyItsKey() {
        logEnd = 6;
        keys = offset -> offset % 2;
        load(false, true, 10, new PendingRange(0, 0, 1, 7));
        assertThat(drain()).containsExactly(1L, 3L, 5L);
        records.resolve(new ShareState(1, 0, 2, List.of(), List.of()), 1, now);
        assertThat(drain()).containsExactly(2L, 4L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aKeysRecordsThatAnEarlierLeaderLeftInDoubtReturnOneByOne(boolean keysAreReadFirst) {
        logEnd = 5;
        keys = offset -> 7;
        load(false, true, 10, new PendingRange(0, 2, 1, 7));
        if (keysAreReadFirst) {
            assertThat(drain()).isEmpty();
        }
        records.resolve(new ShareState(1, 0, 0, List.of(), List.of()), 1, now);

        assertThat(read().ranges()).extracting(AcquiredRecords::firstOffset, AcquiredRecords::lastOffset).containsExactly(tuple(0L, 0L));
        assertThat(read()).isNull();
        records.acknowledge("a", List.of(new Acknowledgement(0, 0, Acknowledgement.Type.ACCEPT)), now);
        assertThat(drain()).containsExactly(1L, 2L, 3L, 4L);
    }

    @Test
    void anOperatorsDecisionsReachTheNextLeaderAndKeepTheOrder() {
        logEnd = 1_000;
        keys = offset -> offset % 500;
        dueTimes = offset -> LATER;
        load(true, true, 2_000);
        records.deliverNow(900);
        records.deliverNow(3);
        records.moveToDeadLetters(400, "t");
        assertThatThrownBy(() -> records.deliverNow(400)).isInstanceOf(InvalidRecordStateException.class).hasMessageContaining("dead letter");
        write();

        load(true, true, 2_000);
        assertThat(drain()).containsExactly(3L);
        assertThat(records.archiving().next(0).failure).isEqualTo(Run.Failure.OPERATOR);
        records.archiving().written(List.of(StateRange.available(400, 400, 0)), 1);
        assertThat(drain()).containsExactly(900L);
    }

    @Test
    void deletedRecordsAreCountedOnceAndFreeTheirKeys() {
        logEnd = 300;
        keys = offset -> offset % 100;
        dueTimes = offset -> offset < 50 ? LATER : 0;
        load(true, true, 2_000);
        assertThat(drain()).hasSize(150);
        records.skipDeleted(110);
        records.skipDeleted(110);
        assertThat(drain()).hasSize(90);
        assertThat(records.takeUpdate(true)).extracting(StateUpdate::startOffset, StateUpdate::skipped).containsExactly(300L, 60L);
    }
}
