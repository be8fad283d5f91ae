package org.milena.web.rest.view;

import java.time.Instant;
import java.util.List;
import org.milena.broker.api.TopicRestores.PointTopics;
import org.milena.broker.api.TopicRestores.Presence;

/** The topics that can be restored from a recovery point; see {@link PointTopics}. */
public record PointTopicsView(String point, Instant time, List<PointTopicView> topics) {

    /** A topic as it was at the point. */
    public record PointTopicView(String name, int partitions, long records, Presence presence) {
    }

    public static PointTopicsView of(PointTopics point) {
        return new PointTopicsView(point.id(), point.time(), point.topics().stream()
                .map(topic -> new PointTopicView(topic.name(), topic.partitions(), topic.records(), topic.presence())).toList());
    }
}
