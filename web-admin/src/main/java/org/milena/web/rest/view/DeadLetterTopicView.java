package org.milena.web.rest.view;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.milena.broker.api.operation.NameLimits;
import org.milena.web.deadletters.DeadLetterTotals;
import org.milena.web.deadletters.LetterCount;
import org.milena.web.deadletters.LetterFilter;
import org.milena.web.deadletters.LetterSummary;
import org.milena.web.deadletters.LetterSummary.Share;

/**
 * The open dead letters of a topic.
 *
 * @param open   null if none was found, but there may be some
 * @param exact  false if there may be more
 * @param causes absent in the list of topics, which a viewer may read
 */
public record DeadLetterTopicView(String name, Long open, boolean exact, List<DeadLetterShareView> groups,
                                  Optional<List<DeadLetterShareView>> causes) {

    /** The open dead letters of one group, or with one cause. */
    public record DeadLetterShareView(String name, long open) {
    }

    /** Has only the groups that the caller may see. */
    public static DeadLetterTopicView listed(DeadLetterTotals.Topic topic, NameLimits limits) {
        Stream<Share> groups = topic.summary().groups(LetterFilter.NONE).stream().filter(group -> limits.groups().test(group.name()));
        return new DeadLetterTopicView(topic.name(), open(topic.count()), topic.count().exact(), shares(groups), Optional.empty());
    }

    public static DeadLetterTopicView of(String name, LetterSummary summary, LetterFilter filter) {
        LetterCount count = summary.count(filter);
        return new DeadLetterTopicView(name, open(count), count.exact(), shares(summary.groups(filter).stream()),
                Optional.of(shares(summary.causes(filter).stream())));
    }

    static Long open(LetterCount count) {
        return count.isKnown() ? count.open() : null;
    }

    private static List<DeadLetterShareView> shares(Stream<Share> shares) {
        return shares.map(share -> new DeadLetterShareView(share.name(), share.count().open())).toList();
    }
}
