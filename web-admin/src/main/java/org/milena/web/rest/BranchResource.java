package org.milena.web.rest;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.milena.broker.api.TransactionCoordination.BranchAnswer;
import org.milena.broker.api.WaitingBranch;
import org.milena.broker.api.WaitingBranch.State;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.TransactionOperations;
import org.milena.web.login.CurrentUser;
import org.milena.web.rest.view.BranchView;
import org.milena.web.rest.view.Listed;

/** Lists, commits, rolls back and forgets prepared XA branches that are waiting for their transaction manager. */
@Path("xa-branches")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class BranchResource {

    @EJB
    private TransactionOperations transactions;

    @Inject
    private CurrentUser me;

    @Inject
    private Replies replies;

    @GET
    public CompletionStage<Listed<BranchView>> list() {
        return replies.respond(transactions.waitingBranches(me.caller()), branches -> Listed.unpaged(branches.stream().map(BranchView::of).toList()));
    }

    @POST
    @Path("{xid}/commit")
    public CompletionStage<BranchView> commit(@PathParam("xid") String xid, @QueryParam("resourceManager") String resourceManager) {
        return complete(xid, resourceManager, true);
    }

    @POST
    @Path("{xid}/rollback")
    public CompletionStage<BranchView> rollBack(@PathParam("xid") String xid, @QueryParam("resourceManager") String resourceManager) {
        return complete(xid, resourceManager, false);
    }

    private CompletionStage<BranchView> complete(String xid, String resourceManager, boolean commit) {
        Caller caller = me.caller();
        State requested = commit ? State.COMMITTED : State.ROLLED_BACK;
        return replies.respond(transactions.waitingBranches(caller).thenCompose(all -> {
            WaitingBranch branch = find(all, xid, resourceManager);
            return transactions.completeBranch(caller, branch, commit)
                    .thenApply(result -> BranchView.of(branch, resultingState(result, requested, xid)));
        }), branch -> branch);
    }

    /** Returns the branch's new state. Repeating an earlier decision succeeds; contradicting it fails with status 409. */
    private static State resultingState(BranchAnswer result, State requested, String xid) {
        State state = switch (result) {
            case DONE -> requested;
            case COMMITTED_BEFORE -> State.COMMITTED;
            case ROLLED_BACK_BEFORE -> State.ROLLED_BACK;
            case NOT_WAITING -> throw notFound(xid);
        };
        if (state != requested) {
            throw new ProblemException(Problem.of(409, "XA branch " + xid + " has already been "
                    + (state == State.COMMITTED ? "committed" : "rolled back") + " by an operator. The decision cannot be undone"));
        }
        return state;
    }

    /** Deletes the record of an operator's earlier commit or rollback, like {@code XAResource.forget}. Fails if the branch is still in doubt. */
    @DELETE
    @Path("{xid}")
    public CompletionStage<Void> forget(@PathParam("xid") String xid, @QueryParam("resourceManager") String resourceManager) {
        Caller caller = me.caller();
        return replies.respond(transactions.waitingBranches(caller)
                .thenCompose(all -> transactions.forgetBranch(caller, find(all, xid, resourceManager))),
                result -> null);
    }

    /** @param resourceManager may be null if only one resource manager has a branch with this XID */
    private static WaitingBranch find(List<WaitingBranch> all, String xid, String resourceManager) {
        List<WaitingBranch> found = all.stream().filter(branch -> branch.xid().equals(xid))
                .filter(branch -> resourceManager == null || branch.resourceManager().equals(resourceManager)).toList();
        if (found.isEmpty()) {
            throw notFound(xid);
        } else if (found.size() > 1) {
            throw new ProblemException(Problem.of(409, "XA branch " + xid + " exists in several resource managers. Set resourceManager to one of: "
                    + String.join(", ", found.stream().map(WaitingBranch::resourceManager).toList())).withField("resourceManager"));
        }
        return found.get(0);
    }

    private static ProblemException notFound(String xid) {
        return new ProblemException(Problem.of(404, "XA branch " + xid + " does not exist, or its transaction manager has already completed it"));
    }
}
