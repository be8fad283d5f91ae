package org.milena.web.overview;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.milena.broker.api.access.SplitTransactions.Split;
import org.milena.broker.api.cluster.ClusterMonitoring.ClusterTransactions;
import org.milena.broker.api.cluster.ClusterMonitoring.CoordinatedTransaction;
import org.milena.broker.api.cluster.PendingCommits;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.UnfinishedTransaction;
import org.milena.broker.api.operation.UnfinishedTransaction.State;
import org.milena.web.overview.Attention.Point;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.Format;
import org.milena.web.page.Texts;

/**
 * The overview's entries for transactions that are in doubt, completed by an operator, open for too long, or split, and for pending commits.
 *
 * @param page returns the URL of a transaction's page
 */
record TransactionPoints(Function<UnfinishedTransaction, String> page, Instant now) {

    /** An open transaction that blocks consumers is reported once it is older than this. */
    private static final Duration LONG_TRANSACTION_AGE = Duration.ofMinutes(1);
    /** A split transaction is listed for this long after its report. */
    private static final Duration RECENT_SPLIT_AGE = Duration.ofDays(1);

    /** @param oldest the first page of all unfinished transactions */
    List<ProblemList> of(ClusterTransactions oldest) {
        List<UnfinishedTransaction> all = oldest.page().entries().stream().map(CoordinatedTransaction::transaction).toList();
        ProblemList inDoubt = ProblemList.of("transactions-in-doubt", entries(all, State.IN_DOUBT, "in.doubt.entry"));
        List<UnfinishedTransaction> blocking = all.stream()
                .filter(transaction -> !transaction.held().isEmpty() && transaction.since().isBefore(now.minus(LONG_TRANSACTION_AGE))).toList();
        return List.of(inDoubt.withSummary(Texts.of("Overview", "in.doubt", Format.count(oldest.inDoubt())))
                        .partialIf(inDoubt.entries().size() < oldest.inDoubt()),
                ProblemList.of("transactions-open", entries(blocking, State.OPEN, "open")),
                ProblemList.of("transactions-decided", entries(all, State.DECIDED, "decided")));
    }

    private Stream<Point> entries(List<UnfinishedTransaction> transactions, State state, String text) {
        return transactions.stream().filter(transaction -> transaction.state() == state).map(transaction -> {
            long ageMs = Math.max(0, Duration.between(transaction.since(), now).toMillis());
            return new Point(Texts.of("Overview", text, transaction.transactionalId(), Format.duration(ageMs)), page.apply(transaction),
                    state == State.IN_DOUBT);
        });
    }

    ProblemList pendingCommits(PendingCommits pending) {
        return ProblemList.of("pending-commits", pending.commits().stream().map(commit -> {
            long ageMs = Math.max(0, Duration.between(commit.since(), now).toMillis());
            return new Point(Texts.of("Overview", "pending", commit.server(), commit.database(), Format.duration(ageMs)),
                    CurrentUrl.of("transactions", "q", commit.server()) + "#pending", true);
        })).partialIf(pending.omitted() > 0);
    }

    /** @param latest newest first */
    ProblemList splits(List<Split> latest) {
        ProblemList recent = ProblemList.of("split-transactions", latest.stream()
                .filter(split -> split.reportedAt().isAfter(now.minus(RECENT_SPLIT_AGE)))
                .map(split -> new Point(Texts.of("Overview", "split", split.source(), split.server(), split.records()),
                        CurrentUrl.of("transactions", "q", split.xid()) + "#splits", true)));
        return recent.partialIf(recent.entries().size() == ListQuery.MAX_SIZE);
    }
}
