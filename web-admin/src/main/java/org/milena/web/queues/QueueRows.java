package org.milena.web.queues;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.QueueOverviews;
import org.milena.broker.api.operation.QueueOverviews.Kind;
import org.milena.broker.api.operation.QueueOverviews.Queue;
import org.milena.web.deadletters.DeadLetterCounts;
import org.milena.web.deadletters.DeadLetterTotals;
import org.milena.web.deadletters.LetterCount;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;

/** Finds the queues that the current user may see, with their open dead letters, for the pages and the REST API. The methods block. */
@RequestScoped
public class QueueRows {

    /** By the value of the parameter {@code type}. */
    public static final Map<String, Kind> KINDS = Map.of("jms", Kind.JMS_QUEUE, "subscription", Kind.JMS_SUBSCRIPTION, "share", Kind.SHARE_GROUP);

    @EJB
    private QueueOverviews queues;

    @Inject
    private DeadLetterCounts letters;

    @Inject
    private CurrentUser me;

    /**
     * Returns one page of queues. Ties are sorted by name.
     *
     * @param kind null for all kinds
     */
    public Page<QueueRow> list(ListQuery query, Kind kind, QueueOrder order, boolean descending) {
        if (!order.needsAllQueues()) {
            Page<Queue> found = Await.result(queues.list(me.caller(), query, kind, order.brokerOrder(), descending));
            return new Page<>(withLetters(found.entries()), found.total());
        }
        List<QueueRow> all = withLetters(listAll(query.search(), kind, order));
        return new Page<>(all.stream().sorted(order.comparator(descending)).skip(query.from()).limit(query.size()).toList(), all.size());
    }

    /** For an id that is no queue's, the result is a share group that does not exist. */
    public QueueRow describe(String id) {
        return withLetters(List.of(Await.result(queues.describe(me.caller(), id)))).get(0);
    }

    private List<Queue> listAll(String search, Kind kind, QueueOrder order) {
        List<Queue> all = new ArrayList<>();
        List<Queue> part;
        do {
            ListQuery next = new ListQuery(search, all.size(), ListQuery.MAX_SIZE);
            part = Await.result(queues.list(me.caller(), next, kind, order.brokerOrder(), /* descending */ false)).entries();
            all.addAll(part);
        } while (part.size() == ListQuery.MAX_SIZE);
        return all;
    }

    /** Adds the open dead letters, which are unknown if they cannot be counted now. */
    private List<QueueRow> withLetters(List<Queue> found) {
        if (found.isEmpty()) {
            return List.of();
        }
        try {
            DeadLetterTotals totals = letters.totals(me.caller(), me.limits());
            return found.stream().map(queue -> new QueueRow(queue, totals.ofGroup(queue.id()))).toList();
        } catch (OperationException unavailable) {
            return found.stream().map(queue -> new QueueRow(queue, LetterCount.UNKNOWN)).toList();
        }
    }
}
