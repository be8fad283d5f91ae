package org.milena.broker.controller;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.controller.config.SettingsBesideLogs;
import org.milena.broker.controller.role.Controllership;
import org.milena.broker.metadata.ReconciliationRequest;

/** A member of a cluster. It reports the state of its disks to the controller, and changes partitions only while it is the active controller. */
final class ClusteredMode implements ControllerMode {

    private final Controllership controllership;
    private final SettingsBesideLogs settings;

    ClusteredMode(Controllership controllership, SettingsBesideLogs settings) {
        this.controllership = controllership;
        this.settings = settings;
    }

    @Override
    public void onDiskSpaceChanged() {
        controllership.onLogDirChanged();
    }

    @Override
    public CompletableFuture<Void> onPartitionsOffline(Collection<TopicPartition> partitions) {
        controllership.onLogDirChanged();
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void onShutdown() {
        settings.stopped(controllership.lastKnownChange());
    }

    @Override
    public CompletableFuture<Set<TopicPartition>> electLeaders(ElectionType type, Predicate<TopicPartition> requested) {
        return CompletableFuture.completedFuture(controllership.electLeaders(type, requested));
    }

    @Override
    public CompletableFuture<List<Errors>> reconcile(List<ReconciliationRequest> requests) {
        return controllership.reconcile(requests);
    }

    @Override
    public String noCandidateMessage(TopicPartition partition) {
        return "No eligible replica of " + partition + " is online.";
    }

    @Override
    public AlterPartitionReassignmentsResponseData reassign(AlterPartitionReassignmentsRequestData request) {
        return controllership.reassign(request);
    }
}
