package org.milena.web.deadletters;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;

/**
 * The open dead letters that one caller may know of, from {@link DeadLetterCounts#totals}. A topic's count equals the list of the page
 * {@code dead-letter-topic?name=TOPIC}, and a group's count that of {@code WEB-INF/letters/of-group.xhtml}. The methods do not block.
 */
public final class DeadLetterTotals {

    /** A dead-letter topic with its open dead letters. */
    public record Topic(TopicOverview overview, LetterSummary summary) {

        public String name() {
            return overview.name();
        }

        public LetterCount count() {
            return summary.count(LetterFilter.NONE);
        }

        public LetterCount countOf(String group) {
            return summary.count(new LetterFilter(group, "", ""));
        }
    }

    private final List<Topic> topics;
    private final boolean hasAllTopics;
    private final Map<String, String> configured;
    private final NameLimits limits;

    /** @param configured the dead-letter topic of each share group that has one, whether or not the caller may see it */
    DeadLetterTotals(List<Topic> topics, boolean hasAllTopics, Map<String, String> configured, NameLimits limits) {
        this.topics = topics.stream().sorted(Comparator.comparingLong((Topic topic) -> -topic.count().open()).thenComparing(Topic::name)).toList();
        this.hasAllTopics = hasAllTopics;
        this.configured = configured;
        this.limits = limits;
    }

    /** The dead-letter topics, also those without open dead letters. The one with the most comes first. */
    public List<Topic> topics() {
        return topics;
    }

    /** False while other topics are being examined for dead letters. */
    public boolean hasAllTopics() {
        return hasAllTopics;
    }

    /** The sum over all {@link #topics}. */
    public LetterCount all() {
        return topics.stream().map(Topic::count).reduce(new LetterCount(0, hasAllTopics), LetterCount::plus);
    }

    /**
     * The open dead letters of a consumer group or share group, even if it shares its dead-letter topic with others. For a JMS queue or
     * subscription, pass the id of its share group. The count is unknown if the caller may not see the group or its dead-letter topic.
     */
    public LetterCount ofGroup(String group) {
        String own = configured.get(group);
        boolean isHidden = !limits.groups().test(group) || (own != null && !limits.topics().test(own));
        boolean knowsTopics = hasAllTopics || topics.stream().anyMatch(topic -> topic.name().equals(own));
        return topicsOf(group).stream().map(topic -> topic.countOf(group)).reduce(new LetterCount(0, knowsTopics && !isHidden), LetterCount::plus);
    }

    /** The topics in which a group has open dead letters, and the one that it is configured to use. The one with the most comes first. */
    public List<Topic> topicsOf(String group) {
        return !limits.groups().test(group) ? List.of()
                : topics.stream().filter(topic -> topic.name().equals(configured.get(group)) || topic.countOf(group).open() > 0)
                        .sorted(Comparator.comparingLong(topic -> -topic.countOf(group).open())).toList();
    }
}
