package org.milena.web.queues;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Map;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.QueueOverviews;
import org.milena.broker.api.operation.QueueOverviews.Kind;
import org.milena.broker.api.operation.QueueOverviews.Order;
import org.milena.broker.api.operation.QueueOverviews.Queue;
import org.milena.web.deadletters.DeadLetterCounts;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.ListParameters;
import org.omnifaces.util.Faces;

/** The list of queues, filtered, sorted and paged by the query parameters. */
@Named
@RequestScoped
public class QueueList {

    private static final Map<String, Order> ORDERS = Map.of("name", Order.NAME, "total", Order.MESSAGES, "consumers", Order.CONSUMERS);
    private static final Map<String, Kind> KINDS = Map.of("jms", Kind.JMS_QUEUE, "subscription", Kind.JMS_SUBSCRIPTION, "share", Kind.SHARE_GROUP);

    @EJB
    private QueueOverviews queues;

    @Inject
    private DeadLetterCounts letters;

    @Inject
    private CurrentUser me;

    @Inject
    private ListParameters parameters;

    private Page<QueueRow> page;

    public void load() {
        ListQuery part = new ListQuery(parameters.getSearch(), parameters.getFrom(), parameters.getSize());
        Order order = ORDERS.getOrDefault(parameters.getColumn(), Order.NAME);
        Page<Queue> found = Await.result(queues.list(me.caller(), part, KINDS.get(getType()), order, parameters.isDescending()));
        page = new Page<>(QueueRow.of(found.entries(), letters, me), found.total());
    }

    /** Serves the address of the JMS page of release 0.4, which listed queues, or with {@code type=topic} subscriptions. */
    public void redirectFromJms() {
        String type = "topic".equals(Faces.getRequestParameter("type")) ? "subscription" : "jms";
        Faces.redirect(CurrentUrl.of("queues", "type", type, "q", parameters.getSearch()));
    }

    /** The type filter; "" for all queues. */
    public String getType() {
        String type = Faces.getRequestParameter("type");
        return type != null && KINDS.containsKey(type) ? type : "";
    }

    public Page<QueueRow> getPage() {
        return page;
    }
}
