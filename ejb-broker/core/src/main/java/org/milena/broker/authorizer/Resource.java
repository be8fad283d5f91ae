package org.milena.broker.authorizer;

import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.ResourceType;

/**
 * The object of an operation.
 *
 * @param name null unless the scope is {@link Scope#NAMED}
 */
public record Resource(ResourceType type, Scope scope, String name) {

    public static final Resource CLUSTER = named(ResourceType.CLUSTER, org.apache.kafka.common.resource.Resource.CLUSTER_NAME);

    /** Which resources of a type an operation must be allowed on. */
    public enum Scope {
        /** The one with the given name. */
        NAMED,
        /** At least one, existing or not, as in Kafka's {@code authorizeByResourceType}. */
        ANY,
        /** Every one. An authorizer that cannot tell cheaply denies. */
        ALL
    }

    /** @param name null for a topic that is known only by its id, and so could be any topic: the operation must be allowed on all */
    public static Resource topic(String name) {
        return name == null ? all(ResourceType.TOPIC) : named(ResourceType.TOPIC, name);
    }

    public static Resource group(String groupId) {
        return named(ResourceType.GROUP, groupId);
    }

    public static Resource transactionalId(String transactionalId) {
        return named(ResourceType.TRANSACTIONAL_ID, transactionalId);
    }

    /** The owner of a configuration: a topic, a group, or the cluster for every other {@link ConfigResource.Type}. */
    public static Resource ofConfig(byte configType, String name) {
        return switch (ConfigResource.Type.forId(configType)) {
            case TOPIC -> topic(name);
            case GROUP -> group(name);
            default -> CLUSTER;
        };
    }

    public static Resource any(ResourceType type) {
        return new Resource(type, Scope.ANY, null);
    }

    public static Resource all(ResourceType type) {
        return new Resource(type, Scope.ALL, null);
    }

    private static Resource named(ResourceType type, String name) {
        return new Resource(type, Scope.NAMED, name);
    }
}
