package org.milena.web.rest;

import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.web.rest.view.TopicView;

/** The response's body after the controller has created a topic or added partitions. */
final class ChangedTopic {

    private ChangedTopic() {
    }

    /** The change is made, so this never fails. A broker that does not see the change yet returns only the topic's name. */
    static CompletionStage<Object> read(TopicOperations topics, Caller caller, String topic, int minPartitions) {
        return topics.summary(caller, topic).handle((found, error) -> {
            boolean isCurrent = error == null && found.partitions() >= minPartitions;
            return isCurrent ? TopicView.of(found) : Map.of("name", topic);
        });
    }
}
