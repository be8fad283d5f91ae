package org.milena.broker.controller.partition;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.controller.channel.ControllerMessages.Held;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.replication.Follower;
import org.milena.broker.replication.HeldReplica;
import org.milena.broker.replication.InSyncChange;

/**
 * Keeps leaders and in-sync replicas in step with the brokers that live. Only an in-sync replica is elected, and each election has a new epoch, even
 * for the same leader. A broker counts from its report on: it may have come back without some of its logs, or without their last records.
 *
 * <p>Where nobody is in sync of a partition that has had a leader, or a log has a later epoch, the metadata is older than the logs. The partition
 * waits until each of its replicas has been heard; then the one with the latest epoch leads, and of several the one with the longest log.
 *
 * <p>Lives for one controller epoch, on the serial executor.
 */
public final class Failover {

    private static final System.Logger LOG = System.getLogger(Failover.class.getName());

    /** The generated {@code equals} and {@code hashCode} are slow until the JIT has compiled them, and a failover cannot wait for that. */
    private record Replica(Uuid topic, int partition) {

        @Override
        public boolean equals(Object other) {
            return other instanceof Replica replica && partition == replica.partition && topic.equals(replica.topic);
        }

        @Override
        public int hashCode() {
            return 31 * topic.hashCode() + partition;
        }
    }

    /** What a living broker has told. */
    private static final class Reported {
        private final long incarnation;
        private final Set<Replica> lacking = new HashSet<>();
        /** Its disk has no space for what clients write. */
        private final Set<Replica> full = new HashSet<>();
        /** It can copy nothing: its disk has no space at all, or has failed. */
        private final Set<Replica> stuck = new HashSet<>();
        /** It does not lead in this epoch, nor in any before: an earlier start of it may have. */
        private final Map<Replica, Integer> notLeading = new HashMap<>();
        private final Map<Replica, HeldReplica> logs = new HashMap<>();

        private Reported(long incarnation) {
            this.incarnation = incarnation;
        }
    }

    private final AdminContext context;
    private final StateChangeLog changeLog;
    private final Map<Integer, Reported> reported = new HashMap<>();
    /** By id, with the incarnation of the start. */
    private Map<Integer, Long> living = Map.of();
    /** Have started again, and not told yet what they have. */
    private final Set<Integer> restarted = new HashSet<>();
    /** The live brokers have changed since the last review. */
    private boolean isReviewDue;

    public Failover(AdminContext context, StateChangeLog changeLog) {
        this.context = context;
        this.changeLog = changeLog;
    }

    /** Whether a start of a broker has told what it has. */
    private boolean knows(int broker, long incarnation) {
        Reported known = reported.get(broker);
        return known != null && known.incarnation == incarnation;
    }

    /** Sets the live brokers, each with its incarnation. The next report or {@link #reviewIfDue} acts on a change. */
    public void lives(Map<Integer, Long> now) {
        if (now.equals(living)) {
            return;
        }
        living = Map.copyOf(now);
        reported.entrySet().removeIf(each -> { // one that was only silent for a while has what it had
            boolean isOver = now.getOrDefault(each.getKey(), each.getValue().incarnation) != each.getValue().incarnation;
            if (isOver) {
                restarted.add(each.getKey());
            }
            return isOver;
        });
        isReviewDue = true;
    }

    /** Adapts leaders and ISRs to the live brokers, unless a report has done so since they changed. */
    public void reviewIfDue() {
        if (isReviewDue) {
            review(-1);
        }
    }

    /**
     * A broker says what it has: after its start, and to each new controller.
     *
     * @param isCurrent it had read all changes of the metadata. Else it may have made a log since, and is not believed that it lacks one
     * @return false where it has to tell again
     */
    public boolean report(Held report, boolean isCurrent) {
        int broker = report.broker();
        long incarnation = report.incarnation();
        if (!Long.valueOf(incarnation).equals(living.get(broker))) {
            return false; // it has started again, or is not seen yet
        }
        Reported now = new Reported(incarnation);
        Map<Replica, HeldReplica> held = new HashMap<>();
        report.logs().forEach(log -> held.put(new Replica(log.topicId(), log.partition()), log));
        context.image().topicsById().values().forEach(topic -> topic.partitions().stream().filter(p -> p.replicas().contains(broker)).forEach(p -> {
            Replica replica = new Replica(topic.id(), p.index());
            HeldReplica log = held.get(replica);
            if (log == null) {
                now.lacking.add(replica);
                if (!report.allOnline()) { // It makes no such log anew, though the leader may have last heard that it has everything.
                    now.stuck.add(replica);
                }
                return;
            }
            if (!log.writable()) {
                now.full.add(replica);
            }
            if (!log.copies()) {
                now.stuck.add(replica);
            }
            if (log.ledEpoch() != p.leaderEpoch()) {
                now.notLeading.put(replica, p.leaderEpoch());
            }
            if (log.latestEpoch() > p.leaderEpoch() || all(p).isEmpty()) { // the database has gone back in time
                now.logs.put(replica, log);
            }
        }));
        if (!isCurrent && now.lacking.stream().anyMatch(log -> all(context.image().topic(log.topic).partitions().get(log.partition))
                .contains(broker))) {
            return false;
        }
        boolean isDoubtful = !report.intact() && !knows(broker, incarnation); // Once is enough: it may have caught up since.
        reported.put(broker, now);
        restarted.remove(broker);
        review(isDoubtful ? broker : -1);
        return true;
    }

    /**
     * Does what leaders ask for, as far as they are right.
     *
     * @return for each wish the error, or NONE; the image has the new state then
     */
    public List<Errors> change(List<InSyncChange> wishes) {
        List<Errors> answers = new ArrayList<>();
        StateChanges changes = new StateChanges(context, this, ChangeReason.REPLICATION);
        for (InSyncChange wish : wishes) {
            TopicImage topic = changes.topic(wish.topicId());
            Errors error = check(topic, wish);
            answers.add(error);
            if (error == Errors.NONE) {
                PartitionImage now = topic.partitions().get(wish.partition().partition());
                List<Integer> isr = wish.inSync().stream().map(Follower::broker).toList();
                wish.inSync().forEach(member -> reported.get(member.broker()).lacking.remove(new Replica(topic.id(), now.index())));
                changes.change(topic, now, now.leader(), now.leaderEpoch(), now.replicas(), isr, all(now));
            }
        }
        changes.store();
        return answers;
    }

    private Errors check(TopicImage topic, InSyncChange wish) {
        if (topic == null || wish.partition().partition() >= topic.partitions().size()) {
            return Errors.UNKNOWN_TOPIC_ID;
        }
        PartitionImage now = topic.partitions().get(wish.partition().partition());
        if (wish.version() > now.version() && wish.leaderEpoch() >= now.leaderEpoch()) {
            return Errors.NOT_CONTROLLER; // This image is behind. After any other error, the leader would wait for a newer state for ever.
        }
        if (now.leaderEpoch() != wish.leaderEpoch()) {
            return Errors.FENCED_LEADER_EPOCH;
        }
        if (now.version() != wish.version()) {
            return Errors.INVALID_UPDATE_VERSION;
        }
        Replica replica = new Replica(topic.id(), now.index());
        boolean eligible = wish.inSync().stream().allMatch(member -> now.replicas().contains(member.broker()) && reported.containsKey(member.broker())
                && (now.isr().contains(member.broker()) || !isStuck(member.broker(), replica))
                && (now.isr().contains(member.broker()) || living.containsKey(member.broker()) // and does not just stop
                && member.incarnation() == reported.get(member.broker()).incarnation));
        return eligible && wish.inSync().stream().anyMatch(member -> member.broker() == now.leader()) ? Errors.NONE : Errors.INELIGIBLE_REPLICA;
    }

    /** @param doubtful a broker that may have lost its last records: it leaves every set that has another member; or -1 */
    private void review(int doubtful) {
        isReviewDue = false;
        StateChanges changes = new StateChanges(context, this, ChangeReason.failover(this));
        Set<TopicPartition> leaderless = new TreeSet<>((a, b) -> a.toString().compareTo(b.toString()));
        Set<TopicPartition> lost = new TreeSet<>(Comparator.comparing(TopicPartition::toString));
        for (TopicImage topic : context.image().topicsById().values()) {
            for (PartitionImage partition : topic.partitions()) {
                Replica replica = new Replica(topic.id(), partition.index());
                if (isHealthy(partition, replica, doubtful)) {
                    continue;
                }
                PartitionImage reviewed = review(topic, partition, doubtful, changes);
                if (reviewed.leader() < 0 && all(reviewed).stream().noneMatch(member -> isThere(member, replica))) {
                    boolean isLost = !all(reviewed).isEmpty()
                            && all(reviewed).stream().allMatch(member -> living.containsKey(member) && lacks(member, replica));
                    (isLost ? lost : leaderless).add(new TopicPartition(topic.name(), partition.index()));
                }
            }
        }
        changes.store();
        changeLog.offline(leaderless, lost);
    }

    /** Whether a review would certainly leave the partition as it is. Every report reviews all partitions, and most of them are healthy. */
    private boolean isHealthy(PartitionImage partition, Replica replica, int doubtful) {
        if (!partition.isr().contains(partition.leader()) || !partition.eligible().isEmpty() || partition.reassignment().isUnderway()) {
            return false;
        }
        for (int member : partition.isr()) {
            if (member == doubtful || !isThere(member, replica) || isStuck(member, replica)) {
                return false;
            }
        }
        return !isFull(partition.leader(), replica) && isLeading(partition, replica) && latestEpoch(replica) <= partition.leaderEpoch();
    }

    private PartitionImage review(TopicImage topic, PartitionImage partition, int doubtful, StateChanges changes) {
        Replica replica = new Replica(topic.id(), partition.index());
        if (isOlderThanLogs(topic.id(), partition)) {
            return leadByLongestLog(topic, partition, replica, changes);
        }
        Predicate<Integer> isDoubted = member -> member == doubtful || lacks(member, replica);
        List<Integer> all = all(partition);
        List<Integer> trusted = all.stream().allMatch(isDoubted) ? all : all.stream().filter(isDoubted.negate()).toList();
        List<Integer> isr = partition.isr().stream().filter(trusted::contains).toList();
        List<Integer> here = withSpace(isr.stream().filter(member -> isThere(member, replica)).toList(), replica);
        boolean goesToSpace = isFull(partition.leader(), replica) && here.stream().anyMatch(member -> hasSpace(member, replica));
        if (here.contains(partition.leader()) && partition.leader() != doubtful && isLeading(partition, replica) && !goesToSpace) {
            return changes.change(topic, partition, partition.leader(), partition.leaderEpoch(), partition.replicas(), here, trusted);
        }
        List<Integer> candidates = here.isEmpty() ? trusted.stream().filter(member -> isThere(member, replica)).toList() : here;
        int leader = partition.replicas().stream().filter(member -> candidates.contains(member) && reported.containsKey(member))
                .min(Comparator.comparing(member -> isFull(member, replica))).orElse(-1); // the first of those with space
        if (leader < 0) { // nobody is there, or nobody who has told yet what he has
            int known = candidates.contains(partition.leader()) ? partition.leader() : -1;
            return changes.change(topic, partition, known, partition.leaderEpoch(), partition.replicas(), isr, trusted);
        }
        if (leader == doubtful) {
            LOG.log(Level.WARNING, "Partition {0}-{1,number,#} is led by broker {2,number,#} again after an unclean shutdown of its machine. "
                    + "No other replica was in the ISR, so the latest records may be lost", topic.name(), partition.index(), leader);
        }
        int epoch = Math.max(partition.leaderEpoch(), latestEpoch(replica)) + 1;
        return changes.change(topic, partition, leader, epoch, partition.replicas(), here.isEmpty() ? List.of(leader) : here, trusted);
    }

    private int latestEpoch(Replica replica) {
        int latest = -1;
        for (Reported known : reported.values()) {
            HeldReplica log = known.logs.get(replica);
            latest = log == null ? latest : Math.max(latest, log.latestEpoch());
        }
        return latest;
    }

    /** By broker; of a partition whose metadata is older than its logs. */
    private Map<Integer, HeldReplica> logs(Replica replica) {
        Map<Integer, HeldReplica> logs = new TreeMap<>();
        reported.forEach((broker, known) -> {
            if (known.logs.containsKey(replica)) {
                logs.put(broker, known.logs.get(replica));
            }
        });
        return logs;
    }

    private PartitionImage leadByLongestLog(TopicImage topic, PartitionImage partition, Replica replica, StateChanges changes) {
        Map<Integer, HeldReplica> logs = logs(replica);
        logs.keySet().retainAll(partition.replicas());
        if (logs.isEmpty() || !partition.replicas().stream().allMatch(member -> reported.containsKey(member) && living.containsKey(member))) {
            return changes.change(topic, partition, -1, partition.leaderEpoch(), partition.replicas(), partition.isr(), all(partition));
        }
        int leader = Collections.max(logs.entrySet(), Comparator.comparingInt((Map.Entry<Integer, HeldReplica> log) -> log.getValue().latestEpoch())
                .thenComparingLong(log -> log.getValue().logEnd())).getKey();
        int epoch = Math.max(partition.leaderEpoch(), latestEpoch(replica)) + 1;
        return changes.change(topic, partition, leader, epoch, partition.replicas(), List.of(leader), List.of(leader));
    }

    /** Those that have all committed records. */
    private static List<Integer> all(PartitionImage partition) {
        List<Integer> all = new ArrayList<>(partition.isr());
        all.addAll(partition.eligible());
        return all;
    }

    private boolean lacks(int broker, Replica replica) {
        return reported.containsKey(broker) && reported.get(broker).lacking.contains(replica);
    }

    /** Writers would wait for those that can take nothing more. Where nobody can, all stay. */
    private List<Integer> withSpace(List<Integer> members, Replica replica) {
        List<Integer> able = members.stream().filter(member -> !isStuck(member, replica)).toList();
        return able.isEmpty() ? members : able;
    }

    private boolean isStuck(int broker, Replica replica) {
        return reported.containsKey(broker) && reported.get(broker).stuck.contains(replica);
    }

    private boolean isFull(int broker, Replica replica) {
        return reported.containsKey(broker) && reported.get(broker).full.contains(replica);
    }

    private boolean hasSpace(int broker, Replica replica) {
        return reported.containsKey(broker) && !isFull(broker, replica);
    }

    /** It lives, and has told that clients could write to the partition's log there. */
    boolean canTakeRecords(int broker, Uuid topic, int partition) {
        return canLead(broker, topic, partition) && hasSpace(broker, new Replica(topic, partition));
    }

    private boolean isLeading(PartitionImage partition, Replica replica) {
        return !reported.containsKey(partition.leader())
                || reported.get(partition.leader()).notLeading.getOrDefault(replica, -1) < partition.leaderEpoch();
    }

    /** Lives, and as far as is known with its log. */
    private boolean isThere(int broker, Replica replica) {
        return living.containsKey(broker) && !restarted.contains(broker) && !lacks(broker, replica);
    }

    /** It lives, and has told that it has the partition's log. */
    boolean canLead(int broker, Uuid topic, int partition) {
        return reported.containsKey(broker) && isThere(broker, new Replica(topic, partition));
    }

    /** The broker is live and has reported that its log directories are online and have no log of the partition. */
    boolean canCreateLog(int broker, Uuid topic, int partition) {
        Replica replica = new Replica(topic, partition);
        return living.containsKey(broker) && lacks(broker, replica) && !isStuck(broker, replica);
    }

    /** The broker has been elected uncleanly, and creates the log if it has none. */
    void createsLog(int broker, Uuid topic, int partition) {
        reported.get(broker).lacking.remove(new Replica(topic, partition));
    }

    /** The broker is live and has not reported its logs yet. */
    boolean awaitsReport(int broker) {
        return living.containsKey(broker) && !reported.containsKey(broker);
    }

    /** Whether the partition's ISR is unknown, because the metadata or the logs of its last members were restored. */
    boolean isOlderThanLogs(Uuid topic, PartitionImage partition) {
        return partition.leader() < 0 && all(partition).isEmpty() || latestEpoch(new Replica(topic, partition.index())) > partition.leaderEpoch();
    }

    /** Why a review has taken the leadership from a broker, or removed it from the ISR. */
    String problem(int broker, Uuid topic, int partition) {
        Replica replica = new Replica(topic, partition);
        if (!living.containsKey(broker)) {
            return "is offline";
        }
        if (isStuck(broker, replica) || isFull(broker, replica)) {
            return isFull(broker, replica) ? "is out of disk space" : "has an offline log directory";
        }
        return lacks(broker, replica) ? "has lost its log" : "has restarted and may lack records";
    }

    StateChangeLog log() {
        return changeLog;
    }
}
