package org.milena.web.rest;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.milena.broker.api.access.SplitTransactions;
import org.milena.broker.api.cluster.ClusterMonitoring;
import org.milena.broker.api.cluster.ClusterMonitoring.CoordinatedTransaction;
import org.milena.broker.api.cluster.PendingCommits.Commit;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.web.login.CurrentUser;
import org.milena.web.rest.view.ClusterActivityView;
import org.milena.web.rest.view.ClusterConnectionPageView;
import org.milena.web.rest.view.ConnectionView;
import org.milena.web.rest.view.Listed;
import org.milena.web.rest.view.PendingCommitPageView;
import org.milena.web.rest.view.PendingCommitView;
import org.milena.web.rest.view.SplitTransactionView;
import org.milena.web.rest.view.TieredStorageView;
import org.milena.web.rest.view.UnfinishedTransactionPageView;
import org.milena.web.rest.view.UnfinishedTransactionView;
import org.milena.web.security.ClientConnections;

/** The activity, clients, unfinished transactions and tiered storage of all brokers. Each response names the brokers that it lacks. */
@Path("cluster")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class ClusterResource {

    @EJB
    private ClusterMonitoring cluster;
    @EJB
    private TopicOperations topics;
    @EJB
    private SplitTransactions splits;
    @Inject
    private CurrentUser me;
    @Inject
    private Replies replies;

    @GET
    @Path("activity")
    public CompletionStage<ClusterActivityView> activity() {
        return replies.respond(cluster.summaries(me.caller()), ClusterActivityView::of);
    }

    @GET
    @Path("tiered-storage")
    public CompletionStage<TieredStorageView> tieredStorage() {
        return replies.respond(topics.tieredStorage(me.caller(), me.limits()), TieredStorageView::ofCluster);
    }

    @GET
    @Path("connections")
    public CompletionStage<ClusterConnectionPageView> connections(@QueryParam("insecure") String insecure, @BeanParam Paging paging) {
        boolean onlyInsecure = Parameters.bool("insecure", insecure, false);
        Function<Page<ClientConnections>, Listed<ConnectionView>> listed = paging.toResponse(ConnectionView::of);
        return replies.respond(cluster.clients(me.caller()), clients -> ClusterConnectionPageView.of(listed.apply(paging.slice(
                ClientConnections.of(clients).stream().filter(client -> !onlyInsecure || client.isInsecure()).toList())), clients.missing()));
    }

    @GET
    @Path("transactions")
    public CompletionStage<UnfinishedTransactionPageView> transactions(@QueryParam("q") String search, @BeanParam Paging paging) {
        Function<Page<CoordinatedTransaction>, Listed<UnfinishedTransactionView>> listed = paging.toResponse(UnfinishedTransactionView::of);
        return replies.respond(cluster.transactions(me.caller(), paging.query(search)),
                found -> UnfinishedTransactionPageView.of(listed.apply(found.page()), found.missing()));
    }

    /** Application servers report to every broker, so no broker can be missing. */
    @GET
    @Path("pending-commits")
    public CompletionStage<PendingCommitPageView> pendingCommits(@QueryParam("q") String search, @BeanParam Paging paging) {
        String text = paging.query(search).search();
        Function<Page<Commit>, Listed<PendingCommitView>> listed = paging.toResponse(PendingCommitView::of);
        return replies.respond(cluster.pendingCommits(me.caller()),
                found -> PendingCommitPageView.of(listed.apply(paging.slice(found.matching(text))), found.omitted()));
    }

    /** Reads the metadata database, so no broker can be missing. */
    @GET
    @Path("split-transactions")
    public Listed<SplitTransactionView> splitTransactions(@QueryParam("q") String search, @BeanParam Paging paging) {
        return paging.toResponse(SplitTransactionView::of).apply(splits.list(me.caller(), paging.query(search)));
    }
}
