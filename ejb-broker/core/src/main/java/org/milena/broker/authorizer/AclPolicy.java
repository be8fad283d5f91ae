package org.milena.broker.authorizer;

import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.milena.broker.acl.AclBindings;
import org.milena.broker.acl.AclSet;
import org.milena.broker.acl.AclSet.Query;
import org.milena.broker.api.security.Acl;
import org.milena.broker.api.security.Acl.Permission;
import org.milena.broker.api.security.AclMode;
import org.milena.broker.api.security.Verdict;
import org.milena.broker.api.security.Verdict.Rule;

/**
 * The ACLs and the configs of authorization at one moment, and Kafka's rules for applying them: a DENY refuses, else an ALLOW permits, else the
 * operation is refused.
 *
 * @param allowEveryone {@code allow.everyone.if.no.acl.found}
 */
public record AclPolicy(AclMode mode, AclSet acls, Set<String> superUsers, boolean allowEveryone) {

    private static final Verdict BY_ROLE = new Verdict(Rule.ROLE, null, null);
    private static final Verdict UNPROTECTED = new Verdict(Rule.NO_ACL_FOUND, null, null);

    /**
     * Decides for a principal that is no super user.
     *
     * @param byRole whether the principal's role allows the operation
     */
    Verdict decide(Query query, Resource resource, BooleanSupplier byRole) {
        return findDeny(query, resource)
                .or(() -> findAllow(query, resource).map(acl -> new Verdict(Rule.ALLOW_ACL, acl, null)))
                .orElseGet(() -> byRole.getAsBoolean() ? BY_ROLE : allowEveryone && isUnprotected(query, resource) ? UNPROTECTED
                        : new Verdict(Rule.NO_MATCHING_ACL, null, grant(query, resource)));
    }

    Optional<Verdict> findDeny(Query query, Resource resource) {
        return (switch (resource.scope()) {
            case NAMED -> acls.find(Permission.DENY, query, resource.name());
            case ANY -> acls.findCovering(Permission.DENY, query, "");
            case ALL -> acls.findAll(Permission.DENY, query).findAny();
        }).map(acl -> new Verdict(Rule.DENY_ACL, acl, null));
    }

    private Optional<Acl> findAllow(Query query, Resource resource) {
        return switch (resource.scope()) {
            case NAMED -> acls.find(Permission.ALLOW, query, resource.name());
            case ANY -> acls.findAll(Permission.ALLOW, query).filter(allow -> !acls.isOverridden(query, allow)).findAny();
            case ALL -> acls.findCovering(Permission.ALLOW, query, "");
        };
    }

    private boolean isUnprotected(Query query, Resource resource) {
        return switch (resource.scope()) {
            case NAMED -> !acls.protects(query.type(), resource.name());
            case ANY -> !acls.protects(query.type(), ""); // only the wildcard matches the empty name, and only it leaves no name unprotected
            case ALL -> !acls.protectsSome(query.type());
        };
    }

    /** Clients choose these names. One that an ACL would take for a wildcard must not lead an operator to grant everything. */
    private static Acl grant(Query query, Resource resource) {
        String name = resource.name();
        boolean isNameable = name != null && !name.isEmpty() && !name.equals(Acl.WILDCARD) && !query.principal().equals("User:*")
                && Math.max(name.length(), query.principal().length()) <= AclBindings.MAX_FIELD_LENGTH;
        return isNameable ? Acl.allow(query.principal(), query.operation(), query.type(), Acl.PatternType.LITERAL, name) : null;
    }
}
