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
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.NameOwner;
import org.milena.broker.api.operation.Page;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.ListParameters;
import org.omnifaces.util.Faces;

/** The list of consumer groups, filtered and sorted by the query parameters. Milena's own groups are hidden unless they are searched for. */
@Named
@RequestScoped
public class GroupList {

    private static final Map<String, Order> ORDERS = Map.of("name", Order.NAME, "state", Order.STATE, "members", Order.MEMBERS,
            "topics", Order.TOPICS, "lag", Order.LAG);
    private static final NameLimits OWN_GROUPS = new NameLimits(topic -> true, group -> NameOwner.ofGroup(group).isInternal());
    private static final List<String> STATES = List.of("Stable", "Rebalancing", "Empty");

    @EJB
    private GroupOperations groups;

    @Inject
    private CurrentUser me;

    @Inject
    private ListParameters parameters;

    private Page<GroupRow> page;
    private int ownCount;
    private int shareCount;

    /** Release 0.4 listed share groups here too, with the parameter {@code type}. */
    public void load() {
        if ("share".equals(Faces.getRequestParameter("type"))) {
            Faces.redirect(getQueuesUrl());
            return;
        }
        ListQuery part = new ListQuery(parameters.getSearch(), parameters.getFrom(), parameters.getSize());
        NameLimits listed = parameters.isHidingInternal() ? NameOwner.APPLICATION_GROUPS : NameLimits.NONE;
        page = Await.result(GroupRow.of(groups, me.caller(), overview(part, Kind.CONSUMER, listed)));
        ListQuery totalOnly = new ListQuery(parameters.getSearch(), 0, 0);
        ownCount = overview(totalOnly, Kind.CONSUMER, OWN_GROUPS).total();
        shareCount = overview(totalOnly, Kind.SHARE, NameLimits.NONE).total();
    }

    private Page<GroupOverview> overview(ListQuery part, Kind kind, NameLimits listed) {
        Order order = ORDERS.getOrDefault(parameters.getColumn(), Order.NAME);
        GroupQuery query = new GroupQuery(part, getState(), order, parameters.isDescending(), kind);
        return Await.result(groups.overview(me.caller(), query, me.limits().and(listed)));
    }

    /** The number of Milena's own groups that pass the filters, whether or not they are listed. */
    public int getOwnCount() {
        return ownCount;
    }

    /** Whether share groups pass the filters. They are listed as queues. */
    public boolean isAnyShareGroup() {
        return shareCount > 0;
    }

    public String getQueuesUrl() {
        return CurrentUrl.of("queues", "q", parameters.getSearch());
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
        return !getState().isEmpty() || !parameters.getSearch().isEmpty();
    }
}
