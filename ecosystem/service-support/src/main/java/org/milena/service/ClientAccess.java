package org.milena.service;

import java.util.Map;
import java.util.Optional;

/**
 * How to reach the cluster with one login. It contains secrets, which {@link #toString()} leaves out.
 *
 * @param properties        Kafka client properties: {@code bootstrap.servers}, and the security settings if there are any
 * @param registry          the schema registry, if there is one
 * @param replicationFactor for internal topics; -1 stands for the broker's default
 * @param authorization     this login as an {@code Authorization} header; that of the service's own login is for calls between its servers
 * @param restoredPoint     the recovery point from which the cluster was last restored
 */
public record ClientAccess(Map<String, String> properties, Optional<RegistryAccess> registry, short replicationFactor,
        Optional<String> authorization, Optional<String> restoredPoint) {

    /** For a cluster that was never restored. */
    public ClientAccess(Map<String, String> properties, Optional<RegistryAccess> registry, short replicationFactor, Optional<String> authorization) {
        this(properties, registry, replicationFactor, authorization, Optional.empty());
    }

    public ClientAccess {
        properties = Map.copyOf(properties);
    }

    public String bootstrapServers() {
        return properties.get("bootstrap.servers");
    }

    @Override
    public String toString() {
        return "ClientAccess[" + bootstrapServers() + "]";
    }
}
