package org.milena.web.rest.view;

import java.util.List;
import org.milena.broker.api.security.AclMode;
import org.milena.web.security.EnforcementImpact;

/**
 * A change of the ACL mode, with what enforcement refuses; see {@link EnforcementImpact}.
 *
 * @param done false after a dry run
 */
public record AclModeChangeView(AclMode mode, boolean done, List<String> principalsWithoutRights, List<String> principalsWithShadowDenials,
                                List<Integer> missingBrokers) {

    public static AclModeChangeView of(AclMode mode, boolean done, EnforcementImpact impact) {
        return new AclModeChangeView(mode, done, impact.withoutRights(),
                impact.shadowDenials().stream().map(denial -> denial.access().principal()).distinct().sorted().toList(), impact.missingBrokers());
    }
}
