package org.milena.web.rest;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.milena.broker.api.operation.BrokerOperations;
import org.milena.web.login.CurrentUser;
import org.milena.web.rest.view.Listed;
import org.milena.web.rest.view.MemberView;

/** Lists and unregisters the cluster's registered brokers, including those that are offline. */
@Path("members")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class MemberResource {

    @EJB
    private BrokerOperations brokers;

    @Inject
    private CurrentUser me;

    @Inject
    private Replies replies;

    @GET
    public CompletionStage<Listed<MemberView>> list() {
        return replies.respond(brokers.members(me.caller()), members -> Listed.unpaged(MemberView.of(members)));
    }

    @DELETE
    @Path("{broker}")
    public CompletionStage<Void> unregister(@PathParam("broker") String broker) {
        return replies.respond(brokers.unregister(me.caller(), Parameters.number("broker", broker, 0, 0, Integer.MAX_VALUE)), Function.identity());
    }
}
