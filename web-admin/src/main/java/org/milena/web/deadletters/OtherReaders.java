package org.milena.web.deadletters;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.Reader;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;
import org.milena.broker.api.operation.TopicQuery;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.Texts;

/**
 * Tells which other groups will also receive the records that are replayed to one original topic.
 *
 * @param alone whether there are none
 */
public record OtherReaders(boolean alone, String sentence) {

    private static final String TEXTS = "Letters";

    /** Omits a topic that no longer exists, or that the user may not see. */
    static List<OtherReaders> of(List<DeadLetter> letters, TopicOperations topics, CurrentUser me) {
        Map<String, Set<String>> failedGroups = new TreeMap<>();
        letters.stream().filter(letter -> letter.obstacle() == null)
                .forEach(letter -> failedGroups.computeIfAbsent(letter.topic(), topic -> new HashSet<>()).add(letter.group()));
        TopicQuery query = new TopicQuery(new ListQuery("", 0, ListQuery.MAX_SIZE), TopicQuery.Order.NAME, /* descending */ false,
                /* internal */ true);
        NameLimits originals = new NameLimits(failedGroups::containsKey, group -> true).and(me.limits());
        return Await.result(topics.overview(me.caller(), query, originals)).entries().stream()
                .map(topic -> of(topic, failedGroups.get(topic.name()), me.isLimited())).toList();
    }

    private static OtherReaders of(TopicOverview topic, Set<String> failedGroups, boolean limited) {
        boolean sparesSubscriptions = failedGroups.stream().allMatch(DeadLetter::isSubscription);
        List<String> others = topic.readers().stream().map(Reader::group)
                .filter(group -> !failedGroups.contains(group) && !(sparesSubscriptions && DeadLetter.isSubscription(group))).sorted().toList();
        int unlisted = topic.readerCount() - topic.readers().size();
        if (others.isEmpty() && unlisted == 0 && sparesSubscriptions && !limited) {
            return new OtherReaders(true, Texts.of(TEXTS, "replay.subscription", topic.name()));
        }
        if (others.isEmpty() && unlisted == 0) {
            return new OtherReaders(true, Texts.of(TEXTS, limited ? "replay.alone.limited" : "replay.alone", topic.name()));
        }
        return new OtherReaders(false, Texts.of(TEXTS, "replay.others", topic.name(), String.join(", ", others))
                + (unlisted == 0 ? "" : " " + Texts.of(TEXTS, "replay.more", unlisted)));
    }
}
