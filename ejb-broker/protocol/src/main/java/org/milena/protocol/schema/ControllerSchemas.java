package org.milena.protocol.schema;

import org.apache.kafka.common.protocol.types.ArrayOf;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;

/** The requests between brokers and their controller. All have the same response. */
public final class ControllerSchemas {

    public static final Field TOPIC = new Field("topic_id", Type.UUID);
    public static final Field PARTITION = new Field("partition", Type.INT32);
    public static final Field BROKER = new Field("broker", Type.INT32);
    public static final Field INCARNATION = new Field("incarnation", Type.INT64, "Identifies one start of the broker");
    public static final Field LATEST_EPOCH = new Field("latest_epoch", Type.INT32, "The latest leader epoch in the log, or -1");
    public static final Field ERROR = new Field("error", Type.NULLABLE_STRING);

    public static final Field CONTROLLER_EPOCH = new Field("controller_epoch", Type.INT64, "Of the controller that the request is meant for");
    public static final Field NUMBER = new Field("number", Type.INT64, "Increases with each request of an incarnation");
    public static final Field BYTES = new Field("bytes", Type.INT64);

    public static final Field SEEN = new Field("seen", Type.INT64, "The number of the last metadata change that the broker has read");
    public static final Field INTACT = new Field("intact", Type.BOOLEAN, "No acknowledged record was lost in the last shutdown");
    public static final Field ALL_ONLINE = new Field("all_online", Type.BOOLEAN, "No log directory has failed");
    public static final Field LOG_END = new Field("log_end", Type.INT64, "The log end offset");
    public static final Field LED_EPOCH = new Field("led_epoch", Type.INT32, "The leader epoch if the broker is the leader, or -1");
    public static final Field WRITABLE = new Field("writable", Type.BOOLEAN, "The disk has space for new records");
    public static final Field COPIES = new Field("copies", Type.BOOLEAN, "The disk has space at least to replicate the leader's records");
    public static final Field LOGS = new Field("logs", new ArrayOf(new Schema(TOPIC, PARTITION, LATEST_EPOCH, LOG_END, LED_EPOCH, WRITABLE, COPIES)));

    public static final Field OPENED = new Field("opened", new ArrayOf(new Schema(BROKER, TOPIC, PARTITION, LATEST_EPOCH, ERROR)));
    public static final Field COMPLETE = new Field("complete", Type.BOOLEAN);
    public static final Field REMOVED = new Field("removed", new ArrayOf(new Schema(BROKER, TOPIC, COMPLETE, ERROR)));

    public static final Field NAME = new Field("topic", Type.STRING);
    public static final Field LEADER_EPOCH = new Field("leader_epoch", Type.INT32);
    public static final Field VERSION = new Field("version", Type.INT64, "Of the partition's state");
    public static final Field REPLICAS = new Field("in_sync", new ArrayOf(new Schema(BROKER, INCARNATION)));
    public static final Field CHANGES = new Field("changes", new ArrayOf(new Schema(TOPIC, NAME, PARTITION, LEADER_EPOCH, VERSION, REPLICAS)));

    public static final Field NEXT_EPOCH = new Field("next_epoch", Type.INT32, "The leader epoch after the change");
    public static final Field DUE = new Field("due", Type.BOOLEAN, "The leader serves nothing until it has compared its log with the bucket");
    public static final Field UNCONFIRMED_EPOCH = new Field("unconfirmed_epoch", Type.INT32, "Or -1");
    public static final Field RECONCILIATIONS = new Field("partitions",
            new ArrayOf(new Schema(TOPIC, PARTITION, BROKER, LEADER_EPOCH, NEXT_EPOCH, DUE, UNCONFIRMED_EPOCH)));

    public static final Field ERRORS = new Field("error_codes", new ArrayOf(Type.INT16), "One for each change, or one for all");

    public static final Schema REPLICAS_REQUEST = new Schema(BROKER, INCARNATION, CONTROLLER_EPOCH, NUMBER, SEEN, INTACT, ALL_ONLINE, LOGS);
    public static final Schema LOGS_REQUEST = new Schema(OPENED, REMOVED);
    public static final Schema ISR_REQUEST = new Schema(BROKER, INCARNATION, CONTROLLER_EPOCH, NUMBER, CHANGES);
    public static final Schema RECONCILE_REQUEST = new Schema(RECONCILIATIONS);
    public static final Schema SENDER_REQUEST = new Schema(BROKER);
    public static final Schema SIZE_REQUEST = new Schema(BROKER, BYTES);
    public static final Schema RESPONSE = new Schema(ERRORS);

    private ControllerSchemas() {
    }
}
