package org.milena.web.rest;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.milena.broker.api.operation.TransactionOperations;
import org.milena.web.login.CurrentUser;
import org.milena.web.rest.view.Listed;
import org.milena.web.rest.view.TransactionSummary;
import org.milena.web.rest.view.TransactionView;

/** Lists, describes and aborts Kafka transactions by transactional id. */
@Path("transactions")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class TransactionResource {

    @EJB
    private TransactionOperations transactions;

    @Inject
    private CurrentUser me;

    @Inject
    private Replies replies;

    @GET
    public CompletionStage<Listed<TransactionSummary>> list(@QueryParam("q") String search, @BeanParam Paging paging) {
        return replies.respond(transactions.list(me.caller(), paging.query(search)), paging.toResponse(TransactionSummary::of));
    }

    @GET
    @Path("{id}")
    public CompletionStage<TransactionView> get(@PathParam("id") String id) {
        return replies.respond(transactions.describe(me.caller(), id), TransactionView::of);
    }

    @POST
    @Path("{id}/abort")
    public CompletionStage<Void> abort(@PathParam("id") String id) {
        return replies.respond(transactions.abort(me.caller(), id), Function.identity());
    }
}
