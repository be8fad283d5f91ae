package org.milena.web.groups;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.milena.broker.api.operation.GroupOperations.GroupOverview;
import org.milena.broker.api.operation.GroupOperations.Progress;
import org.milena.broker.api.operation.LagHistory;
import org.milena.broker.api.operation.LagHistory.Sample;
import org.milena.web.page.Format;

/**
 * A group's lag now and over time, as the pages and the REST API show it.
 *
 * @param records  the sum over the partitions whose lag is known
 * @param ageMs    the age of the oldest unread record; 0 if there is none, -1 if it is unknown
 * @param timeline oldest first, ending with the current lag; a sample with lag -1 marks a gap
 * @param partial  whether more than {@code records} may be unread: a partition is unavailable or has no offset within its log, or none is known
 * @param stalled  whether a committed offset has stopped advancing although a record is available
 * @param uncommitted the records in the assigned partitions without a committed offset
 */
public record LagSummary(long records, long ageMs, LagTrend trend, List<Sample> timeline, boolean partial, boolean stalled, long uncommitted) {

    private static final Duration GAP = LagHistory.PERIOD.multipliedBy(7).dividedBy(4);

    /** @param partitions the current progress in each partition, including those without a committed offset */
    public static LagSummary of(List<Progress> partitions, LagHistory history, Instant now) {
        long records = partitions.stream().mapToLong(partition -> Math.max(0, partition.lag())).sum();
        long oldestMs = partitions.stream().mapToLong(partition -> partition.age() == null ? 0 : partition.age().toMillis()).max().orElse(0);
        boolean isAgeKnown = oldestMs > 0 || !partitions.isEmpty() && partitions.stream().allMatch(partition -> partition.age() != null);
        boolean isComplete = !partitions.isEmpty()
                && partitions.stream().allMatch(partition -> partition.lag() >= 0 && partition.offset() <= partition.end());
        LagSummary lag = of(records, isComplete, isAgeKnown ? oldestMs : -1, history, now);
        boolean stalled = history.stalls().stream().anyMatch(stall -> partitions.stream().anyMatch(stall::matches));
        return new LagSummary(records, lag.ageMs, lag.trend, lag.timeline, lag.partial, stalled,
                partitions.stream().mapToLong(Progress::uncommitted).sum());
    }

    /** @param isComplete whether {@code records} covers all partitions; a partial sum would look like a drop of the lag */
    static LagSummary of(long records, boolean isComplete, long ageMs, LagHistory history, Instant now) {
        List<Sample> samples = new ArrayList<>(history.samples());
        samples.removeIf(sample -> !sample.at().isBefore(now)); // the coordinator's clock may be ahead
        if (isComplete) {
            samples.add(new Sample(now, records));
        }
        LagTrend trend = records == 0 && !isComplete ? LagTrend.UNKNOWN : LagTrend.of(samples, now);
        return new LagSummary(records, ageMs, trend, withGaps(samples), !isComplete, false, 0);
    }

    /** A lower bound, from the cached figures alone. */
    static LagSummary atLeast(GroupOverview group, LagHistory history, Instant now) {
        LagSummary lag = of(group.lag(), false, -1, history, now);
        return new LagSummary(lag.records, lag.ageMs, lag.trend, lag.timeline, true, false, group.uncommitted());
    }

    /** The lag as pages show it. */
    public String text() {
        return Format.countOrBound(records, !partial);
    }

    private static List<Sample> withGaps(List<Sample> samples) {
        List<Sample> timeline = new ArrayList<>();
        Instant previous = null;
        for (Sample sample : samples) {
            if (previous != null && sample.at().isAfter(previous.plus(GAP))) {
                timeline.add(new Sample(previous.plus(LagHistory.PERIOD), -1));
            }
            if (previous == null || sample.at().isAfter(previous)) {
                timeline.add(sample);
                previous = sample.at();
            }
        }
        return timeline;
    }

    /** The values for a sparkline; none if the group has had no lag. */
    public long[] values() {
        long[] values = timeline.stream().mapToLong(Sample::lag).toArray();
        return LongStream.of(values).anyMatch(lag -> lag > 0) ? values : new long[0];
    }
}
