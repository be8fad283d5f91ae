package org.milena.broker.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import org.apache.kafka.common.errors.ApiException;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.Copy;
import org.milena.broker.backup.format.Extent;
import org.milena.broker.backup.format.PartitionId;
import org.milena.broker.log.LogRead;
import org.milena.broker.metadata.Restore;
import org.milena.broker.remote.RemoteRecords;
import org.milena.broker.replication.Partition;
import org.milena.broker.transaction.BranchOutcomes;
import org.milena.broker.transaction.TransactionTopic;

/** Uploads a leader's records for the points of one chain, one point at a time. Thread-safe; the disks are read on the blocking pool. */
final class ChainUploader {

    /** The manifest that a partition's copy had after the last upload, which saves encoding it for each point. */
    private record StoredManifest(RemoteRecords records, Extent extent) {
    }

    private record Outcomes(Map<Restore.Branch, Boolean> decided, long untilMs) {
    }

    /** Most XA branches that are prepared at a point's instant are decided within this time. */
    private static final long OUTCOMES_MS = 1_000;
    private static final int OUTCOMES_BYTES = 4 << 20;

    private final BackupEnvironment environment;
    private final IntSupplier maxOpenFiles;
    private final CompactionLimits limits;
    private volatile Map<PartitionId, StoredManifest> manifests = Map.of();
    private volatile CompletableFuture<Upload> running = CompletableFuture.completedFuture(null);

    ChainUploader(BackupEnvironment environment, IntSupplier maxOpenFiles) {
        this.environment = environment;
        this.maxOpenFiles = maxOpenFiles;
        this.limits = new CompactionLimits(environment.clock(), environment.intervalMs());
    }

    CompactionLimits limits() {
        return limits;
    }

    /** The upload for a controller that has been replaced also has to end first. */
    boolean isBusy() {
        return !running.isDone();
    }

    /** Never fails: an upload that has is one without copies. */
    CompletableFuture<Upload> start(Plan plan, Map<PartitionId, Cut> cuts, boolean isSettled) {
        Packs packs = new Packs(environment.sizes(), maxOpenFiles.getAsInt(),
                new Pace(environment.clock(), environment.sleeper(), environment.intervalMs()));
        CompletableFuture<Outcomes> outcomes = outcomes(plan, cuts);
        running = CompletableFuture.supplyAsync(() -> open(plan, cuts, packs), environment.blocking())
                .thenCompose(results -> packs.upload(environment, plan.point().chain())
                        .thenCombine(outcomes, (done, decided) -> summarize(results, cuts, decided, packs.isFull(), isSettled)))
                .exceptionally(error -> Upload.failed(BackupEnvironment.describe(error)))
                .whenCompleteAsync((upload, error) -> packs.release(), environment.blocking());
        return running;
    }

    private Map<PartitionId, PartitionCopier.Result> open(Plan plan, Map<PartitionId, Cut> cuts, Packs packs) {
        Map<PartitionId, PartitionCopier.Result> results = new LinkedHashMap<>();
        Map<PartitionId, StoredManifest> stored = new HashMap<>();
        try {
            if (!limits.beginOpening()) {
                throw new BackupException("Its upload began too late");
            }
            plan.copies().forEach((id, before) -> Optional.ofNullable(cuts.get(id)).ifPresent(cut -> {
                PartitionCopier.Result result = copy(id, cut, before, plan.point().number(), packs);
                results.put(id, result);
                if (result.copy().isComplete() && result.copy().remote().endOffset() > 0) {
                    cut.remote().ifPresent(records -> stored.put(id, new StoredManifest(records, result.copy().remote().manifest())));
                }
            }));
        } finally {
            limits.opened();
        }
        manifests = stored;
        return results;
    }

    private PartitionCopier.Result copy(PartitionId id, Cut cut, Copy before, long number, Packs packs) {
        StoredManifest last = manifests.get(id);
        boolean hasSameManifest = last != null && last.extent.equals(before.remote().manifest())
                && cut.remote().filter(last.records::isSameAs).isPresent();
        try {
            PartitionCopier.Result result = new PartitionCopier(cut, before, number, packs, environment.sizes().runBytes(), limits)
                    .run(hasSameManifest);
            if (!cut.partition().online()) { // It may follow another leader by now, whose records were read.
                throw new IOException("its leader has changed");
            }
            return result;
        } catch (IOException | RuntimeException e) {
            return new PartitionCopier.Result(before.incomplete(), List.of(), BackupEnvironment.describe(e));
        }
    }

    private static Upload summarize(Map<PartitionId, PartitionCopier.Result> results, Map<PartitionId, Cut> cuts, Outcomes outcomes,
                                    boolean isFull, boolean isSettled) {
        Map<PartitionId, Copy> copies = new LinkedHashMap<>();
        results.forEach((id, result) -> copies.put(id, result.copy()));
        String problem = results.entrySet().stream().filter(each -> !each.getValue().problem().isEmpty()).findFirst()
                .map(each -> cuts.get(each.getKey()).partition().topicPartition() + ": " + each.getValue().problem()).orElse("");
        boolean isBehind = isFull && copies.values().stream().anyMatch(copy -> !copy.isComplete());
        return new Upload(copies, results.values().stream().flatMap(result -> result.runs().stream()).toList(), outcomes.decided, outcomes.untilMs,
                problem, isBehind, isSettled);
    }

    /** Waits only if there were transactions since the last point. */
    private CompletableFuture<Outcomes> outcomes(Plan plan, Map<PartitionId, Cut> cuts) {
        List<Cut> coordinated = cuts.values().stream().filter(cut -> cut.partition().topicPartition().topic().equals(TransactionTopic.NAME)).toList();
        boolean isActive = coordinated.stream()
                .anyMatch(cut -> cut.highWatermark() != plan.copies().getOrDefault(Cut.idOf(cut.partition()), Copy.NONE).endOffset());
        return environment.after(isActive ? Math.min(OUTCOMES_MS, environment.intervalMs() / 2) : 0).thenApplyAsync(elapsed -> {
            Map<Restore.Branch, Boolean> decided = new HashMap<>();
            coordinated.forEach(cut -> decided.putAll(decidedAfter(cut)));
            return new Outcomes(decided, decided.isEmpty() ? 0 : environment.clock().millis());
        }, environment.blocking());
    }

    /** A branch whose decision cannot be read stays in doubt after a restore. */
    private static Map<Restore.Branch, Boolean> decidedAfter(Cut cut) {
        Partition partition = cut.partition();
        BranchOutcomes outcomes = new BranchOutcomes();
        long end = partition.highWatermark();
        if (end > cut.highWatermark()) {
            LogRead read = null;
            try {
                read = partition.read(cut.highWatermark(), OUTCOMES_BYTES, end, true);
                read.verify();
                ByteBuffer batches = new ReadBuffer().contentOf(read);
                if (partition.online()) {
                    outcomes.add(batches);
                }
            } catch (IOException | ApiException e) {
                return Map.of();
            } finally {
                Optional.ofNullable(read).ifPresent(LogRead::release);
            }
        }
        return outcomes.outcomes();
    }
}
