package org.milena.web.topics;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Map;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.NameOwner;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.Reader;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;
import org.milena.broker.api.operation.TopicQuery;
import org.milena.broker.api.operation.TopicQuery.Order;
import org.milena.broker.api.operation.TopicQuery.Owner;
import org.milena.web.deadletters.EmptyLetterTopics;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.ListParameters;
import org.omnifaces.util.Faces;

/**
 * The topic list, filtered, sorted and paged by the parameters of its URL. Milena's own topics, which the page calls internal, are hidden by default.
 * A search and the filter for unhealthy topics always include them, so that neither can wrongly come up empty. The lag omits Milena's own
 * groups, unless its topics are shown.
 */
@Named
@RequestScoped
public class TopicList {

    private static final Map<String, Order> ORDERS = Map.of("name", Order.NAME, "partitions", Order.PARTITIONS, "size", Order.BYTES,
            "rate", Order.BYTE_RATE, "kept", Order.RETENTION, "lag", Order.LAG, "messages", Order.MESSAGES,
            "replication", Order.REPLICATION_FACTOR, "under-replicated", Order.UNDER_REPLICATED);
    private static final TopicQuery OWN_TOPICS = new TopicQuery(new ListQuery("", 0, 0), Order.NAME, /* descending */ false,
            /* internal */ true, /* unhealthy */ false, Owner.MILENA);

    @EJB
    private TopicOperations topics;

    @EJB
    private GroupOperations groups;

    @Inject
    private CurrentUser me;

    @Inject
    private EmptyLetterTopics emptyTopics;

    @Inject
    private ListParameters parameters;

    private Page<TopicOverview> page;
    private Map<String, Reader> largestLags = Map.of();
    private int ownCount;

    public void load() {
        ListQuery listQuery = new ListQuery(parameters.getSearch(), parameters.getFrom(), parameters.getSize());
        Order order = ORDERS.getOrDefault(parameters.getColumn(), Order.NAME);
        Owner owner = parameters.isHidingInternal() && !isUnhealthy() ? Owner.APPLICATIONS : Owner.ANY;
        page = overview(new TopicQuery(listQuery, order, parameters.isDescending(), /* internal */ true, isUnhealthy(), owner));
        ownCount = isUnhealthy() ? 0 : overview(OWN_TOPICS).total();
        largestLags = new GroupLags(group -> groups.progress(me.caller(), group), GroupLags.TIMEOUT).largest(page.entries());
    }

    private Page<TopicOverview> overview(TopicQuery query) {
        NameLimits limits = parameters.isInternal() ? me.limits() : me.limits().and(NameOwner.APPLICATION_GROUPS);
        return Await.result(topics.overview(me.caller(), query, limits.and(emptyTopics.filter())));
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

    /** The number of Milena's own topics that the list can show or hide. */
    public int getOwnCount() {
        getPage();
        return ownCount;
    }

    /** Whether only topics with an offline or under-replicated partition are listed. */
    public boolean isUnhealthy() {
        return "true".equals(Faces.getRequestParameter("unhealthy"));
    }
}
