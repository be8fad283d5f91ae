package org.milena.web.security.page;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Named;
import java.util.List;
import java.util.stream.Stream;
import org.milena.broker.api.security.Acl;
import org.milena.broker.api.security.Acl.Operation;
import org.milena.broker.api.security.Acl.ResourceType;

/** The options of the ACL forms, with the default first. Operations and resource types that no request needs are not offered. */
@Named
@ApplicationScoped
public class AclChoices {

    public List<String> getPermissions() {
        return names(Acl.Permission.values());
    }

    public List<String> getPatternTypes() {
        return names(Acl.PatternType.values());
    }

    public List<String> getResourceTypes() {
        return names(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID, ResourceType.CLUSTER);
    }

    /** Those that a request can need. */
    public List<String> getSingleOperations() {
        return names(Operation.READ, Operation.WRITE, Operation.CREATE, Operation.DELETE, Operation.ALTER, Operation.DESCRIBE,
                Operation.DESCRIBE_CONFIGS, Operation.ALTER_CONFIGS, Operation.IDEMPOTENT_WRITE, Operation.CLUSTER_ACTION);
    }

    public List<String> getOperations() {
        return Stream.concat(getSingleOperations().stream(), Stream.of(Operation.ALL.name())).toList();
    }

    private static List<String> names(Enum<?>... constants) {
        return Stream.of(constants).map(Enum::name).toList();
    }
}
