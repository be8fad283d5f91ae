package org.milena.broker.controller.partition;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.controller.channel.ControllerMessages.ReplicaReport;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.Reconciliation;
import org.milena.broker.replication.Follower;
import org.milena.broker.replication.HeldReplica;
import org.milena.broker.replication.IsrProposal;

/**
 * Decides the leaders and ISRs of existing partitions when brokers fail, return or report a disk problem, and applies the ISR changes that leaders
 * propose. It owns the controller's view of the live brokers and of the replicas that each has reported. A <em>review</em> is one pass over all
 * partitions that adapts their leaders and ISRs to that view. An <em>incarnation</em> identifies one start of a broker, like Kafka's broker epoch.
 *
 * <ul>
 * <li>Elections are clean: the leader is a member of the ISR or, if none is available, an eligible replica (KIP-966).
 * <li>Every election bumps the leader epoch, even if the same broker is elected again.
 * <li>A broker is elected only after it has reported its replicas, because it may have restarted without some logs or without their last records.
 * <li>Where the leader has restarted, or there is none, the longest log is elected. A killed broker cannot know whether its disk has kept the records
 * that it had not flushed.
 * </ul>
 *
 * <p>After a restore from a backup, a partition's metadata can be <em>older than its logs</em>: a log has a higher leader epoch than the metadata,
 * or the partition has no leader, ISR or eligible replica. Such a partition stays offline until all its replicas are live and have reported. Then
 * the replica with the highest leader epoch is elected; the longest log breaks a tie.
 *
 * <p>An instance lives for one controller epoch, and is used only on the {@linkplain AdminContext#serial serial executor}.
 */
public final class Failover {

    private static final System.Logger LOG = System.getLogger(Failover.class.getName());

    /** For so many heartbeats, a live broker that has not reported yet may hold up the choice of the longest log. */
    private static final int REPORT_WAIT_HEARTBEATS = 10;
    private static final Comparator<HeldReplica> BY_EPOCH_AND_LENGTH = Comparator.comparingInt(HeldReplica::latestEpoch)
            .thenComparingLong(HeldReplica::logEndOffset);

    /** The generated {@code equals} and {@code hashCode} are slow until the JIT has compiled them, and a failover cannot wait for that. */
    private record PartitionKey(Uuid topic, int partition) {

        @Override
        public boolean equals(Object other) {
            return other instanceof PartitionKey key && partition == key.partition && topic.equals(key.topic);
        }

        @Override
        public int hashCode() {
            return 31 * topic.hashCode() + partition;
        }
    }

    /** The state of a broker's replicas, according to its last accepted report. */
    private static final class BrokerReplicas {
        private final long incarnation;
        /** Partitions that are assigned to the broker, but of which it has no open log. */
        private final Set<PartitionKey> missing = new HashSet<>();
        /** Partitions whose disk has no space for produce requests. */
        private final Set<PartitionKey> diskFull = new HashSet<>();
        /** Partitions that the broker cannot even follow, because their disk has no space at all or has failed; and the damaged ones. */
        private final Set<PartitionKey> unableToReplicate = new HashSet<>();
        private final Set<PartitionKey> damaged = new HashSet<>();
        private final Map<PartitionKey, Long> logEndOffsets = new HashMap<>();
        /** The broker does not lead the partition in this leader epoch or an earlier one, although its previous incarnation may have. */
        private final Map<PartitionKey, Integer> notLeadingInEpoch = new HashMap<>();
        /** The logs of those partitions whose metadata is older than the logs. */
        private final Map<PartitionKey, HeldReplica> newerLogs = new HashMap<>();

        private BrokerReplicas(long incarnation) {
            this.incarnation = incarnation;
        }
    }

    private final AdminContext context;
    private final StateChangeLog changeLog;
    private final Supplier<Set<Integer>> withoutTieredStorage;
    /** Its result for the current live brokers, or null. */
    private Set<Integer> brokersWithoutTieredStorage;
    /** The topics whose leaders were last checked for tiered storage. */
    private Map<Uuid, TopicImage> checkedTopics;
    private final Map<Integer, BrokerReplicas> reports = new HashMap<>();
    /** The incarnation of each live broker, by broker id. */
    private Map<Integer, Long> liveBrokers = Map.of();
    /** Brokers that have restarted since their last report, and have not reported again yet. */
    private final Set<Integer> restarted = new HashSet<>();
    /** The live brokers without a report, each with the number of heartbeats for which it has been one. */
    private final Map<Integer, Integer> heartbeatsWithoutReport = new HashMap<>();
    /** The live brokers have changed since the last review. */
    private boolean isReviewDue;

    /** @param withoutTieredStorage returns the brokers that cannot read remote records. It may block, and is called only if a topic is tiered */
    public Failover(AdminContext context, StateChangeLog changeLog, Supplier<Set<Integer>> withoutTieredStorage) {
        this.withoutTieredStorage = withoutTieredStorage;
        this.context = context;
        this.changeLog = changeLog;
    }

    /** Whether this incarnation of the broker has reported its replicas. */
    private boolean hasReported(int broker, long incarnation) {
        BrokerReplicas replicas = reports.get(broker);
        return replicas != null && replicas.incarnation == incarnation;
    }

    /** Sets the live brokers, each with its incarnation. The next report or {@link #reviewIfDue} acts on a change. */
    public void setLiveBrokers(Map<Integer, Long> brokers) {
        countMissingReports(brokers);
        if (brokers.equals(liveBrokers)) {
            return;
        }
        liveBrokers = Map.copyOf(brokers);
        brokersWithoutTieredStorage = null;
        // A report stays valid while its broker is offline. Only a new incarnation invalidates it.
        reports.entrySet().removeIf(entry -> {
            boolean hasRestarted = brokers.getOrDefault(entry.getKey(), entry.getValue().incarnation) != entry.getValue().incarnation;
            if (hasRestarted) {
                restarted.add(entry.getKey());
            }
            return hasRestarted;
        });
        isReviewDue = true;
    }

    private void countMissingReports(Map<Integer, Long> brokers) {
        heartbeatsWithoutReport.keySet().retainAll(brokers.keySet());
        brokers.forEach((broker, incarnation) -> {
            if (hasReported(broker, incarnation)) {
                heartbeatsWithoutReport.remove(broker);
            } else if (heartbeatsWithoutReport.merge(broker, 1, Integer::sum) == REPORT_WAIT_HEARTBEATS) {
                isReviewDue = true;
            }
        });
    }

    /** Adapts leaders and ISRs to the live brokers, unless a report has done so since they changed. */
    public void reviewIfDue() {
        if (isReviewDue || mayLeadWithoutTieredStorage()) {
            review(-1, -1);
        }
    }

    /** A topic may have become tiered, or another replica may have joined the ISR. */
    private boolean mayLeadWithoutTieredStorage() {
        Map<Uuid, TopicImage> before = checkedTopics;
        checkedTopics = context.image().topicsById();
        return checkedTopics != before && checkedTopics.values().stream().filter(topic -> Reconciliation.appliesTo(topic.configs()))
                .anyMatch(topic -> topic.partitions().stream().anyMatch(partition -> lacksTieredStorage(partition.leader(), topic)));
    }

    /**
     * Records the replicas that a broker reports, and reviews its partitions. A broker reports after its start, to each new controller, and when
     * the state of a log directory changes.
     *
     * @param isCurrent whether the broker had read all metadata changes when it made the report. An outdated report may omit a log that was created
     *                  later. It is therefore refused if it omits a partition for which the broker is in the ISR or eligible
     * @return false if the report is refused and the broker has to send another
     */
    public boolean onReplicaReport(ReplicaReport report, boolean isCurrent) {
        int broker = report.broker();
        long incarnation = report.incarnation();
        if (!Long.valueOf(incarnation).equals(liveBrokers.get(broker))) {
            return false; // The broker has restarted since, or the controller has not seen its heartbeat yet.
        }
        BrokerReplicas replicas = new BrokerReplicas(incarnation);
        Map<PartitionKey, HeldReplica> logs = new HashMap<>();
        report.logs().forEach(log -> logs.put(new PartitionKey(log.topicId(), log.partition()), log));
        context.image().topicsById().values().forEach(topic -> topic.partitions().stream().filter(p -> p.replicas().contains(broker)).forEach(p -> {
            PartitionKey key = new PartitionKey(topic.id(), p.index());
            HeldReplica log = logs.get(key);
            if (log == null) {
                replicas.missing.add(key);
                // With an offline log directory, the broker does not re-create the log. The leader may still consider it caught up.
                if (!report.allLogDirsOnline()) {
                    replicas.unableToReplicate.add(key);
                }
                return;
            }
            if (!log.writable()) {
                replicas.diskFull.add(key);
            }
            if (!log.canReplicate()) {
                replicas.unableToReplicate.add(key);
            }
            if (log.isDamaged()) {
                replicas.damaged.add(key);
            }
            if (log.isIncomplete()) {
                replicas.missing.add(key);
                return;
            }
            replicas.logEndOffsets.put(key, log.logEndOffset());
            if (log.ledEpoch() != p.leaderEpoch()) {
                replicas.notLeadingInEpoch.put(key, p.leaderEpoch());
            }
            if (log.latestEpoch() > p.leaderEpoch() || isrAndEligible(p).isEmpty()) { // The metadata is older than the log.
                replicas.newerLogs.put(key, log);
            }
        }));
        if (!isCurrent && replicas.missing.stream()
                .anyMatch(key -> isrAndEligible(context.image().topic(key.topic).partitions().get(key.partition)).contains(broker))) {
            return false;
        }
        // An unclean shutdown counts only in the first report of an incarnation: the broker may have caught up since.
        boolean mayLackRecords = !report.lostNoRecords() && !hasReported(broker, incarnation);
        if (broker == context.config().get().nodeId() && !hasReported(broker, incarnation)) {
            storeHiddenLeaders(broker, replicas.missing);
        }
        reports.put(broker, replicas);
        restarted.remove(broker);
        review(isReviewDue ? -1 : broker, mayLackRecords ? broker : -1);
        return true;
    }

    /**
     * A restarted controller's own image hides its former leaderships, so a review would not store that a partition stays without a leader, because
     * the log is lost or a report is missing. The broker would then find itself the leader at its next reload, in the old epoch.
     */
    private void storeHiddenLeaders(int self, Set<PartitionKey> missing) {
        PartitionBatch changes = new PartitionBatch(context, this, Level.DEBUG, (topic, before, after) -> "the controller has restarted");
        for (TopicImage topic : context.image().topicsById().values()) {
            for (PartitionImage partition : topic.partitions()) {
                List<Integer> members = partition.leader() < 0 ? isrAndEligible(partition) : List.of();
                boolean isLost = members.equals(List.of(self)) && missing.contains(new PartitionKey(topic.id(), partition.index()));
                boolean waits = members.contains(self) && members.stream().anyMatch(member -> member != self && isAboutToReport(member));
                if (isLost || waits) {
                    changes.store(topic, partition, partition);
                }
            }
        }
        changes.commit();
    }

    /**
     * Validates the ISR changes that leaders propose, stores the valid ones in one transaction, and publishes the image.
     *
     * @return the error of each proposal, or NONE
     */
    public List<Errors> alterIsr(List<IsrProposal> proposals) {
        List<Errors> results = new ArrayList<>();
        PartitionBatch changes = new PartitionBatch(context, this, ChangeReason.REPLICATION);
        for (IsrProposal proposal : proposals) {
            TopicImage topic = changes.topic(proposal.topicId());
            Errors error = validate(topic, proposal);
            results.add(error);
            if (error == Errors.NONE) {
                PartitionImage current = topic.partitions().get(proposal.partition().partition());
                List<Integer> isr = proposal.isr().stream().map(Follower::broker).toList();
                proposal.isr().forEach(member -> reports.get(member.broker()).missing.remove(new PartitionKey(topic.id(), current.index())));
                changes.change(topic, current, current.leader(), current.leaderEpoch(), current.replicas(), isr, isrAndEligible(current));
            }
        }
        changes.commit();
        return results;
    }

    private Errors validate(TopicImage topic, IsrProposal proposal) {
        if (topic == null || proposal.partition().partition() >= topic.partitions().size()) {
            return Errors.UNKNOWN_TOPIC_ID;
        }
        PartitionImage current = topic.partitions().get(proposal.partition().partition());
        if (proposal.version() > current.version() && proposal.leaderEpoch() >= current.leaderEpoch()) {
            return Errors.NOT_CONTROLLER; // This image is stale. After any other error, the leader would wait for a newer state forever.
        }
        if (current.leaderEpoch() != proposal.leaderEpoch()) {
            return Errors.FENCED_LEADER_EPOCH;
        }
        if (current.version() != proposal.version()) {
            return Errors.INVALID_UPDATE_VERSION;
        }
        PartitionKey key = new PartitionKey(topic.id(), current.index());
        // A replica that joins the ISR must be able to replicate, must be live and not shutting down, and must not have restarted since it caught up.
        boolean isIsrAllowed = proposal.isr().stream().allMatch(member -> current.replicas().contains(member.broker())
                && reports.containsKey(member.broker())
                && (current.isr().contains(member.broker()) || isFitToJoin(member.broker(), current, key))
                && (current.isr().contains(member.broker()) || liveBrokers.containsKey(member.broker())
                && member.incarnation() == reports.get(member.broker()).incarnation));
        return isIsrAllowed && proposal.isr().stream().anyMatch(member -> member.broker() == current.leader())
                ? Errors.NONE : Errors.INELIGIBLE_REPLICA;
    }

    /** A damaged log is as fit as an ISR whose members are all damaged. Without it, producers might lack their minimum of in-sync replicas. */
    private boolean isFitToJoin(int broker, PartitionImage partition, PartitionKey key) {
        if (!cannotReplicate(broker, key)) {
            return true;
        }
        return isDamaged(broker, key) && !isLogMissing(broker, key) && partition.isr().stream().allMatch(member -> isDamaged(member, key));
    }

    /**
     * Adapts the leader and ISR of every partition in one transaction, and logs the partitions that are offline.
     *
     * @param reporter      the broker whose report is the only news since the last review, or -1. Each broker reports to a new controller, so the
     *                      settled partitions of the others are not examined again
     * @param uncleanBroker a broker that may have lost its last records in an unclean shutdown, or -1. It is removed from the ISR and the eligible
     *                      replicas of every partition that has another replica with all committed records
     */
    private void review(int reporter, int uncleanBroker) {
        isReviewDue = false;
        PartitionBatch changes = new PartitionBatch(context, this, ChangeReason.failover(this));
        Set<TopicPartition> leaderless = new TreeSet<>((a, b) -> a.toString().compareTo(b.toString()));
        Set<TopicPartition> lost = new TreeSet<>(Comparator.comparing(TopicPartition::toString));
        for (TopicImage topic : context.image().topicsById().values()) {
            for (PartitionImage partition : topic.partitions()) {
                if (reporter >= 0 && !partition.replicas().contains(reporter) && isSettled(partition)) {
                    continue;
                }
                PartitionKey key = new PartitionKey(topic.id(), partition.index());
                if (isHealthy(partition, key, uncleanBroker) && !lacksTieredStorage(partition.leader(), topic)) {
                    continue;
                }
                PartitionImage reviewed = reviewPartition(topic, partition, uncleanBroker, changes);
                if (reviewed.leader() < 0 && isrAndEligible(reviewed).stream().noneMatch(member -> isAvailable(member, key))) {
                    boolean isLost = !isrAndEligible(reviewed).isEmpty()
                            && isrAndEligible(reviewed).stream().allMatch(member -> liveBrokers.containsKey(member) && isLogMissing(member, key));
                    (isLost ? lost : leaderless).add(new TopicPartition(topic.name(), partition.index()));
                }
            }
        }
        changes.commit();
        changeLog.offline(leaderless, lost);
    }

    private static boolean isSettled(PartitionImage partition) {
        return partition.isr().contains(partition.leader()) && partition.eligible().isEmpty() && !partition.reassignment().isUnderway();
    }

    /** Whether a review would certainly leave the partition as it is, as it does most. */
    private boolean isHealthy(PartitionImage partition, PartitionKey key, int uncleanBroker) {
        if (!isSettled(partition)) {
            return false;
        }
        for (int member : partition.isr()) {
            if (member == uncleanBroker || !isAvailable(member, key) || cannotReplicate(member, key)) {
                return false;
            }
        }
        return !isDiskFull(partition.leader(), key) && isLeading(partition, key) && highestEpochOfNewerLogs(key) <= partition.leaderEpoch();
    }

    /** Keeps the leader if it is available, and otherwise elects one. Returns the new state of the partition. */
    private PartitionImage reviewPartition(TopicImage topic, PartitionImage partition, int uncleanBroker, PartitionBatch changes) {
        PartitionKey key = new PartitionKey(topic.id(), partition.index());
        if (isOlderThanLogs(topic.id(), partition)) {
            return electLongestLog(topic, partition, key, changes);
        }
        Predicate<Integer> isIncomplete = member -> member == uncleanBroker || isLogMissing(member, key);
        List<Integer> members = isrAndEligible(partition);
        // If every member may lack records, all of them are kept: there is no better candidate.
        List<Integer> completeReplicas = members.stream().allMatch(isIncomplete) ? members : members.stream().filter(isIncomplete.negate()).toList();
        List<Integer> isr = partition.isr().stream().filter(completeReplicas::contains).toList();
        List<Integer> ableIsr = ableToReplicate(isr.stream().filter(member -> isAvailable(member, key)).toList(), key);
        Comparator<Integer> byFitness = Comparator.<Integer, Boolean>comparing(member -> lacksTieredStorage(member, topic))
                .thenComparing(member -> isDiskFull(member, key)).thenComparing(member -> isDamaged(member, key));
        // An eligible replica has all committed records, but can never rejoin an ISR that is damaged after them.
        boolean yieldsToEligible = ableIsr.stream().allMatch(member -> isDamaged(member, key)) && completeReplicas.stream()
                .filter(member -> reports.containsKey(member) && isAvailable(member, key) && !cannotReplicate(member, key))
                .anyMatch(sound -> ableIsr.stream().allMatch(member -> byFitness.compare(sound, member) < 0));
        List<Integer> availableIsr = yieldsToEligible ? List.of() : ableIsr;
        boolean hasFitter = availableIsr.stream().filter(reports::containsKey).anyMatch(member -> byFitness.compare(member, partition.leader()) < 0);
        if (availableIsr.contains(partition.leader()) && partition.leader() != uncleanBroker && isLeading(partition, key) && !hasFitter) {
            return changes.change(topic, partition, partition.leader(), partition.leaderEpoch(), partition.replicas(),
                    availableIsr, completeReplicas);
        }
        List<Integer> candidates = availableIsr.isEmpty()
                ? completeReplicas.stream().filter(member -> isAvailable(member, key)).toList() : availableIsr;
        boolean hasLeaderRestarted = liveBrokers.containsKey(partition.leader()) && !isLeading(partition, key);
        boolean followsRestart = partition.leader() < 0 || hasLeaderRestarted;
        Comparator<Integer> order = followsRestart ? byFitness.thenComparingLong(member -> -reportedEndOffset(member, key)) : byFitness;
        boolean isReportAwaited = followsRestart && completeReplicas.stream().anyMatch(this::isAboutToReport);
        int leader = isReportAwaited ? -1 : partition.replicas().stream().filter(member -> candidates.contains(member) && reports.containsKey(member))
                .min(order).orElse(-1); // Among equals, the first in assignment order.
        if (leader < 0) { // No candidate is available, or a report is missing.
            int retainedLeader = candidates.contains(partition.leader()) && !hasLeaderRestarted ? partition.leader() : -1;
            return changes.change(topic, partition, retainedLeader, partition.leaderEpoch(), partition.replicas(), isr, completeReplicas);
        }
        int epoch = nextLeaderEpoch(topic.id(), partition);
        List<Integer> nextIsr = availableIsr.isEmpty() ? List.of(leader) : availableIsr;
        if (leader == uncleanBroker) {
            LOG.log(Level.WARNING, "Partition {0}-{1,number,#} is led by broker {2,number,#} again after an unclean shutdown of its machine. "
                    + "No other replica was in the ISR, so the latest records may be lost", topic.name(), partition.index(), leader);
            return changes.electIncomplete(topic, partition, leader, epoch, nextIsr, completeReplicas);
        }
        return changes.change(topic, partition, leader, epoch, partition.replicas(), nextIsr, completeReplicas);
    }

    private boolean isAboutToReport(int broker) {
        return awaitsReport(broker) && heartbeatsWithoutReport.getOrDefault(broker, 0) < REPORT_WAIT_HEARTBEATS;
    }

    /** A log that was created after the report has not been through a restart, so it counts as the longest. */
    private long reportedEndOffset(int broker, PartitionKey key) {
        return reports.get(broker).logEndOffsets.getOrDefault(key, Long.MAX_VALUE);
    }

    /** The leader epoch for an election: higher than the epoch in the metadata and in every reported log. */
    int nextLeaderEpoch(Uuid topic, PartitionImage partition) {
        return Math.max(partition.leaderEpoch(), highestEpochOfNewerLogs(new PartitionKey(topic, partition.index()))) + 1;
    }

    /** If the metadata is older than the logs, returns the replica with the highest epoch and then the longest log among those that can lead. */
    Optional<Integer> longestLiveLog(Uuid topic, PartitionImage partition) {
        if (!isOlderThanLogs(topic, partition)) {
            return Optional.empty();
        }
        return newerLogsByBroker(new PartitionKey(topic, partition.index())).entrySet().stream()
                .filter(log -> partition.replicas().contains(log.getKey()) && canLead(log.getKey(), topic, partition.index()))
                .max(Map.Entry.comparingByValue(BY_EPOCH_AND_LENGTH)).map(Map.Entry::getKey);
    }

    /**
     * Returns the highest leader epoch among the partition's {@code newerLogs}, or -1 if there are none. An election does not clear those entries:
     * each stays until its broker's next report.
     */
    private int highestEpochOfNewerLogs(PartitionKey key) {
        int latest = -1;
        for (BrokerReplicas replicas : reports.values()) {
            HeldReplica log = replicas.newerLogs.get(key);
            latest = log == null ? latest : Math.max(latest, log.latestEpoch());
        }
        return latest;
    }

    /** Returns the reported logs by broker id, for a partition whose metadata is older than its logs. */
    private Map<Integer, HeldReplica> newerLogsByBroker(PartitionKey key) {
        Map<Integer, HeldReplica> logs = new TreeMap<>();
        reports.forEach((broker, replicas) -> {
            if (replicas.newerLogs.containsKey(key)) {
                logs.put(broker, replicas.newerLogs.get(key));
            }
        });
        return logs;
    }

    private PartitionImage electLongestLog(TopicImage topic, PartitionImage partition, PartitionKey key, PartitionBatch changes) {
        Map<Integer, HeldReplica> logs = newerLogsByBroker(key);
        logs.keySet().retainAll(partition.replicas());
        if (logs.isEmpty() || !partition.replicas().stream().allMatch(member -> reports.containsKey(member) && liveBrokers.containsKey(member))) {
            return changes.change(topic, partition, -1, partition.leaderEpoch(), partition.replicas(), partition.isr(), isrAndEligible(partition));
        }
        int leader = Collections.max(logs.entrySet(), Map.Entry.comparingByValue(BY_EPOCH_AND_LENGTH)).getKey();
        int epoch = nextLeaderEpoch(topic.id(), partition);
        return changes.electIncomplete(topic, partition, leader, epoch, List.of(leader), List.of(leader));
    }

    /** The replicas that have all committed records. */
    private static List<Integer> isrAndEligible(PartitionImage partition) {
        List<Integer> members = new ArrayList<>(partition.isr());
        members.addAll(partition.eligible());
        return members;
    }

    private boolean isLogMissing(int broker, PartitionKey key) {
        return reports.containsKey(broker) && reports.get(broker).missing.contains(key);
    }

    /** Drops the ISR members that cannot replicate, because producers would wait for them. If no member can replicate, all are kept. */
    private List<Integer> ableToReplicate(List<Integer> members, PartitionKey key) {
        List<Integer> able = members.stream().filter(member -> !cannotReplicate(member, key)).toList();
        return able.isEmpty() ? members : able;
    }

    private boolean cannotReplicate(int broker, PartitionKey key) {
        return reports.containsKey(broker) && reports.get(broker).unableToReplicate.contains(key);
    }

    private boolean isDamaged(int broker, PartitionKey key) {
        return reports.containsKey(broker) && reports.get(broker).damaged.contains(key);
    }

    private boolean isDiskFull(int broker, PartitionKey key) {
        return reports.containsKey(broker) && reports.get(broker).diskFull.contains(key);
    }

    /** Whether the topic is tiered, and the broker cannot read its remote records. */
    boolean lacksTieredStorage(int broker, TopicImage topic) {
        if (!Reconciliation.appliesTo(topic.configs())) {
            return false;
        }
        if (brokersWithoutTieredStorage == null) {
            brokersWithoutTieredStorage = withoutTieredStorage.get();
        }
        return brokersWithoutTieredStorage.contains(broker);
    }

    private boolean hasSpace(int broker, PartitionKey key) {
        return reports.containsKey(broker) && !isDiskFull(broker, key);
    }

    /** Whether the broker can lead the partition, and has reported that its disk has space for produce requests. */
    boolean canAcceptWrites(int broker, Uuid topic, int partition) {
        return canLead(broker, topic, partition) && hasSpace(broker, new PartitionKey(topic, partition));
    }

    /** False if the leader has reported that it does not lead in the current leader epoch, as after a restart. A new election is needed then. */
    private boolean isLeading(PartitionImage partition, PartitionKey key) {
        return !reports.containsKey(partition.leader())
                || reports.get(partition.leader()).notLeadingInEpoch.getOrDefault(key, -1) < partition.leaderEpoch();
    }

    /** Whether the broker is live and, as far as the controller knows, has the log. A restarted broker must have reported first. */
    private boolean isAvailable(int broker, PartitionKey key) {
        return liveBrokers.containsKey(broker) && !restarted.contains(broker) && !isLogMissing(broker, key);
    }

    /** Whether the broker is live and has reported that it has the partition's log. */
    boolean canLead(int broker, Uuid topic, int partition) {
        return reports.containsKey(broker) && isAvailable(broker, new PartitionKey(topic, partition));
    }

    /** The broker is live and has reported that its log directories are online and have no log of the partition. */
    boolean canCreateLog(int broker, Uuid topic, int partition) {
        PartitionKey key = new PartitionKey(topic, partition);
        return liveBrokers.containsKey(broker) && isLogMissing(broker, key) && !cannotReplicate(broker, key);
    }

    /** Records that the broker has been elected uncleanly, and therefore creates the log if it has none. */
    void onUncleanElection(int broker, Uuid topic, int partition) {
        reports.get(broker).missing.remove(new PartitionKey(topic, partition));
    }

    /** The broker is live and has not reported its logs yet. */
    boolean awaitsReport(int broker) {
        return liveBrokers.containsKey(broker) && !reports.containsKey(broker);
    }

    /** Whether the partition's ISR is unknown, because the metadata or the logs of its last members were restored. */
    boolean isOlderThanLogs(Uuid topic, PartitionImage partition) {
        if (partition.leader() < 0 && isrAndEligible(partition).isEmpty()) {
            return true;
        }
        PartitionKey key = new PartitionKey(topic, partition.index());
        return highestEpochOfNewerLogs(key) > partition.leaderEpoch() && !isOnlyDamageNewer(partition, key);
    }

    /** No CRC covers a batch's leader epoch. So that of a single damaged log does not count against another replica with all committed records. */
    private boolean isOnlyDamageNewer(PartitionImage partition, PartitionKey key) {
        List<Integer> newer = newerLogsByBroker(key).entrySet().stream().filter(log -> log.getValue().latestEpoch() > partition.leaderEpoch())
                .map(Map.Entry::getKey).toList();
        return newer.size() == 1 && isDamaged(newer.get(0), key) && !newer.containsAll(isrAndEligible(partition));
    }

    /** Describes why a review has taken the leadership from a broker or removed it from the ISR. The text follows "broker N" in the log. */
    String describeProblem(int broker, Uuid topic, int partition) {
        PartitionKey key = new PartitionKey(topic, partition);
        if (!liveBrokers.containsKey(broker)) {
            return "is offline";
        }
        if (isDamaged(broker, key)) {
            return "has a damaged log";
        }
        if (cannotReplicate(broker, key) || isDiskFull(broker, key)) {
            return isDiskFull(broker, key) ? "is out of disk space" : "has an offline log directory";
        }
        if (isLogMissing(broker, key)) {
            return "has lost its log";
        }
        return lacksTieredStorage(broker, context.image().topic(topic)) ? "has tiered storage disabled" : "has restarted and may lack records";
    }

    StateChangeLog changeLog() {
        return changeLog;
    }
}
