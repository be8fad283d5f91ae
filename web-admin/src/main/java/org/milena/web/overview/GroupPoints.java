package org.milena.web.overview;

import java.util.List;
import org.milena.broker.api.operation.GroupOperations.Troubles;
import org.milena.web.overview.Attention.Point;
import org.milena.web.page.Format;
import org.milena.web.page.Texts;

/** The overview's entries for groups that have stalled, lag far behind, or lost records before they consumed them. */
final class GroupPoints {

    private GroupPoints() {
    }

    static List<ProblemList> of(Troubles troubles) {
        ProblemList stuck = ProblemList.of("stalled-groups", troubles.stuck().stream().map(group ->
                new Point(Texts.of("Overview", "stuck", group.group(), Format.duration(group.waited().toMillis())), Pages.group(group.group()), false)));
        ProblemList missed = ProblemList.of("missed-records", troubles.missed().stream().map(records ->
                new Point(Texts.of("Overview", "missed", records.topic(), Format.count(records.records()), records.group()),
                        Pages.retention(records.topic()), false)));
        return List.of(stuck.partialIf(troubles.stuck().size() == Troubles.MOST), missed.partialIf(troubles.missed().size() == Troubles.MOST));
    }

    static ProblemList of(HighLags lags) {
        return ProblemList.of("high-lag", lags.groups().stream().map(lag -> new Point(
                Texts.of("Overview", "lag.high", lag.group(), Format.count(lag.records()), Format.duration(lag.ageMs())), Pages.group(lag.group()),
                false))).partialIf(lags.partial());
    }
}
