package org.milena.web.rest;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.milena.broker.api.operation.BrokerOperations;
import org.milena.broker.api.operation.Caller;
import org.milena.web.login.CurrentUser;
import org.milena.web.rest.view.BrokerView;
import org.milena.web.rest.view.Listed;
import org.milena.web.rest.view.LogDirectoryView;
import org.milena.web.rest.view.SettingView;
import org.milena.web.rest.view.SettingsInput;

/** Lists the online brokers and their log directories, and describes and alters broker configs. */
@Path("brokers")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public class BrokerResource {

    @EJB
    private BrokerOperations brokers;

    @Inject
    private CurrentUser me;

    @Inject
    private Replies replies;

    @GET
    public CompletionStage<Listed<BrokerView>> list() {
        return replies.respond(brokers.cluster(me.caller()), cluster -> Listed.unpaged(BrokerView.of(cluster)));
    }

    @GET
    @Path("{broker}/settings")
    public CompletionStage<Listed<SettingView>> settings(@PathParam("broker") String broker) {
        Caller caller = me.caller();
        return replies.respond(onlineBrokerId(caller, broker).thenCompose(id -> brokers.settings(caller, id)),
                settings -> Listed.unpaged(settings.stream().map(SettingView::of).toList()));
    }

    @PATCH
    @Path("{broker}/settings")
    public CompletionStage<Void> alterSettings(@PathParam("broker") String broker, SettingsInput changes) {
        Caller caller = me.caller();
        return replies.respond(onlineBrokerId(caller, broker).thenCompose(id -> brokers.alterSettings(caller, id, changes.settings())),
                Function.identity());
    }

    /** Alters the cluster-wide defaults, which apply to every broker that does not override them. */
    @PATCH
    @Path("settings")
    public CompletionStage<Void> alterClusterDefaults(SettingsInput changes) {
        return replies.respond(brokers.alterSettings(me.caller(), null, changes.settings()), Function.identity());
    }

    @GET
    @Path("{broker}/log-directories")
    public CompletionStage<Listed<LogDirectoryView>> logDirectories(@PathParam("broker") String broker) {
        Caller caller = me.caller();
        return replies.respond(onlineBrokerId(caller, broker).thenCompose(id -> brokers.logDirectories(caller, id)),
                directories -> Listed.unpaged(directories.stream().map(LogDirectoryView::of).toList()));
    }

    /** Parses a broker id, and fails with status 404 unless that broker is online. */
    private CompletionStage<Integer> onlineBrokerId(Caller caller, String broker) {
        int id = Parameters.number("broker", broker, 0, 0, Integer.MAX_VALUE);
        return brokers.cluster(caller).thenApply(cluster -> {
            if (cluster.brokers().stream().noneMatch(each -> each.id() == id)) {
                throw new ProblemException(Problem.of(404, "Broker " + id + " does not exist or is offline"));
            }
            return id;
        });
    }
}
