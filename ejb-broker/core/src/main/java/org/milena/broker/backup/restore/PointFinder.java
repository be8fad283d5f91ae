package org.milena.broker.backup.restore;

import static org.milena.broker.backup.restore.RestoreContext.await;

import java.time.Instant;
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

    private final BackupBucket bucket;

    public PointFinder(BackupBucket bucket) {
        this.bucket = bucket;
    }

    /** @param clusterId null for the only cluster in the bucket */
    public static PointFinder open(ObjectStore store, String clusterId) {
        List<String> clusters = await(BackupBucket.clusters(store));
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
        return chains().stream().flatMap(chain -> lastIn(chain.id(), Selection.NEWEST).stream()
                .map(last -> new Range(chain.completeMs() > 0 ? chain.completeMs() : last.timeMs(), last, chain.isDamaged()))).toList();
    }

    Tip tip() {
        List<BackupBucket.Chain> chains = chains();
        ChainId chain = chains.isEmpty() ? null : chains.get(chains.size() - 1).id();
        long number = chain == null ? 0 : await(bucket.lastNumber(chain));
        return new Tip(await(bucket.generations().latest()), chain, number == 0 ? null : header(chain.point(number)));
    }

    /** @throws BackupException if there is no such point, or it is partial and that is not allowed */
    public Snapshot find(Selection selection) {
        PointId id = selection.point() != null ? selection.point() : search(selection).orElseThrow(() -> nothingFound(selection));
        if (!isKept(id.chain())) {
            throw new BackupException("The bucket has no recovery point " + id + ". It may have expired");
        }
        Snapshot snapshot = await(bucket.snapshot(id));
        if (!snapshot.header().isComplete() && !selection.allowsPartial()) {
            throw new BackupException("Recovery point " + id + " is partial, so it may split transactions. Choose another, or add --partial");
        }
        return snapshot;
    }

    private BackupException nothingFound(Selection selection) {
        List<Range> ranges = list();
        return new BackupException(ranges.isEmpty() ? "The cluster has not completed a recovery point yet"
                : "The bucket has no recovery point of " + Instant.ofEpochMilli(selection.atMs()) + " or earlier. The oldest is of "
                        + Instant.ofEpochMilli(ranges.get(0).firstMs()));
    }

    /** A generation without a point of its own is still in the state that it has started from. */
    Optional<PointId> search(Selection selection) {
        List<BackupBucket.Chain> chains = chains();
        List<Generations.Generation> generations = await(bucket.generations().list());
        for (Generations.Generation generation : generations) {
            Optional<PointId> found = searchIn(chains.stream().map(BackupBucket.Chain::id)
                    .filter(id -> id.generation() == generation.number() && id.startMs() <= selection.atMs()).toList(), selection)
                    .or(() -> originOf(generation).filter(origin -> origin.timeMs() <= selection.atMs()).map(Generations.Origin::point));
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** A chain that has no complete point is a last resort, because it may have only a part of its base. */
    private Optional<PointId> searchIn(List<ChainId> chains, Selection selection) {
        Optional<PointHeader> incomplete = Optional.empty();
        for (int i = chains.size() - 1; i >= 0; i--) {
            Optional<PointHeader> last = lastIn(chains.get(i), selection);
            if (last.filter(header -> header.totals().lastComplete() > 0).isPresent()) {
                return last.map(PointHeader::id);
            }
            incomplete = incomplete.or(() -> last);
        }
        return incomplete.filter(header -> header.id().chain().generation() == 0).map(PointHeader::id);
    }

    Optional<Generations.Origin> originOf(Generations.Generation generation) {
        return Stream.of(Generations.Mark.START, Generations.Mark.PROMOTION).filter(generation::has).findFirst()
                .map(mark -> await(bucket.generations().origin(generation.number(), mark)));
    }

    private Optional<PointHeader> lastIn(ChainId chain, Selection selection) {
        long high = await(bucket.lastNumber(chain));
        long low = selection.isNewest() ? Math.max(1, high) : 1;
        PointHeader found = null;
        while (low <= high) {
            long middle = (low + high) >>> 1;
            PointHeader header = header(chain.point(middle));
            if (header.outcomesMs() <= selection.atMs()) {
                found = header;
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        if (found == null || found.isComplete() || selection.allowsPartial()) {
            return Optional.ofNullable(found);
        }
        long complete = found.totals().lastComplete();
        return complete == 0 ? Optional.empty() : Optional.of(header(chain.point(complete)));
    }
}
