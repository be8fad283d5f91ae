package org.milena.web.topics;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.milena.broker.api.Monitoring;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.GrowingTopic;
import org.milena.broker.api.operation.TopicOperations.ReplicaPlan;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.Notices;
import org.milena.web.page.Texts;
import org.omnifaces.util.Faces;

/**
 * The page that raises the replication factor of existing topics to the cluster's default, by adding replicas ("copies"). The page first previews
 * how much data must be copied.
 */
@Named
@RequestScoped
public class MoreCopies {

    @EJB
    private TopicOperations topics;

    @EJB
    private Monitoring monitoring;

    @Inject
    private CurrentUser me;

    @Inject
    private Notices notices;

    private ReplicaPlan plan;

    /** Whether the topic list links to this page: the cluster has several brokers, and the user can see a topic with replication factor 1. */
    public boolean isNeeded() {
        return monitoring.singleCopies().stream().anyMatch(me.limits().topics());
    }

    /** Computes the preview: the topics that would gain replicas, and the amount of data to copy. Changes nothing. */
    public void load() {
        plan = Await.result(topics.planReplicas(me.caller(), List.of())); // an empty list selects all topics that the user may access
    }

    public ReplicaPlan getPlan() {
        if (plan == null) {
            load();
        }
        return plan;
    }

    /** Returns the names of the previewed topics, separated by spaces. The form submits them to {@link #start} in the field {@code more:topics}. */
    public String getNames() {
        return getPlan().topics().stream().map(GrowingTopic::name).collect(Collectors.joining(" "));
    }

    /** Starts to add the replicas, only to the topics that the preview listed, and redirects to the topic list. */
    public void start() {
        List<String> previewed = List.of(Objects.requireNonNullElse(Faces.getRequestParameter("more:topics"), "").split(" "));
        ReplicaPlan started = Await.result(topics.addReplicas(me.caller(), previewed));
        notices.addAndRedirect(Texts.of("Topics", "more.started", started.partitions()), CurrentUrl.of("topics"));
    }
}
