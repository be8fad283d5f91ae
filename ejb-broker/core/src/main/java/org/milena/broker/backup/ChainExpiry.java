package org.milena.broker.backup;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.milena.broker.backup.format.BackupBucket;
import org.milena.broker.backup.format.ChainId;
import org.milena.broker.backup.format.PointId;
import org.milena.broker.backup.format.StandbyReports;
import org.milena.broker.backup.format.StandbyReports.Report;
import org.milena.broker.config.BackupKeys;
import org.milena.broker.metadata.BackupStatus;

/** The controller's look at the whole bucket: it deletes the chains that retention no longer needs, and reports what is kept. Nothing blocks. */
final class ChainExpiry {

    private static final Logger LOG = System.getLogger(ChainExpiry.class.getName());

    private final BackupEnvironment environment;
    private final BackupBucket bucket;

    ChainExpiry(BackupEnvironment environment) {
        this.environment = environment;
        this.bucket = environment.bucket();
    }

    private long horizonMs() {
        return environment.clock().confirmed(environment.clock().millis()) - BackupKeys.retentionMs(environment.config());
    }

    /**
     * A chain expires when a later one of this generation has a complete point from before the retention's start. So the newest complete point
     * always stays. A chain of an earlier generation does not count, because this one may have started from an older point, which stands for it
     * until it has its own.
     */
    List<BackupBucket.Chain> expired(List<BackupBucket.Chain> chains, long generation) {
        long horizonMs = horizonMs();
        Optional<ChainId> covering = chains.stream().filter(chain -> chain.id().generation() == generation && !chain.isExpired())
                .filter(chain -> chain.completeMs() > 0 && chain.completeMs() <= horizonMs).map(BackupBucket.Chain::id).max(ChainId::compareTo);
        return chains.stream().filter(chain -> chain.isExpired() || covering.filter(later -> later.compareTo(chain.id()) > 0).isPresent()).toList();
    }

    CompletableFuture<Void> delete(List<BackupBucket.Chain> expired) {
        CompletableFuture<Void> all = CompletableFuture.completedFuture(null);
        for (BackupBucket.Chain chain : expired) {
            all = all.thenCompose(done -> bucket.expire(chain.id(), environment.scheduler()))
                    .thenRun(() -> LOG.log(Level.INFO, "The recovery points of chain {0} have expired and are deleted", chain.id()));
        }
        return all;
    }

    /** Older points than the retention's start are not promised, because tiered storage may have deleted their objects. */
    CompletableFuture<BackupStatus.Kept> kept(List<BackupBucket.Chain> chains, long generation, BackupStatus status) {
        long horizonMs = horizonMs();
        long firstMs = chains.stream().mapToLong(BackupBucket.Chain::completeMs).filter(ms -> ms > 0).min().orElse(0);
        long oldestMs = firstMs == 0 ? 0 : Math.max(firstMs, Math.min(horizonMs, status.newest().timeMs()));
        return standbys(generation, status, horizonMs).thenApply(standbys -> new BackupStatus.Kept(oldestMs, chains.size(), standbys));
    }

    /** The time that each registered node has reached. A node that is behind by the whole retention is forgotten. */
    private CompletableFuture<Map<Integer, Long>> standbys(long generation, BackupStatus status, long horizonMs) {
        StandbyReports reports = bucket.standbyReports();
        return reports.registrations().thenCompose(registered -> progress(registered, status).thenCompose(progress -> {
            Map<Integer, Long> reached = new HashMap<>(status.kept().standbys());
            List<Report> current = registered.stream().filter(report -> report.generation() >= generation).toList();
            Stream.concat(current.stream(), progress.stream()).forEach(report -> reached.merge(report.node(), report.pointMs(), Math::max));
            reached.keySet().retainAll(current.stream().map(Report::node).toList());
            reached.values().removeIf(timeMs -> timeMs < horizonMs);
            List<Report> outdated = registered.stream().filter(report -> !current.contains(report) || !reached.containsKey(report.node())).toList();
            return reports.unregister(outdated).thenApply(done -> reached);
        }));
    }

    private CompletableFuture<List<Report>> progress(List<Report> registered, BackupStatus status) {
        return registered.isEmpty() || status.newest().id().isEmpty() ? CompletableFuture.completedFuture(List.of())
                : bucket.standbyReports().progressUpTo(PointId.parse(status.newest().id()));
    }
}
