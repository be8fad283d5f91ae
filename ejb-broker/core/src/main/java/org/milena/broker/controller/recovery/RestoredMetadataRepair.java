package org.milena.broker.controller.recovery;

import static java.lang.System.Logger.Level.ERROR;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.controller.partition.Failover;
import org.milena.broker.log.LogManager.FoundTopic;
import org.milena.broker.metadata.MetadataStore.PartitionRow;
import org.milena.broker.metadata.MetadataStore.PartitionUpdate;
import org.milena.broker.metadata.MetadataStore.Snapshot;
import org.milena.broker.metadata.MetadataStore.TopicRow;

/**
 * Repairs the metadata store after a restore from a backup. A broker of a cluster calls this class during its start, if its log directories show
 * that the store has lost changes.
 */
public final class RestoredMetadataRepair {

    private static final System.Logger LOG = System.getLogger(RestoredMetadataRepair.class.getName());

    private RestoredMetadataRepair() {
    }

    /**
     * Takes all partitions offline, except those that have never had a leader. The stored leader, ISR and eligible replicas may be outdated, so they
     * are cleared. The leader epoch is raised by {@link StartupReconciliation#EPOCHS_WITHOUT_RECORDS}, because an epoch in which no record was
     * written leaves no trace in any log, but clients may remember it. {@link Failover} elects a leader once every replica's broker has reported its
     * logs to the controller.
     *
     * @param stored        the content of the restored metadata store
     * @param maxLostChange the store gives each metadata change an increasing number; no lost change has a number above this one
     */
    public static void resetPartitions(AdminContext context, Snapshot stored, long maxLostChange) {
        List<PartitionUpdate> updates = new ArrayList<>();
        for (TopicRow topic : stored.topics()) {
            topic.partitions().stream().filter(p -> p.leaderEpoch() >= 0).forEach(p -> updates.add(new PartitionUpdate(topic.id(),
                    new PartitionRow(p.index(), -1, p.leaderEpoch() + StartupReconciliation.EPOCHS_WITHOUT_RECORDS, p.replicas(), List.of(),
                            List.of(), p.version() + 1, p.reassignment(), p.reconciliation()), p.version())));
        }
        if (!updates.isEmpty() && !context.store().updatePartitions(updates)) {
            throw new IllegalStateException("Another broker changed partitions while this broker was recovering from a restored metadata database");
        }
        // Advances the store's change number past the lost changes, so that every broker reloads all metadata. The call also ends the current
        // controller epoch; 0 means that the next epoch has no further lower bound.
        context.store().countAbove(maxLostChange, 0);
        Set<Uuid> known = new HashSet<>(stored.deleted());
        stored.topics().forEach(topic -> known.add(topic.id()));
        List<String> unknownTopics = context.logs().found().stream().filter(topic -> !known.contains(topic.id())).map(FoundTopic::name).sorted()
                .toList();
        LOG.log(ERROR, "The metadata database is older than the logs of this broker: it was restored from a backup. Each partition is offline until "
                + "all brokers with a replica of it have started. Start all brokers; if one is permanently lost, run kafka-leader-election "
                + "--election-type unclean. Topics that the database does not know are unavailable, and their logs are left untouched: {0}. "
                + "To recover them, restore a later backup", unknownTopics);
    }
}
