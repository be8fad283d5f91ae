package org.milena.broker.group.share.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.CoordinatorNotAvailableException;
import org.apache.kafka.common.errors.InvalidRecordStateException;
import org.junit.jupiter.api.Test;
import org.milena.broker.coordinator.CoordinatorRecord;
import org.milena.broker.coordinator.Result;
import org.milena.broker.group.share.state.ShareStateRecord.Page;
import org.milena.broker.group.share.state.ShareStateRecord.PageValue;
import org.milena.broker.group.share.state.ShareStateRecord.Snapshot;
import org.milena.broker.group.share.state.ShareStateRecord.SnapshotValue;
import org.milena.testing.Seeds;

/** A state that has outgrown its snapshot: its cost, its format, and that a crash within a write loses nothing. */
class StatePagesTest {

    private static final ShareKey KEY = new ShareKey(ShardFixture.GROUP, new Uuid(1, 2), 0);
    private static final int OFFSETS = 4_000;
    private static final long FINISHED = Long.MAX_VALUE;
    private static final long DUE = 1_800_000_000_000L;

    private ShardFixture shard = new ShardFixture();
    private long stateEpoch = shard.apply(shard.states.initialize(KEY, 0, 0)).stateEpoch();
    private int leaderEpoch;

    private Result<Void> write(long startOffset, List<StateRange> changes) {
        return shard.states.write(KEY, leaderEpoch, stateEpoch, new StateUpdate(startOffset, changes, 0, true, null));
    }

    /** Every even offset waits, and every odd one is finished. */
    private void interleave(int offsets) {
        for (long from = 0; from < offsets; from += OFFSETS) {
            shard.apply(write(0, LongStream.range(from, from + OFFSETS).mapToObj(offset ->
                    offset % 2 == 0 ? StateRange.waiting(offset, offset, 0, DUE + offset) : StateRange.finished(offset, offset)).toList()));
        }
    }

    /** As a leader loads it. */
    private ShareState load() {
        ShareState state = shard.apply(shard.states.read(KEY, leaderEpoch));
        StatePages all = shard.states.ofGroup(KEY.groupId()).get(KEY).pages();
        for (long from = 0; from >= 0;) {
            StatePages.Slice slice = all.slice(from, 700);
            state = state.with(state.pages().with(slice));
            from = slice.nextOffset();
        }
        return state;
    }

    /** For each offset a number that grows with the strength of its state. */
    private static long[] strengths(ShareState state) {
        long[] strengths = new long[OFFSETS];
        Arrays.fill(strengths, 0, (int) state.startOffset(), FINISHED);
        state.forEachRange(range -> merge(strengths, range));
        return strengths;
    }

    private static void merge(long[] strengths, StateRange range) {
        for (int offset = (int) range.firstOffset(); offset <= range.lastOffset(); offset++) {
            strengths[offset] = Math.max(strengths[offset], range.finished() ? FINISHED : range.deliveryCount() * 2 * DUE + range.dueMs());
        }
    }

    private static List<StateRange> randomChanges(Random random) {
        int from = random.nextInt(OFFSETS - 10);
        int width = 1 + random.nextInt(OFFSETS - 10 - from);
        boolean mostlyFinished = random.nextInt(3) == 0;
        List<StateRange> changes = new ArrayList<>();
        for (int i = random.nextInt(600); i > 0; i--) {
            int first = from + random.nextInt(width);
            changes.add(new StateRange(first, first + random.nextInt(mostlyFinished ? 9 : 2), mostlyFinished || random.nextInt(4) == 0,
                    random.nextInt(3), random.nextBoolean() ? 0 : DUE + random.nextInt(1_000)));
        }
        return changes;
    }

    @Test
    void aCrashWithinAWriteATruncationOrAResetLosesNothingThatWasConfirmed() {
        Seeds.forEach(12, 600, random -> {
            shard = new ShardFixture();
            leaderEpoch = 0;
            stateEpoch = shard.apply(shard.states.initialize(KEY, 0, 0)).stateEpoch();
            long[] model = new long[OFFSETS];
            for (int step = 0; step < 50; step++) {
                switch (random.nextInt(16)) {
                    case 0 -> truncate(model, random);
                    case 1 -> {
                        shard.append(List.of(shard.states.reset(KEY, leaderEpoch, 0)), -1);
                        Arrays.fill(model, 0);
                    }
                    case 2, 3 -> shard.runTimer();
                    case 4, 5 -> {
                        shard.compact(random.nextInt(shard.size() + 1));
                        shard.reload();
                    }
                    default -> write(model, random);
                }
                ShareState state = load();
                stateEpoch = state.stateEpoch();
                assertThat(Arrays.mismatch(strengths(state), model)).as("the first offset that differs").isEqualTo(-1);
                assertThat(state.startOffset() + state.finishedCount()).isEqualTo(Arrays.stream(model).filter(each -> each == FINISHED).count());
                int logStart = random.nextInt(OFFSETS / 2);
                long wallMs = DUE + random.nextInt(40) - 20;
                assertThat(ShareStateFigures.notDue(state, true, logStart, wallMs))
                        .isEqualTo(Arrays.stream(model, logStart, OFFSETS).filter(each -> each != FINISHED && each % (2 * DUE) > wallMs).count());
            }
            shard.append(shard.states.delete(KEY.groupId(), topic -> true), -1);
            shard.compact(shard.size());
            assertThat(shard.records()).isZero();
        });
    }

    /** After a crash, each offset has its old state or its new one. */
    private void write(long[] model, Random random) {
        List<StateRange> changes = randomChanges(random);
        int startOffset = random.nextInt(6) == 0 ? random.nextInt(OFFSETS / 2) : 0;
        long[] before = model.clone();
        changes.forEach(range -> merge(model, range));
        Arrays.fill(model, 0, startOffset, FINISHED);
        List<? extends CoordinatorRecord> records = write(startOffset, changes).records();
        boolean crashes = random.nextInt(3) == 0;
        shard.append(crashes ? records.subList(0, random.nextInt(records.size() + 1)) : records, -1);
        if (crashes) {
            shard.reload();
            long[] after = strengths(load());
            assertThat(LongStream.range(0, OFFSETS).filter(offset -> after[(int) offset] < before[(int) offset]
                    || after[(int) offset] > model[(int) offset]).findAny()).as("an offset with another state").isEmpty();
            System.arraycopy(after, 0, model, 0, OFFSETS);
        }
    }

    /** The first attempt is cut short. */
    private void truncate(long[] model, Random random) {
        int end = random.nextInt(OFFSETS);
        shard.apply(shard.states.read(KEY, ++leaderEpoch));
        List<? extends CoordinatorRecord> records = shard.states.reconcile(KEY, leaderEpoch, stateEpoch, end).records();
        shard.append(records.subList(0, random.nextInt(records.size())), -1);
        shard.reload();
        shard.apply(shard.states.reconcile(KEY, leaderEpoch, stateEpoch, end));
        Arrays.fill(model, end, OFFSETS, 0);
    }

    @Test
    void aWriteCostsTheSameHoweverManyRecordsWait() {
        interleave(200_000);
        ShareState state = shard.states.ofGroup(KEY.groupId()).get(KEY);
        assertThat(state.lag(200_000)).isEqualTo(100_000);
        assertThat(state.pages().byOffset().values().stream().mapToInt(page -> page.bytes().remaining()).sum()).isLessThan(1_000_000);

        List<? extends CoordinatorRecord> records = write(0, List.of(StateRange.finished(50_000, 50_000))).records();
        assertThat(records).singleElement().satisfies(record -> assertThat(record.encodeValue()).hasSizeLessThan(64));
    }

    @Test
    void pagesJoinAsTheirRecordsFinishAndGoBelowTheStartOffset() {
        interleave(20_000);
        for (long from = 2; from < 20_000; from += 1_000) {
            shard.apply(write(0, LongStream.iterate(from, offset -> offset + 2).limit(500).mapToObj(offset -> StateRange.finished(offset, offset))
                    .toList()));
        }
        assertThat(load().pages().byOffset()).hasSizeLessThan(5);
        shard.apply(write(30_000, List.of()));
        shard.compact(shard.size());
        assertThat(shard.records()).isEqualTo(1);
    }

    @Test
    void transactionsSeeTheFinishedRecordsInPages() {
        interleave(OFFSETS);
        TransactionalAck again = new TransactionalAck("id", 1, (short) 0, "t", List.of(StateRange.available(101, 101, 1)));
        assertThatThrownBy(() -> shard.states.acknowledge(KEY, 0, stateEpoch, again)).isInstanceOf(InvalidRecordStateException.class);
        assertThat(shard.states.read(KEY, 0, again.ranges()).response().ranges()).containsExactly(StateRange.finished(101, 101));
        assertThatThrownBy(() -> shard.states.checkNoPages(KEY)).isInstanceOf(CoordinatorNotAvailableException.class);
    }

    @Test
    void theFormatIsFixed() {
        List<StateRange> ranges = List.of(StateRange.waiting(10, 11, 2, 300), StateRange.finished(13, 13), StateRange.available(14, 14, 1));
        ShareKey key = new ShareKey("g", new Uuid(1, 2), 3);
        String rangeBytes = "06" + "140204" + "040001" + "020002";
        String dueBytes = "d804" + "d704";
        Page page = new Page(key, 9, new PageValue(7, StatePage.of(ranges)));
        assertThat(HexFormat.of().formatHex(page.encodeKey()))
                .isEqualTo("2712" + "0267" + "0000000000000001" + "0000000000000002" + "00000003" + "0000000000000009");
        assertThat(HexFormat.of().formatHex(page.encodeValue())).isEqualTo("0000" + "0000000000000007" + rangeBytes + dueBytes);
        assertThat(HexFormat.of().formatHex(new Snapshot(key, new SnapshotValue(7, 5, 4, 10, ranges, 1, 6, 8, null)).encodeValue()))
                .isEqualTo("0000" + "0000000000000007" + "00000005" + "00000004" + "000000000000000a" + rangeBytes + "02" + "02" + "10" + dueBytes);
    }
}
