package org.milena.broker.backup.restore;

import static org.milena.broker.backup.restore.RestoreContext.await;

import java.util.Optional;
import org.milena.broker.backup.format.BackupBucket;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.ChainId;
import org.milena.broker.backup.format.Generations;
import org.milena.broker.backup.format.PointHeader;
import org.milena.broker.backup.format.PointId;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.metadata.Restore;

/** Restores one recovery point onto one node. It only reads the bucket: the first server that starts takes it over. */
public final class Restorer {

    /** A cluster counts as stopped when its last point is two intervals old, or at most this. */
    private static final long MAX_QUIET_MS = 30_000;
    private static final long QUIET_SLACK_MS = 3_000;

    private final RestoredNode node;
    private final PointFinder finder;
    private final BackupBucket bucket;
    private final RestoreContext context;

    public Restorer(RestoredNode node, PointFinder finder) {
        this.node = node;
        this.finder = finder;
        this.bucket = finder.bucket();
        this.context = node.context();
    }

    /**
     * After any other failure than damage in the bucket, a second call resumes.
     *
     * @param selection a loss of records is accepted only if it allows a partial point
     * @throws BackupException.Damaged names the lost offsets and the newest whole point. Directories that were empty are so again
     */
    public Snapshot restore(Selection selection, boolean isRehearsal) {
        PointFinder.Tip tip = finder.tip();
        Snapshot point = finder.find(selection, context.listener());
        node.check(bucket.clusterId(), point);
        Optional<PointId> origin = finder.originOf(tip.generation()).map(Generations.Origin::point);
        if (!isRehearsal && !origin.equals(Optional.of(point.id()))) {
            if (origin.isPresent() && tip.generation().isPending()) { // The server would refuse to start.
                throw new BackupException("Recovery point " + origin.get() + " has been promoted. Restore that one. For point " + point.id()
                        + ", first run milena promote --cancel, and then promote it with --point");
            }
            ensureStopped(tip);
        }
        context.listener().message("Restoring recovery point " + point.header().describe());
        try {
            fill(point, selection.allowsPartial());
        } catch (BackupException.Damaged e) {
            node.abandon();
            throw e;
        }
        node.finish(new RestoreState.Ready(isRehearsal ? Restore.Mode.REHEARSAL : Restore.Mode.TAKEN_OVER, tip.text(), tip.generation().number()));
        return point;
    }

    /** Only after it has met damage does it check the whole point, which takes a second download. */
    private void fill(Snapshot point, boolean acceptsLoss) {
        if (node.state().filter(RestoreState::hasGaps).isEmpty()) {
            try {
                Verification.ensureRemoteObjects(bucket, point);
                moveTo(point);
                return;
            } catch (BackupException.Damaged e) {
                context.listener().message(e.getMessage() + ". Checking what that costs");
            }
        }
        Findings findings = Verification.check(bucket, point, PointCheck.Tiered.EXISTENCE, context.listener());
        if (!findings.losses.isEmpty() && !acceptsLoss) {
            throw new BackupException.Damaged("Recovery point " + point.id() + " is damaged.\n" + String.join("\n", findings.describe()) + "\n"
                    + Verification.newestWholePoint(finder, point.id(), findings, context.listener())
                    + "\nTo restore all other records of this point, repeat the command with --point " + point.id() + " --partial");
        }
        findings.describe().forEach(context.listener()::message);
        node.accept(findings);
        node.reach(bucket.clusterId(), point, new ChainReader(bucket, context.listener(), findings));
    }

    /** The restored cluster's start would fence a running one, which a mere test must never do. */
    private void ensureStopped(PointFinder.Tip tip) {
        PointHeader last = tip.last();
        if (last != null && last.kind() != PointHeader.Kind.FINAL) {
            long quietMs = Math.min(MAX_QUIET_MS, 2 * last.intervalMs() + QUIET_SLACK_MS);
            long waitMs = Math.min(quietMs, last.timeMs() + quietMs - context.clock().millis());
            if (waitMs > 0) {
                context.listener().message("The last point is recent. Waiting " + (waitMs + 999) / 1_000
                        + " s to see whether the cluster still runs");
                context.sleep(waitMs);
            }
        }
        if (!finder.tip().text().equals(tip.text())) {
            throw new BackupException("The cluster still runs and writes recovery points. To test the backup, add --rehearsal. To replace the "
                    + "cluster, stop it or promote this point first. A broker that joins a running cluster needs no restore");
        }
    }

    /** Where a chain has handed over to the next, the logs go on from its last point, and are not copied again. */
    void moveTo(Snapshot point) {
        ChainReader reader = new ChainReader(bucket, context.listener());
        try {
            for (Optional<Snapshot> last = handOverBefore(point); last.isPresent(); last = handOverBefore(point)) {
                node.reach(bucket.clusterId(), last.get(), reader);
                node.reach(bucket.clusterId(), await(bucket.snapshot(last.get().header().twin())), reader);
            }
        } catch (BackupException.Damaged e) {
            context.listener().message(e.getMessage() + ", so the logs are copied again from a later base");
        }
        node.reach(bucket.clusterId(), point, reader);
    }

    private Optional<Snapshot> handOverBefore(Snapshot point) {
        ChainId target = point.id().chain();
        ChainId current = node.state().map(state -> state.point().id().chain()).orElse(target);
        if (current.generation() != target.generation() || current.compareTo(target) >= 0 || !finder.isKept(current)) {
            return Optional.empty();
        }
        PointId last = current.point(await(bucket.lastNumber(current)));
        PointId twin = finder.header(last).twin();
        boolean leadsThere = twin != null
                && (twin.chain().equals(target) ? twin.number() <= point.id().number() : twin.chain().compareTo(target) < 0);
        return leadsThere ? Optional.of(await(bucket.snapshot(last))) : Optional.empty();
    }
}
