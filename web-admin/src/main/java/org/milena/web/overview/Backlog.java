package org.milena.web.overview;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupOperations.GroupOverview;
import org.milena.broker.api.operation.GroupQuery;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.NameOwner;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.QueueOverviews;
import org.milena.web.groups.GroupRow;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;

/** The section of the overview page that lists the five consumer groups or share groups of applications with the largest lag. */
@Named
@RequestScoped
public class Backlog {

    private static final ListQuery TOP_FIVE = new ListQuery("", 0, 5);

    @EJB
    private GroupOperations groups;

    @EJB
    private QueueOverviews queues;

    @Inject
    private CurrentUser me;
    @Inject
    private ClusterState cluster;

    private Page<GroupOverview> page;
    private List<GroupRow> entries;
    private int groupCount = -1;
    private Integer queueCount;

    public List<GroupRow> getEntries() {
        if (entries == null) {
            entries = cluster.await(GroupRow.of(groups, me.caller(), page())).map(Page::entries)
                    .orElseGet(() -> page().entries().stream().map(GroupRow::withoutAge).toList());
        }
        return entries;
    }

    /** The number of consumer groups that their list shows this user by default. */
    public int getGroupCount() {
        if (groupCount < 0) {
            groupCount = overview(new ListQuery("", 0, 0), GroupQuery.Kind.CONSUMER).total();
        }
        return groupCount;
    }

    /** The number of queues that their list shows this user; -1 if it is unavailable. */
    public int getQueueCount() {
        if (queueCount == null) {
            queueCount = countQueues();
        }
        return queueCount;
    }

    private int countQueues() {
        try {
            return cluster.await(queues.list(me.caller(), new ListQuery("", 0, 0), /* any kind */ null, QueueOverviews.Order.NAME, false))
                    .map(Page::total).orElse(-1);
        } catch (OperationException unavailable) {
            return -1;
        }
    }

    private Page<GroupOverview> page() {
        if (page == null) {
            page = overview(TOP_FIVE, GroupQuery.Kind.ALL);
        }
        return page;
    }

    private Page<GroupOverview> overview(ListQuery part, GroupQuery.Kind kind) {
        return Await.result(groups.overview(me.caller(), new GroupQuery(part, /* any state */ "", GroupQuery.Order.LAG, /* descending */ true, kind),
                me.limits().and(NameOwner.APPLICATION_GROUPS)));
    }
}
