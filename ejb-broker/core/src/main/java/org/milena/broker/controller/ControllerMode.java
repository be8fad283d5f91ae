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
import org.milena.broker.metadata.ReconciliationRequest;

/** The operations of {@link TopicAdministration} that differ between a standalone broker and a member of a cluster. */
sealed interface ControllerMode permits StandaloneMode, ClusteredMode {

    /** A log directory is full or has space again. May be called on any thread. */
    void onDiskSpaceChanged();

    /** The log directory of these partitions has failed. May be called on any thread. */
    CompletableFuture<Void> onPartitionsOffline(Collection<TopicPartition> partitions);

    /** The broker is shutting down and leads no partition any more. */
    void onShutdown();

    /**
     * Called on the serial executor.
     *
     * @return the partitions that have a new leader
     */
    CompletableFuture<Set<TopicPartition>> electLeaders(ElectionType type, Predicate<TopicPartition> requested);

    /** Called on the serial executor. Completes with one result for each request. */
    CompletableFuture<List<Errors>> reconcile(List<ReconciliationRequest> requests);

    /** The error message for a partition that needs an election and has no candidate. */
    String noCandidateMessage(TopicPartition partition);

    /** Called on the serial executor. */
    AlterPartitionReassignmentsResponseData reassign(AlterPartitionReassignmentsRequestData request);
}
