package org.milena.web.rest.view;

import java.time.Instant;
import java.util.Optional;
import org.milena.broker.api.cluster.PendingCommits.Commit;

/** A pending commit; see {@link Commit}. */
public record PendingCommitView(String server, String xid, String database, Instant since, Optional<String> cause) {

    public static PendingCommitView of(Commit commit) {
        return new PendingCommitView(commit.server(), commit.xid(), commit.database(), commit.since(), Optional.ofNullable(commit.cause()));
    }
}
