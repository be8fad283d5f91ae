package org.milena.broker.access;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.resource.ResourceType;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.authorizer.Decision;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Principal;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.authorizer.Roles;

/**
 * The rights of roles: the role decides on the operation, and the user's prefixes decide on the resource. The same table serves the console, the REST
 * API and Kafka clients that have logged in as a stored user. It knows no ACLs; {@link org.milena.broker.authorizer.AclAuthorizer} adds them.
 *
 * <p>Thread-safe. The user is looked up for each decision, so a changed role applies at once. A missing role is reported as
 * CLUSTER_AUTHORIZATION_FAILED, whatever the resource.
 */
public final class RoleAuthorizer implements Roles {

    private final Function<Principal, Optional<User>> users;
    private final LongSupplier version;

    /** @param users finds the user whose role applies to a principal, in memory */
    public RoleAuthorizer(Function<Principal, Optional<User>> users, LongSupplier version) {
        this.users = users;
        this.version = version;
    }

    @Override
    public User userOf(Principal principal) {
        return principal.isAnonymous() ? null : principal.user() != null ? principal.user() : users.apply(principal).orElse(null);
    }

    @Override
    public long version() {
        return version.getAsLong();
    }

    /** On the Kafka port a reader also joins groups and commits their offsets. No role writes to internal topics, which the console cannot either. */
    @Override
    public boolean grants(User user, Operation operation, Resource resource) {
        if (operation == Operation.WRITE && resource.type() == ResourceType.TOPIC && resource.name() != null && Topic.isInternal(resource.name())) {
            return false;
        }
        boolean consumes = operation == Operation.ALTER_OFFSETS || operation == Operation.READ && resource.type() == ResourceType.GROUP;
        return user.role().includes(consumes ? Role.READER : requiredRole(operation, resource.type()))
                && authorizeByLimits(user, operation, resource).isAllowed();
    }

    @Override
    public Decision authorize(Principal principal, Operation operation, Resource resource) {
        User user = userOf(principal);
        if (user == null) {
            return Decision.denied(Resource.CLUSTER, AccessErrors.unknownUserMessage(principal.name()));
        }
        Role required = requiredRole(operation, resource.type());
        if (!user.role().includes(required)) {
            return Decision.denied(Resource.CLUSTER, AccessErrors.missingRoleMessage(user, required));
        }
        return authorizeByLimits(user, operation, resource);
    }

    private static Decision authorizeByLimits(User user, Operation operation, Resource resource) {
        if (!user.isLimited()) {
            return Decision.ALLOWED;
        }
        return switch (resource.scope()) {
            case NAMED -> authorizeByPrefix(user, resource);
            case ANY -> Decision.ALLOWED;
            case ALL -> denyAll(user, operation, resource);
        };
    }

    /** Brokers read changed users from the database about once a second, so the receiver may not know this user or role yet. */
    @Override
    public Principal forForwarding(Principal principal) {
        return principal.withUser(userOf(principal));
    }

    private static Role requiredRole(Operation operation, ResourceType type) {
        boolean administrative = type != ResourceType.TOPIC && type != ResourceType.GROUP && type != ResourceType.TRANSACTIONAL_ID;
        return switch (operation) {
            case CONNECT, MONITOR, DESCRIBE_BROKER_CONFIGS, DESCRIBE_PRODUCERS -> Role.VIEWER;
            case DESCRIBE, DESCRIBE_CONFIGS -> administrative ? Role.ADMINISTRATOR : Role.VIEWER;
            case READ -> administrative ? Role.ADMINISTRATOR : type == ResourceType.TOPIC ? Role.READER : Role.OPERATOR;
            case WRITE, CREATE, DELETE, ALTER, ALTER_CONFIGS -> administrative ? Role.ADMINISTRATOR : Role.OPERATOR;
            case IDEMPOTENT_WRITE, ALTER_OFFSETS, ELECT_LEADERS, REASSIGN_PARTITIONS, WRITE_TXN_MARKERS, DECIDE_XA_BRANCH -> Role.OPERATOR;
            case CLUSTER_ACTION, ACT_AS_CLIENT, ALTER_SECURITY, ALTER_SECURITY_CONFIGS -> Role.ADMINISTRATOR;
        };
    }

    private static Decision authorizeByPrefix(User user, Resource resource) {
        String name = resource.name();
        return switch (resource.type()) {
            case TOPIC -> user.mayUseTopic(name) ? Decision.ALLOWED : Decision.denied(resource, outside(user, "topics", user.topics(), name));
            case GROUP -> user.mayUseGroup(name) ? Decision.ALLOWED : Decision.denied(resource, outside(user, "groups", user.groups(), name));
            case TRANSACTIONAL_ID -> user.mayUseTransaction(name) ? Decision.ALLOWED : Decision.denied(resource, user.name()
                    + " is limited to topics " + user.topics() + " and groups " + user.groups() + ", and the transactional id " + name
                    + " has none of these prefixes");
            default -> Decision.ALLOWED;
        };
    }

    private static Decision denyAll(User user, Operation operation, Resource resource) {
        return switch (operation) {
            case ELECT_LEADERS -> needsUnlimitedUser("Electing leaders for all partitions", user);
            case DECIDE_XA_BRANCH -> needsUnlimitedUser("Completing an XA branch", user);
            default -> resource.type() == ResourceType.TOPIC
                    ? Decision.denied(resource, outside(user, "topics", user.topics(), "a topic that is identified by its id"))
                    : needsUnlimitedUser("This", user);
        };
    }

    private static Decision needsUnlimitedUser(String action, User user) {
        return Decision.denied(Resource.CLUSTER, action + " requires a user without topic or group prefixes, but " + user.name()
                + " is limited by prefixes");
    }

    private static String outside(User user, String kind, List<String> prefixes, String name) {
        return user.name() + " may only use " + kind + " that begin with " + String.join(" or ", prefixes) + ", not " + name;
    }
}
