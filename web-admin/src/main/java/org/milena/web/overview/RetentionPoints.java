package org.milena.web.overview;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.milena.broker.api.operation.GroupOperations.MissedRecords;
import org.milena.broker.api.operation.RetentionStatus;
import org.milena.broker.api.operation.RetentionStatus.Hold;
import org.milena.broker.api.operation.RetentionStatus.Skipped;
import org.milena.web.groups.HeldRecords;
import org.milena.web.overview.Attention.Point;
import org.milena.web.page.Format;
import org.milena.web.page.Texts;

/** Finds the topics that refuse producers, soon will, or outgrow their retention because of a group, and the groups that have skipped records. */
final class RetentionPoints {

    private static final double NEAR_LIMIT_FRACTION = 0.8;
    private static final Duration RECENT = Duration.ofDays(1);

    private RetentionPoints() {
    }

    /** @param missed the groups that are still before the log start, which the overview already lists */
    static List<ProblemList> of(RetentionStatus status, List<MissedRecords> missed, Instant now) {
        List<Hold> holds = status.holds().stream().sorted(Comparator.comparingLong(Hold::bytes).reversed()).toList();
        List<Hold> belowLimit = holds.stream().filter(hold -> hold.partitions().atLimit() == 0).toList();
        Stream<Point> refusing = holds.stream().filter(hold -> hold.partitions().atLimit() > 0)
                .map(hold -> new Point(HeldRecords.refusal(hold), Pages.topic(hold.topic()), true));
        Stream<Point> nearLimit = belowLimit.stream().filter(RetentionPoints::isNearLimit)
                .map(hold -> new Point(Texts.of("Overview", "held.near", hold.group(), Format.bytes(hold.largestPartitionBytes()), hold.topic(),
                        Format.bytes(hold.maxBytes())), Pages.topic(hold.topic()), false));
        Stream<Point> overdue = belowLimit.stream().filter(hold -> hold.partitions().overdue() > 0)
                .map(hold -> new Point(Texts.of("Overview", "held.overdue", hold.group(), Format.bytes(hold.bytes()), hold.topic()),
                        Pages.topic(hold.topic()), false));
        Stream<Point> skipped = status.skipped().stream().filter(each -> each.latest().isAfter(now.minus(RECENT)))
                .filter(each -> missed.stream().noneMatch(listed -> listed.group().equals(each.group()) && listed.topic().equals(each.topic())))
                .sorted(Comparator.comparing(Skipped::latest).reversed())
                .map(each -> new Point(HeldRecords.skip(each), Pages.group(each.group()), false));
        return List.of(ProblemList.of("held-at-limit", refusing), ProblemList.of("held-near-limit", nearLimit),
                ProblemList.of("held-overdue", overdue), ProblemList.of("skipped-records", skipped));
    }

    private static boolean isNearLimit(Hold hold) {
        return hold.maxBytes() > 0 && hold.largestPartitionBytes() > hold.maxBytes() * NEAR_LIMIT_FRACTION;
    }
}
