package org.milena.jms.message;

import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.MessageFormatException;
import java.time.Instant;
import java.util.Map;
import org.milena.common.DeadLetterHeaders;
import org.milena.connector.OutboundRecord;
import org.milena.jms.destination.MilenaDestination;
import org.milena.jms.message.MessageProperties.Unreadable;
import org.milena.protocol.DeliveryTime;
import org.milena.protocol.jms.JmsFields;
import org.milena.protocol.jms.JmsHeaders;
import org.milena.protocol.jms.PropertyTypes;
import org.milena.protocol.jms.ValueType;

/** Writes a message as a record. A field that has its default value gets no header. */
final class RecordEncoder {

    private RecordEncoder() {
    }

    static OutboundRecord encode(MilenaMessage message, String topic) throws JMSException {
        message.checkReadable(MilenaMessage.BODY);
        EncodedBody body = message.encodeBody();
        OutboundRecord record = OutboundRecord.to(topic).value(body.value()).header(JmsHeaders.BODY, body.kind().header());
        addUnlessNull(record, JmsHeaders.BODY_TYPES, body.types());
        addFields(record, message);
        addTimes(record, message);
        addProperties(record, message.propertiesFor(null).values());
        return record;
    }

    private static void addFields(OutboundRecord record, MilenaMessage message) throws JMSException {
        // A disabled id is a header without a value, because a record without the header gets an id from its offset.
        record.header(JmsHeaders.MESSAGE_ID, Conversions.utf8(message.getJMSMessageID(), JmsHeaders.MESSAGE_ID));
        addUnlessNull(record, JmsHeaders.CORRELATION_ID, message.getJMSCorrelationIDAsBytes());
        addUnlessNull(record, JmsHeaders.TYPE, Conversions.utf8(message.getJMSType(), JmsHeaders.TYPE));
        if (message.getJMSReplyTo() != null) {
            record.header(JmsHeaders.REPLY_TO, Conversions.utf8(MilenaDestination.of(message.getJMSReplyTo()).address(), JmsHeaders.REPLY_TO));
        }
        if (message.getJMSPriority() != JmsFields.DEFAULT_PRIORITY) {
            record.header(JmsHeaders.PRIORITY, Integer.toString(message.getJMSPriority()));
        }
        if (message.getJMSDeliveryMode() == DeliveryMode.NON_PERSISTENT) {
            record.header(JmsHeaders.DELIVERY_MODE, JmsFields.NON_PERSISTENT);
        }
    }

    private static void addTimes(OutboundRecord record, MilenaMessage message) throws JMSException {
        long timestamp = message.getJMSTimestamp();
        if (timestamp > 0) {
            record.timestamp(timestamp);
        } else {
            record.header(JmsHeaders.TIMESTAMP, "0"); // The record still gets the time of sending, which retention needs.
        }
        if (message.getJMSExpiration() > 0) {
            record.header(JmsHeaders.EXPIRATION, Long.toString(message.getJMSExpiration()));
        }
        long deliveryTime = message.getJMSDeliveryTime();
        if (deliveryTime > DeliveryTime.MAX_MS) {
            throw new JMSException("The delivery time " + Instant.ofEpochMilli(deliveryTime) + " is after the year 2499");
        }
        if (deliveryTime > (timestamp > 0 ? timestamp : System.currentTimeMillis())) {
            record.header(DeliveryTime.HEADER, DeliveryTime.format(Instant.ofEpochMilli(deliveryTime)));
        }
    }

    private static void addProperties(OutboundRecord record, Map<String, Object> properties) throws JMSException {
        StringBuilder types = new StringBuilder();
        for (Map.Entry<String, Object> property : properties.entrySet()) {
            String name = property.getKey();
            Object value = property.getValue();
            if (JmsHeaders.isReserved(name) || DeadLetterHeaders.isAddedByBrokerOrAdapter(name) || name.equals(JmsHeaders.DELIVERY_COUNT)) {
                continue;
            }
            if (value instanceof Unreadable unreadable) {
                if (unreadable.bytes() == null) {
                    throw new MessageFormatException(unreadable.cause());
                }
                record.header(name, unreadable.bytes());
                continue;
            }
            ValueType type = checkedType(name, value);
            byte[] text = Conversions.utf8(Conversions.toText(value), name);
            if (text != null && name.equals(JmsHeaders.GROUP_ID)) {
                record.key(text);
                continue;
            }
            record.header(name, text);
            if (type != ValueType.STRING) {
                PropertyTypes.append(types, name, type);
            }
        }
        byte[] artemisGroup = ArtemisProperties.groupKey(properties);
        if (artemisGroup != null) {
            record.key(artemisGroup);
        }
        if (!types.isEmpty()) {
            record.header(JmsHeaders.PROPERTY_TYPES, types.toString());
        }
    }

    /** Only the message of another provider can fail these checks. */
    private static ValueType checkedType(String name, Object value) throws MessageFormatException {
        Conversions.checkEncodable(name, "the name of a property");
        ValueType type = ValueType.of(value);
        if (type == null || !type.isPropertyType()) {
            throw new MessageFormatException("Cannot send the property " + name + ": it is a " + value.getClass().getName());
        }
        if (type != ValueType.STRING && name.indexOf(',') >= 0) {
            throw new MessageFormatException("Cannot send the property '" + name + "': only the name of a string may contain a comma");
        }
        return type;
    }

    private static void addUnlessNull(OutboundRecord record, String name, byte[] value) {
        if (value != null) {
            record.header(name, value);
        }
    }
}
