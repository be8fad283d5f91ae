package org.milena.broker.backup;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.ChainId;
import org.milena.broker.backup.format.Decoder;
import org.milena.broker.backup.format.Encoder;
import org.milena.broker.backup.format.PartitionId;
import org.milena.broker.log.FileLogManager;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.metadata.BackupStatus;
import org.milena.broker.remote.RemoteLogManager;
import org.milena.broker.replication.FollowedPartition;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.time.Timer;

/**
 * A broker's part in the controller's rounds: it holds its high watermarks, and uploads the partitions that it leads. A hold always ends within its
 * limit, whatever happens to the controller, and never depends on the bucket or a disk.
 *
 * <p>The steps run on the threads of their requests, under this object's lock, and do not block.
 */
public final class BackupLeader {

    /** What this broker knows of one round. */
    private static final class Round {
        private final long id;
        private final List<Plan> plans;
        private final Map<PartitionId, Cut> cuts = new HashMap<>();
        private final Map<ChainId, CompletableFuture<Upload>> uploads = new HashMap<>();
        private Step last = Step.PREPARE;
        private boolean hasExpired;
        private boolean isSettled;

        Round(long id, List<Plan> plans) {
            this.id = id;
            this.plans = plans;
        }
    }

    private final BackupEnvironment environment;
    private final ReplicaManager replicas;
    private final RemoteLogManager remoteLogs;
    private final IntSupplier maxOpenFiles;
    /** Ends holds. It is not the backup's scheduler, which may be encoding a large point. */
    private final Timer timer;
    private final BackedUpOffsets backedUp;
    private final Map<ChainId, ChainUploader> uploaders = new ConcurrentHashMap<>();
    /** The last round of each chain. */
    private final Map<ChainId, Round> rounds = new HashMap<>();
    private Round holding;

    public BackupLeader(BackupEnvironment environment, ReplicaManager replicas, RemoteLogManager remoteLogs, IntSupplier maxOpenFiles, Timer timer) {
        this.environment = environment;
        this.replicas = replicas;
        this.remoteLogs = remoteLogs;
        this.maxOpenFiles = maxOpenFiles;
        this.timer = timer;
        this.backedUp = new BackedUpOffsets(() -> BackupStatus.of(replicas.metadata()).newest().id());
    }

    /** The newest point is known to have the log's records below this offset. */
    public long backedUpEnd(PartitionLog log) {
        return backedUp.endOf(log);
    }

    /** See {@link FileLogManager#compactBelow}. */
    public long compactionLimit(PartitionLog log) {
        return uploaders.values().stream().mapToLong(uploader -> uploader.limits().limitOf(log)).min().orElse(Long.MAX_VALUE);
    }

    /** @throws BackupException with the reason, for the controller's status */
    synchronized byte[] take(long roundId, Step step, byte[] argument) {
        Decoder in = new Decoder(argument);
        Encoder out = new Encoder();
        switch (step) {
            case PREPARE -> prepare(new Round(roundId, in.list(() -> Plan.read(in))), in.list(() -> ChainId.parse(in.text())));
            case HOLD -> hold(round(roundId), in.number());
            case RELEASE -> out.flag(release(round(roundId)));
            case UPLOAD -> out.nullable(upload(round(roundId), ChainId.parse(in.text())).getNow(null), upload -> upload.write(out));
        }
        return out.toBytes();
    }

    private Round round(long id) {
        return rounds.values().stream().filter(round -> round.id == id).findAny()
                .orElseThrow(() -> new BackupException("It has restarted, or another controller has begun a round"));
    }

    /** @param chains all that the controller continues */
    private void prepare(Round round, List<ChainId> chains) {
        if (rounds.values().stream().anyMatch(known -> known.id == round.id)) {
            return;
        }
        uploaders.entrySet().removeIf(each -> !chains.contains(each.getKey()) && !each.getValue().isBusy());
        rounds.keySet().retainAll(uploaders.keySet());
        Collection<Partition> led = replicas.partitions();
        backedUp.onRound(round.plans.stream().map(plan -> plan.point().toString()).toList(),
                Stream.concat(led.stream().map(Partition::log), replicas.followed().stream().map(FollowedPartition::log)).toList());
        for (Plan plan : round.plans) {
            ChainUploader uploader = uploaders.computeIfAbsent(plan.point().chain(), chain -> new ChainUploader(environment, maxOpenFiles));
            if (uploader.isBusy()) {
                throw new BackupException("It is still uploading the records of an earlier point");
            }
            uploader.limits().prepare(plan, led);
            rounds.put(plan.point().chain(), round);
        }
    }

    private void hold(Round round, long limitMs) {
        if (round.last != Step.PREPARE) { // A repeated request, or one that its release has overtaken.
            return;
        }
        if (holding != null) {
            expire(holding);
        }
        round.last = Step.HOLD;
        holding = round;
        timer.schedule(limitMs, () -> expire(round));
        boolean isFenced = replicas.hold().isFenced();
        replicas.hold().begin();
        replicas.partitions().forEach(partition -> Cut.of(partition, remoteLogs).ifPresent(cut -> round.cuts.put(Cut.idOf(partition), cut)));
        round.isSettled = isFenced && round.cuts.values().stream().allMatch(Cut::hasCommittedAll);
    }

    private synchronized void expire(Round round) {
        if (holding == round) {
            round.hasExpired = true;
            end();
        }
    }

    private void end() {
        holding = null;
        replicas.hold().release();
    }

    private boolean release(Round round) {
        round.hasExpired |= round.last == Step.PREPARE;
        round.last = Step.RELEASE;
        if (holding == round) {
            end();
        }
        return !round.hasExpired;
    }

    private CompletableFuture<Upload> upload(Round round, ChainId chain) {
        if (rounds.get(chain) != round || round.last != Step.RELEASE || round.hasExpired) {
            throw new BackupException("Another controller has begun a round");
        }
        Plan plan = round.plans.stream().filter(each -> each.point().chain().equals(chain)).findAny().orElseThrow();
        return round.uploads.computeIfAbsent(chain, unused -> uploaders.get(chain).start(plan, round.cuts, round.isSettled));
    }
}
