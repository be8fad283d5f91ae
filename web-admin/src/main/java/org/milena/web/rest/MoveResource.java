package org.milena.web.rest;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.milena.broker.api.operation.BrokerOperations;
import org.milena.web.login.CurrentUser;
import org.milena.web.rest.view.BalanceInput;
import org.milena.web.rest.view.BalancePlanView;
import org.milena.web.rest.view.Listed;
import org.milena.web.rest.view.MoveView;

/** Lists and cancels partition reassignments, and starts those that balance the cluster. */
@Path("moves")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public class MoveResource {

    @EJB
    private BrokerOperations brokers;

    @Inject
    private CurrentUser me;

    @Inject
    private Replies replies;

    @GET
    public CompletionStage<Listed<MoveView>> list() {
        return replies.respond(brokers.moves(me.caller()), moves -> Listed.unpaged(MoveView.of(moves)));
    }

    /** @param dryRun if true, only returns the plan */
    @POST
    public CompletionStage<BalancePlanView> balance(@QueryParam("dryRun") String dryRun, BalanceInput input) {
        boolean isDryRun = Parameters.bool("dryRun", dryRun, false);
        Set<Integer> leaving = Set.copyOf(input.leaving());
        return replies.respond(isDryRun ? brokers.planBalance(me.caller(), leaving) : brokers.balance(me.caller(), leaving),
                plan -> BalancePlanView.of(plan, !isDryRun));
    }

    @DELETE
    public CompletionStage<Listed<MoveView>> cancel() {
        return replies.respond(brokers.cancelMoves(me.caller()), moves -> Listed.unpaged(MoveView.of(moves)));
    }
}
