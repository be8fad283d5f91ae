package org.milena.jms.message;

import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.Map;
import org.milena.client.ConsumedRecord;
import org.milena.connector.DeadLetter;
import org.milena.connector.RecordHeader;
import org.milena.jms.destination.MilenaDestination;
import org.milena.jms.message.MessageProperties.Unreadable;
import org.milena.protocol.DeliveryTime;
import org.milena.protocol.jms.JmsFields;
import org.milena.protocol.jms.JmsHeaders;
import org.milena.protocol.jms.PropertyTypes;
import org.milena.protocol.jms.ValueType;

/** Reads one record as a message: the fields at once, and the properties when the message first needs them. The last header of a name counts. */
final class RecordDecoder {

    /** What a damaged batch leaves unknown. */
    private static final List<String> LOST_PARTS = List.of(MilenaMessage.BODY, MilenaMessage.PROPERTIES, JmsHeaders.CORRELATION_ID, JmsHeaders.TYPE,
            JmsHeaders.REPLY_TO, JmsHeaders.PRIORITY, JmsHeaders.DELIVERY_MODE, JmsHeaders.EXPIRATION);

    /** A setter of a message. */
    @FunctionalInterface
    private interface Setter<T> {

        void set(T value) throws JMSException;
    }

    private final ConsumedRecord record;
    private final MessageOrigin origin;
    private final MilenaMessage message;

    RecordDecoder(ConsumedRecord record, MessageOrigin origin) {
        this.record = record;
        this.origin = origin;
        this.message = withBody();
    }

    static RecordHeader last(ConsumedRecord record, String name) {
        List<RecordHeader> headers = record.headers();
        for (int i = headers.size() - 1; i >= 0; i--) {
            if (headers.get(i).key().equals(name)) {
                return headers.get(i);
            }
        }
        return null;
    }

    /** The first one is that of the original, if a dead letter has failed again. */
    static byte[] deadLetterTimestamp(ConsumedRecord record) {
        for (RecordHeader header : record.headers()) {
            if (header.value() != null && header.key().equals(JmsHeaders.DEAD_LETTER_TIMESTAMP)) {
                return header.value();
            }
        }
        return null;
    }

    MilenaMessage decode() {
        try {
            readFields();
            readTimes();
        } catch (JMSException e) {
            throw new IllegalStateException("A setter refused a value that had been checked", e);
        }
        if (record.damage() != null) {
            String cause = "The record batch " + record + " is damaged: " + record.damage().getMessage();
            LOST_PARTS.forEach(part -> message.markUnreadable(part, cause));
        }
        message.received(this::properties);
        return message;
    }

    private MilenaMessage withBody() {
        byte[] header = value(JmsHeaders.BODY);
        // The dead letter for a damaged batch has that batch as its value.
        BodyKind kind = header != null ? BodyKind.of(header)
                : origin.foreignText() && value(DeadLetter.LAST_OFFSET) == null ? BodyKind.TEXT : BodyKind.BYTES;
        if (kind == null || kind == BodyKind.NONE && record.value() != null && record.value().length > 0) {
            MilenaMessage unknown = new MilenaBytesMessage();
            unknown.markUnreadable(MilenaMessage.BODY, malformed(JmsHeaders.BODY, "text, bytes, map, stream or object, or none without a value"));
            return unknown;
        }
        return switch (kind) {
            case TEXT -> new MilenaTextMessage(record.value());
            case BYTES -> new MilenaBytesMessage(record.value());
            case MAP -> new MilenaMapMessage(new EncodedBody(kind, record.value(), value(JmsHeaders.BODY_TYPES)));
            case STREAM -> new MilenaStreamMessage(new EncodedBody(kind, record.value(), value(JmsHeaders.BODY_TYPES)));
            case OBJECT -> new MilenaObjectMessage(origin.filter(), record.value());
            case NONE -> new MilenaMessage();
        };
    }

    private void readFields() throws JMSException {
        message.setJMSDestination(origin.destination());
        message.setJMSRedelivered(origin.deliveryCount() > 1);
        message.setJMSCorrelationIDAsBytes(value(JmsHeaders.CORRELATION_ID));
        if (last(record, JmsHeaders.MESSAGE_ID) == null) {
            message.setJMSMessageID(JmsFields.messageId(origin.topicId(), record.partition(), record.offset()));
        }
        setText(JmsHeaders.MESSAGE_ID, message::setJMSMessageID);
        setText(JmsHeaders.TYPE, message::setJMSType);
        setText(JmsHeaders.REPLY_TO, address -> message.setJMSReplyTo(MilenaDestination.ofAddress(address)));
        set(JmsHeaders.PRIORITY, JmsFields.priority(value(JmsHeaders.PRIORITY)), "a number from 0 to 9", message::setJMSPriority);
        set(JmsHeaders.DELIVERY_MODE, JmsFields.deliveryMode(value(JmsHeaders.DELIVERY_MODE)), "PERSISTENT or NON_PERSISTENT",
                mode -> message.setJMSDeliveryMode(mode.equals(JmsFields.PERSISTENT) ? DeliveryMode.PERSISTENT : DeliveryMode.NON_PERSISTENT));
    }

    private void readTimes() throws JMSException {
        String millis = "a time in milliseconds since 1970";
        byte[] original = deadLetterTimestamp(record);
        Long timestamp = JmsFields.timestamp(value(JmsHeaders.TIMESTAMP), original, record.timestamp());
        set(JmsHeaders.TIMESTAMP, timestamp, millis, message::setJMSTimestamp);
        set(JmsHeaders.EXPIRATION, JmsFields.expiration(value(JmsHeaders.EXPIRATION), original), millis, message::setJMSExpiration);
        long due = DeliveryTime.parse(value(DeliveryTime.HEADER));
        long sent = timestamp == null || timestamp == 0 ? Math.max(0, record.timestamp()) : timestamp;
        set(DeliveryTime.HEADER, due == DeliveryTime.INVALID ? null : Long.valueOf(due == 0 ? sent : due), millis, message::setJMSDeliveryTime);
    }

    private MessageProperties properties() {
        MessageProperties properties = new MessageProperties();
        Map<String, ValueType> types = PropertyTypes.parse(value(JmsHeaders.PROPERTY_TYPES));
        for (RecordHeader header : record.headers()) {
            if (!JmsHeaders.isReserved(header.key())) {
                properties.values().put(header.key(), header.value() == null ? null : property(header, types));
            }
        }
        String group = record.key() == null ? null : JmsFields.text(record.key());
        if (group != null) {
            properties.values().put(JmsHeaders.GROUP_ID, group);
        }
        properties.values().put(JmsHeaders.DELIVERY_COUNT, origin.deliveryCount());
        return properties;
    }

    private Object property(RecordHeader header, Map<String, ValueType> types) {
        if (types == null) {
            return new Unreadable(malformed(JmsHeaders.PROPERTY_TYPES, "a list such as quantity=int,urgent=boolean"), null);
        }
        ValueType type = types.getOrDefault(header.key(), ValueType.STRING);
        Object value = type.parse(header.value());
        if (value != null) {
            return value;
        }
        return type == ValueType.STRING ? new Unreadable(malformed(header.key(), "valid UTF-8"), header.value())
                : new Unreadable(malformed(header.key(), "of the type " + type.label()), null);
    }

    private void setText(String name, Setter<String> setter) throws JMSException {
        byte[] value = value(name);
        if (value != null) {
            set(name, JmsFields.text(value), "valid UTF-8", setter);
        }
    }

    /** @param value null if the header is malformed */
    private <T> void set(String name, T value, String expected, Setter<T> setter) throws JMSException {
        if (value == null) {
            message.markUnreadable(name, malformed(name, expected));
        } else {
            setter.set(value);
        }
    }

    private byte[] value(String name) {
        RecordHeader header = last(record, name);
        return header == null ? null : header.value();
    }

    private String malformed(String header, String expected) {
        return "The header " + header + " of the record " + record + " is not " + expected;
    }
}
