package org.milena.broker.controller.recovery;

import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.milena.broker.cluster.ClusterView;
import org.milena.broker.cluster.Member;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.LogConfigs;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.controller.partition.Failover;
import org.milena.broker.controller.partition.StateChangeLog;
import org.milena.broker.log.IncarnationMarks;
import org.milena.broker.log.LogConfig;
import org.milena.broker.log.LogDirectory;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.ReplicaCopy;
import org.milena.broker.metadata.MetadataStore.PartitionRow;
import org.milena.broker.metadata.MetadataStore.PartitionUpdate;
import org.milena.broker.metadata.MetadataStore.TopicRow;
import org.milena.broker.metadata.OutcomeUnknownException;
import org.milena.broker.metadata.Reconciliation;

/**
 * Keeps logs that were restored from a backup or a snapshot from being elected on the strength of what the broker had before.
 *
 * <p>Before it registers, the broker removes these replicas from their ISR and ELR in the metadata store, so that controllers of any release respect
 * it. They return by catching up. Where that leaves no electable replica, {@link Failover} waits for all replicas and elects the longest log.
 *
 * <p>{@link #check} and {@link #begin} block and are called at the start; the other methods hand over to the directories' threads.
 */
public final class RestoredLogs {

    /** The controller may change the same partitions at the same time. */
    private static final int ATTEMPTS = 20;

    /** No page stays dirty for longer. */
    private static final long UNFLUSHED_MS = 600_000;

    /** Selects one of a directory's threads. */
    private static final TopicPartition ANY = new TopicPartition("incarnation", 0);

    private static final System.Logger LOG = System.getLogger(RestoredLogs.class.getName());

    private record Replica(Uuid topicId, int partition) {
    }

    private final AdminContext context;
    private final IncarnationMarks marks;
    private final int self;
    /** Empty for a broker that joins the cluster for the first time. */
    private final Optional<Member> registered;
    /** Directories with a heartbeat still to be written: a disk that hangs collects no tasks. */
    private final Set<LogDirectory> writing = ConcurrentHashMap.newKeySet();
    private volatile long incarnation;
    private volatile long heartbeats;

    public RestoredLogs(AdminContext context, IncarnationMarks marks, List<Member> members) {
        this.context = context;
        this.marks = marks;
        this.self = context.config().get().nodeId();
        this.registered = members.stream().filter(member -> member.id() == self).findAny();
    }

    /** Finds the logs that are older than this broker's last registration, and makes them ineligible for election. */
    public void check() {
        List<PartitionLog> restored = registered.map(this::restored).orElse(List.of());
        if (restored.isEmpty()) {
            return;
        }
        restored.forEach(RestoredLogs::markIncomplete);
        Set<Replica> replicas = restored.stream().map(log -> new Replica(log.topicId(), log.topicPartition().partition()))
                .collect(Collectors.toSet());
        for (int attempt = 1; !withdraw(replicas); attempt++) {
            if (attempt == ATTEMPTS) {
                throw new IllegalStateException("The restored logs of this broker could not be removed from the ISR, because the controller kept "
                        + "changing their partitions. Start the broker again");
            }
        }
        context.store().countAbove(0, 0); // a new controller epoch: the controller reads everything, and all brokers report their logs
        Set<Path> directories = restored.stream().map(log -> log.directory().path()).collect(Collectors.toSet());
        LOG.log(Level.WARNING, "{0} logs in {1} are older than the last run of this broker ({2}): they were restored from a backup or a snapshot, or "
                + "the directory was offline. They have left the ISR and will catch up with their leaders. A partition with no other replica in its "
                + "ISR has no leader until all its brokers run, or until an unclean election. A partition with one replica has lost newer records",
                String.valueOf(restored.size()), directories, StateChangeLog.listed(restored.stream().map(PartitionLog::topicPartition).toList()));
    }

    /** Names the logs that this broker should have as an electable replica. The controller learns of them from its report. */
    public void warnOfMissing(List<TopicRow> topics) {
        List<TopicPartition> missing = topics.stream().flatMap(topic -> topic.partitions().stream()
                .filter(state -> state.leaderEpoch() >= 0 && (state.isr().contains(self) || state.eligible().contains(self)))
                .map(state -> new TopicPartition(topic.name(), state.index())).filter(partition -> !context.logs().holds(partition, topic.id())))
                .toList();
        if (!missing.isEmpty()) {
            LOG.log(Level.WARNING, "No log directory holds {0} in-sync replica(s) of this broker ({1}). They are copied again from their leaders. A "
                    + "partition with no other in-sync replica stays offline until its directory is back or an operator runs an unclean election",
                    String.valueOf(missing.size()), StateChangeLog.listed(missing));
        }
    }

    /**
     * After a power cut. Other replicas remove a tombstone once all have it, flushed or not; so where that takes less time than a flush by the
     * operating system, this broker may have lost tombstones that no other replica has any more.
     */
    public void lostUnflushed(List<TopicRow> topics, BrokerConfig config) {
        Set<Uuid> atRisk = topics.stream().filter(topic -> {
            LogConfig log = LogConfigs.of(config, topic.configs(), topic.configsHeld());
            return log.cleanupCompact() && log.deleteRetentionMs() < UNFLUSHED_MS;
        }).map(TopicRow::id).collect(Collectors.toSet());
        context.logs().logs().stream().filter(log -> atRisk.contains(log.topicId())).forEach(RestoredLogs::markIncomplete);
    }

    private static void markIncomplete(PartitionLog log) {
        try {
            log.copy().incomplete(ReplicaCopy.UNKNOWN_SOURCE);
        } catch (KafkaStorageException e) { // a full or failed disk must not keep the broker from starting
            LOG.log(Level.WARNING, "The log of {0} cannot be marked as incomplete ({1}). If its topic is compacted, delete the log while the broker "
                    + "is stopped, so that it is copied again", log.topicPartition(), e.getMessage());
        }
    }

    private List<PartitionLog> restored(Member last) {
        return context.logs().logs().stream().filter(log -> log.directory().online())
                .filter(log -> marks.isOutdated(log.directory().path(), last.incarnation(), last.heartbeats())
                        || log.logEndOffset() < log.directory().checkpointedRecoveryPoint(log.topicPartition()))
                .toList();
    }

    /** Returns false if the partitions have to be read again: they have changed meanwhile, or the outcome is unknown. */
    private boolean withdraw(Set<Replica> replicas) {
        List<PartitionUpdate> updates = new ArrayList<>();
        for (TopicRow topic : context.store().load().topics()) {
            for (PartitionRow now : topic.partitions()) {
                if (!replicas.contains(new Replica(topic.id(), now.index())) || !now.isr().contains(self) && !now.eligible().contains(self)) {
                    continue;
                }
                if (now.replicas().size() > 1) {
                    updates.add(new PartitionUpdate(topic.id(), new PartitionRow(now.index(), now.leader() == self ? -1 : now.leader(),
                            now.leaderEpoch(), now.replicas(), others(now.isr()), others(now.eligible()), now.version() + 1, now.reassignment(),
                            now.reconciliation()), now.version()));
                } else if (Reconciliation.appliesTo(topic.configs())) {
                    updates.add(new PartitionUpdate(topic.id(), new PartitionRow(now.index(), -1, now.leaderEpoch(), now.replicas(), now.isr(),
                            now.eligible(), now.version() + 1, now.reassignment(), now.reconciliation().withDue(true)), now.version()));
                }
            }
        }
        try {
            return updates.isEmpty() || context.store().updatePartitions(updates);
        } catch (OutcomeUnknownException e) {
            return false;
        }
    }

    private List<Integer> others(List<Integer> brokers) {
        return brokers.stream().filter(broker -> broker != self).toList();
    }

    /** After {@link #check}, and before the new incarnation registers. */
    public void begin(long newIncarnation) {
        incarnation = newIncarnation;
        heartbeats = registered.map(Member::heartbeats).orElse(0L);
        online().forEach(directory -> marks.begin(directory.path(), incarnation, heartbeats));
    }

    /** Records the heartbeat that returned this view. */
    public void heartbeat(ClusterView view) {
        view.members().stream().filter(member -> member.id() == self).forEach(member -> heartbeats = member.heartbeats());
        for (LogDirectory directory : online()) {
            if (writing.add(directory)) {
                execute(directory, () -> {
                    writing.remove(directory);
                    marks.heartbeat(directory.path(), incarnation, heartbeats);
                });
            }
        }
    }

    /** The running process was restored together with its disks. No heartbeat follows. */
    public void rolledBack() {
        online().forEach(directory -> execute(directory, () -> marks.outdate(directory.path(), incarnation)));
    }

    private List<LogDirectory> online() {
        return context.logs().directories().stream().filter(LogDirectory::online).toList();
    }

    private static void execute(LogDirectory directory, Runnable write) {
        try {
            directory.executor().forPartition(ANY).execute(write);
        } catch (RejectedExecutionException stopping) {
            LOG.log(Level.DEBUG, "The broker is stopping; its clean-shutdown marker replaces the heartbeat count", stopping);
        }
    }
}
