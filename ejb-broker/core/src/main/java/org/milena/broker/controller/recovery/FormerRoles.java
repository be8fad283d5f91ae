package org.milena.broker.controller.recovery;

import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.log.LogManager;
import org.milena.broker.metadata.MetadataStore.PartitionRow;
import org.milena.broker.metadata.MetadataStore.TopicRow;

/**
 * Keeps a restarted broker from resuming the leader and follower roles of its previous incarnation, which is the process before the restart. After
 * its start, a broker sends the controller a report that lists its logs. Until the controller has accepted that report, this class hides the leader
 * of two kinds of partitions in the metadata that the broker reads:
 *
 * <ul>
 * <li>Partitions that this broker leads according to the metadata store. The new incarnation may have lost records, so it must be elected anew. The
 * controller may not know of the restart yet, and may keep assigning new leader epochs to the previous incarnation. The controller ends all those
 * epochs when it receives the report.
 * <li>Partitions for which this broker is in the ISR or eligible (KIP-966) but has no log, as after a disk replacement. Following the leader would
 * create an empty log. The report would list that log, and the controller could elect the empty replica.
 * </ul>
 *
 * <p>Not thread-safe: called only on the executor that runs the broker's metadata tasks one at a time.
 */
public final class FormerRoles {

    private final int self;
    private final LogManager logs;
    private boolean isReportAccepted;
    private boolean hasHiddenLeaders;

    public FormerRoles(int self, LogManager logs) {
        this.self = self;
        this.logs = logs;
    }

    /**
     * Stops hiding leaders, because the controller has accepted the report of this incarnation.
     *
     * @return whether the metadata must be read again, because a hidden role may belong to this incarnation by now
     */
    public boolean onReportAccepted() {
        boolean needsReload = !isReportAccepted && hasHiddenLeaders;
        isReportAccepted = true;
        return needsReload;
    }

    /** Returns the topic with leader -1 for each partition in which this broker must neither lead nor follow yet. */
    public TopicRow hideFormerRoles(TopicRow topic) {
        if (isReportAccepted || topic.partitions().stream().noneMatch(partition -> mustHideLeader(topic, partition))) {
            return topic;
        }
        hasHiddenLeaders = true;
        List<PartitionRow> partitions = topic.partitions().stream().map(partition -> mustHideLeader(topic, partition)
                ? new PartitionRow(partition.index(), -1, partition.leaderEpoch(), partition.replicas(), partition.isr(),
                        partition.eligible(), partition.version(), partition.reassignment(), partition.reconciliation()) : partition).toList();
        return new TopicRow(topic.id(), topic.name(), topic.internal(), topic.configsHeld(), partitions, topic.configs());
    }

    private boolean mustHideLeader(TopicRow topic, PartitionRow partition) {
        boolean isElectable = partition.isr().contains(self) || partition.eligible().contains(self);
        return partition.leader() == self || isElectable && !logs.holds(new TopicPartition(topic.name(), partition.index()), topic.id());
    }
}
