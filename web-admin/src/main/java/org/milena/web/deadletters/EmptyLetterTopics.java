package org.milena.web.deadletters;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Set;
import java.util.stream.Collectors;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;
import org.milena.broker.api.operation.TopicQuery;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.ListParameters;
import org.milena.web.page.PageQuery;

/**
 * The dead-letter topics of queues that have no messages. Every JMS queue has one, so lists of topics omit them, unless the user searches or sets the
 * parameter {@code empty}. A topic with an offline or under-replicated partition never counts as empty.
 */
@Named
@RequestScoped
public class EmptyLetterTopics {

    private static final TopicQuery FEWEST_MESSAGES = new TopicQuery(new ListQuery("", 0, ListQuery.MAX_SIZE), TopicQuery.Order.MESSAGES,
            /* descending */ false, /* internal */ false);

    @EJB
    private TopicOperations topics;

    @EJB
    private ShareGroupOperations shares;

    @Inject
    private CurrentUser me;

    @Inject
    private ListParameters parameters;

    private Set<String> names;

    /** Returns the limits that leave them out of the requested list. */
    public NameLimits filter() {
        Set<String> hidden = isShown() || !parameters.getSearch().isEmpty() ? Set.of() : names();
        return new NameLimits(topic -> !hidden.contains(topic), group -> true);
    }

    /** Whether the user has chosen to list them. */
    public boolean isShown() {
        return PageQuery.get("empty").equals("true");
    }

    public int getCount() {
        return names().size();
    }

    private Set<String> names() {
        if (names == null) {
            Set<String> configured = Await.result(shares.deadLetterTopics(me.caller()));
            NameLimits limits = me.limits().and(new NameLimits(configured::contains, group -> true));
            names = configured.isEmpty() ? Set.of() : Await.result(topics.overview(me.caller(), FEWEST_MESSAGES, limits)).entries().stream()
                    .filter(EmptyLetterTopics::isEmpty).map(TopicOverview::name).filter(configured::contains).collect(Collectors.toSet());
        }
        return names;
    }

    private static boolean isEmpty(TopicOverview topic) {
        return topic.messages() == 0 && topic.withoutLeader() == 0 && topic.underReplicated() == 0;
    }
}
