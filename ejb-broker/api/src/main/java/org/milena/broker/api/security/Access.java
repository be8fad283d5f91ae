package org.milena.broker.api.security;

import java.util.Objects;

/**
 * An operation of a principal on one resource.
 *
 * @param principal    {@code User:name}
 * @param host         the client's IP address
 * @param resourceName {@link Acl#CLUSTER_NAME} for the cluster
 */
public record Access(String principal, String host, Acl.Operation operation, Acl.ResourceType resourceType, String resourceName) {

    public Access {
        Objects.requireNonNull(principal, "principal");
        Objects.requireNonNull(host, "host");
        Objects.requireNonNull(operation, "operation");
        Objects.requireNonNull(resourceType, "resourceType");
        Objects.requireNonNull(resourceName, "resourceName");
    }
}
