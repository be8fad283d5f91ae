package org.milena.web.overview;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.milena.broker.api.Monitoring;
import org.milena.broker.api.Monitoring.RequestTimes;
import org.milena.broker.api.Monitoring.Totals;
import org.milena.broker.api.NetworkListener;
import org.milena.broker.api.access.AuditTrail;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;
import org.milena.broker.api.operation.TopicQuery;
import org.milena.web.deadletters.EmptyLetterTopics;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;

/** Provides the overview page with the broker's totals, the largest topics, the slowest request types and the latest administrative changes. */
@Named
@RequestScoped
public class Overview {

    private static final ListQuery TOP_FIVE = new ListQuery("", 0, 5);
    private static final TopicQuery LISTED_TOPICS = new TopicQuery(new ListQuery("", 0, 0), TopicQuery.Order.NAME, /* descending */ false,
            /* internal */ true, /* unhealthy */ false, TopicQuery.Owner.APPLICATIONS);
    private static final int MAX_CHANGES = 5;
    private static final int AUDIT_ENTRIES_TO_SCAN = 50;
    private static final int MAX_REQUESTS = 5;

    @EJB
    private Monitoring monitoring;

    @EJB
    private NetworkListener listener;

    @EJB
    private TopicOperations topics;

    @EJB
    private AuditTrail audit;

    @Inject
    private CurrentUser me;

    @Inject
    private EmptyLetterTopics emptyTopics;

    private Totals totals;
    private int topicCount = -1;
    private List<TopicOverview> largest;
    private List<RequestTimes> slowest;
    private List<AuditTrail.Entry> changes;

    public Totals getTotals() {
        if (totals == null) {
            totals = monitoring.totals();
        }
        return totals;
    }

    /** The number of topics that the topic list shows this user by default. */
    public int getTopicCount() {
        if (topicCount < 0) {
            topicCount = Await.result(topics.overview(me.caller(), LISTED_TOPICS, me.limits().and(emptyTopics.filter()))).total();
        }
        return topicCount;
    }

    /** Returns the advertised addresses as a value for {@code bootstrap.servers}. */
    public String getBootstrap() {
        return String.join(",", listener.advertised());
    }

    public List<TopicOverview> getLargest() {
        if (largest == null) {
            largest = Await.result(topics.overview(me.caller(),
                    new TopicQuery(TOP_FIVE, TopicQuery.Order.BYTES, /* descending */ true, /* internal */ true, /* unhealthy */ false,
                            TopicQuery.Owner.APPLICATIONS), me.limits().and(emptyTopics.filter()))).entries();
        }
        return largest;
    }

    /** Returns the slowest request types, excluding the requests that wait for a rebalance. */
    public List<RequestTimes> getSlowest() {
        if (slowest == null) {
            slowest = monitoring.requests().stream().filter(times -> !times.waits()).limit(MAX_REQUESTS).toList();
        }
        return slowest;
    }

    /** The latest audit entries of operations that succeeded. */
    public List<AuditTrail.Entry> getChanges() {
        if (changes == null) {
            changes = audit.latest(me.caller(), AUDIT_ENTRIES_TO_SCAN).stream().filter(entry -> entry.result().equals("done")).limit(MAX_CHANGES)
                    .toList();
        }
        return changes;
    }
}
