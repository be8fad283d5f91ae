package org.milena.connect.rest;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.HttpHeaders;
import java.net.URI;

/** Adds the context path to the location of a new connector. Kafka's resource assumes that the API is at the root of its server. */
public final class LocationHeader implements ContainerResponseFilter {
    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        URI location = response.getLocation();
        if (location != null && location.getRawPath().startsWith("/connectors/")) {
            String base = request.getUriInfo().getBaseUri().toString().replaceFirst("/+$", "");
            response.getHeaders().putSingle(HttpHeaders.LOCATION, URI.create(base + location.getRawPath()));
        }
    }
}
