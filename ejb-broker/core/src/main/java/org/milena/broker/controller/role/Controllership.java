package org.milena.broker.controller.role;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NotControllerException;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.cluster.ClusterView;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.cluster.Member;
import org.milena.broker.cluster.Membership;
import org.milena.broker.controller.channel.ControllerChannel;
import org.milena.broker.controller.channel.ControllerMessages;
import org.milena.broker.controller.channel.ControllerMessages.RemovedLogs;
import org.milena.broker.controller.channel.RequestOrder.Stamp;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.controller.context.DeletionMarker;
import org.milena.broker.controller.partition.PendingPartitions;
import org.milena.broker.controller.partition.StateChangeLog;
import org.milena.broker.controller.partition.UncleanElections;
import org.milena.broker.controller.placement.BrokerSizes;
import org.milena.broker.controller.role.ControllerState.Recovering;
import org.milena.broker.metadata.AclMetadata;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataKinds;
import org.milena.broker.metadata.ReconciliationRequest;
import org.milena.broker.replication.IsrProposal;
import org.milena.broker.replication.PartitionReports;
import org.milena.broker.replication.PartitionReports.Opened;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Timer;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.AlterIsrRequestData;
import org.milena.protocol.message.ControllerResponseData;
import org.milena.protocol.message.MetadataChangedRequestData;
import org.milena.protocol.message.PingBrokerRequestData;
import org.milena.protocol.message.ReconcilePartitionsRequestData;
import org.milena.protocol.message.ReportLogSizeRequestData;
import org.milena.protocol.message.ReportLogsRequestData;
import org.milena.protocol.message.ReportReplicasRequestData;

/**
 * Manages whether this broker of a cluster is the controller. Brokers send their heartbeats to the shared metadata store, and each heartbeat returns
 * the live brokers and the current controller. This class turns that result into transitions of the {@link ControllerStateMachine}. It then runs the
 * {@link ActiveController} on the controller, the {@link MetadataFollower} on any other broker, or the {@link RollbackRecovery} if the store has
 * lost changes. It also serves the {@link ControllerMessages} that other brokers send.
 *
 * <p>The metadata store accepts this broker's writes only in an epoch that the broker holds. Any failure of the active controller ends that epoch,
 * because the store may then differ from the image: the next controller reloads the metadata and receives a new report from every broker.
 *
 * <p>Any thread may call the public methods, except where noted. State changes only on the {@linkplain AdminContext#serial serial executor}. If a
 * heartbeat result is still queued there when the next one arrives, only the newer one is processed. Callers that wait for a read of
 * the metadata share it likewise, so a slow store does not lengthen that queue.
 */
public final class Controllership implements Membership.Listener, IsrProposal.Sender {

    private final AdminContext context;
    private final DeletionMarker deletionMarker;
    private final BrokerStart brokerStart;
    private final InterBrokerSender peers;
    private final Runnable requestHeartbeat;
    private final ActiveController.Shared shared;
    private final ControllerStateMachine stateMachine;
    private final MetadataFollower metadata;
    private final ControllerChannel channel;
    private final ReplicaReporter reporter;
    private final BrokerSizes sizes;
    private final AtomicReference<HeartbeatResult> pendingHeartbeat = new AtomicReference<>();
    private final CoalescedCall currentRead = new CoalescedCall(() -> readMetadataIf(heartbeat -> true));
    private final CoalescedCall heartbeatRead;
    /** Null before the first heartbeat. */
    private HeartbeatResult lastHeartbeat;
    /** The last controller epoch that this broker has given up. It is never resumed. */
    private volatile long endedEpoch;

    /**
     * @param onIsrRefused     notified of each ISR change of this broker that the controller refuses
     * @param requestHeartbeat causes a heartbeat now, ahead of its schedule
     */
    public Controllership(AdminContext context, PendingPartitions partitions, DeletionMarker deletionMarker, BrokerStart brokerStart,
                          InterBrokerSender peers, Timer timer, BrokerClock clock, Consumer<IsrProposal> onIsrRefused, Runnable requestHeartbeat) {
        this.context = context;
        this.deletionMarker = deletionMarker;
        this.brokerStart = brokerStart;
        this.peers = peers;
        this.requestHeartbeat = requestHeartbeat;
        this.shared = new ActiveController.Shared(context, partitions, new PeriodicChecks(context, partitions.registeredBrokers(), clock),
                new StateChangeLog(),
                new LongAdder());
        this.stateMachine = new ControllerStateMachine(brokerStart.brokerId());
        this.metadata = new MetadataFollower(context, brokerStart.formerRoles());
        this.heartbeatRead = new CoalescedCall(() -> readMetadataIf(metadata::isBehind));
        this.channel = new ControllerChannel(brokerStart.brokerId(), brokerStart.incarnation(), peers, timer,
                proposals -> submit(controller -> controller.alterIsr(proposals)), onIsrRefused);
        this.reporter = new ReplicaReporter(context, brokerStart, stateMachine, metadata, channel, peers, requestHeartbeat);
        this.sizes = new BrokerSizes(context, peers, clock);
        metadata.writeInEpoch(ControllerState.NO_EPOCH);
        partitions.setBrokerSizes(sizes::sizeOf);
        UncleanElections.warnIfEnabled(context.config().get());
    }

    /** Returns the listener that passes this broker's created and deleted logs on to the controller. */
    public PartitionReports partitionReports() {
        return reporter;
    }

    /** Called when a log directory has failed, is full or has space again. The controller then needs a new report of this broker's replicas. */
    public void onLogDirChanged() {
        reporter.onLogDirChanged();
    }

    /** Reports this broker's replicas again. Completes when the image shows what the controller has made of that report. */
    public CompletableFuture<Void> reportReplicas() {
        return reporter.onLogDirChanged().thenCompose(accepted -> catchUp());
    }

    /** The number of the latest metadata change that this broker has read or written. The metadata store numbers its changes in order. */
    public long lastKnownChange() {
        return metadata.lastKnownChange();
    }

    /** The number of unclean elections that this broker has held since its start. */
    public long uncleanElections() {
        return shared.uncleanElections().sum();
    }

    // ---- heartbeats

    @Override
    public void onHeartbeat(ClusterView view, Map<Integer, Member> live, long ownEpoch) {
        brokerStart.restoredLogs().heartbeat(view); // Records the heartbeat in the log directories, to detect later that they were restored.
        if (pendingHeartbeat.getAndSet(new HeartbeatResult(view, live, ownEpoch)) == null) {
            context.executeUnlessStopping(() -> process(pendingHeartbeat.getAndSet(null)));
        }
    }

    private void process(HeartbeatResult heartbeat) {
        lastHeartbeat = heartbeat;
        shared.partitions().registeredBrokers().update(heartbeat.view(), heartbeat.live());
        if (heartbeat.isElected() && heartbeat.ownEpoch() == endedEpoch) {
            return; // The next heartbeat begins a new epoch.
        }
        try {
            updateRole(heartbeat);
            stateMachine.heartbeatProcessed();
            reportIfNeeded(heartbeat);
            sizes.reportIfDue();
        } catch (RuntimeException e) {
            if (heartbeat.isElected()) {
                endEpoch(e);
            } else {
                stateMachine.readFailed(e);
            }
        }
        shared.changeLog().flush();
    }

    private void reportIfNeeded(HeartbeatResult heartbeat) {
        if (heartbeat.live().containsKey(brokerStart.brokerId()) && !stateMachine.isRecovering()) {
            reporter.reportIfNeeded();
        }
    }

    /** Takes the role that the heartbeat calls for: recovering from a rollback of the store, being the controller, or following the controller. */
    private void updateRole(HeartbeatResult heartbeat) {
        if (stateMachine.isActive() && !heartbeat.isElected()) {
            stateMachine.resign("it no longer holds the controller epoch");
            stopWriting();
        }
        if (metadata.isStoreRolledBack(heartbeat.view(), stateMachine.isRecovering())) {
            recoverFromRollback(heartbeat);
            return;
        }
        if (stateMachine.isRecovering()) {
            stateMachine.rollbackRepaired();
        }
        metadata.observeEpoch(heartbeat.view().controllerEpoch());
        if (heartbeat.isElected()) {
            actAsController(heartbeat);
        } else {
            follow(heartbeat);
        }
    }

    private void actAsController(HeartbeatResult heartbeat) {
        long epoch = heartbeat.ownEpoch();
        if (stateMachine.isActive() && stateMachine.state().epoch() == epoch) {
            metadata.updateBrokers(heartbeat);
        } else {
            metadata.writeInEpoch(epoch);
            reporter.attach(heartbeat.view());
            readMetadata(heartbeat);
            ActiveController controller = new ActiveController(epoch, shared, metadata);
            stateMachine.activate(epoch, controller);
            controller.resumePlannedPartitions(this::endEpoch);
        }
        stateMachine.active().orElseThrow().onHeartbeat(heartbeat, () -> reportIfNeeded(heartbeat));
        deletionMarker.removeUnused();
    }

    private void follow(HeartbeatResult heartbeat) {
        ClusterView view = heartbeat.view();
        boolean isNewController = stateMachine.state().epoch() != view.controllerEpoch() || view.controller() != context.image().controllerId();
        if (isNewController) {
            stateMachine.follow(view.controller(), view.controllerEpoch());
            reporter.attach(view);
        }
        if (metadata.isBehind(heartbeat)) {
            readMetadata(heartbeat);
        }
        if (isNewController) {
            context.broker().createPlannedLogs(context.image());
        }
    }

    /** Handles a heartbeat while the store lacks changes that this broker has seen. Once this broker is elected, it may write those changes back. */
    private void recoverFromRollback(HeartbeatResult heartbeat) {
        if (!stateMachine.isRecovering()) {
            stateMachine.rollbackDetected(isImageComplete -> new RollbackRecovery(context, brokerStart, metadata, isImageComplete));
        }
        RollbackRecovery recovery = ((Recovering) stateMachine.state()).recovery();
        recovery.onHeartbeat(context.config().get().brokerSessionTimeoutMs());
        if (heartbeat.isElected() && recovery.claimsControl()) {
            recovery.writeBack(heartbeat);
            throw new NotControllerException("it has written the lost changes back, and a new controller epoch begins");
        }
    }

    private void readMetadata(HeartbeatResult heartbeat) {
        reporter.onTopicsDeleted(metadata.read(heartbeat, stateMachine.isRecovering()));
    }

    /** @param cause a {@link NotControllerException} is an orderly resignation; after any other exception, the outcome of a write may be unknown */
    private void endEpoch(RuntimeException cause) {
        if (cause instanceof NotControllerException) {
            stateMachine.resign(cause.getMessage());
        } else {
            stateMachine.writeFailed(cause);
        }
        endedEpoch = lastHeartbeat.ownEpoch();
        metadata.rewind(); // The next read reloads all metadata.
        stopWriting();
    }

    private void stopWriting() {
        metadata.writeInEpoch(ControllerState.NO_EPOCH);
        shared.partitions().abandon(new NotControllerException("This broker is no longer the controller"));
    }

    /** Completes when the image has everything that is in the metadata store now. */
    public CompletableFuture<Void> catchUp() {
        return currentRead.get();
    }

    /** Completes when the image has everything that the last heartbeat has found. That usually needs no further read. */
    public CompletableFuture<Void> heartbeatApplied() {
        return heartbeatRead.get();
    }

    private CompletableFuture<Void> readMetadataIf(Predicate<HeartbeatResult> isNeeded) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        context.executeUnlessStopping(() -> {
            try {
                if (stateMachine.isRecovering()) { // A read would hide the end of the write-back from the next heartbeat.
                    throw new IllegalStateException("The metadata database was rolled back, and its changes are being written back");
                }
                if (!stateMachine.isActive() && lastHeartbeat != null && isNeeded.test(lastHeartbeat)) {
                    readMetadata(lastHeartbeat);
                }
                done.complete(null);
            } catch (RuntimeException e) {
                done.completeExceptionally(e);
            } catch (Error e) {
                done.completeExceptionally(e); // Otherwise no later read would begin.
                throw e;
            }
        });
        return done;
    }

    @Override
    public long resignedControllerEpoch() {
        return endedEpoch;
    }

    @Override
    public boolean mustTakeOver() {
        return stateMachine.state() instanceof Recovering recovering && recovering.recovery().claimsControl();
    }

    @Override
    public void onRegistrationLost() {
        // The new incarnation number (Kafka's broker epoch) is discarded. Allocating it keeps the store from issuing this broker's number again.
        context.store().newIncarnation(brokerStart.brokerId(), brokerStart.incarnation());
    }

    @Override
    public void onProcessRolledBack() {
        // The running process was restored from a snapshot together with its disks, so its logs are marked as outdated.
        brokerStart.restoredLogs().rolledBack();
    }

    // ---- requests to other brokers

    @Override
    public CompletableFuture<?> ping(int broker) {
        return peers.send(broker, new PingBrokerRequestData().setBroker(brokerStart.brokerId()), ControllerResponseData.class);
    }

    @Override
    public void propose(IsrProposal change) {
        channel.propose(change);
    }

    /** The controller notifies the other brokers of each change to topics, deletion marks or ACLs, so that they need not wait for a heartbeat. */
    public void onImagePublished(MetadataImage before, MetadataImage after) {
        if (after.controllerId() == brokerStart.brokerId() && (before.topicsById() != after.topicsById() || before.underway() != after.underway()
                || AclMetadata.mayHaveChanged(before, after)
                || !before.get(MetadataKinds.DELETION_MARKS).equals(after.get(MetadataKinds.DELETION_MARKS)))) {
            notifyBrokers(after);
        }
    }

    /** Makes the other brokers read the metadata store now. Called after this broker has recorded its shutdown or resignation there. */
    public void notifyOtherBrokers() {
        notifyBrokers(context.image());
    }

    private void notifyBrokers(MetadataImage image) {
        image.brokers().stream().filter(broker -> broker.id() != brokerStart.brokerId())
                .forEach(broker -> peers.send(broker.id(), new MetadataChangedRequestData().setBroker(brokerStart.brokerId()),
                ControllerResponseData.class));
    }

    // ---- admin requests

    /**
     * Elects leaders for the requested partitions, and returns those whose leader has changed. Must be called on the serial executor.
     *
     * @throws NotControllerException if this broker is not the active controller
     */
    public Set<TopicPartition> electLeaders(ElectionType type, Predicate<TopicPartition> requested) {
        return asActiveController(controller -> controller.electLeaders(type, requested));
    }

    /**
     * Starts or cancels partition reassignments. Must be called on the serial executor.
     *
     * @throws NotControllerException if this broker is not the active controller
     */
    public AlterPartitionReassignmentsResponseData reassign(AlterPartitionReassignmentsRequestData request) {
        return asActiveController(controller -> controller.reassign(request));
    }

    /** Serves the requests of this broker's leaders, or sends them to the controller once. Must be called on the serial executor. */
    public CompletableFuture<List<Errors>> reconcile(List<ReconciliationRequest> requests) {
        if (stateMachine.isActive()) {
            return CompletableFuture.completedFuture(asActiveController(controller -> controller.reconcile(requests)));
        }
        return peers.send(context.image().controllerId(), ControllerMessages.writeReconciliations(requests), ControllerResponseData.class)
                .thenApply(ControllerMessages::readErrors);
    }

    // ---- requests from other brokers

    /**
     * Serves a request of {@link ControllerMessages}.
     *
     * @return fails with {@link NotControllerException} if the request needs the active controller and this broker is not it
     */
    public CompletableFuture<ControllerResponseData> handle(ApiMessage request) {
        if (request instanceof ReportReplicasRequestData report) {
            return submitUnlessOvertaken(PrivateApiKey.REPORT_REPLICAS, ControllerMessages.readStamp(report),
                    controller -> List.of(controller.onReplicaReport(ControllerMessages.readReplicaReport(report))));
        } else if (request instanceof AlterIsrRequestData proposals) {
            return submitUnlessOvertaken(PrivateApiKey.ALTER_ISR, ControllerMessages.readStamp(proposals),
                    controller -> controller.alterIsr(ControllerMessages.readIsrChanges(proposals)));
        } else if (request instanceof ReportLogsRequestData logs) {
            return onLogReport(ControllerMessages.readOpened(logs), ControllerMessages.readRemoved(logs));
        } else if (request instanceof ReconcilePartitionsRequestData changes) {
            return submit(controller -> ControllerMessages.response(controller.reconcile(ControllerMessages.readReconciliations(changes))));
        } else if (request instanceof ReportLogSizeRequestData size) {
            return submit(controller -> sizes.onReport(size));
        } else if (request instanceof MetadataChangedRequestData) {
            requestHeartbeat.run();
        } else if (!(request instanceof PingBrokerRequestData)) {
            throw new IllegalArgumentException("Unsupported controller request " + PrivateApiKey.of(request));
        }
        return CompletableFuture.completedFuture(success());
    }

    /**
     * Runs the operation, unless a later request of the same sender has overtaken this one, or the request was meant for another controller epoch.
     * Both cases return NOT_CONTROLLER: the sender no longer waits for an overtaken request, and resends one that was meant for another epoch.
     */
    private CompletableFuture<ControllerResponseData> submitUnlessOvertaken(PrivateApiKey api, Stamp stamp, Function<ActiveController,
            List<Errors>> operation) {
        return submit(controller -> controller.admit(api, stamp) ? operation.apply(controller) : List.of(Errors.NOT_CONTROLLER))
                .thenApply(ControllerMessages::response);
    }

    private CompletableFuture<ControllerResponseData> onLogReport(List<Opened> opened, List<RemovedLogs> removed) {
        return submit(controller -> {
            controller.onLogsOpened(opened);
            controller.onLogsRemoved(removed);
            return success();
        });
    }

    private static ControllerResponseData success() {
        return ControllerMessages.response(List.of(Errors.NONE));
    }

    private <T> CompletableFuture<T> submit(Function<ActiveController, T> operation) {
        try {
            return CompletableFuture.supplyAsync(() -> asActiveController(operation), context.serial());
        } catch (RejectedExecutionException stopping) {
            return CompletableFuture.failedFuture(new NotControllerException("This broker is stopping"));
        }
    }

    /**
     * Runs an operation of the active controller; called on the serial executor. A failure of the operation ends the epoch.
     *
     * @throws NotControllerException if this broker is not the active controller, or the operation has failed
     */
    private <T> T asActiveController(Function<ActiveController, T> operation) {
        ActiveController controller = stateMachine.active().orElseThrow(() -> new NotControllerException("This broker is not the controller"));
        try {
            return operation.apply(controller);
        } catch (RuntimeException e) {
            endEpoch(e);
            throw new NotControllerException("This broker has just resigned as the controller", e);
        }
    }
}
