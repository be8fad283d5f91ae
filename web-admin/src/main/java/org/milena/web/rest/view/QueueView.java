package org.milena.web.rest.view;

import java.util.List;
import org.milena.broker.api.operation.QueueOverviews.Messages;
import org.milena.broker.api.operation.QueueOverviews.Queue;
import org.milena.web.deadletters.LetterCount;
import org.milena.web.queues.QueueRow;

/** A share group, JMS queue or JMS subscription with its figures. A number is null if it is unknown. */
public record QueueView(String id, String name, String type, List<String> topics, boolean hasGroup, Integer consumers, QueueMessagesView messages,
                        QueueDeadLettersView deadLetters) {

    /** The messages that a queue has not finished. */
    public record QueueMessagesView(Long total, Long ready, Long inFlight, Long waiting, boolean totalExact, boolean waitingExact) {

        static QueueMessagesView of(Messages messages) {
            return new QueueMessagesView(ViewNumbers.orNull(messages.total()), ViewNumbers.orNull(messages.ready()),
                    ViewNumbers.orNull(messages.inFlight()), ViewNumbers.orNull(messages.waiting()), messages.totalExact(), messages.waitingExact());
        }
    }

    /** The open dead letters of a queue. */
    public record QueueDeadLettersView(Long open, boolean exact) {

        static QueueDeadLettersView of(LetterCount count) {
            return new QueueDeadLettersView(count.isKnown() ? Long.valueOf(count.open()) : null, count.exact());
        }
    }

    public static QueueView of(QueueRow row) {
        Queue queue = row.queue();
        String type = switch (queue.kind()) {
            case JMS_QUEUE -> "jms";
            case JMS_SUBSCRIPTION -> "subscription";
            case SHARE_GROUP -> "share";
        };
        return new QueueView(queue.id(), queue.name(), type, queue.topics(), queue.hasGroup(), ViewNumbers.orNull(queue.consumers()),
                QueueMessagesView.of(queue.messages()), QueueDeadLettersView.of(row.letters()));
    }
}
