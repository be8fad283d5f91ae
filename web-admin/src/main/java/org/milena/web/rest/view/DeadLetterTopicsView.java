package org.milena.web.rest.view;

import java.util.List;
import org.milena.broker.api.operation.NameLimits;
import org.milena.web.deadletters.DeadLetterTotals;

/**
 * The dead-letter topics.
 *
 * @param complete false while another topic has not been examined for dead letters
 */
public record DeadLetterTopicsView(List<DeadLetterTopicView> items, int total, boolean complete) {

    public static DeadLetterTopicsView of(DeadLetterTotals totals, NameLimits limits) {
        return new DeadLetterTopicsView(totals.topics().stream().map(topic -> DeadLetterTopicView.listed(topic, limits)).toList(),
                totals.topics().size(), totals.hasAllTopics());
    }
}
