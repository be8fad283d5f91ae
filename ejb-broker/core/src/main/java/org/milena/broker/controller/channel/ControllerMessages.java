package org.milena.broker.controller.channel;

import static org.milena.protocol.schema.ControllerSchemas.ALL_ONLINE;
import static org.milena.protocol.schema.ControllerSchemas.BROKER;
import static org.milena.protocol.schema.ControllerSchemas.BYTES;
import static org.milena.protocol.schema.ControllerSchemas.CHANGES;
import static org.milena.protocol.schema.ControllerSchemas.COMPLETE;
import static org.milena.protocol.schema.ControllerSchemas.CONTROLLER_EPOCH;
import static org.milena.protocol.schema.ControllerSchemas.COPIES;
import static org.milena.protocol.schema.ControllerSchemas.DUE;
import static org.milena.protocol.schema.ControllerSchemas.ERROR;
import static org.milena.protocol.schema.ControllerSchemas.ERRORS;
import static org.milena.protocol.schema.ControllerSchemas.INCARNATION;
import static org.milena.protocol.schema.ControllerSchemas.INTACT;
import static org.milena.protocol.schema.ControllerSchemas.ISR_REQUEST;
import static org.milena.protocol.schema.ControllerSchemas.LATEST_EPOCH;
import static org.milena.protocol.schema.ControllerSchemas.LEADER_EPOCH;
import static org.milena.protocol.schema.ControllerSchemas.LED_EPOCH;
import static org.milena.protocol.schema.ControllerSchemas.LOGS;
import static org.milena.protocol.schema.ControllerSchemas.LOGS_REQUEST;
import static org.milena.protocol.schema.ControllerSchemas.LOG_END;
import static org.milena.protocol.schema.ControllerSchemas.NAME;
import static org.milena.protocol.schema.ControllerSchemas.NEXT_EPOCH;
import static org.milena.protocol.schema.ControllerSchemas.NUMBER;
import static org.milena.protocol.schema.ControllerSchemas.OPENED;
import static org.milena.protocol.schema.ControllerSchemas.PARTITION;
import static org.milena.protocol.schema.ControllerSchemas.RECONCILE_REQUEST;
import static org.milena.protocol.schema.ControllerSchemas.RECONCILIATIONS;
import static org.milena.protocol.schema.ControllerSchemas.REMOVED;
import static org.milena.protocol.schema.ControllerSchemas.REPLICAS;
import static org.milena.protocol.schema.ControllerSchemas.REPLICAS_REQUEST;
import static org.milena.protocol.schema.ControllerSchemas.RESPONSE;
import static org.milena.protocol.schema.ControllerSchemas.SEEN;
import static org.milena.protocol.schema.ControllerSchemas.SENDER_REQUEST;
import static org.milena.protocol.schema.ControllerSchemas.SIZE_REQUEST;
import static org.milena.protocol.schema.ControllerSchemas.TOPIC;
import static org.milena.protocol.schema.ControllerSchemas.UNCONFIRMED_EPOCH;
import static org.milena.protocol.schema.ControllerSchemas.VERSION;
import static org.milena.protocol.schema.ControllerSchemas.WRITABLE;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.controller.channel.RequestOrder.Stamp;
import org.milena.broker.metadata.Reconciliation;
import org.milena.broker.metadata.ReconciliationRequest;
import org.milena.broker.replication.Follower;
import org.milena.broker.replication.HeldReplica;
import org.milena.broker.replication.IsrProposal;
import org.milena.broker.replication.PartitionReports.Opened;

/**
 * Converts the messages between brokers and their controller to and from structs. These messages are Milena's own, and not part of Kafka's protocol.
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

    /** A ReportLogSize request: the total size of a broker's logs. */
    public record LogSizeReport(int broker, long bytes) {
    }

    private static Struct newStampedRequest(Schema schema, Stamp stamp) {
        return new Struct(schema).set(BROKER.name, stamp.broker()).set(INCARNATION.name, stamp.incarnation())
                .set(CONTROLLER_EPOCH.name, stamp.controllerEpoch()).set(NUMBER.name, stamp.number());
    }

    /** Reads the stamp that orders the ReportReplicas and AlterIsr requests of one broker; see {@link RequestOrder}. */
    public static Stamp readStamp(Struct request) {
        return new Stamp(request.getInt(BROKER.name), request.getLong(INCARNATION.name), request.getLong(CONTROLLER_EPOCH.name),
                request.getLong(NUMBER.name));
    }

    /** Builds a ReportLogSize request. */
    public static Struct write(LogSizeReport size) {
        return new Struct(SIZE_REQUEST).set(BROKER.name, size.broker).set(BYTES.name, size.bytes);
    }

    public static LogSizeReport readLogSize(Struct request) {
        return new LogSizeReport(request.getInt(BROKER.name), request.getLong(BYTES.name));
    }

    /**
     * Builds a ReportReplicas request. On the wire, {@code SEEN} is the last metadata change that the broker has read, {@code LED_EPOCH} is the
     * leader epoch in which the broker leads the partition, and {@code COPIES} is whether the replica can replicate from its leader.
     */
    public static Struct write(Stamp stamp, ReplicaReport report) {
        Struct request = newStampedRequest(REPLICAS_REQUEST, stamp).set(SEEN.name, report.lastReadChange).set(INTACT.name, report.lostNoRecords)
                .set(ALL_ONLINE.name, report.allLogDirsOnline);
        return request.set(LOGS.name, report.logs.stream().map(log -> request.instance(LOGS.name).set(TOPIC.name, log.topicId())
                .set(PARTITION.name, log.partition()).set(LATEST_EPOCH.name, log.latestEpoch()).set(LOG_END.name, log.logEndOffset())
                .set(LED_EPOCH.name, log.ledEpoch()).set(WRITABLE.name, log.writable()).set(COPIES.name, log.canReplicate())).toArray());
    }

    public static ReplicaReport readReplicaReport(Struct request) {
        return new ReplicaReport(request.getInt(BROKER.name), request.getLong(INCARNATION.name), request.getLong(SEEN.name),
                (Boolean) request.get(INTACT.name), (Boolean) request.get(ALL_ONLINE.name),
                array(request, LOGS).map(log -> new HeldReplica((Uuid) log.get(TOPIC.name), log.getInt(PARTITION.name), log.getInt(LATEST_EPOCH.name),
                        log.getLong(LOG_END.name), log.getInt(LED_EPOCH.name), (Boolean) log.get(WRITABLE.name), (Boolean) log.get(COPIES.name)))
                        .toList());
    }

    /** Builds a ReportLogs request: the logs of new partitions that the sender has opened, and the deleted topics whose logs it has removed. */
    public static Struct write(Collection<Opened> opened, Collection<RemovedLogs> removed) {
        Struct request = new Struct(LOGS_REQUEST);
        request.set(OPENED.name, opened.stream()
                .map(log -> request.instance(OPENED.name).set(BROKER.name, log.broker()).set(TOPIC.name, log.topicId())
                .set(PARTITION.name, log.partition()).set(LATEST_EPOCH.name, log.latestEpoch())
                .set(ERROR.name, log.failure() == null ? null : String.valueOf(log.failure().getMessage()))).toArray());
        return request.set(REMOVED.name, removed.stream().map(topic -> request.instance(REMOVED.name).set(BROKER.name, topic.broker())
                .set(TOPIC.name, topic.topicId())
                .set(COMPLETE.name, topic.complete()).set(ERROR.name, topic.failure())).toArray());
    }

    /** Reads the opened logs of a ReportLogs request. A log that could not be opened has a {@link KafkaStorageException} as its failure. */
    public static List<Opened> readOpened(Struct request) {
        return array(request, OPENED).map(log ->
                new Opened(log.getInt(BROKER.name), (Uuid) log.get(TOPIC.name), log.getInt(PARTITION.name), log.getInt(LATEST_EPOCH.name),
                failure(log))).toList();
    }

    /** Reads from a ReportLogs request the deleted topics whose logs the sender has removed. */
    public static List<RemovedLogs> readRemoved(Struct request) {
        return array(request, REMOVED)
                .map(topic -> new RemovedLogs(topic.getInt(BROKER.name), (Uuid) topic.get(TOPIC.name), (Boolean) topic.get(COMPLETE.name),
                        topic.getString(ERROR.name)))
                .toList();
    }

    private static Throwable failure(Struct log) {
        return log.getString(ERROR.name) == null ? null : new KafkaStorageException(log.getString(ERROR.name));
    }

    /** Builds an AlterIsr request. */
    static Struct write(Stamp stamp, Collection<IsrProposal> changes) {
        Struct request = newStampedRequest(ISR_REQUEST, stamp);
        return request.set(CHANGES.name, changes.stream().map(change -> {
            Struct entry = request.instance(CHANGES.name);
            return entry.set(TOPIC.name, change.topicId()).set(NAME.name, change.partition().topic())
                    .set(PARTITION.name, change.partition().partition())
                    .set(LEADER_EPOCH.name, change.leaderEpoch()).set(VERSION.name, change.version()).set(REPLICAS.name, change.isr().stream()
                            .map(replica -> entry.instance(REPLICAS.name).set(BROKER.name, replica.broker())
                                    .set(INCARNATION.name, replica.incarnation()))
                            .toArray());
        }).toArray());
    }

    public static List<IsrProposal> readIsrChanges(Struct request) {
        return array(request, CHANGES).map(entry -> new IsrProposal(new TopicPartition(entry.getString(NAME.name), entry.getInt(PARTITION.name)),
                (Uuid) entry.get(TOPIC.name), entry.getInt(LEADER_EPOCH.name), entry.getLong(VERSION.name),
                array(entry, REPLICAS).map(replica -> new Follower(replica.getInt(BROKER.name), replica.getLong(INCARNATION.name))).toList()))
                .toList();
    }

    /** Builds a ReconcilePartitions request. */
    public static Struct writeReconciliations(List<ReconciliationRequest> partitions) {
        Struct request = new Struct(RECONCILE_REQUEST);
        return request.set(RECONCILIATIONS.name, partitions.stream().map(each -> request.instance(RECONCILIATIONS.name)
                .set(TOPIC.name, each.topicId()).set(PARTITION.name, each.partition()).set(BROKER.name, each.leader())
                .set(LEADER_EPOCH.name, each.leaderEpoch()).set(NEXT_EPOCH.name, each.nextEpoch()).set(DUE.name, each.next().isDue())
                .set(UNCONFIRMED_EPOCH.name, each.next().unconfirmedEpoch())).toArray());
    }

    public static List<ReconciliationRequest> readReconciliations(Struct request) {
        return array(request, RECONCILIATIONS).map(each -> new ReconciliationRequest((Uuid) each.get(TOPIC.name), each.getInt(PARTITION.name),
                each.getInt(BROKER.name), each.getInt(LEADER_EPOCH.name), each.getInt(NEXT_EPOCH.name),
                new Reconciliation((Boolean) each.get(DUE.name), each.getInt(UNCONFIRMED_EPOCH.name)))).toList();
    }

    /** A request that holds only the id of its sender: Ping or MetadataChanged. */
    public static Struct senderRequest(int sender) {
        return new Struct(SENDER_REQUEST).set(BROKER.name, sender);
    }

    /**
     * Builds the response to any of these requests. An executed AlterIsr request gets one error, or NONE, for each change; other requests get one.
     */
    public static Struct response(Collection<Errors> errors) {
        return new Struct(RESPONSE).set(ERRORS.name, errors.stream().map(Errors::code).toArray());
    }

    public static List<Errors> readErrors(Struct response) {
        List<Errors> errors = new ArrayList<>();
        for (Object code : response.getArray(ERRORS.name)) {
            errors.add(Errors.forCode((short) code));
        }
        return errors;
    }

    private static Stream<Struct> array(Struct struct, Field field) {
        return Arrays.stream(struct.getArray(field.name)).map(element -> (Struct) element);
    }
}
