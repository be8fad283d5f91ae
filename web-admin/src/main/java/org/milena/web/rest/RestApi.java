package org.milena.web.rest;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;
import java.util.Map;

/** The JAX-RS application at {@code /api/v1}. It consists of all resources and providers in this package. */
@ApplicationPath("/api/v1")
public class RestApi extends Application {

    /**
     * Disables two features of Jersey: the WADL description, and the conversion of relative {@code Location} headers to absolute URLs, whose host
     * could be wrong behind a proxy. Other JAX-RS implementations ignore these properties.
     */
    @Override
    public Map<String, Object> getProperties() {
        return Map.of("jersey.config.server.wadl.disableWadl", true, "jersey.config.server.headers.location.relative.resolution.disabled", true);
    }
}
