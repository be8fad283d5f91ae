package org.milena.broker.acl;

import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.milena.broker.api.security.Acl;

/** Converts between Kafka's {@link AclBinding} and the {@link Acl} of the Java API, and validates new ACLs as Kafka does. */
public final class AclBindings {

    /** The most characters in the principal, the host or the resource name of an ACL. */
    public static final int MAX_FIELD_LENGTH = 1_024;

    private AclBindings() {
    }

    public static AclBinding toBinding(Acl acl) {
        return new AclBinding(
                new ResourcePattern(ResourceType.valueOf(acl.resourceType().name()), acl.resourceName(),
                        PatternType.valueOf(acl.patternType().name())),
                new AccessControlEntry(acl.principal(), acl.host(), AclOperation.valueOf(acl.operation().name()),
                        AclPermissionType.valueOf(acl.permission().name())));
    }

    /** @throws InvalidRequestException if a field has a value such as UNKNOWN */
    public static Acl toAcl(AclBinding binding) {
        AccessControlEntry entry = binding.entry();
        ResourcePattern pattern = binding.pattern();
        return new Acl(entry.principal(), entry.host(), convert(entry.permissionType(), Acl.Permission.class),
                convert(entry.operation(), Acl.Operation.class), convert(pattern.resourceType(), Acl.ResourceType.class),
                convert(pattern.patternType(), Acl.PatternType.class), pattern.name());
    }

    /**
     * The constant of the Java API that has the name of Kafka's constant.
     *
     * @throws InvalidRequestException for ANY, MATCH and UNKNOWN, which no ACL can have
     */
    public static <E extends Enum<E>> E convert(Enum<?> kafka, Class<E> type) {
        try {
            return Enum.valueOf(type, kafka.name());
        } catch (IllegalArgumentException e) {
            throw new InvalidRequestException("An ACL cannot have the " + type.getSimpleName() + " " + kafka);
        }
    }

    /** @throws InvalidRequestException with the reason why the ACL cannot be created */
    public static void validate(Acl acl) {
        if (Math.max(acl.resourceName().length(), Math.max(acl.principal().length(), acl.host().length())) > MAX_FIELD_LENGTH) {
            throw new InvalidRequestException("The principal, host and resource name of an ACL may have at most " + MAX_FIELD_LENGTH + " characters");
        }
        if (acl.resourceName().isEmpty()) {
            throw new InvalidRequestException("The resource name of an ACL must not be empty");
        }
        if (acl.resourceType() == Acl.ResourceType.CLUSTER && !acl.resourceName().equals(Acl.CLUSTER_NAME)) {
            throw new InvalidRequestException("The only valid name for the CLUSTER resource is " + Acl.CLUSTER_NAME);
        }
        if (!acl.principal().contains(":")) {
            throw new InvalidRequestException("The principal " + acl.principal() + " has no type. Write it as User:" + acl.principal());
        }
        if (acl.host().isEmpty() || acl.host().contains("/") && HostRange.parse(acl.host()).isEmpty()) {
            throw new InvalidRequestException("The host \"" + acl.host() + "\" is invalid. Use *, an IP address or a CIDR range such as 10.0.0.0/8");
        }
    }

    /** Whether the ACL has a host name, or a * that is no wildcard. Kafka accepts both, although the ACL will not match as intended. */
    public static boolean isIneffective(Acl acl) {
        return acl.patternType() == Acl.PatternType.PREFIXED && acl.resourceName().endsWith(Acl.WILDCARD)
                || !acl.host().equals(Acl.WILDCARD) && HostRange.parse(acl.host()).isEmpty();
    }
}
