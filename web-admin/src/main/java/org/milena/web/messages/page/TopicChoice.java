package org.milena.web.messages.page;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;
import org.milena.broker.api.operation.TopicQuery;
import org.milena.broker.api.operation.TopicQuery.Order;
import org.milena.broker.api.operation.TopicQuery.Owner;
import org.milena.web.deadletters.EmptyLetterTopics;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.ListParameters;

/** The list of topics that the message browser offers if the URL names no topic. */
@Named
@RequestScoped
public class TopicChoice {

    @EJB
    private TopicOperations topics;

    @Inject
    private CurrentUser me;

    @Inject
    private EmptyLetterTopics emptyTopics;

    @Inject
    private ListParameters parameters;

    private Page<TopicOverview> page;
    private int ownCount;

    @PostConstruct
    void load() {
        page = list(new ListQuery(parameters.getSearch(), parameters.getFrom(), parameters.getSize()),
                parameters.isHidingInternal() ? Owner.APPLICATIONS : Owner.ANY);
        ownCount = list(new ListQuery("", 0, 0), Owner.MILENA).total();
    }

    private Page<TopicOverview> list(ListQuery part, Owner owner) {
        TopicQuery query = new TopicQuery(part, Order.NAME, /* descending */ false, /* internal */ true, /* unhealthy */ false, owner);
        return Await.result(topics.overview(me.caller(), query, me.limits().and(emptyTopics.filter())));
    }

    /** The number of Milena's own topics, whether or not they are listed. */
    public int getOwnCount() {
        return ownCount;
    }

    public Page<TopicOverview> getPage() {
        return page;
    }
}
