package org.milena.broker.controller.role;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.cluster.ClusterView;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.controller.channel.ControllerChannel;
import org.milena.broker.controller.channel.ControllerMessages;
import org.milena.broker.controller.channel.ControllerMessages.RemovedLogs;
import org.milena.broker.controller.channel.ControllerMessages.ReplicaReport;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.replication.HeldReplica;
import org.milena.broker.replication.PartitionReports;
import org.milena.broker.replication.PartitionReports.Opened;
import org.milena.protocol.message.ControllerResponseData;

/**
 * Reports this broker's replicas to the controller, which may be this broker: all of them to each new controller and after each change of a log
 * directory, and single logs as they are created or deleted. The controller elects no replica of a broker whose full report it has not accepted.
 *
 * <p>The methods of {@link PartitionReports} and {@link #onLogDirChanged} may be called on any thread, the others on the serial executor only.
 */
final class ReplicaReporter implements PartitionReports {

    private final AdminContext context;
    private final BrokerStart start;
    private final ControllerStateMachine machine;
    private final MetadataFollower metadata;
    private final ControllerChannel channel;
    private final InterBrokerSender peers;
    private final Runnable requestHeartbeat;
    /** The controller has accepted a full report that is still valid. */
    private boolean isAccepted;
    /** The response to a report is ignored if this number has changed since the report was sent. */
    private int logDirChanges;
    private boolean isLastStopReported;
    private final List<CompletableFuture<Void>> waitingForAcceptance = new ArrayList<>();

    ReplicaReporter(AdminContext context, BrokerStart start, ControllerStateMachine machine, MetadataFollower metadata, ControllerChannel channel,
            InterBrokerSender peers, Runnable requestHeartbeat) {
        this.context = context;
        this.start = start;
        this.machine = machine;
        this.metadata = metadata;
        this.channel = channel;
        this.peers = peers;
        this.requestHeartbeat = requestHeartbeat;
    }

    /** Directs all further requests to the controller of this view, which needs a full report. */
    void attach(ClusterView view) {
        isAccepted = false;
        channel.setController(view.controller(), view.controllerEpoch());
    }

    /** Sends the full report unless the controller has accepted it. */
    void reportIfNeeded() {
        if (!isAccepted) {
            report();
        }
    }

    /**
     * A log directory has failed, is full or has space again, or a log is damaged or repaired. If the report cannot be sent now, the next heartbeat
     * sends it.
     *
     * @return completes when a controller has accepted a report from after this call
     */
    CompletableFuture<Void> onLogDirChanged() {
        CompletableFuture<Void> accepted = new CompletableFuture<>();
        context.executeUnlessStopping(() -> {
            waitingForAcceptance.add(accepted);
            isAccepted = false;
            logDirChanges++;
            if (machine.state().epoch() != ControllerState.NO_EPOCH) {
                report();
            }
        });
        return accepted;
    }

    private void report() {
        long highestChange = metadata.highestChange();
        List<HeldReplica> replicas = start.replicas().get(); // Before allOnline: a directory that fails in between explains the missing replicas.
        ReplicaReport report = new ReplicaReport(start.brokerId(), start.incarnation(), highestChange, start.lastStop().isIntact(),
                context.allOnline(), replicas);
        machine.active().ifPresentOrElse(controller -> {
            if (controller.onReplicaReport(report) == Errors.NONE) {
                onAccepted();
            }
        }, () -> send(report));
    }

    private void send(ReplicaReport report) {
        long sentInEpoch = machine.state().epoch();
        int sentAfterChanges = logDirChanges;
        peers.send(context.image().controllerId(), ControllerMessages.write(channel.nextStamp(), report), ControllerResponseData.class)
                .whenComplete((response, error) -> context.executeUnlessStopping(() -> {
                    if (error == null && machine.state().epoch() == sentInEpoch && logDirChanges == sentAfterChanges
                            && ControllerMessages.readErrors(response).equals(List.of(Errors.NONE))) {
                        onAccepted();
                        // Reports of single logs carry no epoch, so the controller may have discarded one while it was still in its previous epoch.
                        context.broker().createPlannedLogs(context.image());
                    }
                }));
    }

    private void onAccepted() {
        isAccepted = true;
        waitingForAcceptance.forEach(waiting -> waiting.complete(null));
        waitingForAcceptance.clear();
        if (start.formerRoles().onReportAccepted() && !machine.isActive()) {
            metadata.rewind();
            requestHeartbeat.run();
        }
        if (!isLastStopReported) {
            isLastStopReported = true;
            start.lastStop().markReported();
        }
        onTopicsDeleted(metadata.deletedTopics());
    }

    /**
     * Reports the deleted topics of which this broker has no logs, because it never had any or removed them at its start. Topics whose deletion is
     * under way in the image are reported by {@link #onLogsRemoved} instead.
     */
    void onTopicsDeleted(Set<Uuid> topics) {
        if (!isAccepted) {
            return;
        }
        Set<Uuid> absent = new HashSet<>(topics);
        absent.removeAll(context.image().underway().deleted().keySet());
        if (absent.isEmpty() || !context.allOnline()) {
            return;
        }
        start.replicas().get().forEach(replica -> absent.remove(replica.topicId()));
        if (!absent.isEmpty()) {
            reportRemoved(absent.stream().map(id -> new RemovedLogs(start.brokerId(), id, true, null)).toList());
        }
    }

    @Override
    public void onLogsOpened(List<Opened> logs) {
        context.executeUnlessStopping(() -> machine.active().ifPresentOrElse(controller -> controller.onLogsOpened(logs),
                () -> channel.sendWithRetries(ControllerMessages.write(logs, List.of()))));
    }

    @Override
    public void onLogsRemoved(int broker, Uuid topicId, boolean complete, Throwable failure) {
        String message = failure == null ? null : String.valueOf(failure.getMessage());
        context.executeUnlessStopping(() -> reportRemoved(List.of(new RemovedLogs(broker, topicId, complete, message))));
    }

    private void reportRemoved(List<RemovedLogs> topics) {
        machine.active().ifPresentOrElse(controller -> controller.onLogsRemoved(topics),
                () -> channel.sendWithRetries(ControllerMessages.write(List.of(), topics)));
    }
}
