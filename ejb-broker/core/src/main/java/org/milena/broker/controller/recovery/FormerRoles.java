package org.milena.broker.controller.recovery;

import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.controller.Controllership;
import org.milena.broker.log.LogManager;
import org.milena.broker.metadata.MetadataStore.PartitionRow;
import org.milena.broker.metadata.MetadataStore.TopicRow;

/**
 * What the metadata store says that this broker leads, and means an earlier start of it. A start may have lost records, and leads only where it was
 * elected itself. Before the controller has taken in what it has, that is nowhere: the controller may not even know that there is a new start, and go
 * on giving new epochs to the one before. All those it ends when it hears of the new one.
 *
 * <p>Nor does it follow, until then, where it counts as having all records and has no log, as after a change of disks. Following would make an empty
 * log, which its report would name and the controller could elect.
 *
 * <p>Called on the serial executor of {@link Controllership} only.
 */
public final class FormerRoles {

    private final int self;
    private final LogManager logs;
    private boolean areOver;
    private boolean anyHidden;

    public FormerRoles(int self, LogManager logs) {
        this.self = self;
        this.logs = logs;
    }

    /**
     * The controller knows what this start has.
     *
     * @return whether the store is to be read again: what was hidden may be this start's by now
     */
    public boolean end() {
        boolean again = !areOver && anyHidden;
        areOver = true;
        return again;
    }

    public TopicRow without(TopicRow topic) {
        if (areOver || topic.partitions().stream().noneMatch(partition -> isFormer(topic, partition))) {
            return topic;
        }
        anyHidden = true;
        List<PartitionRow> partitions = topic.partitions().stream().map(partition -> isFormer(topic, partition)
                ? new PartitionRow(partition.index(), -1, partition.leaderEpoch(), partition.replicas(), partition.isr(),
                        partition.eligible(), partition.version(), partition.reassignment()) : partition).toList();
        return new TopicRow(topic.id(), topic.name(), topic.internal(), topic.configsHeld(), partitions, topic.configs());
    }

    private boolean isFormer(TopicRow topic, PartitionRow partition) {
        boolean isElectable = partition.isr().contains(self) || partition.eligible().contains(self);
        return partition.leader() == self || isElectable && !logs.holds(new TopicPartition(topic.name(), partition.index()), topic.id());
    }
}
