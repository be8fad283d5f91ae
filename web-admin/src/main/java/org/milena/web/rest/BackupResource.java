package org.milena.web.rest;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;
import org.milena.broker.api.TopicRestores;
import org.milena.web.backup.BackupPage;
import org.milena.web.login.CurrentUser;
import org.milena.web.rest.view.BackupView;
import org.milena.web.rest.view.HeldTopicView;
import org.milena.web.rest.view.Listed;
import org.milena.web.rest.view.NewTopicRestoreInput;
import org.milena.web.rest.view.PointTopicsView;
import org.milena.web.rest.view.ReleaseInput;
import org.milena.web.rest.view.TopicRestoreView;
import org.milena.web.topics.HeldTopics;

/** The cluster's recovery points, the restores of single topics from them, and the topics that a restore has held. */
@Path("backup")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class BackupResource {

    @Inject
    private BackupPage backup;
    @EJB
    private TopicRestores restores;
    @Inject
    private HeldTopics held;

    @Inject
    private CurrentUser me;
    @Inject
    private Replies replies;

    @GET
    public BackupView describe() {
        return BackupView.of(backup.getReport());
    }

    @GET
    @Path("held")
    public Listed<HeldTopicView> held() {
        return HeldTopicView.allOf(held.plan());
    }

    @POST
    @Path("release")
    @Consumes(MediaType.APPLICATION_JSON)
    public Listed<HeldTopicView> release(ReleaseInput input) {
        return HeldTopicView.allOf(held.release(input.topics()));
    }

    @GET
    @Path("topics")
    public CompletionStage<PointTopicsView> topics(@QueryParam("time") String time) {
        return replies.respond(restores.topics(me.caller(), Parameters.parseTimestamp("time", time)), PointTopicsView::of);
    }

    @POST
    @Path("restores")
    @Consumes(MediaType.APPLICATION_JSON)
    public CompletionStage<Void> restore(NewTopicRestoreInput input) {
        return replies.respond(restores.start(me.caller(), input.point(), input.topic(), input.name()), started -> null);
    }

    @GET
    @Path("restores")
    public CompletionStage<Listed<TopicRestoreView>> restores() {
        return replies.respond(restores.jobs(me.caller()), jobs -> Listed.unpaged(jobs.stream().map(TopicRestoreView::of).toList()));
    }
}
