package org.milena.broker.controller.role;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.controller.channel.ControllerMessages.RemovedLogs;
import org.milena.broker.controller.channel.ControllerMessages.ReplicaReport;
import org.milena.broker.controller.channel.RequestOrder;
import org.milena.broker.controller.channel.RequestOrder.Stamp;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.controller.context.BrokerLogDirs;
import org.milena.broker.controller.partition.Failover;
import org.milena.broker.controller.partition.PendingPartitions;
import org.milena.broker.controller.partition.PreferredElections;
import org.milena.broker.controller.partition.Reassignments;
import org.milena.broker.controller.partition.Reconciliations;
import org.milena.broker.controller.partition.StateChangeLog;
import org.milena.broker.controller.partition.UncleanElections;
import org.milena.broker.metadata.ReconciliationRequest;
import org.milena.broker.replication.IsrProposal;
import org.milena.broker.replication.PartitionReports.Opened;
import org.milena.protocol.PrivateApiKey;

/**
 * The decisions of the active controller in one epoch: leaders, ISRs and replica sets. It owns what is valid in that epoch only, namely the replicas
 * that each broker has reported and the order of each broker's requests, and is discarded when the epoch ends.
 *
 * <p>Called on the serial executor. A method throws only if the metadata store fails or refuses a write; the caller must then end the epoch.
 */
final class ActiveController {

    /**
     * The controller's collaborators that outlive an epoch.
     *
     * @param upkeep           keeps its schedule, so that a series of short epochs does not postpone the periodic checks for ever
     * @param changeLog        remembers its warnings, and is flushed after the epoch has ended as well
     * @param uncleanElections counts since the broker's start
     */
    record Shared(AdminContext context, PendingPartitions partitions, PeriodicChecks upkeep, StateChangeLog changeLog, LongAdder uncleanElections) {
    }

    private final AdminContext context;
    private final PendingPartitions partitions;
    private final PeriodicChecks upkeep;
    private final MetadataFollower metadata;
    private final RequestOrder order;
    private final Failover failover;
    private final PreferredElections preferred;
    private final UncleanElections unclean;
    private final Reassignments reassignments;

    ActiveController(long epoch, Shared shared, MetadataFollower metadata) {
        this.context = shared.context();
        this.partitions = shared.partitions();
        this.upkeep = shared.upkeep();
        this.metadata = metadata;
        this.order = new RequestOrder(epoch);
        this.failover = new Failover(context, shared.changeLog(),
                new BrokerLogDirs(context, partitions.registeredBrokers())::brokersWithoutTieredStorage);
        this.preferred = new PreferredElections(context, failover);
        this.unclean = new UncleanElections(context, failover, shared.uncleanElections());
        this.reassignments = new Reassignments(context, failover, partitions.registeredBrokers());
    }

    /**
     * Continues the creation of partitions that an earlier controller has planned.
     *
     * @param onWriteFailure called later if their first leaders cannot be stored
     */
    void resumePlannedPartitions(Consumer<RuntimeException> onWriteFailure) {
        context.image().underway().planned().values().forEach(planned -> partitions.resumeCreation(planned, onWriteFailure));
        context.broker().createPlannedLogs(context.image());
    }

    /**
     * Moves leaders and ISRs away from offline brokers, and runs the periodic checks that are due.
     *
     * @param reportOwnReplicas runs before the first decision. A new controller can then elect its own replicas in the write that removes the failed
     *                          leader, instead of storing those partitions without a leader first
     */
    void onHeartbeat(HeartbeatResult heartbeat, Runnable reportOwnReplicas) {
        Map<Integer, Long> live = heartbeat.incarnations();
        failover.setLiveBrokers(live);
        reportOwnReplicas.run();
        failover.reviewIfDue();
        unclean.whereEnabled();
        upkeep.runDueChecks(live, preferred, reassignments);
    }

    /** Whether a request is meant for this epoch and has not been overtaken by a later one of its sender. */
    boolean admit(PrivateApiKey api, Stamp stamp) {
        return order.admit(api, stamp);
    }

    /** @return STALE_BROKER_EPOCH if the broker has to report again */
    Errors onReplicaReport(ReplicaReport report) {
        upkeep.postpone();
        return failover.onReplicaReport(report, report.lastReadChange() >= metadata.highestChange()) ? Errors.NONE : Errors.STALE_BROKER_EPOCH;
    }

    void onLogsOpened(List<Opened> logs) {
        partitions.onLogsOpened(logs);
    }

    void onLogsRemoved(List<RemovedLogs> topics) {
        topics.forEach(topic -> partitions.onLogsRemoved(topic.broker(), topic.topicId(), topic.complete(),
                topic.failure() == null ? null : new KafkaStorageException(topic.failure())));
    }

    /** @return one result for each proposal */
    List<Errors> alterIsr(List<IsrProposal> proposals) {
        return failover.alterIsr(proposals);
    }

    /** @return one result for each request */
    List<Errors> reconcile(List<ReconciliationRequest> requests) {
        return new Reconciliations(context, false).apply(requests);
    }

    /** @return the partitions that have a new leader */
    Set<TopicPartition> electLeaders(ElectionType type, Predicate<TopicPartition> requested) {
        return type == ElectionType.PREFERRED ? preferred.elect(requested) : unclean.onRequest(requested);
    }

    AlterPartitionReassignmentsResponseData reassign(AlterPartitionReassignmentsRequestData request) {
        upkeep.postpone(); // The partitions may have other preferred leaders afterwards.
        return reassignments.alter(request);
    }
}
