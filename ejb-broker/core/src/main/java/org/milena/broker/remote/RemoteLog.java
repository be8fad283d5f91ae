package org.milena.broker.remote;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.milena.broker.cache.RemoteChunks;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.PartitionLog.TimestampedOffset;
import org.milena.broker.log.RemoteHistory;
import org.milena.broker.log.RemoteHistory.RetentionPermit;
import org.milena.broker.log.RemoteRead;
import org.milena.broker.log.RemoteReadException;
import org.milena.broker.log.RemoteTier;
import org.milena.broker.replication.Partition;

/**
 * The remote half of one replica's log: its manifests, and the reads from them. It lives as long as the log is open on this broker, whether that
 * leads or follows. Thread-safe.
 */
final class RemoteLog implements RemoteHistory {

    private static final Logger LOG = System.getLogger(RemoteLog.class.getName());
    private static final long INSPECTION_MS = 10_000;

    /** What a look at the bucket has found for a range of offsets: it has the records below {@code foundEnd}. */
    private record Inspection(long from, long end, long foundEnd) {
    }

    private record Verified(Partition leader, Manifest manifest) {
    }

    private final RemoteEnvironment environment;
    private final PartitionLog log;
    private final RemoteTier tier;
    private final RemoteCounters counters;
    private final ManifestStore manifests;
    private final Downloads downloads;
    private final ObjectReads objects;
    private final ReadAhead readAhead;
    private final RemoteReader reader;
    private final AtomicReference<RetentionPermit> permit = new AtomicReference<>();
    private final AtomicReference<Inspection> inspection = new AtomicReference<>();
    private long firstAskedMs;
    private Long lastAskedMs;
    private volatile Verified verified;
    /** The number of times that this broker's role has changed, and that number when the manifest was last read. */
    private final AtomicLong role = new AtomicLong();
    private volatile long roleOfManifest = -1;
    /** Since when a leader of this log has waited for the bucket, across its epochs; null if none does. */
    private volatile Long waitingSinceMs;
    private volatile boolean mayBeBehind = true;

    RemoteLog(RemoteEnvironment environment, RemoteChunks cache, IndexCache indexes, LongSupplier readAheadBudget, RemoteCounters counters,
              PartitionLog log, RemoteTier tier) {
        this.environment = environment;
        this.log = log;
        this.tier = tier;
        this.counters = counters;
        manifests = new ManifestStore(environment, environment.layout().partition(log.topicId(), log.topicPartition().partition()));
        downloads = new Downloads(environment, cache, indexes, manifests, counters, log, tier);
        objects = new ObjectReads(environment, manifests, downloads);
        readAhead = new ReadAhead(readAheadBudget, environment.clock());
        reader = new RemoteReader(downloads, readAhead, counters, this::adoptExpiry);
    }

    /** Local records stay: the manifest may be that of the cluster which this one was cloned from. */
    private CompletableFuture<Void> adoptExpiry(long start) {
        return CompletableFuture.runAsync(() -> {
            long offset = Math.min(start, log.localStartOffset());
            tier.advanceLogStart(offset);
            if (log.logStartOffset() < offset) {
                throw new RemoteReadException("They have expired, and this replica cannot move its log start offset yet");
            }
        }, environment.disk());
    }

    PartitionLog log() {
        return log;
    }

    RemoteTier tier() {
        return tier;
    }

    RemoteCounters counters() {
        return counters;
    }

    ManifestStore manifests() {
        return manifests;
    }

    Downloads downloads() {
        return downloads;
    }

    ObjectReads objects() {
        return objects;
    }

    /** The first call begins the wait. */
    long waitingSinceMs() {
        Long since = waitingSinceMs;
        if (since == null) {
            since = environment.clock().monotonicMillis();
            waitingSinceMs = since;
        }
        return since;
    }

    void notWaiting() {
        waitingSinceMs = null;
    }

    void compared(HistoryComparison.Verdict verdict) {
        mayBeBehind = verdict instanceof HistoryComparison.Behind;
    }

    /** Whether this log has not been compared with a manifest since it was opened, or lacked remote records the last time. */
    boolean mayBeBehind() {
        return mayBeBehind;
    }

    /** The batches of displaced records from this offset on, at least one; null after the last. */
    CompletableFuture<RemoteRead> readDisplaced(Manifest.Displaced displaced, long offset, int maxBytes) {
        long from = Math.max(offset, displaced.firstOffset());
        RemoteSegment segment = displaced.page().segments().stream().filter(each -> each.endOffset() > from).findFirst().orElse(null);
        return segment == null ? CompletableFuture.completedFuture(null) : objects.read(segment, from, maxBytes)
                .thenCompose(read -> read != null ? CompletableFuture.completedFuture(read)
                        : readDisplaced(displaced, segment.endOffset(), maxBytes));
    }

    /** Saves the local segments from an offset on whose object is lost, before a skip deletes them. Blocks on the disk. */
    void keepLocalCopy(long offset) {
        Path copy = tier.copyToStrayDirectory(offset);
        LOG.log(Level.ERROR, "The bucket has lost the object with offset {0,number,#} of {1}, so consumers stop there. The records that this broker "
                + "had from there on are kept in {2}. Restore the object, or read them with kafka-dump-log", offset, log.topicPartition(), copy);
    }

    /** Each inspection is used once, so that it is recent. Replication does not wait long for the bucket. */
    @Override
    public void keepUnconfirmedRecords(long from, long end) {
        Inspection last = inspection.getAndSet(null);
        if (last != null && last.from() <= from && last.end() == end) {
            if (last.foundEnd() < end) {
                keepLocalCopy(Math.max(from, last.foundEnd()));
            }
        } else if (hasWaitedForInspection()) {
            Path copy = tier.copyToStrayDirectory(from);
            LOG.log(Level.WARNING, "The bucket does not answer, so this follower of {0} keeps offsets {1,number,#} to {2,number,#} in {3} and skips "
                    + "ahead. Delete that directory when consumers can read those records again", log.topicPartition(), from, end - 1, copy);
        } else {
            throw downloads.unavailable("inspection", () -> loadManifest().thenCompose(manifest -> inspect(manifest, from, end)));
        }
    }

    /** A pause between two calls begins the wait anew. */
    private synchronized boolean hasWaitedForInspection() {
        long nowMs = environment.clock().monotonicMillis();
        if (lastAskedMs == null || nowMs - lastAskedMs >= INSPECTION_MS) {
            firstAskedMs = nowMs;
        }
        lastAskedMs = nowMs;
        return nowMs - firstAskedMs >= INSPECTION_MS;
    }

    private CompletableFuture<Void> inspect(Manifest manifest, long from, long end) {
        return objects.firstMissing(manifest, from, end).thenAccept(missing ->
                inspection.set(new Inspection(from, end, missing.map(RemoteSegment::baseOffset).orElse(manifest.endOffset()))));
    }

    int activeReaders() {
        return readAhead.activeReaders();
    }

    /** This broker has become a leader or a follower, so the manifest that it knows may be far behind. */
    void roleChanged() {
        verified = null;
        role.incrementAndGet();
    }

    CompletableFuture<Manifest> loadManifest() {
        long current = role.get();
        return manifests.load().thenApply(manifest -> {
            roleOfManifest = current;
            return manifest;
        });
    }

    /** Whether the manifest has been read since {@link #roleChanged}. */
    boolean isManifestCurrent() {
        return roleOfManifest == role.get();
    }

    void verified(Partition leader, Manifest manifest) {
        verified = new Verified(leader, manifest);
    }

    /** The last manifest that this leader has found to continue its log. */
    Optional<Manifest> verifiedBy(Partition leader) {
        return Optional.ofNullable(verified).filter(last -> last.leader() == leader).map(Verified::manifest);
    }

    boolean hasRetentionPermit() {
        return permit.get() != null;
    }

    /** Returns null if there is none. */
    RetentionPermit retentionPermit() {
        return permit.get();
    }

    /** Returns null if there is none. A permit is good for one deletion. */
    RetentionPermit takeRetentionPermit() {
        return permit.getAndSet(null);
    }

    @Override
    public void permitRetention(RetentionPermit next) {
        permit.set(next);
    }

    @Override
    public long endOffset() {
        if (!isManifestCurrent()) {
            throw downloads.unavailable("end offset", () -> loadManifest().thenRun(() -> { }));
        }
        Manifest manifest = manifests.known();
        return manifest.segments().isEmpty() && manifest.epochs().entries().isEmpty() ? -1 : manifest.endOffset();
    }

    @Override
    public long verifiedEndOffset() {
        Verified last = verified;
        return last == null ? -1 : last.manifest().endOffset();
    }

    @Override
    public RemoteRead read(long offset, long end, int maxBytes, boolean minOneBatch) {
        return reader.read(offset, end, maxBytes, minOneBatch);
    }

    @Override
    public List<AbortedTransaction> abortedTransactions(long from, long end) {
        return reader.abortedTransactions(from, end);
    }

    @Override
    public Optional<TimestampedOffset> offsetForTimestamp(long timestamp, long from, long end) {
        return reader.offsetForTimestamp(timestamp, from, end);
    }

    @Override
    public Optional<TimestampedOffset> offsetOfMaxTimestamp(long from, long end, long minTimestamp) {
        return reader.offsetOfMaxTimestamp(from, end, minTimestamp);
    }

    @Override
    public OptionalLong timestampFrom(long from, long end) {
        return reader.timestampFrom(from, end);
    }

    @Override
    public long maxTimestamp(long from, long end) {
        return reader.maxTimestamp(from, end);
    }

    @Override
    public Remainder remainder(long from, long end) {
        return reader.remainder(from, end);
    }
}
