package org.milena.web.messages.page;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.Topic;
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
    private ListParameters parameters;

    private Page<Topic> page;

    @PostConstruct
    void load() {
        page = Await.result(topics.list(me.caller(), new ListQuery(parameters.getSearch(), parameters.getFrom(), parameters.getSize())));
    }

    public Page<Topic> getPage() {
        return page;
    }
}
