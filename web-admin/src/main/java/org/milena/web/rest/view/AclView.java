package org.milena.web.rest.view;

import java.util.List;
import java.util.Optional;
import org.milena.broker.api.security.Acl;
import org.milena.web.security.AclWarnings;

/** @param warning why the ACL probably matches nothing */
public record AclView(String principal, String host, Acl.Permission permission, Acl.Operation operation, Acl.ResourceType resourceType,
                      Acl.PatternType patternType, String resourceName, Optional<String> warning) {

    public static AclView of(Acl acl) {
        return new AclView(acl.principal(), acl.host(), acl.permission(), acl.operation(), acl.resourceType(), acl.patternType(), acl.resourceName(),
                AclWarnings.of(acl));
    }

    public static Listed<AclView> all(List<Acl> acls) {
        return Listed.unpaged(acls.stream().map(AclView::of).toList());
    }
}
