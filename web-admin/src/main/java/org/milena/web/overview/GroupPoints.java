package org.milena.web.overview;

import java.util.List;
import org.milena.broker.api.operation.GroupOperations.GroupOverview;
import org.milena.broker.api.operation.GroupOperations.Troubles;
import org.milena.broker.api.operation.Page;
import org.milena.web.overview.Attention.Point;
import org.milena.web.page.Format;
import org.milena.web.page.Texts;

/** The overview's entries for groups that have stalled, lag far behind, commit nothing, or lost records before they consumed them. */
final class GroupPoints {

    private GroupPoints() {
    }

    static List<ProblemList> of(Troubles troubles) {
        ProblemList stuck = ProblemList.of("stalled-groups", troubles.stuck().stream().map(group -> new Point(
                Texts.of("Overview", "stuck", group.group(), Format.duration(group.waited().toMillis())), Pages.group(group.group()), false)));
        ProblemList missed = ProblemList.of("missed-records", troubles.missed().stream().map(records ->
                new Point(Texts.of("Overview", "missed", records.topic(), Format.count(records.records()), records.group()),
                        Pages.retention(records.topic()), false)));
        return List.of(stuck.partialIf(troubles.stuck().size() == Troubles.MOST), missed.partialIf(troubles.missed().size() == Troubles.MOST));
    }

    /** @param suspects the groups that have had a partition without a committed offset for minutes. That is normal if it is empty */
    static ProblemList uncommitted(Page<GroupOverview> suspects) {
        return ProblemList.of("uncommitted-groups", suspects.entries().stream().filter(group -> group.uncommitted() > 0).map(group ->
                new Point(Texts.of("Overview", "uncommitted", group.name(), Format.count(group.uncommitted())), Pages.group(group.name()), false)))
                .partialIf(suspects.total() > suspects.entries().size());
    }

    static ProblemList of(HighLags lags) {
        return ProblemList.of("high-lag", lags.groups().stream().map(lag -> new Point(
                Texts.of("Overview", "lag.high", lag.group(), Format.count(lag.records()), Format.duration(lag.ageMs())), Pages.group(lag.group()),
                false))).partialIf(lags.partial());
    }
}
