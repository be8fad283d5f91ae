package org.milena.web.groups;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Map;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupOperations.GroupOverview;
import org.milena.broker.api.operation.GroupQuery;
import org.milena.broker.api.operation.GroupQuery.Kind;
import org.milena.broker.api.operation.GroupQuery.Order;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.api.operation.ShareGroupOperations.Deliveries;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.ListParameters;
import org.omnifaces.util.Faces;

/** The list of consumer groups and share groups, filtered and sorted by the query parameters. */
@Named
@RequestScoped
public class GroupList {

    private static final Map<String, Order> ORDERS = Map.of("name", Order.NAME, "state", Order.STATE, "members", Order.MEMBERS,
            "topics", Order.TOPICS, "lag", Order.LAG);
    private static final Map<String, Kind> KINDS = Map.of("consumer", Kind.CONSUMER, "share", Kind.SHARE);
    private static final List<String> STATES = List.of("Stable", "Rebalancing", "Empty");

    @EJB
    private GroupOperations groups;

    @EJB
    private ShareGroupOperations shares;

    @Inject
    private CurrentUser me;

    @Inject
    private ListParameters parameters;

    private Page<GroupRow> page;
    private Map<String, Deliveries> deliveries = Map.of();

    public void load() {
        Order order = ORDERS.getOrDefault(parameters.getColumn(), Order.NAME);
        GroupQuery query = new GroupQuery(new ListQuery(parameters.getSearch(), parameters.getFrom(), parameters.getSize()), getState(), order,
                parameters.isDescending(), KINDS.getOrDefault(getType(), Kind.ALL));
        Page<GroupOverview> found = Await.result(groups.overview(me.caller(), query, me.limits()));
        page = Await.result(GroupRow.of(groups, me.caller(), found));
        deliveries = Await.result(ShareTotals.of(shares, me.caller(), found));
    }

    /** Returns the record counts by delivery state (acquired, awaiting redelivery and so on) of the share groups on this page, by group id. */
    public Map<String, Deliveries> getDeliveries() {
        return deliveries;
    }

    /** The type filter: {@code consumer}, {@code share}, or "" for both. */
    public String getType() {
        String type = Faces.getRequestParameter("type");
        return type != null && KINDS.containsKey(type) ? type : "";
    }

    public Page<GroupRow> getPage() {
        return page;
    }

    /** The state filter; "" for all states. */
    public String getState() {
        String state = Faces.getRequestParameter("state");
        return state != null && STATES.contains(state) ? state : "";
    }

    public List<String> getStates() {
        return STATES;
    }

    public boolean isFiltered() {
        return !getState().isEmpty() || !getType().isEmpty() || !parameters.getSearch().isEmpty();
    }
}
