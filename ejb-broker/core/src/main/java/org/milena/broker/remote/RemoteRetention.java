package org.milena.broker.remote;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.broker.log.LogConfig;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.RemoteHistory.RetentionPermit;
import org.milena.broker.log.RemoteLogConfig;
import org.milena.broker.replication.Partition;

/**
 * A leader's removal of remote records. It raises the log start offset in the manifest first, then in the log, and deletes the objects only after
 * {@code milena.remote.delete.delay.ms}. It also finds the objects that failed uploads have left. Used by one step at a time.
 */
final class RemoteRetention {

    private interface Expiry {
        long firstRetained(long nowMs, long bound) throws IOException;
    }

    private static final Logger LOG = System.getLogger(RemoteRetention.class.getName());

    private static final int DELETE_BATCH = 1_000;
    /** The offsets of groups are not trusted for longer. */
    private static final long PERMIT_MS = 10_000;
    private static final long SWEEP_INTERVAL_MS = TimeUnit.HOURS.toMillis(6);
    private static final Pattern OWN_OBJECT = Pattern.compile("(\\d+-\\d+|page)-\\p{XDigit}{16}");

    private final RemoteEnvironment environment;
    private final BucketOwnership ownership;
    private final Partition partition;
    private final RemoteLog remote;
    private final PartitionLog log;
    private final LeaderManifest leader;
    private volatile long nextSweepMs;

    RemoteRetention(RemoteEnvironment environment, BucketOwnership ownership, Partition partition, RemoteLog remote, LeaderManifest leader) {
        this.environment = environment;
        this.ownership = ownership;
        this.partition = partition;
        this.remote = remote;
        this.log = partition.log();
        this.leader = leader;
        this.nextSweepMs = environment.clock().monotonicMillis() + environment.deleteDelayMs();
    }

    private boolean mayDelete() {
        return ownership.mayDelete() && partition.isLeading() && !log.config().held();
    }

    long dueMs() {
        return environment.clock().stampMillis() + environment.garbageDelayMs();
    }

    /** Applies retention and DeleteRecords to the manifest. Blocks on the disk before it returns. */
    CompletableFuture<Void> expire() throws IOException {
        RetentionPermit permit = remote.takeRetentionPermit();
        Manifest manifest = leader.get();
        if (!mayDelete()) {
            return CompletableFuture.completedFuture(null);
        }
        remote.tier().advanceLogStart(manifest.logStartOffset()); // which an earlier leader has recorded
        LogConfig config = log.config();
        if (config.remote().mode() == RemoteLogConfig.Mode.DELETE && manifest.liveNames().findAny().isPresent()) {
            return leader.write(manifest.emptyAt(log.localStartOffset(), dueMs()).discarding(all -> true, dueMs())).thenRun(() -> LOG.log(Level.INFO,
                    "The remote records of {0} are deleted, because tiered storage was disabled for its topic", partition.topicPartition()));
        }
        if (manifest.segments().isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        long oldStart = log.logStartOffset();
        long start = permittedStart(config, permit, (nowMs, bound) -> firstRetained(manifest, config, nowMs, bound));
        return start <= manifest.logStartOffset() || !config.equals(log.config()) ? CompletableFuture.completedFuture(null)
                : raiseStart(manifest, oldStart, start, config);
    }

    /**
     * Lets local segments expire that are not uploaded, and with them all remote records. The manifest follows later, as after DeleteRecords. Blocks
     * on the disk, and returns whether the log start offset has moved.
     */
    boolean expireWithoutBucket() throws IOException {
        LogConfig config = log.config();
        if (!partition.isLeading() || config.held() || ownership.hasOtherOwner() || !environment.deletions().isOpen()) {
            return false;
        }
        Manifest known = Objects.requireNonNullElse(remote.manifests().known(), Manifest.NONE);
        long oldStart = log.logStartOffset();
        long newestRemoteMs = known.overlapping(oldStart, log.localStartOffset()).stream().mapToLong(RemoteSegment::retentionTimestamp)
                .max().orElse(0);
        long start = permittedStart(config, remote.retentionPermit(),
                (nowMs, bound) -> remote.tier().expiredEnd(config, nowMs, bound, nowMs - newestRemoteMs > config.retentionMs()));
        if (start <= oldStart || !config.equals(log.config())) {
            return false;
        }
        remote.tier().advanceLogStart(start);
        partition.wakeWaiters();
        LOG.log(Level.WARNING, "Segments of {0} have expired while they could not be uploaded (retention.ms={1,number,#}, retention.bytes="
                + "{2,number,#}). The log start offset moved from {3,number,#} to {4,number,#}", partition.topicPartition(), config.retentionMs(),
                config.retentionBytes(), oldStart, start);
        return true;
    }

    /** Holds the retention back for the groups of {@code milena.retention.groups}. */
    private long permittedStart(LogConfig config, RetentionPermit permit, Expiry expiry) throws IOException {
        long nowMs = environment.clock().millis();
        long oldStart = log.logStartOffset();
        long start = expiry.firstRetained(environment.clock().confirmed(nowMs), remote.tier().stableOffset());
        if (start <= oldStart || config.retentionGroups().isEmpty()) {
            return start;
        }
        if (permit != null && permit.config().equals(config) && Math.abs(nowMs - permit.nowMs()) <= PERMIT_MS) {
            return expiry.firstRetained(environment.clock().confirmed(permit.nowMs()), Math.min(start, permit.upperBound()));
        }
        remote.tier().requestRetentionPermit();
        return oldStart;
    }

    /** The log start offset that retention allows. Each offset counts once, and only an uploaded segment expires. */
    private long firstRetained(Manifest manifest, LogConfig config, long nowMs, long bound) throws IOException {
        long logStart = log.logStartOffset();
        long start = logStart;
        long surplus = !config.cleanupDelete() || config.retentionBytes() < 0 ? 0
                : manifest.recordBytes() + remote.tier().bytesFrom(manifest.endOffset()) - config.retentionBytes();
        for (RemoteSegment segment : manifest.segments()) {
            boolean tooOld = config.cleanupDelete() && config.retentionMs() >= 0 && nowMs - segment.retentionTimestamp() > config.retentionMs();
            boolean tooMuch = surplus > 0 && surplus >= segment.recordBytes();
            if (segment.endOffset() > logStart && (segment.endOffset() > bound || !tooOld && !tooMuch)) {
                break;
            }
            surplus -= segment.recordBytes();
            start = Math.max(start, segment.endOffset());
        }
        return start;
    }

    private CompletableFuture<Void> raiseStart(Manifest manifest, long oldStart, long start, LogConfig config) {
        return leader.write(manifest.startingAt(start, dueMs())).thenRunAsync(() -> {
            if (start > oldStart) {
                remote.tier().advanceLogStart(start);
                partition.wakeWaiters(); // The followers adopt the new start.
                LOG.log(Level.INFO, "Remote segments of {0} have expired (retention.ms={1,number,#}, retention.bytes={2,number,#}). The log start "
                        + "offset moved from {3,number,#} to {4,number,#}", partition.topicPartition(), config.retentionMs(), config.retentionBytes(),
                        oldStart, start);
            }
        }, environment.disk());
    }

    /** An object may have been created that no manifest lists. */
    void sweepSoon() {
        nextSweepMs = Math.min(nextSweepMs, environment.clock().monotonicMillis() + environment.deleteDelayMs());
    }

    /** Deletes objects whose time has come. Completes with whether there may be more. */
    CompletableFuture<Boolean> collectGarbage() {
        Manifest manifest = leader.get();
        if (!mayDelete() || manifest.number() == 0) {
            return CompletableFuture.completedFuture(false);
        }
        long nowMs = environment.clock().confirmed(environment.clock().millis());
        Set<String> due = manifest.garbage().stream().filter(garbage -> garbage.dueMs() <= nowMs).limit(DELETE_BATCH).map(Manifest.Garbage::name)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        if (due.isEmpty()) {
            return environment.clock().monotonicMillis() >= nextSweepMs ? sweep(manifest) : CompletableFuture.completedFuture(false);
        }
        return remote.loadManifest().thenCompose(latest -> {
            if (!latest.id().equals(manifest.id()) || !mayDelete()) {
                leader.doubt();
                return CompletableFuture.completedFuture(false);
            }
            remote.counters().add(RemoteCounters.Event.DELETE_REQUESTS, due.size());
            return environment.store().delete(due.stream().map(remote.manifests()::key).toList())
                    .whenComplete((done, error) -> remote.counters().add(RemoteCounters.Event.DELETE_ERRORS, error == null ? 0 : 1))
                    .thenCompose(done -> leader.write(manifest.withoutGarbage(due))).thenApply(done -> due.size() == DELETE_BATCH);
        });
    }

    /**
     * Declares the objects that the manifest does not know to be garbage. If one of them is a later leader's upload, that leader has written a
     * manifest before, so this one's write fails.
     */
    private CompletableFuture<Boolean> sweep(Manifest manifest) {
        String prefix = remote.manifests().key("");
        return environment.manifestSlots().run(() -> environment.store().list(prefix, Integer.MAX_VALUE)).thenCompose(keys -> {
            Set<String> known = Stream.concat(manifest.liveNames(), manifest.garbage().stream().map(Manifest.Garbage::name))
                    .collect(Collectors.toSet());
            List<String> orphans = keys.stream().map(key -> key.substring(prefix.length())).filter(OWN_OBJECT.asMatchPredicate())
                    .filter(name -> !known.contains(name)).sorted().toList();
            // An orphan may be all that is left of records whose manifest or object was lost.
            boolean isIntact = (manifest.endOffset() >= log.localStartOffset() || !remote.tier().hasRemoteOnlyRecords())
                    && manifest.segments().stream().map(segment -> prefix + segment.name()).allMatch(Set.copyOf(keys)::contains);
            return orphans.isEmpty() || !isIntact ? CompletableFuture.completedFuture(null) : leader.write(manifest.withGarbage(orphans, dueMs()));
        }).thenApply(done -> {
            nextSweepMs = environment.clock().monotonicMillis() + SWEEP_INTERVAL_MS;
            return false;
        });
    }
}
