package org.milena.connect.security;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.PathSegment;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.apache.kafka.connect.runtime.rest.entities.ErrorMessage;
import org.milena.service.Caller;
import org.milena.service.ServiceOperations;

/** Refuses a request whose caller lacks the right for its {@link Route}, and writes the audit entry when the response is known. */
public final class RouteGuard implements ContainerRequestFilter, ContainerResponseFilter {

    private final ServiceOperations operations;

    RouteGuard(ServiceOperations operations) {
        this.operations = operations;
    }

    @Override
    public void filter(ContainerRequestContext request) {
        Call.end();
        List<String> path = request.getUriInfo().getPathSegments().stream().map(PathSegment::getPath).filter(part -> !part.isEmpty()).toList();
        if (!(request.getProperty(Caller.class.getName()) instanceof Caller caller)) {
            if (!path.equals(List.of("health"))) {
                refuse(request, 401, "This request requires a login");
            }
            return;
        }
        Call call = new Call(caller, Route.of(request.getMethod(), path));
        call.begin();
        if (!call.route().admits(caller)) {
            refuse(request, 403, call.route().refusal(caller));
        }
    }

    private static void refuse(ContainerRequestContext request, int status, String message) {
        request.abortWith(Response.status(status).type(MediaType.APPLICATION_JSON_TYPE).entity(new ErrorMessage(status, message)).build());
    }

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        try {
            Call.current().flatMap(call -> call.auditEntry(response.getStatus())).ifPresent(operations::audit);
        } finally {
            Call.end();
        }
    }
}
