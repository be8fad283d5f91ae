package org.milena.broker.backup.restore;

import static org.milena.broker.backup.restore.RestoreContext.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.milena.broker.backup.format.BackupBucket;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.ChainId;
import org.milena.broker.backup.format.Copy;
import org.milena.broker.backup.format.Generations;
import org.milena.broker.backup.format.PartitionId;
import org.milena.broker.backup.format.PointHeader;
import org.milena.broker.backup.format.PointId;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.metadata.Restore;

/**
 * Keeps one node of a second site at the newest recovery point, until a promotion names the point to stop at.
 *
 * <p>The logs stay {@value #STAGED} points behind, whose records wait in files. A log cannot go back, because it is compacted; but this way all
 * nodes can go forward to a common point without the bucket, although they do not download at the same moment. One thread uses it.
 */
public final class Standby {

    static final int STAGED = 2;
    /** After so long without a new point, it looks for another chain. */
    private static final long SEARCH_MS = 30_000;

    private final RestoredNode node;
    private final RestoreContext context;
    private final Path directory;
    private final Deque<StagedPoint> staged = new ArrayDeque<>();
    /** The last point that was read, even a partial one; null until the next search. */
    private Snapshot lastRead;
    private long searchDueMs;
    private final LagReporter reporter;

    public Standby(RestoredNode node) {
        this.node = node;
        this.context = node.context();
        this.directory = context.config().logDirs().get(0);
        this.reporter = new LagReporter(context);
        node.state().ifPresent(state -> onDisk(() -> loadStaged(state)));
    }

    private interface DiskWork {
        void run() throws IOException;
    }

    private void onDisk(DiskWork work) {
        try {
            work.run();
        } catch (IOException | UncheckedIOException e) {
            throw new BackupException("The log directory " + directory + " cannot be used: " + e, e);
        }
    }

    /** A crash may have interrupted the first of them. */
    private void loadStaged(RestoreState state) throws IOException {
        List<StagedPoint> all = StagedPoint.readAll(context.disk(), directory);
        PointId reached = state.point().id();
        Optional<StagedPoint> next = all.stream()
                .filter(each -> state.hasWholeLogs() ? each.from().equals(reached) : each.point().id().equals(reached)).findAny();
        while (next.isPresent()) {
            StagedPoint last = next.get();
            staged.add(last);
            next = all.stream().filter(each -> each.from().equals(last.point().id())).findAny();
        }
        deleteUnusedFiles();
    }

    private void deleteUnusedFiles() throws IOException {
        for (Path file : StagedPoint.files(context.disk(), directory)) {
            if (staged.stream().noneMatch(each -> each.file().equals(file))) {
                context.disk().delete(file);
            }
        }
    }

    /** The points that this node can reach without the bucket, the oldest first. */
    public List<PointHeader> available() {
        Stream<Snapshot> reached = node.state().filter(state -> state.phase() == RestoreState.Phase.REACHED).map(RestoreState::point).stream();
        return Stream.concat(reached, staged.stream().map(StagedPoint::point)).map(Snapshot::header).toList();
    }

    /** The point on which the server may start, if this node was promoted without the bucket. Any other promotion may have been cancelled. */
    public Optional<Snapshot> promoted() {
        return node.state().filter(state -> state.ready() != null && state.ready().mode() == Restore.Mode.WITHOUT_BUCKET)
                .map(RestoreState::point);
    }

    /**
     * Applies what the bucket has now. After a failure, the next call goes on.
     *
     * @return the point on which the server may start, once there is a promotion
     */
    public Optional<Snapshot> poll(PointFinder finder) {
        if (promoted().isPresent()) {
            return promoted();
        }
        RestoreState state = node.state().orElse(null);
        Generations.Generation latest = await(finder.bucket().generations().latest());
        boolean isSuccessor = state == null ? latest.isPending() : latest.number() > state.point().id().chain().generation();
        if (isSuccessor && latest.has(Generations.Mark.PROMOTION)) {
            return Optional.of(stopAt(finder, latest));
        }
        if (lastRead == null || context.clock().monotonicMillis() >= searchDueMs) {
            search(finder, latest);
        }
        if (lastRead != null) {
            followUnlessExpired(finder);
        }
        return Optional.empty();
    }

    private Snapshot stopAt(PointFinder finder, Generations.Generation promoted) {
        PointId id = finder.originOf(promoted).orElseThrow(() -> new BackupException("The bucket's record of the promotion is damaged. "
                + "Run promote --cancel, and promote again")).point();
        Snapshot point = await(finder.bucket().snapshot(id));
        moveTo(finder, point);
        node.finish(new RestoreState.Ready(Restore.Mode.TAKEN_OVER, "", promoted.number()));
        return point;
    }

    /**
     * Stops at one of the {@link #available} points, for a site whose bucket is lost. Tiered topics lose their remote records, and the old cluster is
     * not fenced.
     */
    public Snapshot stopWithoutBucket(PointId id) {
        if (available().stream().noneMatch(header -> header.id().equals(id))) {
            throw new BackupException("Without the bucket, this node cannot reach recovery point " + id + ". It has "
                    + available().stream().map(PointHeader::id).toList() + ". Name the last point that all nodes have");
        }
        while (!node.state().orElseThrow().isAt(id)) {
            applyFirst();
        }
        discardStaged();
        node.finish(new RestoreState.Ready(Restore.Mode.WITHOUT_BUCKET, "", id.chain().generation()));
        return node.state().orElseThrow().point();
    }

    /** Jumps to the newest point, unless following leads there soon. A new site waits until a generation that has started has a point of its own. */
    private void search(PointFinder finder, Generations.Generation latest) {
        long generation = latest.isPending() ? latest.number() - 1 : latest.number();
        PointId newest = finder.search(Selection.NEWEST).filter(id -> id.chain().generation() >= generation || latest.isPending()).orElse(null);
        Optional<Snapshot> head = head();
        boolean isNear = head.map(Snapshot::id).filter(id -> newest == null
                || id.chain().equals(newest.chain()) && newest.number() - id.number() <= 3L * STAGED).isPresent();
        if (!isNear && newest != null) {
            Snapshot point = await(finder.bucket().snapshot(newest));
            context.listener().message("Restoring recovery point " + point.header().describe());
            moveTo(finder, point);
            reached(finder.bucket(), point);
        }
        lastRead = head().orElse(null);
        searchDueMs = context.clock().monotonicMillis() + SEARCH_MS;
    }

    private Optional<Snapshot> head() {
        return Optional.ofNullable(staged.peekLast()).map(StagedPoint::point)
                .or(() -> node.state().filter(state -> state.phase() == RestoreState.Phase.REACHED).map(RestoreState::point));
    }

    private void moveTo(PointFinder finder, Snapshot point) {
        while (!staged.isEmpty() && staged.peek().point().id().compareTo(point.id()) <= 0 && !node.state().orElseThrow().isAt(point.id())) {
            applyFirst();
        }
        discardStaged();
        new Restorer(node, finder).moveTo(point);
    }

    private void discardStaged() {
        staged.clear();
        lastRead = null;
        if (node.state().isPresent()) {
            onDisk(this::deleteUnusedFiles);
        }
    }

    /** A node that has fallen behind by the whole retention finds its next objects deleted. */
    private void followUnlessExpired(PointFinder finder) {
        ChainId chain = lastRead.id().chain();
        try {
            follow(finder.bucket());
        } catch (BackupException.Damaged e) {
            lastRead = null;
            if (finder.isKept(chain)) {
                throw e;
            }
        }
    }

    /** At most a few points at a time, so that a promotion is noticed before the logs have passed its point. */
    private void follow(BackupBucket bucket) {
        for (int count = 0; count < STAGED;) {
            PointId twin = lastRead.header().twin();
            Snapshot next = twin != null ? await(bucket.snapshot(twin))
                    : await(bucket.findPoint(lastRead.id().next())).map(lastRead::next).orElse(null);
            if (next == null) {
                return;
            }
            if (next.header().isComplete()) {
                stage(bucket, next);
                reached(bucket, next);
                count++;
            }
            lastRead = next;
        }
    }

    private void stage(BackupBucket bucket, Snapshot point) {
        node.check(bucket.clusterId(), point);
        Snapshot before = head().orElseThrow();
        RestoreState state = node.state().orElseThrow();
        int self = context.config().nodeId();
        Set<PartitionId> held = state.replicasOf(self, before).keySet();
        boolean isTwin = point.id().equals(before.header().twin());
        Map<PartitionId, Long> fromOffsets = new LinkedHashMap<>();
        long first = point.id().number() + 1;
        for (PartitionId partition : state.replicasOf(self, point).keySet()) {
            Copy copy = point.copy(partition);
            boolean continues = held.contains(partition) && (isTwin || before.copy(partition).since() == copy.since());
            long from = continues ? before.copy(partition).endOffset() : 0;
            fromOffsets.put(partition, from);
            if (Math.max(from, copy.firstOffset()) < copy.endOffset()) {
                first = Math.min(first, continues ? before.id().number() + 1 : copy.since());
            }
        }
        long fromNumber = first;
        onDisk(() -> staged.add(StagedPoint.write(context.disk(), directory, before.id(), point,
                sink -> new ChainReader(bucket, context.listener()).read(point, fromOffsets, fromNumber, sink))));
        while (staged.size() > STAGED) {
            applyFirst();
        }
    }

    /** If the file does not lead to its point, the next search continues from the bucket. */
    private void applyFirst() {
        StagedPoint first = staged.element();
        try {
            node.reach(node.clusterId().orElseThrow(), first.point(), first);
        } catch (BackupException e) {
            discardStaged();
            throw e;
        }
        staged.remove();
        onDisk(() -> context.disk().delete(first.file()));
    }

    private void reached(BackupBucket bucket, Snapshot point) {
        searchDueMs = context.clock().monotonicMillis() + Math.max(SEARCH_MS, 3 * point.header().intervalMs());
        context.listener().message("This node has recovery point " + point.header().describe());
        reporter.report(bucket.standbyReports(), point);
    }
}
