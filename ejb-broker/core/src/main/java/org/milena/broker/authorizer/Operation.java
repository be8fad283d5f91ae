package org.milena.broker.authorizer;

import java.util.Optional;
import org.apache.kafka.common.acl.AclOperation;

/**
 * What a principal wants to do with a resource: one of Kafka's ACL operations, or a special case of one.
 *
 * <p>Kafka's operations are too coarse for roles. ALTER on the cluster covers leader elections, which operators may start for their own topics, but
 * also ACLs and credentials, which only administrators may change. Each such special case is a constant here, and {@link #acl} maps it back to the
 * ACL that Kafka requires. On the cluster, a plain operation needs the administrator role.
 */
public enum Operation {

    DESCRIBE(AclOperation.DESCRIBE),
    READ(AclOperation.READ),
    WRITE(AclOperation.WRITE),
    CREATE(AclOperation.CREATE),
    DELETE(AclOperation.DELETE),
    ALTER(AclOperation.ALTER),
    DESCRIBE_CONFIGS(AclOperation.DESCRIBE_CONFIGS),
    ALTER_CONFIGS(AclOperation.ALTER_CONFIGS),
    IDEMPOTENT_WRITE(AclOperation.IDEMPOTENT_WRITE),
    CLUSTER_ACTION(AclOperation.CLUSTER_ACTION),

    /** Describe the producers of a topic, which reveals no records. */
    DESCRIBE_PRODUCERS(AclOperation.READ),
    /** Commit, reset or delete a group's offsets in a topic. */
    ALTER_OFFSETS(AclOperation.READ),

    /** Describe the cluster's log directories, reassignments and XA branches, but not its ACLs or credentials. */
    MONITOR(AclOperation.DESCRIBE),
    /** Describe broker configs and list config resources, but not client quotas. */
    DESCRIBE_BROKER_CONFIGS(AclOperation.DESCRIBE_CONFIGS),

    /** Change ACLs or credentials. See {@link #changesSecurity}. */
    ALTER_SECURITY(AclOperation.ALTER),
    /** Change client quotas or security configs. See {@link #changesSecurity}. */
    ALTER_SECURITY_CONFIGS(AclOperation.ALTER_CONFIGS),

    /** Elect the leaders of a topic. Like the next three, it is authorized per topic, while Kafka requires ALTER on the cluster. */
    ELECT_LEADERS(AclOperation.ALTER),
    /** Reassign the partitions of a topic. */
    REASSIGN_PARTITIONS(AclOperation.ALTER),
    /** Abort a hanging transaction in a topic. */
    WRITE_TXN_MARKERS(AclOperation.ALTER),
    /** Commit, roll back or forget an XA branch by hand. The request names no topics, so it is authorized for all. */
    DECIDE_XA_BRANCH(AclOperation.ALTER),

    /** Send a request to the cluster that needs no ACL, such as ApiVersions. */
    CONNECT(null),
    /** Send a request that only Kafka clients need, such as JoinGroup or EndTxn. It needs no ACL beyond those on its resources. */
    ACT_AS_CLIENT(null);

    private final AclOperation aclOperation;

    Operation(AclOperation aclOperation) {
        this.aclOperation = aclOperation;
    }

    /** Whether the operation could be used to gain rights. It is authorized as if ACLs were enforced in every mode, and denied to ANONYMOUS. */
    public boolean changesSecurity() {
        return this == ALTER_SECURITY || this == ALTER_SECURITY_CONFIGS;
    }

    /** An operation on a resource, as Kafka's ACLs grant it. */
    public record Acl(AclOperation operation, Resource resource) {
    }

    /** The ACL that Kafka requires for this operation on the resource; empty if it requires none. */
    public Optional<Acl> acl(Resource resource) {
        return switch (this) {
            case CONNECT, ACT_AS_CLIENT -> Optional.empty();
            case ELECT_LEADERS, REASSIGN_PARTITIONS, WRITE_TXN_MARKERS, DECIDE_XA_BRANCH -> Optional.of(new Acl(aclOperation, Resource.CLUSTER));
            default -> Optional.of(new Acl(aclOperation, resource));
        };
    }
}
