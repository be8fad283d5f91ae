package org.milena.web.deadletters;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.milena.broker.api.operation.NameLimits;
import org.milena.web.login.CurrentUser;

/** The page that lists the dead-letter topics with their counts. The user can open any other topic by entering its name. */
@Named
@RequestScoped
public class DeadLetterTopics {

    private static final int SHOWN_GROUPS = 3;

    @Inject
    private DeadLetterCounts counts;

    @Inject
    private CurrentUser me;

    @Inject
    private EmptyLetterTopics emptyTopics;

    private DeadLetterTotals totals;

    public void load() {
        totals = counts.totals(me.caller(), me.limits());
    }

    /** Omits the topics that are known to have no open dead letters, unless the user has chosen to list them. */
    public List<DeadLetterTotals.Topic> getFound() {
        return all().stream().filter(topic -> emptyTopics.isShown() || !isEmpty(topic)).toList();
    }

    public long getEmptyCount() {
        return all().stream().filter(DeadLetterTopics::isEmpty).count();
    }

    private List<DeadLetterTotals.Topic> all() {
        return totals == null ? List.of() : totals.topics();
    }

    private static boolean isEmpty(DeadLetterTotals.Topic topic) {
        return topic.count().equals(LetterCount.NONE);
    }

    /** Whether all topics have been examined for dead letters. */
    public boolean isComplete() {
        return totals != null && totals.hasAllTopics();
    }

    /** The groups with the most open dead letters in a topic, as far as the user may see them. */
    public List<LetterSummary.Share> groups(DeadLetterTotals.Topic topic) {
        NameLimits limits = me.limits();
        return topic.summary().groups(LetterFilter.NONE).stream().filter(group -> limits.groups().test(group.name())).limit(SHOWN_GROUPS).toList();
    }
}
