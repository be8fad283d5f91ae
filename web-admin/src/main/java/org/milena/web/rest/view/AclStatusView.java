package org.milena.web.rest.view;

import java.util.List;
import org.milena.broker.api.security.AclMode;
import org.milena.broker.api.security.AclStatus;

/** How the broker authorizes. */
public record AclStatusView(AclMode mode, List<String> superUsers, boolean allowEveryoneIfNoAclFound, int aclCount) {

    public static AclStatusView of(AclStatus status) {
        return new AclStatusView(status.mode(), status.superUsers(), status.allowEveryoneIfNoAclFound(), status.aclCount());
    }
}
