package org.milena.broker.controller.channel;

import java.util.Collection;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.controller.channel.RequestOrder.Stamp;
import org.milena.broker.metadata.Reconciliation;
import org.milena.broker.metadata.ReconciliationRequest;
import org.milena.broker.replication.Follower;
import org.milena.broker.replication.HeldReplica;
import org.milena.broker.replication.IsrProposal;
import org.milena.broker.replication.PartitionReports.Opened;
import org.milena.protocol.message.AlterIsrRequestData;
import org.milena.protocol.message.AlterIsrRequestData.IsrChange;
import org.milena.protocol.message.AlterIsrRequestData.IsrMember;
import org.milena.protocol.message.ControllerResponseData;
import org.milena.protocol.message.ReconcilePartitionsRequestData;
import org.milena.protocol.message.ReconcilePartitionsRequestData.PartitionChange;
import org.milena.protocol.message.ReportLogsRequestData;
import org.milena.protocol.message.ReportLogsRequestData.OpenedLog;
import org.milena.protocol.message.ReportLogsRequestData.RemovedTopic;
import org.milena.protocol.message.ReportReplicasRequestData;
import org.milena.protocol.message.ReportReplicasRequestData.ReportedLog;

/**
 * Converts the messages between brokers and their controller to and from the controller's types.
 * Each {@code write} method builds a request, and each {@code read} method parses one. All requests share one response format: a list of errors.
 */
public final class ControllerMessages {

    private ControllerMessages() {
    }

    /**
     * A ReportReplicas request: all logs that a broker has open.
     *
     * @param incarnation    identifies this start of the broker, like Kafka's broker epoch
     * @param lastReadChange the number of the last metadata change that the broker has read; the metadata store numbers its changes in order
     * @param lostNoRecords         false if the broker may have lost acknowledged records when it last stopped, because its machine crashed
     * @param allLogDirsOnline      whether all log directories of the broker are online
     */
    public record ReplicaReport(int broker, long incarnation, long lastReadChange, boolean lostNoRecords, boolean allLogDirsOnline,
                                List<HeldReplica> logs) {
    }

    /**
     * Reports that a broker has removed its logs of a deleted topic.
     *
     * @param complete false if a log was not found or a log directory is offline, so that logs may reappear when a disk is mounted again
     * @param failure  the reason why some logs remain, or null
     */
    public record RemovedLogs(int broker, Uuid topicId, boolean complete, String failure) {
    }

    /** The stamp that orders the ReportReplicas and AlterIsr requests of one broker; see {@link RequestOrder}. */
    public static Stamp readStamp(ReportReplicasRequestData request) {
        return new Stamp(request.broker(), request.incarnation(), request.controllerEpoch(), request.number());
    }

    public static Stamp readStamp(AlterIsrRequestData request) {
        return new Stamp(request.broker(), request.incarnation(), request.controllerEpoch(), request.number());
    }

    public static ReportReplicasRequestData write(Stamp stamp, ReplicaReport report) {
        return new ReportReplicasRequestData().setBroker(stamp.broker()).setIncarnation(stamp.incarnation())
                .setControllerEpoch(stamp.controllerEpoch()).setNumber(stamp.number())
                .setSeen(report.lastReadChange).setIntact(report.lostNoRecords).setAllOnline(report.allLogDirsOnline)
                .setLogs(report.logs.stream().map(log -> new ReportedLog().setTopicId(log.topicId()).setPartition(log.partition())
                        .setLatestEpoch(log.latestEpoch()).setLogEnd(log.logEndOffset()).setLedEpoch(log.ledEpoch()).setWritable(log.writable())
                        .setCopies(log.canReplicate())).toList());
    }

    public static ReplicaReport readReplicaReport(ReportReplicasRequestData request) {
        List<HeldReplica> logs = request.logs().stream().map(log -> new HeldReplica(log.topicId(), log.partition(), log.latestEpoch(), log.logEnd(),
                log.ledEpoch(), log.writable(), log.copies())).toList();
        return new ReplicaReport(request.broker(), request.incarnation(), request.seen(), request.intact(), request.allOnline(), logs);
    }

    public static ReportLogsRequestData write(Collection<Opened> opened, Collection<RemovedLogs> removed) {
        return new ReportLogsRequestData()
                .setOpened(opened.stream().map(log -> new OpenedLog().setBroker(log.broker()).setTopicId(log.topicId()).setPartition(log.partition())
                        .setLatestEpoch(log.latestEpoch()).setError(log.failure() == null ? null : String.valueOf(log.failure().getMessage())))
                        .toList())
                .setRemoved(removed.stream().map(topic -> new RemovedTopic().setBroker(topic.broker()).setTopicId(topic.topicId())
                        .setComplete(topic.complete()).setError(topic.failure())).toList());
    }

    /** A log that could not be opened has a {@link KafkaStorageException} as its failure. */
    public static List<Opened> readOpened(ReportLogsRequestData request) {
        return request.opened().stream().map(log -> new Opened(log.broker(), log.topicId(), log.partition(), log.latestEpoch(),
                log.error() == null ? null : new KafkaStorageException(log.error()))).toList();
    }

    public static List<RemovedLogs> readRemoved(ReportLogsRequestData request) {
        return request.removed().stream().map(topic -> new RemovedLogs(topic.broker(), topic.topicId(), topic.complete(), topic.error())).toList();
    }

    static AlterIsrRequestData write(Stamp stamp, Collection<IsrProposal> changes) {
        return new AlterIsrRequestData().setBroker(stamp.broker()).setIncarnation(stamp.incarnation()).setControllerEpoch(stamp.controllerEpoch())
                .setNumber(stamp.number()).setChanges(changes.stream().map(ControllerMessages::write).toList());
    }

    private static IsrChange write(IsrProposal change) {
        return new IsrChange().setTopicId(change.topicId()).setTopic(change.partition().topic()).setPartition(change.partition().partition())
                .setLeaderEpoch(change.leaderEpoch()).setVersion(change.version())
                .setInSync(change.isr().stream().map(each -> new IsrMember().setBroker(each.broker()).setIncarnation(each.incarnation())).toList());
    }

    public static List<IsrProposal> readIsrChanges(AlterIsrRequestData request) {
        return request.changes().stream().map(change -> {
            List<Follower> isr = change.inSync().stream().map(each -> new Follower(each.broker(), each.incarnation())).toList();
            return new IsrProposal(new TopicPartition(change.topic(), change.partition()), change.topicId(), change.leaderEpoch(), change.version(),
                    isr);
        }).toList();
    }

    public static ReconcilePartitionsRequestData writeReconciliations(List<ReconciliationRequest> partitions) {
        return new ReconcilePartitionsRequestData().setPartitions(partitions.stream().map(each -> new PartitionChange().setTopicId(each.topicId())
                .setPartition(each.partition()).setBroker(each.leader()).setLeaderEpoch(each.leaderEpoch()).setNextEpoch(each.nextEpoch())
                .setDue(each.next().isDue()).setUnconfirmedEpoch(each.next().unconfirmedEpoch())).toList());
    }

    public static List<ReconciliationRequest> readReconciliations(ReconcilePartitionsRequestData request) {
        return request.partitions().stream().map(each -> new ReconciliationRequest(each.topicId(), each.partition(), each.broker(),
                each.leaderEpoch(), each.nextEpoch(), new Reconciliation(each.due(), each.unconfirmedEpoch()))).toList();
    }

    /** An executed AlterIsr request gets one error, or NONE, for each change; other requests get one. */
    public static ControllerResponseData response(Collection<Errors> errors) {
        return new ControllerResponseData().setErrorCodes(errors.stream().map(Errors::code).toList());
    }

    public static List<Errors> readErrors(ControllerResponseData response) {
        return response.errorCodes().stream().map(Errors::forCode).toList();
    }
}
