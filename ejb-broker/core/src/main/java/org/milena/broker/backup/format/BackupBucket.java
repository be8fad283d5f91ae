package org.milena.broker.backup.format;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.objects.ObjectContent;
import org.milena.broker.objects.ObjectMissingException;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.objects.ObjectTooShortException;
import org.milena.broker.remote.Checksums;

/** One cluster's recovery points in a bucket. No object is ever changed. Thread-safe; nothing blocks. */
public final class BackupBucket {

    /**
     * A chain as its markers describe it.
     *
     * @param completeMs the time of its first complete point; 0 if it has none
     * @param isDamaged  a verification has failed, so the cluster is to begin another
     * @param setBack    the numbers of the points whose time is before that of their predecessor, ascending
     */
    public record Chain(ChainId id, long completeMs, boolean isExpired, boolean isDamaged, List<Long> setBack) {

        private Chain merge(Chain other) {
            return new Chain(id, Math.max(completeMs, other.completeMs), isExpired || other.isExpired, isDamaged || other.isDamaged,
                    Stream.concat(setBack.stream(), other.setBack.stream()).sorted().toList());
        }
    }

    /** The content of an object whose key says everything. */
    static final ObjectContent MARKER = ObjectContent.of(new byte[] {'\n'});

    private static final String CLUSTERS = "backup/";
    private static final Pattern CHAIN_MARKER =
            Pattern.compile(ChainId.PATTERN + "/(?:begun|(expired)|complete-(\\d{1,18})|(damaged)|set-back-(\\d{1,18}))");
    private static final int DELETE_BATCH = 1_000;

    private final ObjectStore store;
    private final String clusterId;
    private final String chainMarkers;
    private final StandbyReports standbyReports;
    private final Generations generations;

    public BackupBucket(ObjectStore store, String clusterId) {
        this.store = store;
        this.clusterId = clusterId;
        chainMarkers = key("chain/");
        standbyReports = new StandbyReports(store, key(""));
        generations = new Generations(store, key("generation/"), this::chains);
    }

    /** The ids of the clusters that have written points to a bucket. */
    public static CompletableFuture<List<String>> clusters(ObjectStore store) {
        return names(store, CLUSTERS).thenApply(ids -> ids.stream().sorted().toList());
    }

    /** The first parts of some keys. They may be the ids of clusters whose marker is lost. */
    public static CompletableFuture<List<String>> possibleClusters(ObjectStore store) {
        return store.list("", DELETE_BATCH).thenApply(keys -> keys.stream().map(key -> key.split("/", 2)[0]).distinct().sorted().toList());
    }

    static CompletableFuture<List<String>> names(ObjectStore store, String prefix) {
        return store.list(prefix, Integer.MAX_VALUE).thenApply(keys -> keys.stream().map(key -> key.substring(prefix.length())).toList());
    }

    public ObjectStore store() {
        return store;
    }

    public String clusterId() {
        return clusterId;
    }

    public Generations generations() {
        return generations;
    }

    public StandbyReports standbyReports() {
        return standbyReports;
    }

    private String key(String name) {
        return clusterId + "/backup/" + name;
    }

    private CompletableFuture<Void> mark(String key) {
        return store.create(key, MARKER).thenRun(() -> { });
    }

    // ---- chains

    /** The oldest first. */
    public CompletableFuture<List<Chain>> chains() {
        return names(store, chainMarkers).thenApply(names -> {
            Map<ChainId, Chain> chains = new TreeMap<>();
            names.stream().map(CHAIN_MARKER::matcher).filter(Matcher::matches).forEach(name -> {
                ChainId id = new ChainId(Long.parseLong(name.group(1)), Long.parseLong(name.group(2)));
                long completeMs = name.group(4) == null ? 0 : Long.parseLong(name.group(4));
                List<Long> setBack = name.group(6) == null ? List.of() : List.of(Long.valueOf(name.group(6)));
                chains.merge(id, new Chain(id, completeMs, name.group(3) != null, name.group(5) != null, setBack), Chain::merge);
            });
            return List.copyOf(chains.values());
        });
    }

    public CompletableFuture<Void> begin(ChainId chain) {
        return mark(CLUSTERS + clusterId).thenCompose(done -> mark(chainMarkers + chain + "/begun"));
    }

    public CompletableFuture<Void> markComplete(ChainId chain, long timeMs) {
        return mark(chainMarkers + chain + "/complete-" + timeMs);
    }

    public CompletableFuture<Void> markDamaged(ChainId chain) {
        return mark(chainMarkers + chain + "/damaged");
    }

    /** Before a point is created whose time is before that of its predecessor. */
    public CompletableFuture<Void> markSetBack(PointId point) {
        return mark(chainMarkers + point.chain() + "/set-back-" + point.number());
    }

    /** Hides a chain from restores, and then deletes its objects. It can be repeated after a failure. */
    public CompletableFuture<Void> expire(ChainId chain, Executor executor) {
        String markers = chainMarkers + chain + "/";
        String expired = markers + "expired";
        return mark(expired).thenCompose(done -> deleteAll(key(chain + "/"), executor))
                .thenCompose(done -> store.list(markers, Integer.MAX_VALUE))
                .thenCompose(keys -> delete(keys.stream().filter(key -> !key.equals(expired)).toList()))
                .thenCompose(done -> delete(List.of(expired)));
    }

    private CompletableFuture<Void> deleteAll(String prefix, Executor executor) {
        return store.list(prefix, DELETE_BATCH).thenCompose(keys -> keys.isEmpty() ? CompletableFuture.completedFuture(null)
                : store.delete(keys).thenComposeAsync(done -> deleteAll(prefix, executor), executor));
    }

    private CompletableFuture<Void> delete(List<String> keys) {
        return keys.isEmpty() ? CompletableFuture.completedFuture(null) : store.delete(keys);
    }

    // ---- points

    private String pointKey(PointId id) {
        return key(id.chain() + "/point/" + id.number());
    }

    /** The number of the chain's last point; 0 if it has none. */
    public CompletableFuture<Long> lastNumber(ChainId chain) {
        return names(store, key(chain + "/point/"))
                .thenApply(names -> names.stream().filter(name -> name.matches("\\d{1,18}")).mapToLong(Long::parseLong).max().orElse(0));
    }

    /**
     * Completes with false if another controller has written a point with this id.
     *
     * @param previous is stored once more, because every later point depends on it; null for a chain's first point
     */
    public CompletableFuture<Boolean> create(Point point, Point previous) {
        Encoder out = new Encoder().text(clusterId);
        point.write(out);
        out.nullable(previous, copy -> copy.write(out));
        byte[] bytes = out.seal();
        String key = pointKey(point.header().id());
        return store.create(key, ObjectContent.of(bytes)).thenCompose(created -> created ? CompletableFuture.completedFuture(true)
                : store.read(key).thenApply(stored -> Arrays.equals(stored, bytes)));
    }

    /** The object of a point. Release 0.5 wrote no {@code previous}. */
    private record StoredPoint(Point point, Point previous) {
    }

    private CompletableFuture<Optional<StoredPoint>> readPoint(PointId id) {
        String key = pointKey(id);
        return store.readIfExists(key).thenApply(found -> found.map(bytes -> {
            Decoder in = Decoder.unseal("Object " + key, bytes);
            String writer = in.text();
            Point point = Point.read(in);
            if (!writer.equals(clusterId) || !point.header().id().equals(id)) {
                throw new BackupException.Damaged("Object " + key + " has the content of another object");
            }
            return new StoredPoint(point, in.hasMore() ? in.nullable(() -> Point.read(in)) : null);
        }));
    }

    /** For a point that may not have been written yet. */
    public CompletableFuture<Optional<Point>> findPoint(PointId id) {
        return BackupException.ifDamaged(readPoint(id).thenApply(found -> found.map(StoredPoint::point)),
                damage -> copyOf(id, damage).thenApply(Optional::of));
    }

    /** If the point's object is damaged or missing, this reads its copy in the next one. */
    public CompletableFuture<Point> point(PointId id) {
        return BackupException.ifDamaged(pointWithoutCopy(id), damage -> copyOf(id, damage));
    }

    public CompletableFuture<Point> pointWithoutCopy(PointId id) {
        return readPoint(id).thenApply(found -> found.orElseThrow(() -> missing(pointKey(id))).point());
    }

    private CompletableFuture<Point> copyOf(PointId id, BackupException.Damaged damage) {
        return BackupException.ifDamaged(readPoint(id.next()), also -> CompletableFuture.completedFuture(Optional.empty()))
                .thenApply(next -> next.map(StoredPoint::previous).orElseThrow(() -> damage));
    }

    private static BackupException missing(String key) {
        return new BackupException.Damaged("The bucket has no object " + key);
    }

    public CompletableFuture<Snapshot> snapshot(PointId id) {
        List<CompletableFuture<Point>> points = LongStream.rangeClosed(Point.lastFull(id.number()), id.number())
                .mapToObj(number -> point(id.chain().point(number))).toList();
        CompletableFuture<Snapshot> snapshot = points.get(0).thenApply(Snapshot::of);
        for (CompletableFuture<Point> point : points.subList(1, points.size())) {
            snapshot = snapshot.thenCombine(point, Snapshot::next);
        }
        return snapshot;
    }

    // ---- packs

    private String packKey(ChainId chain, long pack) {
        return key(chain + "/pack/" + HexFormat.of().toHexDigits(pack));
    }

    /** The id is random, so a key that is taken was created by an earlier attempt of the same call. */
    public CompletableFuture<Void> createPack(ChainId chain, long pack, ObjectContent content) {
        return store.create(packKey(chain, pack), content).thenRun(() -> { });
    }

    /**
     * Reads extents of one pack with one request, and verifies them.
     *
     * @param extents in the order of their positions
     */
    public CompletableFuture<List<ByteBuffer>> read(ChainId chain, List<Extent> extents) {
        Extent first = extents.get(0);
        String key = packKey(chain, first.pack());
        return store.read(key, first.position(), extents.get(extents.size() - 1).end() - first.position())
                .exceptionallyCompose(error -> CompletableFuture.failedFuture(asDamage(key, Errors.maybeUnwrapException(error))))
                .thenApply(bytes -> extents.stream().map(extent -> verified(key, bytes, first.position(), extent)).toList());
    }

    /** Reads extents of one pack, and completes with those that are damaged, each with the cause. */
    public CompletableFuture<Map<Extent, String>> findDamage(ChainId chain, List<Extent> extents) {
        return BackupException.ifDamaged(read(chain, extents).thenApply(intact -> Map.of()), damage -> {
            if (extents.size() == 1 || damage.getCause() instanceof ObjectMissingException) {
                return CompletableFuture.completedFuture(extents.stream().collect(Collectors.toMap(extent -> extent, extent -> damage.getMessage())));
            }
            int half = extents.size() / 2;
            return findDamage(chain, extents.subList(0, half)).thenCompose(first -> findDamage(chain, extents.subList(half, extents.size()))
                    .thenApply(second -> {
                        Map<Extent, String> both = new HashMap<>(first);
                        both.putAll(second);
                        return both;
                    }));
        });
    }

    /** Returns any other failure as it is. */
    private static Throwable asDamage(String key, Throwable failure) {
        if (failure instanceof ObjectTooShortException) {
            return new BackupException.Damaged("Object " + key + " is damaged: it is shorter than it was written");
        }
        return failure instanceof ObjectMissingException ? new BackupException.Damaged("The bucket has no object " + key, failure) : failure;
    }

    private static ByteBuffer verified(String key, byte[] bytes, int firstPosition, Extent extent) {
        ByteBuffer part = ByteBuffer.wrap(bytes).slice(extent.position() - firstPosition, extent.length());
        if (Checksums.of(part) != extent.checksum()) {
            throw new BackupException.Damaged("Object " + key + " is damaged: a checksum is wrong");
        }
        return part;
    }

    public CompletableFuture<byte[]> read(ChainId chain, Extent extent) {
        return read(chain, List.of(extent)).thenApply(parts -> Utils.toArray(parts.get(0)));
    }
}
