package org.milena.broker;

import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.group.GroupCoordinator;
import org.milena.broker.group.OffsetsTopic;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.jms.JmsCatalogHandler;
import org.milena.broker.jms.JmsEnvironment;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReplicaManager;

/** The part of {@link ListenerStage} that serves the destinations of Jakarta Messaging clients. */
final class JmsSetup {

    private JmsSetup() {
    }

    static void start(BrokerContext context, PartitionStage stage, GroupCoordinator groups, HousekeepingStage housekeeping, ApiRegistry apis) {
        ReplicaManager replicas = stage.replicas();
        PartitionBounds bounds = new PartitionBounds(replicas, stage.topology().leaderOffsets());
        JmsEnvironment environment = new JmsEnvironment(context.config(), stage.topics(), groups, stage.topology()::catchUp,
                partitions -> bounds.of(partitions.stream().filter(partition -> !hasUnknownEnd(replicas, partition)).toList()),
                group -> flush(replicas.led(OffsetsTopic.NAME, groups.partitionFor(group))));
        housekeeping.tasks().everySecond(JmsCatalogHandler.register(apis, environment, context.clock())::tick);
    }

    /** The high watermark of a new leader may be too low, and a subscription would then receive earlier messages. */
    private static boolean hasUnknownEnd(ReplicaManager replicas, TopicPartition name) {
        Partition led = replicas.led(name.topic(), name.partition());
        return led != null && !led.knowsCommitted();
    }

    private static CompletableFuture<Void> flush(Partition partition) {
        return partition == null ? CompletableFuture.failedFuture(Errors.NOT_COORDINATOR.exception())
                : CompletableFuture.runAsync(() -> partition.log().flush(), partition::execute);
    }
}
