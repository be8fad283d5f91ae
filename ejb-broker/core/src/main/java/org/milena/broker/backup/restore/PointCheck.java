package org.milena.broker.backup.restore;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.backup.format.BackupBucket;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.ChainId;
import org.milena.broker.backup.format.Copy;
import org.milena.broker.backup.format.Extent;
import org.milena.broker.backup.format.PartitionId;
import org.milena.broker.backup.format.Point;
import org.milena.broker.backup.format.Run;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.remote.RemoteRecords;
import org.milena.broker.remote.RemoteRecords.StoredSegment;

/**
 * Reads everything that a restore of one point needs, and works out which offsets the damaged objects cost. It proceeds in steps, one at a time. A
 * step that the bucket fails has changed nothing, and can be repeated. Nothing blocks.
 */
public final class PointCheck {

    /** How far the objects of tiered storage are checked. */
    public enum Tiered { EXISTENCE, CONTENT }

    /** What was read of one point. The point is null if no copy of it is intact. */
    private record Read(long number, Point point, List<String> damage, Map<Extent, String> damagedRuns) {
    }

    /** Offsets that the intact runs lack, since the point with this number. */
    private record Gap(long from, long end, long number) {
    }

    /** The end of a partition's last run, and the number of its point. */
    private record Reached(long offset, long number) {
    }

    /** What was read of a partition's tiered records. */
    private record Remote(RemoteRecords records, boolean hasStart, List<String> damagedPacks, List<StoredSegment> lost) {
    }

    private static final int AT_ONCE = 16;

    private final BackupBucket bucket;
    private final Snapshot target;
    private final ChainId chain;
    private final Tiered tiered;
    private final LongFunction<CompletableFuture<Void>> pace;
    private final Findings findings = new Findings();
    private final Map<PartitionId, TopicPartition> names = new HashMap<>();
    private final List<PartitionId> partitions;
    private final Map<PartitionId, Reached> reached = new HashMap<>();
    private final Map<PartitionId, List<Gap>> gaps = new HashMap<>();
    private long nextNumber = 1;
    private int nextPartition;
    private long passedBytes;

    /** @param pace completes when so many bytes may be read */
    public PointCheck(BackupBucket bucket, Snapshot target, Tiered tiered, LongFunction<CompletableFuture<Void>> pace) {
        this.bucket = bucket;
        this.target = target;
        this.chain = target.id().chain();
        this.tiered = tiered;
        this.pace = pace;
        this.partitions = target.catalog().partitions();
        target.catalog().topics().forEach(topic -> topic.partitionIds().forEach(id -> names.put(id, new TopicPartition(topic.name(), id.index()))));
        partitions.forEach(id -> reached.put(id, new Reached(target.copy(id).firstOffset(), target.copy(id).since())));
    }

    public boolean isDone() {
        return nextNumber > target.id().number() && nextPartition == partitions.size();
    }

    /** Complete once the check is done. */
    public Findings findings() {
        return findings;
    }

    /** Of the chain's bytes up to the point. */
    long passedBytes() {
        return passedBytes;
    }

    public CompletableFuture<Void> step() {
        if (nextNumber <= target.id().number()) {
            List<CompletableFuture<Read>> reads = LongStream.rangeClosed(nextNumber, target.id().number()).limit(AT_ONCE)
                    .mapToObj(this::read).toList();
            return all(reads).thenRun(() -> reads.forEach(read -> account(read.join())));
        }
        List<PartitionId> next = partitions.subList(nextPartition, Math.min(partitions.size(), nextPartition + AT_ONCE));
        List<CompletableFuture<Remote>> remotes = next.stream().map(this::readRemote).toList();
        return all(remotes).thenRun(() -> {
            for (int i = 0; i < next.size(); i++) {
                conclude(next.get(i), remotes.get(i).join());
            }
            nextPartition += next.size();
        });
    }

    private static CompletableFuture<Void> all(List<? extends CompletableFuture<?>> futures) {
        return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new));
    }

    // ---- points and packs

    private CompletableFuture<Read> read(long number) {
        List<String> damage = new ArrayList<>();
        CompletableFuture<Point> point = BackupException.ifDamaged(bucket.pointWithoutCopy(chain.point(number)), own -> {
            damage.add(own.getMessage());
            return BackupException.ifDamaged(bucket.point(chain.point(number)), copy -> CompletableFuture.completedFuture(null));
        });
        return point.thenCompose(found -> findDamagedRuns(number, found).thenApply(runs -> new Read(number, found, damage, runs)));
    }

    private List<Run> neededRuns(long number, Point point) {
        return point == null ? List.of() : point.runs().stream().filter(run -> {
            Copy copy = target.copies().get(run.partition());
            return copy != null && number >= copy.since() && run.end() > copy.firstOffset();
        }).toList();
    }

    private CompletableFuture<Map<Extent, String>> findDamagedRuns(long number, Point point) {
        Map<Extent, String> damaged = new HashMap<>();
        CompletableFuture<Void> all = CompletableFuture.completedFuture(null);
        for (List<Extent> window : windows(neededRuns(number, point))) {
            all = all.thenCompose(done -> pace.apply(window.get(window.size() - 1).end() - window.get(0).position()))
                    .thenCompose(turn -> bucket.findDamage(chain, window)).thenAccept(damaged::putAll);
        }
        return all.thenApply(done -> damaged);
    }

    private static List<List<Extent>> windows(List<Run> runs) {
        List<List<Extent>> windows = new ArrayList<>();
        for (Run run : runs) {
            List<Extent> last = windows.isEmpty() ? null : windows.get(windows.size() - 1);
            if (last == null || !ChainReader.canJoin(last.get(0), last.get(last.size() - 1), run.extent())) {
                windows.add(new ArrayList<>());
            }
            windows.get(windows.size() - 1).add(run.extent());
        }
        return windows;
    }

    private void account(Read read) {
        noteDamagedChain(read.damage);
        noteDamagedChain(read.damagedRuns.values().stream().sorted().toList());
        findings.damagedRuns.addAll(read.damagedRuns.keySet());
        if (read.point == null) {
            findings.unreadablePoints.add(read.number);
        } else {
            passedBytes = read.point.header().totals().bytes();
        }
        for (Run run : neededRuns(read.number, read.point)) {
            if (read.damagedRuns.containsKey(run.extent())) {
                addGap(run.partition(), run.end(), read.number);
            } else {
                addGap(run.partition(), run.from(), firstUnreadableSince(run.partition()));
                findings.bytes += run.extent().length();
            }
            reached.put(run.partition(), new Reached(run.end(), read.number));
        }
        nextNumber = read.number + 1;
    }

    private void noteDamagedChain(List<String> damage) {
        findings.damage.addAll(damage);
        findings.hasDamagedChain |= !damage.isEmpty();
    }

    /** The point that must have had the records after the partition's last run. */
    private long firstUnreadableSince(PartitionId partition) {
        long last = reached.get(partition).number;
        return findings.unreadablePoints.stream().filter(number -> number >= last).min(Long::compare).orElse(last);
    }

    private void addGap(PartitionId partition, long end, long number) {
        long from = reached.get(partition).offset;
        if (from < end) {
            gaps.computeIfAbsent(partition, any -> new ArrayList<>()).add(new Gap(from, end, number));
        }
    }

    // ---- tiered records

    private CompletableFuture<Remote> readRemote(PartitionId partition) {
        Copy copy = target.copy(partition);
        if (!copy.hasRemoteRecords()) {
            return CompletableFuture.completedFuture(new Remote(RemoteRecords.NONE, true, List.of(), List.of()));
        }
        Extent start = copy.firstOffset() > copy.logStartOffset() ? copy.remote().start() : Extent.NONE;
        return damageOf(start).thenCompose(ofStart -> damageOf(copy.remote().manifest()).thenCompose(ofManifest ->
                Verification.remoteRecords(bucket, target, partition).thenCompose(records -> lostObjects(records, copy.logStartOffset())
                        .thenApply(lost -> new Remote(records, ofStart.isEmpty(), ofStart.isEmpty() ? ofManifest : ofStart, lost)))));
    }

    private CompletableFuture<List<String>> damageOf(Extent extent) {
        return extent.isEmpty() ? CompletableFuture.completedFuture(List.of())
                : bucket.findDamage(chain, List.of(extent)).thenApply(found -> List.copyOf(found.values()));
    }

    private CompletableFuture<List<StoredSegment>> lostObjects(RemoteRecords records, long from) {
        if (records.endOffset() <= from) {
            return CompletableFuture.completedFuture(List.of());
        }
        if (tiered == Tiered.EXISTENCE) {
            return records.missing(bucket.store(), from);
        }
        List<StoredSegment> lost = new ArrayList<>();
        CompletableFuture<Void> all = CompletableFuture.completedFuture(null);
        for (StoredSegment object : records.objects(from)) {
            all = all.thenCompose(done -> readWhole(records, object).exceptionallyCompose(error -> {
                if (!RemoteRecords.isDamage(Errors.maybeUnwrapException(error))) {
                    return CompletableFuture.failedFuture(error);
                }
                lost.add(object);
                return CompletableFuture.completedFuture(null);
            }));
        }
        return all.thenApply(done -> lost);
    }

    private CompletableFuture<Void> readWhole(RemoteRecords records, StoredSegment object) {
        return records.segmentAt(bucket.store(), object.from()).thenCompose(segment -> {
            CompletableFuture<Void> all = CompletableFuture.completedFuture(null);
            for (RemoteRecords.Chunk chunk : segment.chunks()) {
                all = all.thenCompose(done -> chunk.content().get()).thenCompose(content -> pace.apply(content.remaining()));
            }
            return all;
        });
    }

    /** A log gets its local records from the runs, and those before from tiered storage. If the runs have a gap there, it begins after them. */
    private void conclude(PartitionId partition, Remote remote) {
        Copy copy = target.copy(partition);
        addGap(partition, copy.endOffset(), firstUnreadableSince(partition));
        List<Gap> local = gaps.getOrDefault(partition, List.of());
        noteDamagedChain(remote.damagedPacks);
        long remoteEnd = Math.min(remote.records.endOffset(), copy.endOffset());
        boolean skips = !remote.hasStart || local.stream().anyMatch(gap -> gap.from < remoteEnd);
        long localFrom = skips ? Math.max(copy.firstOffset(), remoteEnd) : copy.firstOffset();
        if (skips) {
            findings.starts.put(partition, remote.records.replicaStart(copy.logStartOffset(), localFrom));
        }
        long listedFrom = remoteEnd == 0 ? localFrom : remote.records.logStartOffset();
        lose(partition, copy.logStartOffset(), Math.min(listedFrom, localFrom), copy.since());
        for (StoredSegment object : remote.lost) {
            findings.damage.add("The tiered object " + object.key() + " is " + (tiered == Tiered.EXISTENCE ? "missing" : "damaged or missing"));
            findings.lackingTieredObjects.add(partition);
            lose(partition, object.from(), Math.min(object.end(), localFrom), copy.since());
        }
        local.forEach(gap -> lose(partition, Math.max(gap.from, localFrom), gap.end, gap.number));
    }

    private void lose(PartitionId partition, long from, long end, long firstNumber) {
        if (from >= end) {
            return;
        }
        List<Findings.Loss> losses = findings.losses;
        Findings.Loss last = losses.isEmpty() ? null : losses.get(losses.size() - 1);
        TopicPartition name = names.get(partition);
        if (last != null && last.partition().equals(name) && last.end() == from) {
            losses.set(losses.size() - 1, new Findings.Loss(name, last.from(), end));
        } else {
            losses.add(new Findings.Loss(name, from, end));
        }
        findings.firstAffected = Math.min(findings.firstAffected, firstNumber);
    }
}
