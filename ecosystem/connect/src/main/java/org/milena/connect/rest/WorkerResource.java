package org.milena.connect.rest;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import org.apache.kafka.connect.runtime.Herder;
import org.apache.kafka.connect.runtime.rest.entities.ServerInfo;
import org.apache.kafka.connect.runtime.rest.resources.ConnectorPluginsResource;
import org.apache.kafka.connect.runtime.rest.resources.RootResource;
import org.milena.connect.runtime.WorkerState;
import org.milena.connect.runtime.WorkerSupervisor;

/** The routes that concern this worker rather than the Connect cluster: its version, health, plugins, state and restart. */
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
public final class WorkerResource {
    private final WorkerSupervisor supervisor;
    private final Herder herder;
    private final RootResource root;

    WorkerResource(WorkerSupervisor supervisor, Herder herder) {
        this.supervisor = supervisor;
        this.herder = herder;
        this.root = new RootResource(herder, ConnectApi.TIMEOUT);
    }

    @GET
    public ServerInfo serverInfo() {
        return root.serverInfo();
    }

    /** Kafka's health check, which also answers while no worker is running. It needs no login, so it gives no cause. */
    @GET
    @Path("health")
    public Response health() throws Throwable {
        WorkerState.Phase phase = supervisor.state().phase();
        String message = "The worker's state is " + phase + ". GET /milena/worker has the cause.";
        return switch (phase) {
            case RUNNING -> root.healthCheck();
            case FAILED -> Response.serverError().entity(Map.of("status", "unhealthy", "message", message)).build();
            default -> Response.status(503).entity(Map.of("status", "starting", "message", message)).build();
        };
    }

    /** Kafka's resource lists the plugins when it is created, so it cannot outlive a worker. */
    @Path("connector-plugins")
    public ConnectorPluginsResource plugins() {
        return new ConnectorPluginsResource(herder, ConnectApi.TIMEOUT);
    }

    @GET
    @Path("milena/worker")
    public Map<String, Object> state() {
        WorkerState state = supervisor.state();
        return Map.of("state", state.phase(), "message", state.message(), "pluginProblems", supervisor.pluginProblems());
    }

    /** Restarts this worker, which then finds the plugins that were installed or removed since its start. */
    @POST
    @Path("milena/worker/restart")
    public Response restart() {
        supervisor.restart();
        return Response.accepted(state()).build();
    }
}
