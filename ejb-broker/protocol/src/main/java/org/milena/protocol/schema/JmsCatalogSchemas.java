package org.milena.protocol.schema;

import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.Type;
import org.milena.protocol.jms.DestinationDefaults;

/** JmsCatalog: the destinations, subscriptions, reply topics and client ids of the Jakarta Messaging provider. Error codes are Kafka's. */
public final class JmsCatalogSchemas {

    /** What a request does. The ordinals are sent, so constants are only appended. */
    public enum Action {
        SEND_TO_QUEUE, RECEIVE_FROM_QUEUE, SEND_TO_TOPIC, RECEIVE_FROM_TOPIC, SUBSCRIBE, UNSUBSCRIBE, REPLY_TOPIC, CLAIM_CLIENT_ID, RELEASE_CLIENT_ID,
        /** Only checks the request's defaults against the broker's configs. */
        CHECK_DEFAULTS;

        /** Null if the request's action is unknown. */
        public static Action of(Struct request) {
            byte id = (Byte) request.get(ACTION.name);
            return id >= 0 && id < values().length ? values()[id] : null;
        }
    }

    public static final Field ACTION = new Field("action", Type.INT8);
    public static final Field TOPIC = new Field("topic", Type.STRING, "The Kafka topic; empty if there is none");
    public static final Field GROUP = new Field("group_id", Type.STRING, "The share group, or the key of a client id; empty if there is none");
    public static final Field MEMBER = new Field("member", Type.STRING, "The member that subscribes, or the owner of a client id");
    public static final Field SELECTOR = new Field("selector", Type.STRING, "Empty if there is none");
    public static final Field NO_LOCAL = new Field("no_local", Type.BOOLEAN);
    public static final Field SHARED = new Field("shared", Type.BOOLEAN);

    public static final Field ERROR = new Field("error_code", Type.INT16);
    public static final Field MESSAGE = new Field("error_message", Type.NULLABLE_STRING);
    public static final Field COORDINATOR = new Field("coordinator_id", Type.INT32, "With NOT_COORDINATOR, the broker to send to; otherwise -1");
    public static final Field FOREIGN_TEXT = new Field("foreign_text", Type.BOOLEAN, "Whether a Kafka client's record becomes a TextMessage");
    public static final Field MAX_MESSAGE_BYTES = new Field("max_message_bytes", Type.INT32);
    public static final Field DEAD_LETTER_TOPIC = new Field("dead_letter_topic", Type.NULLABLE_STRING);
    public static final Field EXPIRY_TOPIC = new Field("expiry_topic", Type.NULLABLE_STRING);
    public static final Field MAX_LOCKS = new Field("max_locks", Type.INT32, "Per partition; 0 without a group");
    public static final Field DELIVERY_LIMIT = new Field("delivery_limit", Type.INT32, "0 without a group");

    private static final Field DEFAULT_DEAD_LETTER_TOPIC = new Field("default_dead_letter_topic", Type.STRING);
    private static final Field DEFAULT_EXPIRY_TOPIC = new Field("default_expiry_topic", Type.STRING);
    private static final Field DEFAULT_DELIVERY_LIMIT = new Field("default_delivery_limit", Type.INT32);
    private static final Field DEFAULT_BACKOFF_MS = new Field("default_backoff_ms", Type.INT32);
    private static final Field DEFAULT_MAX_BACKOFF_MS = new Field("default_max_backoff_ms", Type.INT32);

    public static final Schema REQUEST = new Schema(ACTION, TOPIC, GROUP, MEMBER, SELECTOR, NO_LOCAL, SHARED);
    /** Version 1. A client without {@link DestinationDefaults} sends version 0. */
    public static final Schema REQUEST_WITH_DEFAULTS = new Schema(ACTION, TOPIC, GROUP, MEMBER, SELECTOR, NO_LOCAL, SHARED,
            DEFAULT_DEAD_LETTER_TOPIC, DEFAULT_EXPIRY_TOPIC, DEFAULT_DELIVERY_LIMIT, DEFAULT_BACKOFF_MS, DEFAULT_MAX_BACKOFF_MS);
    public static final Schema RESPONSE = new Schema(ERROR, MESSAGE, COORDINATOR, TOPIC, GROUP, FOREIGN_TEXT, MAX_MESSAGE_BYTES, DEAD_LETTER_TOPIC,
            EXPIRY_TOPIC, MAX_LOCKS, DELIVERY_LIMIT);

    private JmsCatalogSchemas() {
    }

    /** A request without a member and a subscription's definition. */
    public static Struct request(Action action, String topic, String group) {
        return new Struct(REQUEST).set(ACTION.name, (byte) action.ordinal()).set(TOPIC.name, topic).set(GROUP.name, group).set(MEMBER.name, "")
                .set(SELECTOR.name, "").set(NO_LOCAL.name, false).set(SHARED.name, false);
    }

    /** Returns a request of version 0 in the lowest version that can carry the defaults. */
    public static Struct withDefaults(Struct request, DestinationDefaults defaults) {
        if (defaults.equals(DestinationDefaults.NONE)) {
            return request;
        }
        Struct longer = new Struct(REQUEST_WITH_DEFAULTS);
        for (BoundField field : REQUEST.fields()) {
            longer.set(field.def.name, request.get(field));
        }
        return longer.set(DEFAULT_DEAD_LETTER_TOPIC.name, defaults.deadLetterTopic()).set(DEFAULT_EXPIRY_TOPIC.name, defaults.expiryTopic())
                .set(DEFAULT_DELIVERY_LIMIT.name, defaults.deliveryLimit()).set(DEFAULT_BACKOFF_MS.name, defaults.backoffMs())
                .set(DEFAULT_MAX_BACKOFF_MS.name, defaults.maxBackoffMs());
    }

    public static DestinationDefaults defaults(Struct request) {
        return !request.hasField(DEFAULT_DEAD_LETTER_TOPIC.name) ? DestinationDefaults.NONE
                : new DestinationDefaults(request.getString(DEFAULT_DEAD_LETTER_TOPIC.name), request.getString(DEFAULT_EXPIRY_TOPIC.name),
                        request.getInt(DEFAULT_DELIVERY_LIMIT.name), request.getInt(DEFAULT_BACKOFF_MS.name),
                        request.getInt(DEFAULT_MAX_BACKOFF_MS.name));
    }

    /** A response without a destination. */
    public static Struct response(Errors error, String message) {
        return new Struct(RESPONSE).set(ERROR.name, error.code()).set(MESSAGE.name, message).set(COORDINATOR.name, -1).set(TOPIC.name, "")
                .set(GROUP.name, "").set(FOREIGN_TEXT.name, false).set(MAX_MESSAGE_BYTES.name, 0).set(MAX_LOCKS.name, 0).set(DELIVERY_LIMIT.name, 0);
    }
}
