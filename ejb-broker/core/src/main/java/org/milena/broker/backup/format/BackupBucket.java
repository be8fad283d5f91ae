package org.milena.broker.backup.format;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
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
     */
    public record Chain(ChainId id, long completeMs, boolean isExpired, boolean isDamaged) {

        private Chain merge(Chain other) {
            return new Chain(id, Math.max(completeMs, other.completeMs), isExpired || other.isExpired, isDamaged || other.isDamaged);
        }
    }

    /** A node of a standby site has the point of this time. */
    public record StandbyReport(long generation, int node, long pointMs) {
    }

    /** The content of an object whose key says everything. */
    static final ObjectContent MARKER = ObjectContent.of(new byte[] {'\n'});

    private static final String CLUSTERS = "backup/";
    private static final Pattern CHAIN_MARKER = Pattern.compile(ChainId.PATTERN + "/(?:begun|(expired)|complete-(\\d{1,18})|(damaged))");
    private static final Pattern STANDBY_REPORT = Pattern.compile("(\\d{1,18})-(\\d{1,10})-(\\d{1,18})");
    private static final int DELETE_BATCH = 1_000;

    private final ObjectStore store;
    private final String clusterId;
    private final String chainMarkers;
    private final String standbyReports;
    private final Generations generations;

    public BackupBucket(ObjectStore store, String clusterId) {
        this.store = store;
        this.clusterId = clusterId;
        chainMarkers = key("chain/");
        standbyReports = key("standby/");
        generations = new Generations(store, key("generation/"));
    }

    /** The ids of the clusters that have written points to a bucket. */
    public static CompletableFuture<List<String>> clusters(ObjectStore store) {
        return names(store, CLUSTERS).thenApply(ids -> ids.stream().sorted().toList());
    }

    private static CompletableFuture<List<String>> names(ObjectStore store, String prefix) {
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
                chains.merge(id, new Chain(id, completeMs, name.group(3) != null, name.group(5) != null), Chain::merge);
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

    /** Completes with false if another controller has written a point with this id. */
    public CompletableFuture<Boolean> create(Point point) {
        Encoder out = new Encoder().text(clusterId);
        point.write(out);
        byte[] bytes = out.seal();
        String key = pointKey(point.header().id());
        return store.create(key, ObjectContent.of(bytes)).thenCompose(created -> created ? CompletableFuture.completedFuture(true)
                : store.read(key).thenApply(stored -> Arrays.equals(stored, bytes)));
    }

    public CompletableFuture<Optional<Point>> findPoint(PointId id) {
        String key = pointKey(id);
        return store.readIfExists(key).thenApply(found -> found.map(bytes -> {
            Decoder in = Decoder.unseal("Object " + key, bytes);
            String writer = in.text();
            Point point = Point.read(in);
            if (!writer.equals(clusterId) || !point.header().id().equals(id)) {
                throw new BackupException.Damaged("Object " + key + " has the content of another object");
            }
            return point;
        }));
    }

    public CompletableFuture<Point> point(PointId id) {
        return findPoint(id).thenApply(found -> found.orElseThrow(() -> missing(pointKey(id))));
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

    /** Returns any other failure as it is. */
    private static Throwable asDamage(String key, Throwable failure) {
        if (failure instanceof ObjectTooShortException) {
            return new BackupException.Damaged("Object " + key + " is damaged: it is shorter than it was written");
        }
        return failure instanceof ObjectMissingException ? missing(key) : failure;
    }

    private static ByteBuffer verified(String key, byte[] bytes, int firstPosition, Extent extent) {
        ByteBuffer part = ByteBuffer.wrap(bytes).slice(extent.position() - firstPosition, extent.length());
        if (Checksums.of(part) != extent.checksum()) {
            throw new BackupException.Damaged("Object " + key + " is damaged: the checksum of its bytes from position " + extent.position()
                    + " is wrong");
        }
        return part;
    }

    public CompletableFuture<byte[]> read(ChainId chain, Extent extent) {
        return read(chain, List.of(extent)).thenApply(parts -> Utils.toArray(parts.get(0)));
    }

    // ---- standby sites

    private String reportKey(StandbyReport report) {
        return standbyReports + report.generation + "-" + report.node + "-" + report.pointMs;
    }

    public CompletableFuture<List<StandbyReport>> standbyReports() {
        return names(store, standbyReports).thenApply(names -> names.stream().map(STANDBY_REPORT::matcher).filter(Matcher::matches).map(name ->
                new StandbyReport(Long.parseLong(name.group(1)), (int) Long.parseLong(name.group(2)), Long.parseLong(name.group(3)))).toList());
    }

    public CompletableFuture<Void> create(StandbyReport report) {
        return mark(reportKey(report));
    }

    public CompletableFuture<Void> deleteReports(List<StandbyReport> reports) {
        return delete(reports.stream().map(this::reportKey).toList());
    }
}
