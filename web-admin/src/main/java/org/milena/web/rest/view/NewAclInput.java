package org.milena.web.rest.view;

import org.milena.broker.api.security.Acl;
import org.milena.web.security.Typed;

/** An ACL as it was typed; see {@link Typed}. */
public record NewAclInput(String principal, String host, String permission, String operation, String resourceType, String patternType,
                          String resourceName) {

    Acl acl() {
        return Typed.acl(principal, host, permission, operation, resourceType, patternType, resourceName);
    }
}
