package org.milena.broker.controller;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.controller.partition.PendingPartitions;
import org.milena.broker.controller.partition.Reassignments;
import org.milena.broker.controller.partition.Reconciliations;
import org.milena.broker.controller.recovery.LostPartitions;
import org.milena.broker.controller.topic.TopicChanges;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.metadata.ReconciliationRequest;

/**
 * A broker that is its own controller and has the only replica of every partition. That replica is always the preferred leader, and an unclean
 * election gives a lost partition a new, empty log.
 */
final class StandaloneMode implements ControllerMode {

    private final AdminContext context;
    private final LostPartitions lost;
    private final Reassignments reassignments;

    StandaloneMode(AdminContext context, TopicChanges changes, PendingPartitions partitions) {
        this.context = context;
        this.lost = new LostPartitions(context, changes, partitions);
        this.reassignments = new Reassignments(context, null, partitions.registeredBrokers());
    }

    @Override
    public void onDiskSpaceChanged() {
        // There is no other broker to which leaders could move.
    }

    @Override
    public CompletableFuture<Void> onPartitionsOffline(Collection<TopicPartition> partitions) {
        Set<TopicPartition> offline = Set.copyOf(partitions);
        return context.submit(() -> {
            List<TopicImage> changed = offline.stream().map(TopicPartition::topic).distinct().map(context.image()::topic).filter(Objects::nonNull)
                    .map(topic -> withoutLeaders(topic, offline)).toList();
            if (!changed.isEmpty()) {
                context.cache().publish(MetadataImages.with(context.image(), changed));
            }
            return null;
        });
    }

    private static TopicImage withoutLeaders(TopicImage topic, Set<TopicPartition> offline) {
        return MetadataImages.withPartitions(topic, topic.partitions().stream()
                .map(partition -> offline.contains(new TopicPartition(topic.name(), partition.index())) ? partition.withoutLeader() : partition)
                .toList());
    }

    @Override
    public void onShutdown() {
        // The incarnation, saved at the start, is enough to detect an older database.
    }

    @Override
    public CompletableFuture<Set<TopicPartition>> electLeaders(ElectionType type, Predicate<TopicPartition> requested) {
        return type == ElectionType.PREFERRED ? CompletableFuture.completedFuture(Set.of())
                : lost.beginAnew(context.image().topicsByName().values(), requested);
    }

    @Override
    public CompletableFuture<List<Errors>> reconcile(List<ReconciliationRequest> requests) {
        return CompletableFuture.completedFuture(new Reconciliations(context, true).apply(requests));
    }

    @Override
    public String noCandidateMessage(TopicPartition partition) {
        return "The only replica of " + partition + " is in an offline log directory.";
    }

    @Override
    public AlterPartitionReassignmentsResponseData reassign(AlterPartitionReassignmentsRequestData request) {
        return reassignments.alter(request);
    }
}
