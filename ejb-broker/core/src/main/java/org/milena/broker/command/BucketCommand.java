package org.milena.broker.command;

import static org.milena.broker.backup.restore.RestoreContext.await;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.ChainId;
import org.milena.broker.backup.format.Generations;
import org.milena.broker.backup.format.PointHeader;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.backup.restore.Findings;
import org.milena.broker.backup.restore.PointCheck;
import org.milena.broker.backup.restore.PointFinder;
import org.milena.broker.backup.restore.Promotion;
import org.milena.broker.backup.restore.RestoreContext;
import org.milena.broker.backup.restore.Verification;
import org.milena.broker.objects.ObjectStoreException;

/** The commands that need only the bucket, so that they run on any machine, also beside a server or a standby. */
final class BucketCommand {

    private static final String ROW = "%-24s  %-24s  %10s  %s";

    private final Session session;
    private final Arguments arguments;
    private final PointFinder finder;

    BucketCommand(Session session, Arguments arguments) {
        this.session = session;
        this.arguments = arguments;
        this.finder = session.retries().limited(() -> session.openBucket(arguments.clusterId()));
    }

    void list() {
        List<PointFinder.Range> ranges = session.retries().limited(finder::list);
        String cluster = "Cluster " + finder.bucket().clusterId();
        if (ranges.isEmpty()) {
            session.print(cluster + " has not completed a recovery point yet.");
        } else {
            session.print(cluster + " has recovery points of these times:");
            session.print(String.format(Locale.ROOT, ROW, "FROM", "TO", "SIZE", "LAST POINT"));
            ranges.forEach(range -> session.print(row(range)));
            if (ranges.stream().map(range -> range.last().id().chain().generation()).distinct().count() > 1) {
                session.print("An id begins with its generation. Where two overlap, --at selects the higher, which lacks the other's later records.");
            }
        }
        Generations.Generation latest = session.retries().limited(() -> await(finder.bucket().generations().latest()));
        if (latest.isPending()) {
            session.print("A promotion has fenced the cluster, and no new server has started yet.");
        }
    }

    private static String row(PointFinder.Range range) {
        PointHeader last = range.last();
        String kind = last.kind() == PointHeader.Kind.COMPLETE ? "" : " (" + last.kind().name().toLowerCase(Locale.ROOT) + ")";
        return String.format(Locale.ROOT, ROW, Instant.ofEpochMilli(range.firstMs()), Instant.ofEpochMilli(last.timeMs()),
                Progress.size(last.totals().bytes()), last.id() + kind + (range.isDamaged() ? " (damaged: run backup verify)" : ""));
    }

    void verify() {
        RestoreContext.Listener listener = session.context().listener();
        Snapshot point = find(listener);
        session.print("Verifying recovery point " + point.header().describe() + ".");
        PointCheck.Tiered tiered = arguments.flags().contains(Arguments.TIERED) ? PointCheck.Tiered.CONTENT : PointCheck.Tiered.EXISTENCE;
        Findings findings = session.retries().limited(() -> Verification.check(finder.bucket(), point, tiered, listener));
        if (findings.damage().isEmpty() && findings.losses().isEmpty()) {
            session.print("Recovery point " + point.id() + " is intact, with " + Progress.size(findings.bytes()) + " of records.");
            Summary.contents(point).forEach(session::print);
            return;
        }
        findings.describe().forEach(session::print);
        if (!findings.losses().isEmpty()) {
            session.print(session.retries().limited(() -> Verification.newestWholePoint(finder, point.id(), findings, listener)));
        }
        if (findings.needsNewBase()) {
            requestNewBase(point.id().chain());
        }
        throw new BackupException("Recovery point " + point.id() + " is damaged");
    }

    private Snapshot find(RestoreContext.Listener listener) {
        try {
            return session.retries().limited(() -> finder.find(arguments.selection(), listener));
        } catch (BackupException.Damaged damage) {
            if (arguments.selection().isNewest()) { // Otherwise the operator may have named a point that never existed.
                requestNewBase(null);
            }
            throw damage;
        }
    }

    /** It is not retried, because these credentials need not allow it, and the cluster finds the damage by itself. */
    private void requestNewBase(ChainId chain) {
        try {
            if (Verification.requestNewBase(finder.bucket(), chain)) {
                session.print("The cluster will upload a new base. Verify again when backup list shows it.");
            }
        } catch (ObjectStoreException e) {
            session.print("Repeat this command with credentials that may write, so that the cluster uploads a new base: " + e.getMessage() + ".");
        }
    }

    void promote() {
        Promotion promotion = new Promotion(session.context(), finder);
        boolean isPlanned = arguments.action() == Arguments.Action.PROMOTE_PLANNED;
        Promotion.Result result = session.retries().limited(() -> promotion.promote(arguments.selection(), isPlanned));
        session.print("Promoted recovery point " + result.point().describe() + ".");
        session.print(result.isFenced() ? "The old cluster is fenced: it refuses writes."
                : "The old cluster has not confirmed the fence. Make sure that it is stopped: it accepts writes until it reaches the bucket.");
        Summary.losses(result.point(), arguments.selection(), false).forEach(session::print);
        session.print("Next, wait until restore --follow has ended on each standby node, and start their servers.");
        session.print("  On a node without a standby, run restore --point " + result.point().id() + " first.");
    }

    /** The promotion is looked up only once, because a failed request may have removed it already. */
    void cancel() {
        long generation = session.retries().limited(new Promotion(session.context(), finder)::pendingGeneration);
        session.retries().limited(() -> await(finder.bucket().generations().cancel(generation)));
        session.print("The promotion is cancelled, and the old cluster accepts writes again.");
        session.print("On each standby node that has already ended, run restore --follow again.");
    }
}
