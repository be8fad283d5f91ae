package org.milena.broker.group.share.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** Random writes, transactions, late markers, resets, compactions and reloads give the same state as a model that keeps each offset in an array. */
class ShareStateCompactionTest {

    private static final ShareKey KEY = new ShareKey(ShardFixture.GROUP, new Uuid(1, 2), 0);
    private static final int OFFSETS = 60;
    private static final int PRODUCERS = 3;
    private static final int FINISHED = Integer.MAX_VALUE;
    private static final int NOBODY = -1;

    @Test
    void theStateIsTheSameWhereverCompactionStops() {
        for (int seed = 0; seed < (Boolean.getBoolean("milena.long") ? 3_000 : 300); seed++) {
            History history = new History(seed);
            for (int step = 0; step < 120; step++) {
                history.step();
            }
        }
    }

    /** One seed's shard and model. */
    private static final class History {

        private final int seed;
        private final Random random;
        private final ShardFixture shard = new ShardFixture();
        /** For each offset, its delivery count or FINISHED. */
        private final int[] model = new int[OFFSETS];
        private final int[] pendingIn = new int[OFFSETS];
        private final boolean[] inherited = new boolean[PRODUCERS];
        private long stateEpoch;

        History(int seed) {
            this.seed = seed;
            random = new Random(seed * 0x9E3779B97F4A7C15L);
            Arrays.fill(pendingIn, NOBODY);
            stateEpoch = shard.apply(shard.states.initialize(KEY, 0, 0)).stateEpoch();
        }

        void step() {
            switch (random.nextInt(14)) {
                case 0, 1 -> write();
                case 2, 3, 4, 5 -> acknowledge(random.nextInt(PRODUCERS), random.nextInt(OFFSETS));
                case 6, 7, 8 -> end(random.nextInt(PRODUCERS), random.nextInt(4) > 0);
                case 9 -> shard.runTimer();
                case 10 -> shard.compact(random.nextInt(shard.size() + 1));
                case 11 -> {
                    shard.reload();
                    Arrays.stream(pendingIn).filter(producer -> producer != NOBODY).forEach(producer -> inherited[producer] = true);
                    check();
                }
                default -> {
                    shard.replayMarkers();
                    check();
                    if (random.nextInt(4) == 0 && Arrays.stream(pendingIn).allMatch(producer -> producer == NOBODY)) {
                        reset();
                    }
                }
            }
        }

        private void write() {
            List<StateRange> changes = IntStream.range(0, random.nextInt(4)).mapToObj(i -> {
                int first = random.nextInt(OFFSETS - 5);
                return new StateRange(first, first + random.nextInt(5), random.nextInt(3) == 0, random.nextInt(4));
            }).toList();
            shard.apply(shard.states.write(KEY, 0, stateEpoch, new StateUpdate(0, changes, 0, false, null)));
            changes.forEach(range -> mergeInto(model, range));
        }

        private static void mergeInto(int[] offsets, StateRange range) {
            for (int offset = (int) range.firstOffset(); offset <= range.lastOffset(); offset++) {
                offsets[offset] = Math.max(offsets[offset], range.finished() ? FINISHED : range.deliveryCount());
            }
        }

        private void acknowledge(int producer, int offset) {
            if (model[offset] == FINISHED || pendingIn[offset] != NOBODY || inherited[producer] || shard.isEnding(producer)
                    || shard.states.read(KEY, 0).response().isPending(offset)) {
                return;
            }
            TransactionalAck ack = new TransactionalAck("id", producer, (short) 0, "t", List.of(StateRange.available(offset, offset, 1)));
            shard.append(shard.states.acknowledge(KEY, 0, stateEpoch, ack).records(), producer);
            pendingIn[offset] = producer;
        }

        private void end(int producer, boolean commit) {
            if (shard.isEnding(producer)) {
                return;
            }
            shard.appendMarker(producer, commit);
            inherited[producer] = false;
            for (int offset = 0; offset < OFFSETS; offset++) {
                if (pendingIn[offset] == producer) {
                    pendingIn[offset] = NOBODY;
                    model[offset] = commit ? FINISHED : model[offset];
                }
            }
        }

        private void reset() {
            int start = random.nextInt(5);
            if (random.nextBoolean()) {
                shard.append(List.of(shard.states.reset(KEY, 0, start)), -1);
            } else {
                shard.append(shard.states.delete(KEY.groupId(), topic -> true), -1);
            }
            stateEpoch = shard.apply(shard.states.initialize(KEY, 0, start)).stateEpoch();
            Arrays.setAll(model, offset -> offset < start ? FINISHED : 0);
        }

        private void check() {
            ShareState state = shard.states.read(KEY, 0).response();
            int[] stored = new int[OFFSETS];
            Arrays.fill(stored, 0, (int) state.startOffset(), FINISHED);
            state.ranges().forEach(range -> mergeInto(stored, range));
            int[] pending = new int[OFFSETS];
            Arrays.fill(pending, NOBODY);
            state.pending().forEach(range -> Arrays.fill(pending, (int) range.firstOffset(), (int) range.lastOffset() + 1, (int) range.producerId()));
            assertThat(stored).as("states of seed %d", seed).isEqualTo(model);
            assertThat(pending).as("pending offsets of seed %d", seed).isEqualTo(pendingIn);
            assertThat(state.startOffset()).isEqualTo(Arrays.stream(model).takeWhile(each -> each == FINISHED).count());
        }
    }
}
