package org.milena.web.rest.view;

import java.time.Instant;
import java.util.Optional;
import org.milena.broker.api.access.SplitTransactions.Split;

/** A split transaction; see {@link Split}. */
public record SplitTransactionView(Instant time, Instant reportedAt, String server, String xid, boolean committed, String source, String records,
                                   Optional<String> cause) {

    public static SplitTransactionView of(Split split) {
        return new SplitTransactionView(split.time(), split.reportedAt(), split.server(), split.xid(), split.committed(), split.source(),
                split.records(), Optional.ofNullable(split.cause()));
    }
}
