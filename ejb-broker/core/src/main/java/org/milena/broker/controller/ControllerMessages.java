package org.milena.broker.controller;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.ArrayOf;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.Type;
import org.milena.broker.cluster.Peers;
import org.milena.broker.controller.RequestOrder.Stamp;
import org.milena.broker.replication.Follower;
import org.milena.broker.replication.HeldReplica;
import org.milena.broker.replication.InSyncChange;
import org.milena.broker.replication.PartitionReports.Opened;

/** The bytes of what brokers tell their controller: private requests in version 0. */
public final class ControllerMessages {

    /** What a broker has: after its start, for each new controller, and when a disk fails, fills up or has space again. */
    public static final short HELD = 30_005;
    /** What became of the logs that the metadata asks a broker for. */
    public static final short REPORTS = 30_006;
    /** Who shall count as in sync. */
    public static final short IN_SYNC = 30_007;
    /** From the controller: there is something new in the metadata store. */
    public static final short NEWS = 30_008;
    /** How many bytes a broker's logs have, for the placement of new partitions. */
    public static final short SIZE = 30_011;
    /** To any broker, for the answer alone. Its request is that of {@link #NEWS}. */
    public static final short PING = Peers.FIRST_OF_NO_OTHER + 2;

    private static final Field TOPIC = new Field("topic_id", Type.UUID);
    private static final Field PARTITION = new Field("partition", Type.INT32);
    private static final Field BROKER = new Field("broker", Type.INT32);
    private static final Field INCARNATION = new Field("incarnation", Type.INT64, "Of the broker's start");
    private static final Field LATEST_EPOCH = new Field("latest_epoch", Type.INT32, "In which the log was written to, or -1");
    private static final Field ERROR = new Field("error", Type.NULLABLE_STRING);

    private static final Field CONTROLLER_EPOCH = new Field("controller_epoch", Type.INT64, "Of the controller that the request is for");
    private static final Field NUMBER = new Field("number", Type.INT64, "Rises with each request of this start");
    private static final Field BYTES = new Field("bytes", Type.INT64);

    private static final Field SEEN = new Field("seen", Type.INT64, "The number of the last change of the metadata that the broker has read");
    private static final Field INTACT = new Field("intact", Type.BOOLEAN, "No acknowledged record was lost with the last stop");
    private static final Field ALL_ONLINE = new Field("all_online", Type.BOOLEAN, "No log directory has failed");
    private static final Field LOG_END = new Field("log_end", Type.INT64, "Offset after the last record");
    private static final Field LED_EPOCH = new Field("led_epoch", Type.INT32, "In which the broker leads now, or -1");
    private static final Field WRITABLE = new Field("writable", Type.BOOLEAN, "Its disk has space");
    private static final Field COPIES = new Field("copies", Type.BOOLEAN, "There is space at least for what its leader has");
    private static final Field LOGS = new Field("logs",
            new ArrayOf(new Schema(TOPIC, PARTITION, LATEST_EPOCH, LOG_END, LED_EPOCH, WRITABLE, COPIES)));

    private static final Field OPENED = new Field("opened", new ArrayOf(new Schema(BROKER, TOPIC, PARTITION, LATEST_EPOCH, ERROR)));
    private static final Field COMPLETE = new Field("complete", Type.BOOLEAN);
    private static final Field REMOVED = new Field("removed", new ArrayOf(new Schema(BROKER, TOPIC, COMPLETE, ERROR)));

    private static final Field NAME = new Field("topic", Type.STRING);
    private static final Field LEADER_EPOCH = new Field("leader_epoch", Type.INT32);
    private static final Field VERSION = new Field("version", Type.INT64, "Of the partition's state");
    private static final Field REPLICAS = new Field("in_sync", new ArrayOf(new Schema(BROKER, INCARNATION)));
    private static final Field CHANGES = new Field("changes", new ArrayOf(new Schema(TOPIC, NAME, PARTITION, LEADER_EPOCH, VERSION, REPLICAS)));

    private static final Field ERRORS = new Field("error_codes", new ArrayOf(Type.INT16), "One for each change, or one for all");

    public static final Schema HELD_REQUEST = new Schema(BROKER, INCARNATION, CONTROLLER_EPOCH, NUMBER, SEEN, INTACT, ALL_ONLINE, LOGS);
    public static final Schema REPORTS_REQUEST = new Schema(OPENED, REMOVED);
    public static final Schema IN_SYNC_REQUEST = new Schema(BROKER, INCARNATION, CONTROLLER_EPOCH, NUMBER, CHANGES);
    public static final Schema NEWS_REQUEST = new Schema(BROKER);
    public static final Schema SIZE_REQUEST = new Schema(BROKER, BYTES);
    public static final Schema ANSWER = new Schema(ERRORS);

    private ControllerMessages() {
    }

    /** See {@link #HELD}. */
    public record Held(int broker, long incarnation, long seen, boolean intact, boolean allOnline, List<HeldReplica> logs) {
    }

    /** What was deleted of a topic; see {@code PartitionReports}. */
    public record Removed(int broker, Uuid topicId, boolean complete, String failure) {
    }

    /** See {@link #SIZE}. */
    record Size(int broker, long bytes) {
    }

    private static Struct stamped(Schema schema, Stamp stamp) {
        return new Struct(schema).set(BROKER.name, stamp.broker()).set(INCARNATION.name, stamp.incarnation())
                .set(CONTROLLER_EPOCH.name, stamp.controllerEpoch()).set(NUMBER.name, stamp.number());
    }

    static Stamp stamp(Struct request) {
        return new Stamp(request.getInt(BROKER.name), request.getLong(INCARNATION.name), request.getLong(CONTROLLER_EPOCH.name),
                request.getLong(NUMBER.name));
    }

    static Struct write(Size size) {
        return new Struct(SIZE_REQUEST).set(BROKER.name, size.broker).set(BYTES.name, size.bytes);
    }

    static Size size(Struct request) {
        return new Size(request.getInt(BROKER.name), request.getLong(BYTES.name));
    }

    static Struct write(Stamp stamp, Held held) {
        Struct request = stamped(HELD_REQUEST, stamp).set(SEEN.name, held.seen).set(INTACT.name, held.intact).set(ALL_ONLINE.name, held.allOnline);
        return request.set(LOGS.name, held.logs.stream().map(log -> request.instance(LOGS.name).set(TOPIC.name, log.topicId())
                .set(PARTITION.name, log.partition()).set(LATEST_EPOCH.name, log.latestEpoch()).set(LOG_END.name, log.logEnd())
                .set(LED_EPOCH.name, log.ledEpoch()).set(WRITABLE.name, log.writable()).set(COPIES.name, log.copies())).toArray());
    }

    public static Held held(Struct request) {
        return new Held(request.getInt(BROKER.name), request.getLong(INCARNATION.name), request.getLong(SEEN.name),
                (Boolean) request.get(INTACT.name), (Boolean) request.get(ALL_ONLINE.name),
                array(request, LOGS).map(log -> new HeldReplica((Uuid) log.get(TOPIC.name), log.getInt(PARTITION.name), log.getInt(LATEST_EPOCH.name),
                        log.getLong(LOG_END.name), log.getInt(LED_EPOCH.name), (Boolean) log.get(WRITABLE.name), (Boolean) log.get(COPIES.name)))
                        .toList());
    }

    static Struct write(Collection<Opened> opened, Collection<Removed> removed) {
        Struct request = new Struct(REPORTS_REQUEST);
        request.set(OPENED.name, opened.stream()
                .map(log -> request.instance(OPENED.name).set(BROKER.name, log.broker()).set(TOPIC.name, log.topicId())
                .set(PARTITION.name, log.partition()).set(LATEST_EPOCH.name, log.latestEpoch())
                .set(ERROR.name, log.failure() == null ? null : String.valueOf(log.failure().getMessage()))).toArray());
        return request.set(REMOVED.name, removed.stream().map(topic -> request.instance(REMOVED.name).set(BROKER.name, topic.broker())
                .set(TOPIC.name, topic.topicId())
                .set(COMPLETE.name, topic.complete()).set(ERROR.name, topic.failure())).toArray());
    }

    public static List<Opened> opened(Struct request) {
        return array(request, OPENED).map(log ->
                new Opened(log.getInt(BROKER.name), (Uuid) log.get(TOPIC.name), log.getInt(PARTITION.name), log.getInt(LATEST_EPOCH.name),
                failure(log))).toList();
    }

    public static List<Removed> removed(Struct request) {
        return array(request, REMOVED)
                .map(topic -> new Removed(topic.getInt(BROKER.name), (Uuid) topic.get(TOPIC.name), (Boolean) topic.get(COMPLETE.name),
                        topic.getString(ERROR.name)))
                .toList();
    }

    private static Throwable failure(Struct log) {
        return log.getString(ERROR.name) == null ? null : new KafkaStorageException(log.getString(ERROR.name));
    }

    static Struct write(Stamp stamp, Collection<InSyncChange> changes) {
        Struct request = stamped(IN_SYNC_REQUEST, stamp);
        return request.set(CHANGES.name, changes.stream().map(change -> {
            Struct each = request.instance(CHANGES.name);
            return each.set(TOPIC.name, change.topicId()).set(NAME.name, change.partition().topic())
                    .set(PARTITION.name, change.partition().partition())
                    .set(LEADER_EPOCH.name, change.leaderEpoch()).set(VERSION.name, change.version()).set(REPLICAS.name, change.inSync().stream()
                            .map(member -> each.instance(REPLICAS.name).set(BROKER.name, member.broker()).set(INCARNATION.name, member.incarnation()))
                            .toArray());
        }).toArray());
    }

    public static List<InSyncChange> inSync(Struct request) {
        return array(request, CHANGES).map(each -> new InSyncChange(new TopicPartition(each.getString(NAME.name), each.getInt(PARTITION.name)),
                (Uuid) each.get(TOPIC.name), each.getInt(LEADER_EPOCH.name), each.getLong(VERSION.name),
                array(each, REPLICAS).map(member -> new Follower(member.getInt(BROKER.name), member.getLong(INCARNATION.name))).toList())).toList();
    }

    static Struct news(int controller) {
        return new Struct(NEWS_REQUEST).set(BROKER.name, controller);
    }

    public static Struct answer(Collection<Errors> errors) {
        return new Struct(ANSWER).set(ERRORS.name, errors.stream().map(Errors::code).toArray());
    }

    static List<Errors> errors(Struct answer) {
        List<Errors> errors = new ArrayList<>();
        for (Object code : answer.getArray(ERRORS.name)) {
            errors.add(Errors.forCode((short) code));
        }
        return errors;
    }

    private static Stream<Struct> array(Struct struct, Field field) {
        return Arrays.stream(struct.getArray(field.name)).map(each -> (Struct) each);
    }
}
