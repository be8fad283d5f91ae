package org.milena.web.queues;

import org.milena.broker.api.operation.QueueOverviews.Queue;
import org.milena.web.deadletters.LetterCount;
import org.milena.web.page.Format;

/** A queue with its figures as pages show them. A dash is an unknown number, and ≤ or ≥ marks a bound. */
public record QueueRow(Queue queue, LetterCount letters) {

    public String ready() {
        return atMost(queue.messages().ready(), queue.messages().readyExact());
    }

    public String inFlight() {
        return Format.count(queue.messages().inFlight());
    }

    public String waiting() {
        return Format.countOrBound(queue.messages().waiting(), queue.messages().waitingExact());
    }

    public String dead() {
        return Format.countOrBound(letters.open(), letters.exact());
    }

    public boolean isAnyDead() {
        return letters.open() > 0;
    }

    public String total() {
        return atMost(queue.messages().total(), queue.messages().totalExact());
    }

    private static String atMost(long number, boolean isExact) {
        return (isExact || number <= 0 ? "" : "≤ ") + Format.count(number);
    }

    /** Whether messages are ready and the queue has no consumer. */
    public boolean isUnattended() {
        return queue.consumers() == 0 && queue.messages().ready() > 0;
    }
}
