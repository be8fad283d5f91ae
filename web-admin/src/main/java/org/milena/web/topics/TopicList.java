package org.milena.web.topics;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Map;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.Reader;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;
import org.milena.broker.api.operation.TopicQuery;
import org.milena.broker.api.operation.TopicQuery.Order;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.ListParameters;
import org.omnifaces.util.Faces;

/** The topic list, filtered, sorted and paged by the parameters of its URL. */
@Named
@RequestScoped
public class TopicList {

    private static final Map<String, Order> ORDERS = Map.of("name", Order.NAME, "partitions", Order.PARTITIONS, "size", Order.BYTES,
            "rate", Order.BYTE_RATE, "kept", Order.RETENTION, "lag", Order.LAG, "messages", Order.MESSAGES,
            "replication", Order.REPLICATION_FACTOR, "under-replicated", Order.UNDER_REPLICATED);

    @EJB
    private TopicOperations topics;

    @EJB
    private GroupOperations groups;

    @Inject
    private CurrentUser me;

    @Inject
    private ListParameters parameters;

    private Page<TopicOverview> page;
    private Map<String, Reader> largestLags = Map.of();

    public void load() {
        ListQuery listQuery = new ListQuery(parameters.getSearch(), parameters.getFrom(), parameters.getSize());
        Order order = ORDERS.getOrDefault(parameters.getColumn(), Order.NAME);
        page = Await.result(topics.overview(me.caller(), new TopicQuery(listQuery, order, parameters.isDescending(), isInternal(), isUnhealthy()),
                me.limits()));
        largestLags = new GroupLags(group -> groups.progress(me.caller(), group), GroupLags.TIMEOUT).largest(page.entries());
    }

    public Page<TopicOverview> getPage() {
        if (page == null) {
            load();
        }
        return page;
    }

    /** The group with the largest lag on a listed topic; null if the topic has no group. */
    public Reader largestLag(String topic) {
        return largestLags.get(topic);
    }

    /** Whether internal topics are listed too. */
    public boolean isInternal() {
        return "true".equals(Faces.getRequestParameter("internal"));
    }

    /** Whether only topics with an offline or under-replicated partition are listed. */
    public boolean isUnhealthy() {
        return "true".equals(Faces.getRequestParameter("unhealthy"));
    }
}
