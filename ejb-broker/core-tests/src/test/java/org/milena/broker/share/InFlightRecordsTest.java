package org.milena.broker.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.share.Acknowledgement.Type.ACCEPT;
import static org.milena.broker.share.Acknowledgement.Type.REJECT;
import static org.milena.broker.share.Acknowledgement.Type.RELEASE;
import static org.milena.broker.share.Acknowledgement.Type.RELEASE_UNCOUNTED;
import static org.milena.broker.share.Acknowledgement.Type.RENEW;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidRecordStateException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.config.QueueOptions;
import org.milena.broker.config.ShareGroupConfig;
import org.milena.broker.group.share.state.PendingRange;
import org.milena.broker.group.share.state.ShareState;
import org.milena.broker.group.share.state.StateRange;

/** The transitions of a share-partition's records, without a log or a coordinator. */
class InFlightRecordsTest {

    private static final int LOCK_MS = 1_000;

    private long now;
    private InFlightRecords records = load(config(5, 100, null), 0, List.of(), List.of());
    private int batchSize = 10;
    private AbortPolicy onAbort = new AbortPolicy(500, false);

    private static ShareGroupConfig config(int deliveries, int locks, String deadLetterTopic) {
        return new ShareGroupConfig(null, false, true, LOCK_MS, deliveries, locks, deadLetterTopic,
                new QueueOptions(false, false, false, false, 0, 0, 1_000, false, null));
    }

    private static ShareState state(long start, List<StateRange> ranges, List<PendingRange> pending) {
        return new ShareState(1, 0, start, ranges, pending);
    }

    private InFlightRecords load(ShareGroupConfig config, long start, List<StateRange> ranges, List<PendingRange> pending) {
        return new InFlightRecords(state(start, ranges, pending), config, () -> now);
    }

    /** Acquires from an endless log of equal batches. */
    private Acquisition acquire(String member, int maxRecords, boolean exact) {
        Acquisition acquisition = new Acquisition(new Fetcher(member, null, null), maxRecords, exact);
        long next = records.dispatcher().nextOffset(new Fetcher(member, null, null), now);
        for (long first = next / batchSize * batchSize; next != Long.MAX_VALUE && !acquisition.isComplete(); first += batchSize) {
            records.dispatcher().acquire(acquisition, first, first + batchSize - 1, null, now);
        }
        return acquisition;
    }

    /** As "first-last x count". */
    private String take(String member, int maxRecords) {
        return text(acquire(member, maxRecords, true));
    }

    private static String text(Acquisition acquisition) {
        return acquisition.ranges().stream().map(r -> r.firstOffset() + "-" + r.lastOffset() + "x" + r.deliveryCount())
                .collect(Collectors.joining(" "));
    }

    private void ack(String member, long first, long last, Acknowledgement.Type type) {
        records.acknowledge(member, List.of(new Acknowledgement(first, last, type)), now);
    }

    private InFlightRecords.Pinned pin(String member, long first, long last, long producerId) {
        return records.pin(member, List.of(new Acknowledgement(first, last, ACCEPT)), new PendingAcknowledgement(producerId, (short) 0, onAbort));
    }

    private List<StateRange> takeChanges() {
        return StateRange.union(records.takeUpdate(true).changes());
    }

    private SharePartitionStatistics statistics() {
        return records.statistics("g", new TopicPartition("t", 0));
    }

    @Test
    void theRecordLimitIsExactOrRoundedUpToABatch() {
        assertThat(take("a", 3)).isEqualTo("0-2x1");
        assertThat(text(acquire("b", 8, false))).isEqualTo("3-19x1");
    }

    @Test
    void anUncountedReleaseKeepsEarlierDeliveriesAndNeverReachesTheLimit() {
        records = load(config(2, 100, null), 0, List.of(StateRange.available(0, 0, 1)), List.of());
        for (int i = 0; i < 3; i++) {
            assertThat(take("a", 2)).isEqualTo("0-0x2 1-1x1");
            assertThatThrownBy(() -> ack("b", 0, 1, RELEASE_UNCOUNTED)).isInstanceOf(InvalidRecordStateException.class);
            ack("a", 0, 1, RELEASE_UNCOUNTED);
            now += 2 * LOCK_MS;
            records.expire(now);
        }
        assertThat(takeChanges()).isEmpty();
    }

    @Test
    void anAbortCountsUnlessTheMemberReleasesUncountedInTime() {
        onAbort = new AbortPolicy(0, true);
        ShareState aborted = state(0, List.of(), List.of());
        take("a", 4);
        take("gone", 1);
        records.pinCompleted(pin("a", 0, 3, 7), true, 1);
        records.pinCompleted(pin("gone", 4, 4, 8), true, 1);
        ack("a", 0, 0, RELEASE_UNCOUNTED);
        records.resolve(aborted, 1, now);
        assertThat(records.hasChanges()).isFalse();
        ack("a", 1, 1, RELEASE_UNCOUNTED);
        ack("a", 2, 2, RELEASE);
        records.releaseAll("gone");
        records.resolve(aborted, 2, LOCK_MS - 1);
        assertThat(statistics().pending()).isEqualTo(1);
        records.resolve(aborted, 3, LOCK_MS);
        assertThat(take("b", 5)).isEqualTo("0-1x1 2-4x2");
    }

    @Test
    void aReleaseDoesNotFreeARecordWhoseTransactionIsInDoubtOrCommits() {
        onAbort = new AbortPolicy(0, true);
        take("a", 1);
        records.pinCompleted(pin("a", 0, 0, 7), true, 1);
        assertThatThrownBy(() -> ack("a", 0, 0, ACCEPT)).isInstanceOf(InvalidRecordStateException.class);
        assertThatThrownBy(() -> ack("b", 0, 0, RELEASE)).isInstanceOf(InvalidRecordStateException.class);
        ack("a", 0, 0, RELEASE_UNCOUNTED);
        records.resolve(state(0, List.of(), List.of(new PendingRange(0, 0, 1, 7))), 1, 100 * LOCK_MS);
        assertThat(take("b", 1)).isEqualTo("1-1x1");
        records.resolve(state(1, List.of(), List.of()), 2, 100 * LOCK_MS);
        assertThat(records.startOffset()).isEqualTo(1);
    }

    @Test
    void theStartOffsetPassesOnlyFinishedRecords() {
        take("a", 10);
        ack("a", 1, 9, ACCEPT);
        assertThat(records.startOffset()).isZero();
        assertThat(takeChanges()).containsExactly(StateRange.finished(1, 9));
        ack("a", 0, 0, REJECT);
        assertThat(records.startOffset()).isEqualTo(10);
        ack("b", 0, 9, RELEASE);
        assertThat(take("a", 1)).isEqualTo("10-10x1");
    }

    @Test
    void aRefusedAcknowledgementChangesNothing() {
        take("a", 5);
        take("b", 5);
        assertThatThrownBy(() -> records.acknowledge("a", List.of(new Acknowledgement(0, 1, ACCEPT), new Acknowledgement(4, 5, ACCEPT)), now))
                .isInstanceOf(InvalidRecordStateException.class);
        assertThatThrownBy(() -> ack("b", 5, 10, ACCEPT)).isInstanceOf(InvalidRequestException.class);
        assertThat(records.hasChanges()).isFalse();
        assertThat(statistics().acquired()).isEqualTo(10);
    }

    @Test
    void aLockExpiresUnlessItIsRenewed() {
        take("a", 4);
        now = LOCK_MS - 1;
        ack("a", 2, 3, RENEW);
        records.expire(LOCK_MS);
        assertThat(take("b", 3)).isEqualTo("0-1x2 4-4x1");
        assertThatThrownBy(() -> ack("a", 0, 0, ACCEPT)).isInstanceOf(InvalidRecordStateException.class);
        ack("a", 2, 3, ACCEPT);
        assertThat(statistics().lockTimeouts()).isEqualTo(2);
    }

    /** As in Kafka, the portions do not depend on how the producer has batched the records. */
    @ParameterizedTest
    @ValueSource(ints = {40, 8, 1})
    void lateRedeliveriesShrinkAndEndAtTheLimit(int recordsPerBatch) {
        batchSize = recordsPerBatch;
        List<Integer> sizes = new ArrayList<>();
        for (int delivery = 1; delivery <= 5; delivery++) {
            sizes.add(acquire("a", 40, true).count());
            records.releaseAll("a");
        }
        assertThat(sizes).containsExactly(40, 40, 40, 20, 1);
        assertThat(records.startOffset()).isEqualTo(1);
        assertThat(statistics().exhausted()).isEqualTo(1);
    }

    @Test
    void atTheLockLimitOnlyRedeliveriesAreHandedOut() {
        assertThat(take("a", 500)).isEqualTo("0-99x1");
        assertThat(take("b", 500)).isEmpty();
        ack("a", 50, 50, RELEASE);
        assertThat(take("b", 500)).isEqualTo("50-50x2");
        ack("a", 60, 64, ACCEPT);
        assertThat(take("b", 500)).isEqualTo("100-104x1");
    }

    @Test
    void anUndoneAcquisitionIsNoDelivery() {
        records.undo(acquire("a", 5, true));
        assertThat(take("b", 7)).isEqualTo("0-6x1");
    }

    @Test
    void aPendingRecordOutlivesItsLockAndSessionAndBlocksNoOthers() {
        take("a", 1);
        records.pinCompleted(pin("a", 0, 0, 7), true, 1);
        records.releaseAll("a");
        records.expire(100 * LOCK_MS);
        for (long first = 1; first < 10_000; first += 99) {
            assertThat(take("b", 500)).isEqualTo(first + "-" + (first + 98) + "x1");
            ack("b", first, first + 98, ACCEPT);
        }
        assertThat(records.resolve(state(0, List.of(), List.of(new PendingRange(0, 0, 1, 7))), 1, now)).isFalse();
        assertThat(takeChanges()).containsExactly(StateRange.finished(1, 9_999));
        assertThat(records.resolve(state(1, List.of(), List.of()), 2, now)).isTrue();
        assertThat(records.startOffset()).isEqualTo(10_000);
    }

    @Test
    void onlyAReadThatBeganAfterTheAcknowledgementShowsAnAbort() {
        take("a", 1);
        InFlightRecords.Pinned pinned = pin("a", 0, 0, 7);
        ShareState withoutIt = state(0, List.of(), List.of());
        assertThat(records.resolve(withoutIt, 1, now)).isFalse();
        records.pinCompleted(pinned, true, 3);
        assertThat(records.resolve(withoutIt, 2, now)).isFalse();
        assertThat(records.resolve(withoutIt, 3, now)).isTrue();
        assertThat(take("b", 1)).as("during the backoff").isEqualTo("1-1x1");
        now = 500;
        records.expire(now);
        assertThat(take("b", 1)).isEqualTo("0-0x2");
    }

    @Test
    void onlyTheSameTransactionMayRepeatItsAcknowledgement() {
        take("a", 2);
        InFlightRecords.Pinned first = pin("a", 0, 0, 7);
        assertThatThrownBy(() -> pin("a", 0, 1, 8)).isInstanceOf(InvalidRecordStateException.class);
        assertThatThrownBy(() -> ack("a", 0, 0, RELEASE)).isInstanceOf(InvalidRecordStateException.class);
        InFlightRecords.Pinned repeated = pin("a", 0, 1, 7);
        records.pinCompleted(first, true, 1);
        records.pinCompleted(repeated, false, 1);
        assertThat(statistics().pending()).isEqualTo(1);
        ack("a", 1, 1, ACCEPT);
    }

    @Test
    void aNewLeaderKeepsCountsPendingRecordsAndUnwrittenDeadLetters() {
        records = load(config(2, 100, "dead"), 0, List.of(), List.of());
        take("a", 3);
        ack("a", 0, 0, REJECT);
        ack("a", 1, 2, RELEASE);
        assertThat(take("a", 2)).isEqualTo("1-2x2");
        ack("a", 1, 1, RELEASE);
        records = load(config(2, 100, "dead"), 0, takeChanges(), List.of(new PendingRange(4, 4, 1, 7)));

        assertThat(take("b", 3)).isEqualTo("2-2x2 3-3x1 5-5x1");
        assertThat(records.archiving().next(0)).extracting(run -> run.first, run -> run.failure, run -> run.deliveryCount)
                .containsExactly(0L, Run.Failure.REJECTED, 1);
        assertThat(records.archiving().next(1)).extracting(run -> run.first, run -> run.failure, run -> run.deliveryCount)
                .containsExactly(1L, Run.Failure.DELIVERY_LIMIT, 2);
        records.archiving().written(List.of(StateRange.available(0, 1, 1)), 2);
        assertThat(records.startOffset()).isEqualTo(2);
    }

    @Test
    void deletedRecordsAreSkippedUnlessTheyAreHeld() {
        take("a", 4);
        ack("a", 0, 1, RELEASE);
        records.skip(0, 999_999);
        assertThat(take("b", 1)).isEqualTo("1000000-1000000x1");
        ack("a", 2, 3, ACCEPT);
        assertThat(records.startOffset()).isEqualTo(1_000_000);
    }

    @Test
    void randomMembersNeverShareARecordLoseOneOrSeeAnAcceptedOneAgain() {
        Random random = new Random(1);
        records = load(config(1_000, 100, null), 0, List.of(), List.of());
        Map<Long, String> holders = new HashMap<>();
        Set<Long> accepted = new HashSet<>();
        for (int step = 0; step < 20_000; step++) {
            String member = "m" + random.nextInt(4);
            if (random.nextInt(8) == 0) {
                acquire(member, 1 + random.nextInt(30), random.nextBoolean()).ranges().forEach(range -> {
                    for (long offset = range.firstOffset(); offset <= range.lastOffset(); offset++) {
                        assertThat(holders.put(offset, member) == null && !accepted.contains(offset)).isTrue();
                    }
                });
            } else if (random.nextInt(100) == 0) {
                records.releaseAll(member);
                holders.values().removeIf(member::equals);
            } else if (!holders.isEmpty()) {
                long offset = List.copyOf(holders.keySet()).get(random.nextInt(holders.size()));
                boolean accept = random.nextInt(4) > 0;
                ack(holders.remove(offset), offset, offset, accept ? ACCEPT : RELEASE);
                if (accept) {
                    accepted.add(offset);
                }
            }
            assertThat(records.count(RecordState.ACQUIRED)).isEqualTo(holders.size()).isLessThanOrEqualTo(100);
        }
        long firstUnaccepted = 0;
        while (accepted.contains(firstUnaccepted)) {
            firstUnaccepted++;
        }
        assertThat(records.startOffset()).isEqualTo(firstUnaccepted).isGreaterThan(10_000);
    }
}
