package org.milena.broker.operation.lag;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.operation.lag.PartitionWatch.STALL_SAMPLES;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.LagHistory;
import org.milena.broker.api.operation.LagHistory.PendingOffset;
import org.milena.broker.api.operation.LagHistory.Sample;
import org.milena.broker.api.operation.LagHistory.Stall;
import org.milena.broker.group.GroupActivity;
import org.milena.broker.group.GroupActivity.Commit;
import org.milena.broker.group.GroupLag;
import org.milena.broker.handler.offsets.BacklogMessages;
import org.milena.broker.handler.offsets.BacklogMessages.Backlog;
import org.milena.broker.handler.offsets.BacklogMessages.Position;
import org.milena.broker.retention.SkipCounter;
import org.milena.broker.testing.ManualTime;
import org.milena.broker.testing.PrivateMessages;
import org.milena.protocol.message.DescribeLagHistoryResponseData;

/** The sampler on a manual clock, with one group and partitions whose records are all a day old. */
class LagSamplerTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition BILLS = new TopicPartition("bills", 0);
    private static final long DAY_MS = Duration.ofDays(1).toMillis();

    private final ManualTime time = new ManualTime();
    private final Map<TopicPartition, Backlog> logs = new HashMap<>(Map.of(ORDERS, log(0, 100, 100, DAY_MS), BILLS, log(0, 7, 7, DAY_MS)));
    private final List<Position> probes = new ArrayList<>();
    private List<GroupActivity> groups = List.of();
    private boolean isDownloading;
    private final LagSampler sampler = new LagSampler(() -> CompletableFuture.completedFuture(groups), this::backlogs,
            new SkipCounter(partitions -> CompletableFuture.completedFuture(Map.of()), time), Runnable::run, time);

    private static Backlog log(long start, long end, long stable, long ageMs) {
        return new Backlog(Errors.NONE, start, end, stable, ageMs);
    }

    private CompletableFuture<Map<Position, Backlog>> backlogs(Collection<Position> positions) {
        Map<Position, Backlog> found = new HashMap<>();
        positions.stream().filter(position -> logs.containsKey(position.partition())).forEach(position ->
                found.put(position, logs.get(position.partition())));
        positions.stream().filter(position -> position.offset() != BacklogMessages.NO_OFFSET).forEach(probes::add);
        found.replaceAll((position, log) -> isDownloading && position.offset() != BacklogMessages.NO_OFFSET
                ? log(log.logStartOffset(), log.highWatermark(), log.stableOffset(), BacklogMessages.UNKNOWN_AGE) : log);
        return CompletableFuture.completedFuture(found);
    }

    private static Commit at(long offset) {
        return commit(ORDERS, offset, true, -1);
    }

    private void sample(int times, long absentMs, Commit... commits) {
        groups = List.of(new GroupActivity("shop", absentMs == 0 ? 1 : 0, absentMs, List.of(commits)));
        for (int i = 0; i < times; i++) {
            time.advance(LagHistory.PERIOD.toMillis());
            sampler.tick();
        }
    }

    private LagSeries series() {
        return sampler.series(List.of("shop")).get(0);
    }

    private LagHistory history() {
        return series().history(topic -> true);
    }

    @Test
    void anOffsetStallsAfterFiveMinutesWhateverTheAgeOfItsRecord() {
        sample(STALL_SAMPLES + 1, 0, at(5));
        assertThat(history().stalls()).isEmpty();
        sample(1, 0, at(5));
        assertThat(history().stalls()).containsExactly(new Stall("orders", 0, 5, Duration.ofMinutes(5)));
        assertThat(probes).as("the log is read once").hasSize(1);
        sample(1, 0, at(6));
        assertThat(history().stalls()).isEmpty();
    }

    @Test
    void aSlowConsumerDoesNotStall() {
        for (int offset = 0; offset < 5; offset++) {
            sample(STALL_SAMPLES - 1, 0, at(offset));
            assertThat(history().stalls()).isEmpty();
        }
    }

    @Test
    void aConsumerThatCommitsRarelyIsMeasuredByItsPreviousCommit() {
        sample(2 * STALL_SAMPLES, 0, at(5));
        sample(3 * STALL_SAMPLES, 0, at(50));
        assertThat(history().stalls()).isEmpty();
        sample(STALL_SAMPLES + 1, 0, at(50));
        assertThat(history().stalls()).hasSize(1);
    }

    @Test
    void aGroupWithoutMembersDoesNotStallEvenWhenOneJoins() {
        sample(2 * STALL_SAMPLES, GroupLag.NEVER, at(5));
        assertThat(history().stalls()).isEmpty();
        sample(2, 0, at(5));
        for (int i = 1; i < 2 * STALL_SAMPLES; i++) {
            sample(1, i * LagHistory.PERIOD.toMillis(), at(5));
        }
        sample(2, 0, at(5));
        assertThat(history().stalls()).isEmpty();
    }

    @Test
    void aConsumerThatCrashesBetweenTheSamplesStalls() {
        sample(STALL_SAMPLES + 2, 8_000, at(5));
        assertThat(history().stalls()).hasSize(1);
    }

    @Test
    void anOffsetWithoutAReadableRecordDoesNotStall() {
        Backlog deleted = log(50, 100, 100, DAY_MS);
        Backlog held = log(0, 100, 5, DAY_MS);
        Backlog markers = log(0, 6, 5, 0);
        for (Backlog log : List.of(held, markers, deleted)) {
            logs.put(ORDERS, log);
            sample(2 * STALL_SAMPLES, 0, at(5));
            assertThat(history().stalls()).as(log.toString()).isEmpty();
        }
    }

    @Test
    void aMarkerIsNoLagAndTheWaitBeginsWithTheNextRecord() {
        logs.put(ORDERS, log(0, 6, 5, 0));
        sample(2 * STALL_SAMPLES, 0, at(5));
        assertThat(history().samples()).last().extracting(Sample::lag).isEqualTo(0L);
        logs.put(ORDERS, log(0, 8, 8, DAY_MS));
        sample(2, 0, at(5));
        assertThat(history().samples()).last().extracting(Sample::lag).isEqualTo(3L);
        assertThat(history().stalls()).isEmpty();
    }

    @Test
    void aProbeThatNeedsADownloadIsRepeated() {
        logs.put(ORDERS, log(0, 6, 5, 0));
        isDownloading = true;
        sample(3, 0, at(5));
        assertThat(history().samples()).last().extracting(Sample::lag).isEqualTo(1L);
        isDownloading = false;
        sample(1, 0, at(5));
        assertThat(history().samples()).last().extracting(Sample::lag).isEqualTo(0L);
    }

    @Test
    void anAbandonedTopicAndAPendingOffsetDoNotStall() {
        sample(2 * STALL_SAMPLES, 0, commit(ORDERS, 5, false, -1), commit(BILLS, 5, true, 42));
        assertThat(history().stalls()).isEmpty();
        assertThat(history().pending()).containsExactly(new PendingOffset("bills", 0, 42));
    }

    @Test
    void aReaderSeesOnlyTheirTopicsAndAnUnknownLagIsAGap() {
        Commit bills = commit(BILLS, 0, true, -1);
        sample(1, 0, at(10));
        sample(1, 0, at(20), bills);
        logs.remove(ORDERS);
        sample(1, 0, at(30), bills);
        assertThat(history().samples()).extracting(Sample::lag).containsExactly(90L, 87L);
        assertThat(series().history("bills"::equals).samples()).extracting(Sample::lag).containsExactly(0L, 7L, 7L);
        assertThat(series().summed().history(topic -> true)).isEqualTo(history());
    }

    @Test
    void theHistoryIsBoundedAndEndsWithTheGroup() {
        sample(LagSampler.MAX_POINTS + 5, 0, at(5));
        assertThat(history().samples()).hasSize(LagSampler.MAX_POINTS);
        sample(1, 0, IntStream.range(0, 25_000).mapToObj(i -> commit(new TopicPartition("t" + i, 0), 0, true, -1)).toArray(Commit[]::new));
        assertThat(series().points()).hasSizeBetween(90, LagSampler.MAX_VALUES / 25_000);
        groups = List.of();
        sampler.sample();
        assertThat(sampler.series(List.of("shop"))).isEmpty();
    }

    @Test
    void aSeriesSurvivesTheWire() {
        sample(STALL_SAMPLES + 2, 0, at(5), commit(BILLS, 5, true, 42));
        DescribeLagHistoryResponseData response = LagHistoryMessages.response(List.of(series()));
        assertThat(LagHistoryMessages.series(PrivateMessages.reread(response, 0)).map(series -> series.history(topic -> true)))
                .containsExactly(history());
    }

    /** The offset of a consumer group. */
    private static Commit commit(TopicPartition partition, long offset, boolean subscribed, long pendingProducerId) {
        return new Commit(partition, offset, subscribed, pendingProducerId, 0, 0);
    }
}
