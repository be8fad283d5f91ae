package org.milena.connect.rest;

import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import org.apache.kafka.connect.runtime.Herder;
import org.apache.kafka.connect.runtime.rest.entities.LoggerLevel;
import org.apache.kafka.connect.runtime.rest.errors.ConnectRestException;
import org.milena.connect.logging.LogLevels;

/** Connect's routes for log levels. Kafka's resource needs Log4j and a running worker; this one also helps to find out why none runs. */
@Path("/admin/loggers")
@Produces(MediaType.APPLICATION_JSON)
public final class LoggersResource {
    private final Herder herder;

    LoggersResource(Herder herder) {
        this.herder = herder;
    }

    @GET
    public Map<String, LoggerLevel> all() {
        return LogLevels.all();
    }

    @GET
    @Path("{logger}")
    public LoggerLevel one(@PathParam("logger") String logger) {
        return LogLevels.of(logger).orElseThrow(() -> new ConnectRestException(404, "There is no logger " + logger));
    }

    /** @param scope {@code cluster} for all workers; otherwise only this one changes */
    @PUT
    @Path("{logger}")
    @Consumes(MediaType.APPLICATION_JSON)
    public Response set(@PathParam("logger") String namespace, @QueryParam("scope") String scope, Map<String, String> body) {
        String level = body.get("level");
        if (level == null || !LogLevels.NAMES.contains(level)) {
            // Kafka answers an unknown level with 404.
            throw new ConnectRestException(level == null ? 400 : 404, "The field \"level\" must be one of " + LogLevels.NAMES);
        }
        if ("cluster".equalsIgnoreCase(scope)) {
            herder.setClusterLoggerLevel(namespace, level);
            return Response.noContent().build();
        }
        return Response.ok(LogLevels.set(namespace, level)).build();
    }
}
