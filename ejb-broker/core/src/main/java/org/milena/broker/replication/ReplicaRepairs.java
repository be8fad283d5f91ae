package org.milena.broker.replication;

import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.log.FileLogManager;
import org.milena.broker.log.LogDirectory;
import org.milena.broker.log.LogIntegrity;
import org.milena.broker.log.LogIntegrity.Copy;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/**
 * Repairs the damaged logs of one log directory from their leaders. Each change of their state is reported to the controller, which removes a
 * damaged replica from the ISR unless all members are damaged. A damaged leader thus becomes a follower, and a follower tries a {@link RangeRepair}.
 *
 * <p>If that fails, or the log did not open, the replica gives up records and copies them again. It does so only once the controller has accepted a
 * report that calls it incomplete, and the metadata from after that report shows it neither in the ISR nor eligible.
 *
 * <p>Confined to the directory's housekeeping thread, which calls {@link #step} once a second.
 */
public final class ReplicaRepairs {

    private static final System.Logger LOG = System.getLogger(ReplicaRepairs.class.getName());

    /** After this many steps as the leader of a damaged log, no other replica is expected to take over. */
    private static final int STEPS_UNTIL_UNREPAIRABLE = 60;

    /**
     * What all directories share.
     *
     * @param report sends the controller a report of this broker's replicas. It completes when that is accepted and the metadata is up to date
     */
    public record Environment(FileLogManager logs, ReplicaManager replicas, InterBrokerSender peers, Supplier<Follower> self,
                              Supplier<CompletableFuture<Void>> report) {
    }

    /** @param stateVersion of the partition while other replicas are in the ISR with this one, because only a report makes the controller act */
    private record Reported(Copy copy, long stateVersion) {
    }

    /** The progress of one log. */
    private static final class Repair {
        private RangeRepair range;
        private int stepsAsLeader;
        /** The leader may believe that this replica still has the records below this offset. */
        private long endBeforeCopy = -1;
        private long endAtLastStep = -1;
        /** A task on the log's own thread. */
        private CompletableFuture<Void> task = CompletableFuture.completedFuture(null);
    }

    private final Environment environment;
    private final LogDirectory directory;
    private final Executor thread;
    private final Map<PartitionLog, Repair> repairs = new HashMap<>();
    private final FailureLog failures = new FailureLog();
    private Map<TopicPartition, Reported> reported = Map.of();
    /** Damage may come and go between two steps, with another report in between. */
    private long reportedFindings;
    private CompletableFuture<Void> report = CompletableFuture.completedFuture(null);

    public ReplicaRepairs(Environment environment, LogDirectory directory, Executor thread) {
        this.environment = environment;
        this.directory = directory;
        this.thread = thread;
    }

    public void step() {
        List<PartitionLog> damaged = directory.damage().logs();
        List<TopicPartition> unopened = directory.damage().unopened();
        repairs.keySet().retainAll(damaged);
        reportChanges(damaged, unopened);
        if (damaged.isEmpty() && unopened.isEmpty()) {
            failures.clear();
            return;
        }
        Map<PartitionLog, FollowedPartition> followers = environment.replicas().followed().stream()
                .collect(Collectors.toMap(FollowedPartition::log, follower -> follower));
        damaged.forEach(log -> failures.run(log.topicPartition(), () -> step(log, followers.get(log))));
        unopened.stream().filter(this::mayGiveUpRecords)
                .forEach(partition -> failures.run(partition, () -> environment.logs().openBeforeDamage(partition, directory)));
    }

    private void reportChanges(List<PartitionLog> damaged, List<TopicPartition> unopened) {
        Map<TopicPartition, Reported> current = new HashMap<>();
        damaged.forEach(log -> current.put(log.topicPartition(), new Reported(integrity(log).copy(), sharedIsrVersion(log.topicPartition()))));
        unopened.forEach(partition -> current.put(partition, new Reported(Copy.REQUIRED, -1)));
        long findings = directory.damage().findings();
        if (!current.equals(reported) || findings != reportedFindings || report.isCompletedExceptionally()) {
            reportedFindings = findings;
            reported = current;
            report = environment.report().get();
        }
    }

    private long sharedIsrVersion(TopicPartition partition) {
        PartitionImage state = state(partition);
        return state != null && state.isr().size() > 1 && state.isr().contains(environment.replicas().broker()) ? state.version() : -1;
    }

    private PartitionImage state(TopicPartition partition) {
        TopicImage topic = environment.replicas().metadata().topic(partition.topic());
        return topic == null || partition.partition() >= topic.partitions().size() ? null : topic.partitions().get(partition.partition());
    }

    private static LogIntegrity integrity(PartitionLog log) {
        return LogIntegrity.of(log).orElseThrow();
    }

    /** @param follower null if the partition has no leader, or this broker is it */
    private void step(PartitionLog log, FollowedPartition follower) {
        Repair repair = repairs.computeIfAbsent(log, absent -> new Repair());
        LogIntegrity integrity = integrity(log);
        PartitionImage state = state(log.topicPartition());
        boolean hasOtherLeader = follower != null && state != null && state.leader() == follower.leader();
        repair.stepsAsLeader = follower == null ? repair.stepsAsLeader + 1 : 0;
        integrity.setUnrepairable(repair.stepsAsLeader >= STEPS_UNTIL_UNREPAIRABLE);
        if (!repair.task.isDone()) {
            return;
        }
        if (integrity.isSuspect()) {
            resolveSuspicion(repair, hasOtherLeader ? follower : null, integrity, state);
        }
        if (!hasOtherLeader) {
            integrity.cancelRequestedCopy();
        } else if (integrity.copy() == Copy.REQUESTED || integrity.copy() == Copy.REQUIRED) {
            beginCopy(repair, follower, integrity);
        } else if (!integrity.damage().isEmpty()) {
            repairInPlace(repair, follower, integrity);
        } else if (integrity.copy() == Copy.RUNNING) {
            finishCopy(repair, follower, integrity);
        }
    }

    /**
     * The controller knows that the log is suspect, so it lets it lead only for want of a better one.
     *
     * @param follower null unless another broker leads
     */
    private void resolveSuspicion(Repair repair, FollowedPartition follower, LogIntegrity integrity, PartitionImage state) {
        integrity.storeSuspicion();
        if (follower == null) {
            if (state != null && state.leader() == environment.replicas().broker() && isReportAccepted()) {
                integrity.trust();
            }
        } else if (integrity.acceptedLoss().isEmpty()) {
            integrity.requestCopy();
        } else if (integrity.copy() == Copy.NONE && (repair.range == null || repair.range.hasEnded())) {
            repair.range = new RangeRepair(follower, integrity, environment.peers(), environment.self().get(), thread);
            repair.range.probe(integrity.acceptedLoss().getAsLong());
        }
    }

    private boolean isReportAccepted() {
        return report.isDone() && !report.isCompletedExceptionally();
    }

    private void repairInPlace(Repair repair, FollowedPartition follower, LogIntegrity integrity) {
        if (repair.range == null || repair.range.hasEnded()) {
            repair.range = new RangeRepair(follower, integrity, environment.peers(), environment.self().get(), thread);
            repair.range.start();
        }
    }

    private void beginCopy(Repair repair, FollowedPartition follower, LogIntegrity integrity) {
        boolean isReported = reported.get(follower.topicPartition()).copy() == integrity.copy();
        if (isReported && mayGiveUpRecords(follower.topicPartition())) {
            repair.endBeforeCopy = Math.max(repair.endBeforeCopy, follower.log().logEndOffset());
            repair.task = CompletableFuture.runAsync(() -> failures.run(follower.topicPartition(), () -> follower.beginCopy(integrity)),
                    follower::execute);
        }
    }

    private boolean mayGiveUpRecords(TopicPartition partition) {
        PartitionImage state = state(partition);
        int self = environment.replicas().broker();
        if (!isReportAccepted() || state == null || state.leader() < 0 || !state.replicas().contains(self)) {
            return false;
        }
        return !state.isr().contains(self) && !state.eligible().contains(self);
    }

    /** A log that has stopped growing has all that the leader has. */
    private static void finishCopy(Repair repair, FollowedPartition follower, LogIntegrity integrity) {
        long end = follower.log().logEndOffset();
        boolean hasWhatLeaderAssumes = end >= repair.endBeforeCopy || end == repair.endAtLastStep;
        repair.endAtLastStep = end;
        if (follower.hasCaughtUp() && hasWhatLeaderAssumes) {
            integrity.finishCopy();
        }
    }

    /** Logs each partition's failure once, although its step is repeated every second. Thread-safe. */
    private static final class FailureLog {

        private final Map<TopicPartition, String> messages = new ConcurrentHashMap<>();

        void run(TopicPartition partition, Runnable step) {
            try {
                step.run();
            } catch (ApiException e) {
                String message = String.valueOf(e.getMessage());
                if (!message.equals(messages.put(partition, message))) {
                    LOG.log(Level.WARNING, "The repair of {0} has failed, and is tried again: {1}", partition, message);
                }
            }
        }

        void clear() {
            messages.clear();
        }
    }
}
