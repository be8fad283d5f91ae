package org.milena.web.overview;

import java.util.List;
import java.util.stream.Stream;
import org.milena.web.deadletters.DeadLetterTotals;
import org.milena.web.deadletters.DeadLetterTotals.Topic;
import org.milena.web.overview.Attention.Point;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.Texts;

/** The overview's entries for the topics that have open dead letters, or whose dead letters cannot be counted. */
final class DeadLetterPoints {

    private DeadLetterPoints() {
    }

    /**
     * Lists the topics.
     *
     * @param mayRead whether the user may open a topic's dead letters; otherwise the entries lead to the list of topics and their counts
     */
    static List<ProblemList> of(DeadLetterTotals totals, boolean mayRead) {
        String topics = CurrentUrl.ofPath("dead-letters");
        Stream<Point> open = totals.topics().stream().filter(topic -> topic.count().open() > 0)
                .map(topic -> new Point(Texts.of("Overview", "dead.letters", topic.name(), topic.count().text()),
                        mayRead ? CurrentUrl.of("dead-letter-topic", "name", topic.name()) : topics, false));
        Stream<Point> unknown = totals.topics().stream().filter(topic -> !topic.count().isKnown()).map(Topic::name)
                .map(name -> new Point(Texts.of("Overview", "dead.letters.unknown", name), topics, false));
        Stream<Point> unsearched = totals.hasAllTopics() ? Stream.of()
                : Stream.of(new Point(Texts.of("Overview", "dead.letters.searching"), topics, false));
        return List.of(ProblemList.of("dead-letters", open), ProblemList.of("dead-letters-unknown", Stream.concat(unknown, unsearched)));
    }
}
