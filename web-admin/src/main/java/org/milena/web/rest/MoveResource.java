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

/** Partitions that move between brokers. */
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
        return replies.of(brokers.moves(me.caller()), moves -> Listed.whole(MoveView.of(moves)));
    }

    /** @param dryRun says only what would be */
    @POST
    public CompletionStage<BalancePlanView> balance(@QueryParam("dryRun") String dryRun, BalanceInput wanted) {
        boolean only = Parameters.truth("dryRun", dryRun, false);
        Set<Integer> leaving = Set.copyOf(wanted.leaving());
        return replies.of(only ? brokers.planBalance(me.caller(), leaving) : brokers.balance(me.caller(), leaving),
                plan -> BalancePlanView.of(plan, !only));
    }

    @DELETE
    public CompletionStage<Listed<MoveView>> cancel() {
        return replies.of(brokers.cancelMoves(me.caller()), moves -> Listed.whole(MoveView.of(moves)));
    }
}
