package org.milena.broker.backup.restore;

import static org.milena.broker.backup.restore.RestoreContext.await;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.milena.broker.backup.format.BackupBucket;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.ChainId;
import org.milena.broker.backup.format.Generations;
import org.milena.broker.backup.format.PointHeader;
import org.milena.broker.backup.format.PointId;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.config.ObjectStoreKeys;
import org.milena.broker.objects.ObjectKeys;
import org.milena.broker.objects.ObjectStore;

/** Finds recovery points in a bucket, which it only reads. */
public final class PointFinder {

    /** The complete points of a chain, from the time of the first. */
    public record Range(long firstMs, PointHeader last, boolean isDamaged) {
    }

    /**
     * How far the bucket has come. It changes while any cluster with this id runs, and with each restore.
     *
     * @param last the last point, even a partial one; null if the last chain has none yet
     */
    record Tip(Generations.Generation generation, ChainId chain, PointHeader last) {

        String text() {
            return (generation.isPending() ? generation.number() - 1 : generation.number()) + " " + (last == null ? chain : last.id());
        }
    }

    private static final Selection ANY = new Selection(null, Long.MAX_VALUE, true);
    private static final int UNMARKED_CLUSTERS = 10;
    private static final long SLACK_MS = 1_000;

    private final BackupBucket bucket;

    public PointFinder(BackupBucket bucket) {
        this.bucket = bucket;
    }

    /** @param clusterId null for the only cluster in the bucket */
    public static PointFinder open(ObjectStore store, String clusterId) {
        List<String> clusters = await(BackupBucket.clusters(store));
        if (clusterId == null ? clusters.isEmpty() : !clusters.contains(clusterId)) { // The bucket may have lost the cluster's marker.
            List<String> possible = clusterId != null ? List.of(clusterId) : await(BackupBucket.possibleClusters(store));
            Stream<String> unmarked = possible.stream().filter(ObjectKeys::isValid).limit(UNMARKED_CLUSTERS)
                    .filter(id -> !await(new BackupBucket(store, id).chains()).isEmpty());
            clusters = Stream.concat(clusters.stream(), unmarked).toList();
        }
        if (clusters.isEmpty()) {
            throw new BackupException("The bucket has no recovery points. Check " + ObjectStoreKeys.URL + ", including its prefix");
        }
        if (clusterId == null ? clusters.size() > 1 : !clusters.contains(clusterId)) {
            throw new BackupException("The bucket has the recovery points of the clusters " + clusters + ". Name one of them with --cluster");
        }
        return new PointFinder(new BackupBucket(store, clusterId == null ? clusters.get(0) : clusterId));
    }

    public BackupBucket bucket() {
        return bucket;
    }

    /** The oldest first. */
    private List<BackupBucket.Chain> chains() {
        return await(bucket.chains()).stream().filter(chain -> !chain.isExpired()).toList();
    }

    boolean isKept(ChainId id) {
        return chains().stream().anyMatch(chain -> chain.id().equals(id));
    }

    PointHeader header(PointId id) {
        return await(bucket.point(id)).header();
    }

    /** The oldest first. */
    public List<Range> list() {
        return chains().stream().flatMap(chain -> {
            ChainSearch search = new ChainSearch(bucket, chain);
            return search.last(Selection.NEWEST).stream().map(last -> new Range(chain.completeMs() > 0 ? chain.completeMs() : last.timeMs(), last,
                    chain.isDamaged() || search.passedOver().isPresent()));
        }).toList();
    }

    Tip tip() {
        List<BackupBucket.Chain> chains = chains();
        BackupBucket.Chain chain = chains.isEmpty() ? null : chains.get(chains.size() - 1);
        PointHeader last = chain == null ? null : new ChainSearch(bucket, chain).last(ANY).orElse(null);
        return new Tip(await(bucket.generations().latest()), chain == null ? null : chain.id(), last);
    }

    /** For a caller that shows the point's time. */
    public Snapshot find(Selection selection) {
        return find(selection, RestoreContext.Listener.SILENT);
    }

    /**
     * If the wanted point cannot be read, a selection that allows partial points gets the last one that can.
     *
     * @param listener learns why the point may not be the one that the operator means
     * @throws BackupException if there is no such point, or it is partial and that is not allowed
     */
    public Snapshot find(Selection selection, RestoreContext.Listener listener) {
        List<BackupException.Damaged> passedOver = new ArrayList<>();
        PointId id = selection.point() != null ? selection.point() : search(selection, passedOver).orElseThrow(() -> nothingFound(selection));
        if (!isKept(id.chain())) {
            throw new BackupException("The bucket has no recovery point " + id + ". It may have expired");
        }
        Snapshot snapshot = readable(id, selection, passedOver);
        if (!passedOver.isEmpty()) {
            reportUnreadable(passedOver.get(0), snapshot, selection, listener);
        }
        if (!snapshot.header().isComplete() && !selection.allowsPartial()) {
            throw new BackupException("Recovery point " + id + " is partial, so it may split transactions. Choose another, or add --partial");
        }
        if (selection.point() == null && !selection.isNewest()) {
            doubts(snapshot.header(), selection.atMs()).forEach(listener::message);
        }
        return snapshot;
    }

    /** The point, or else the last complete one before it whose state can be read. */
    private Snapshot readable(PointId wanted, Selection selection, List<BackupException.Damaged> passedOver) {
        for (PointId id = wanted; true;) {
            try {
                return await(bucket.snapshot(id));
            } catch (BackupException.Damaged e) {
                if (selection.point() != null && id.number() > await(bucket.lastNumber(id.chain()))) {
                    throw e;
                }
                passedOver.add(e);
                id = completeBefore(id).orElseThrow(() -> e);
            }
        }
    }

    private void reportUnreadable(BackupException.Damaged cause, Snapshot earlier, Selection selection, RestoreContext.Listener listener) {
        String loss = cause.getMessage() + ", so the records after recovery point " + earlier.header().describe() + " cannot be restored.";
        if (!selection.allowsPartial() || selection.point() != null) {
            throw new BackupException.Damaged(loss + "\n" + Verification.newestWholePoint(this, earlier.id().next(), null, listener)
                    + "\nTo accept that, name an earlier point with --point");
        }
        listener.message(loss);
    }

    /** A time names a point only while one cluster has run, with a steady clock. */
    private List<String> doubts(PointHeader chosen, long atMs) {
        List<String> doubts = new ArrayList<>();
        chains().stream().filter(chain -> chain.id().generation() == chosen.id().chain().generation())
                .flatMap(chain -> new ChainSearch(bucket, chain).beforeStepsBack().stream())
                .filter(before -> before.id().compareTo(chosen.id()) < 0 && before.outcomesMs() > atMs).findFirst()
                .ifPresent(before -> doubts.add("Warning: the cluster's clock was set back after point " + before.describe() + ". If it was right "
                        + "until then, point " + chosen.id() + " has records from after the time that you gave"));
        boolean isFarBefore = atMs - chosen.outcomesMs() > 2 * chosen.intervalMs() + SLACK_MS;
        if (isFarBefore && search(Selection.NEWEST).filter(newest -> newest.compareTo(chosen.id()) > 0).isPresent()) {
            doubts.add("Warning: point " + chosen.describe() + " is " + (atMs - chosen.outcomesMs()) / 1_000 + " s before the time that you gave. "
                    + "The backup has paused then, or the cluster's clock has jumped ahead. Later points may have records from before your time");
        }
        abandonedBefore(chosen.id(), atMs).ifPresent(abandoned -> doubts.add("Warning: the cluster was restored before the time that you gave. Point "
                + chosen.id() + " lacks the last records of the cluster before, which point " + abandoned + " has"));
        return doubts;
    }

    /** The last point up to a time that a replaced cluster has written after the restored one, which may be the chosen point itself. */
    private Optional<PointId> abandonedBefore(PointId chosen, long atMs) {
        Stream<PointId> ancestors = Stream.concat(Stream.of(chosen), origin(chosen.chain().generation()).map(Generations.Origin::point).stream());
        return ancestors.flatMap(restored -> {
            List<BackupBucket.Chain> own = chains().stream().filter(chain -> chain.id().generation() == restored.chain().generation()).toList();
            return searchIn(own, Selection.at(atMs), new ArrayList<>()).filter(last -> last.compareTo(restored) > 0).stream();
        }).findFirst();
    }

    private BackupException nothingFound(Selection selection) {
        List<Range> ranges = list();
        return new BackupException(ranges.isEmpty() ? "The cluster has not completed a recovery point yet"
                : "The bucket has no recovery point of " + Instant.ofEpochMilli(selection.atMs()) + " or earlier. The oldest is of "
                        + Instant.ofEpochMilli(ranges.get(0).firstMs()));
    }

    Optional<PointId> search(Selection selection) {
        return search(selection, new ArrayList<>());
    }

    /** A generation without a point of its own is still in the state that it has started from. */
    private Optional<PointId> search(Selection selection, List<BackupException.Damaged> passedOver) {
        List<BackupBucket.Chain> chains = chains();
        for (Generations.Generation generation : await(bucket.generations().list())) {
            List<BackupBucket.Chain> own = chains.stream().filter(chain -> chain.id().generation() == generation.number()).toList();
            Optional<PointId> found = searchIn(own, selection, passedOver)
                    .or(() -> originOf(generation).filter(origin -> origin.timeMs() <= selection.atMs()).map(Generations.Origin::point));
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** A chain that has no complete point is a last resort, because it may have only a part of its base. */
    private Optional<PointId> searchIn(List<BackupBucket.Chain> chains, Selection selection, List<BackupException.Damaged> passedOver) {
        Optional<PointHeader> incomplete = Optional.empty();
        for (int i = chains.size() - 1; i >= 0; i--) {
            ChainSearch search = new ChainSearch(bucket, chains.get(i));
            Optional<PointHeader> last = search.last(selection);
            boolean isFound = last.filter(header -> header.totals().lastComplete() > 0).isPresent();
            if (isFound || chains.get(i).completeMs() > 0 && chains.get(i).completeMs() <= selection.atMs()) {
                search.passedOver().ifPresent(passedOver::add);
            }
            if (isFound) {
                return last.map(PointHeader::id);
            }
            incomplete = incomplete.or(() -> last);
        }
        return incomplete.filter(header -> header.id().chain().generation() == 0).map(PointHeader::id);
    }

    /** The last complete point from which the cluster has come to this one. */
    Optional<PointId> completeBefore(PointId id) {
        List<BackupBucket.Chain> chains = chains();
        for (int i = chains.size() - 1; i >= 0; i--) {
            ChainId chain = chains.get(i).id();
            if (chain.generation() == id.chain().generation() && chain.compareTo(id.chain()) <= 0) {
                Optional<PointHeader> last = new ChainSearch(bucket, chains.get(i)).lastCompleteUpTo(chain.equals(id.chain()) ? id.number() - 1
                        : Long.MAX_VALUE);
                if (last.isPresent()) {
                    return last.map(PointHeader::id);
                }
            }
        }
        return origin(id.chain().generation()).map(Generations.Origin::point).filter(origin -> isKept(origin.chain()));
    }

    /** Empty for generation 0, and if the bucket has lost it. */
    public Optional<Generations.Origin> origin(long generation) {
        return await(bucket.generations().list()).stream().filter(each -> each.number() == generation).findAny().flatMap(this::originOf);
    }

    Optional<Generations.Origin> originOf(Generations.Generation generation) {
        return Stream.of(Generations.Mark.START, Generations.Mark.PROMOTION).filter(generation::has)
                .flatMap(mark -> await(bucket.generations().findOrigin(generation.number(), mark)).stream()).findFirst();
    }
}
