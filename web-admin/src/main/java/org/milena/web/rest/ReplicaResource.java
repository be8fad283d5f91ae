package org.milena.web.rest;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.web.login.CurrentUser;
import org.milena.web.rest.view.MoreReplicasInput;
import org.milena.web.rest.view.ReplicaPlanView;

/** Raises the replication factor of topics to the cluster's default. This is meant for topics created when the cluster had fewer brokers. */
@Path("replicas")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public class ReplicaResource {

    @EJB
    private TopicOperations topics;

    @Inject
    private CurrentUser me;

    @Inject
    private Replies replies;

    /**
     * Starts the reassignments that add the missing replicas, and returns their plan without waiting for the data to be copied.
     *
     * @param dryRun if true, only returns the plan
     */
    @POST
    public CompletionStage<ReplicaPlanView> add(@QueryParam("dryRun") String dryRun, MoreReplicasInput input) {
        boolean isDryRun = Parameters.bool("dryRun", dryRun, false);
        return replies.respond(isDryRun ? topics.planReplicas(me.caller(), input.topics()) : topics.addReplicas(me.caller(), input.topics()),
                plan -> ReplicaPlanView.of(plan, !isDryRun));
    }
}
