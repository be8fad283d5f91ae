package org.milena.web.rest.view;

import java.util.Optional;
import org.milena.broker.api.security.Verdict;

/** A decision under enforcement; see {@link Verdict}. */
public record VerdictView(boolean allowed, Verdict.Rule rule, String explanation, Optional<AclView> acl, Optional<AclView> grant) {

    public static VerdictView of(Verdict verdict) {
        return new VerdictView(verdict.isAllowed(), verdict.rule(), verdict.explanation(), Optional.ofNullable(verdict.acl()).map(AclView::of),
                Optional.ofNullable(verdict.grant()).map(AclView::of));
    }
}
