package org.milena.web.rest.view;

import java.util.List;
import java.util.Optional;

/** Like {@link Listed}, with the number of commits that their servers have counted but not described. */
public record PendingCommitPageView(List<PendingCommitView> items, int total, Optional<String> next, int omitted) {

    public static PendingCommitPageView of(Listed<PendingCommitView> page, int omitted) {
        return new PendingCommitPageView(page.items(), page.total(), page.next(), omitted);
    }
}
