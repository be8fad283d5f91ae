package org.milena.connect.web;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;
import java.util.Map;
import java.util.Set;

/** Serves Connect's REST API at the root of the WAR. */
@ApplicationPath("/")
public class ConnectApplication extends Application {
    /** For Jersey, which Payara uses: no JSON provider of the server, and no WADL. */
    private static final Map<String, Object> PROPERTIES = Map.of(
        "jersey.config.server.disableAutoDiscovery", true,
        "jersey.config.jsonFeature", "JsonBodies",
        "jersey.config.server.wadl.disableWadl", true);

    /** Deprecated in favour of CDI, but Kafka's resources are no beans. */
    @Override
    @SuppressWarnings("deprecation")
    public Set<Object> getSingletons() {
        return ConnectDeployment.service().restSingletons();
    }

    @Override
    public Map<String, Object> getProperties() {
        return PROPERTIES;
    }
}
