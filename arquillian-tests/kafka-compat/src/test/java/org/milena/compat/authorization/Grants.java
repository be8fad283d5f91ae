package org.milena.compat.authorization;

import static org.apache.kafka.common.acl.AclOperation.ALL;
import static org.apache.kafka.common.acl.AclOperation.ALTER;
import static org.apache.kafka.common.acl.AclOperation.ALTER_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.CLUSTER_ACTION;
import static org.apache.kafka.common.acl.AclOperation.CREATE;
import static org.apache.kafka.common.acl.AclOperation.DELETE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.IDEMPOTENT_WRITE;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** A user of the matrix with its ACLs, which cover the cluster and the names that begin with {@link #GRANTED}. */
record Grants(String user, List<AclBinding> acls) {

    static final String GRANTED = "granted-";

    private static final Map<ResourceType, List<AclOperation>> OPERATIONS = new EnumMap<>(Map.of(
            ResourceType.TOPIC, List.of(READ, WRITE, CREATE, DELETE, ALTER, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS),
            ResourceType.GROUP, List.of(READ, DELETE, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS),
            ResourceType.TRANSACTIONAL_ID, List.of(WRITE, DESCRIBE),
            ResourceType.CLUSTER, List.of(CREATE, DELETE, ALTER, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS, CLUSTER_ACTION, IDEMPOTENT_WRITE)));

    /** For each operation of each resource type, one user who has only that and one who has everything else; and the two extremes. */
    static List<Grants> all() {
        List<Grants> users = new ArrayList<>(List.of(new Grants("nothing", List.of()), new Grants("everything", everything("everything"))));
        OPERATIONS.forEach((type, operations) -> operations.forEach(operation -> {
            String right = (type + "-" + operation).toLowerCase(Locale.ROOT).replace('_', '-');
            users.add(new Grants("only-" + right, List.of(acl("only-" + right, type, operation, AclPermissionType.ALLOW))));
            List<AclBinding> allButOne = new ArrayList<>(everything("not-" + right));
            allButOne.add(acl("not-" + right, type, operation, AclPermissionType.DENY));
            users.add(new Grants("not-" + right, allButOne));
        }));
        return users;
    }

    private static List<AclBinding> everything(String user) {
        return OPERATIONS.keySet().stream().map(type -> acl(user, type, ALL, AclPermissionType.ALLOW)).toList();
    }

    private static AclBinding acl(String user, ResourceType type, AclOperation operation, AclPermissionType permission) {
        ResourcePattern pattern = type == ResourceType.CLUSTER ? new ResourcePattern(type, Resource.CLUSTER_NAME, PatternType.LITERAL)
                : new ResourcePattern(type, GRANTED, PatternType.PREFIXED);
        return new AclBinding(pattern, new AccessControlEntry("User:" + user, "*", operation, permission));
    }
}
