package org.milena.web.rest;

import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Response.Status;
import jakarta.ws.rs.ext.Provider;
import java.util.Set;

/** Returns status 204 for a modifying request whose response has no body. Without this filter, Jersey returns 200 from asynchronous methods. */
@Provider
public class NoContentFilter implements ContainerResponseFilter {

    private static final Set<String> MODIFYING_METHODS = Set.of(HttpMethod.POST, HttpMethod.PUT, HttpMethod.PATCH, HttpMethod.DELETE);

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        if (response.getStatus() == Status.OK.getStatusCode() && !response.hasEntity() && MODIFYING_METHODS.contains(request.getMethod())) {
            response.setStatusInfo(Status.NO_CONTENT);
        }
    }
}
