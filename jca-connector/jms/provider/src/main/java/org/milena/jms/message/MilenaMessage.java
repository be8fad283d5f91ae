package org.milena.jms.message;

import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageNotWriteableException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.milena.common.ForeignJmsFeature;
import org.milena.jms.destination.MilenaDestination;
import org.milena.jms.error.ForeignFeatures;
import org.milena.protocol.DeliveryTime;
import org.milena.protocol.jms.JmsFields;
import org.milena.protocol.jms.JmsHeaders;

/**
 * A message without a body, and the fields and properties of all others. Not thread-safe.
 *
 * <p>A part of a received message is unreadable if the record is malformed there. Its getters throw {@link MessageFormatException} until the
 * application sets or clears it.
 */
public class MilenaMessage implements Message {

    /** The parts that can be unreadable, besides the fields, which go by the names of their headers. */
    static final String BODY = "body";
    static final String PROPERTIES = "properties";

    private String messageId;
    private long timestamp;
    /** A String, a byte[] or null. */
    private Object correlationId;
    private Destination replyTo;
    private Destination destination;
    private int deliveryMode = DeliveryMode.PERSISTENT;
    private boolean redelivered;
    private String type;
    private long expiration;
    private long deliveryTime;
    private int priority = DEFAULT_PRIORITY;
    /** Null until first used. */
    private MessageProperties properties;
    /** Null unless the properties are those of a received record, and therefore read-only. */
    private Supplier<MessageProperties> receivedProperties;
    private boolean bodyReadOnly;
    /** The causes by part. Null if there are none. */
    private Map<String, String> unreadable;
    private Acknowledger acknowledger;

    public final void onAcknowledge(Acknowledger action) {
        acknowledger = action;
    }

    @Override
    public void acknowledge() throws JMSException {
        if (acknowledger != null) {
            acknowledger.acknowledge();
        }
    }

    @Override
    public String getJMSMessageID() throws JMSException {
        checkReadable(JmsHeaders.MESSAGE_ID);
        return messageId;
    }

    @Override
    public void setJMSMessageID(String value) throws JMSException {
        messageId = value;
        repair(JmsHeaders.MESSAGE_ID);
    }

    @Override
    public long getJMSTimestamp() throws JMSException {
        checkReadable(JmsHeaders.TIMESTAMP);
        return timestamp;
    }

    @Override
    public void setJMSTimestamp(long value) throws JMSException {
        timestamp = value;
        repair(JmsHeaders.TIMESTAMP);
    }

    @Override
    public Destination getJMSReplyTo() throws JMSException {
        checkReadable(JmsHeaders.REPLY_TO);
        return replyTo;
    }

    @Override
    public void setJMSReplyTo(Destination value) throws JMSException {
        replyTo = value;
        repair(JmsHeaders.REPLY_TO);
    }

    @Override
    public int getJMSDeliveryMode() throws JMSException {
        checkReadable(JmsHeaders.DELIVERY_MODE);
        return deliveryMode;
    }

    @Override
    public void setJMSDeliveryMode(int value) throws JMSException {
        if (value != DeliveryMode.PERSISTENT && value != DeliveryMode.NON_PERSISTENT) {
            throw new JMSException("The delivery mode must be PERSISTENT or NON_PERSISTENT, but is " + value);
        }
        deliveryMode = value;
        repair(JmsHeaders.DELIVERY_MODE);
    }

    @Override
    public String getJMSType() throws JMSException {
        checkReadable(JmsHeaders.TYPE);
        return type;
    }

    @Override
    public void setJMSType(String value) throws JMSException {
        type = value;
        repair(JmsHeaders.TYPE);
    }

    @Override
    public long getJMSExpiration() throws JMSException {
        checkReadable(JmsHeaders.EXPIRATION);
        return expiration;
    }

    @Override
    public void setJMSExpiration(long value) throws JMSException {
        expiration = value;
        repair(JmsHeaders.EXPIRATION);
    }

    @Override
    public long getJMSDeliveryTime() throws JMSException {
        checkReadable(DeliveryTime.HEADER);
        return deliveryTime;
    }

    @Override
    public void setJMSDeliveryTime(long value) throws JMSException {
        deliveryTime = value;
        repair(DeliveryTime.HEADER);
    }

    @Override
    public int getJMSPriority() throws JMSException {
        checkReadable(JmsHeaders.PRIORITY);
        return priority;
    }

    @Override
    public void setJMSPriority(int value) throws JMSException {
        if (value < 0 || value > JmsFields.MAX_PRIORITY) {
            throw new JMSException("The priority must be from 0 to 9, but is " + value);
        }
        priority = value;
        repair(JmsHeaders.PRIORITY);
    }

    @Override
    public String getJMSCorrelationID() throws JMSException {
        checkReadable(JmsHeaders.CORRELATION_ID);
        return correlationId instanceof byte[] bytes ? JmsFields.correlationId(bytes) : (String) correlationId;
    }

    @Override
    public void setJMSCorrelationID(String value) throws JMSException {
        correlationId = value;
        repair(JmsHeaders.CORRELATION_ID);
    }

    @Override
    public byte[] getJMSCorrelationIDAsBytes() throws JMSException {
        checkReadable(JmsHeaders.CORRELATION_ID);
        return correlationId instanceof byte[] bytes ? bytes.clone() : Conversions.utf8((String) correlationId, JmsHeaders.CORRELATION_ID);
    }

    @Override
    public void setJMSCorrelationIDAsBytes(byte[] value) throws JMSException {
        correlationId = Conversions.detached(value);
        repair(JmsHeaders.CORRELATION_ID);
    }

    @Override
    public Destination getJMSDestination() throws JMSException {
        return destination;
    }

    @Override
    public void setJMSDestination(Destination value) throws JMSException {
        destination = value;
    }

    @Override
    public boolean getJMSRedelivered() throws JMSException {
        return redelivered;
    }

    @Override
    public void setJMSRedelivered(boolean value) throws JMSException {
        redelivered = value;
    }

    @Override
    public void clearProperties() throws JMSException {
        properties = null;
        receivedProperties = null;
        repair(PROPERTIES);
    }

    @Override
    public boolean propertyExists(String name) throws JMSException {
        return propertiesFor(name).exists(name);
    }

    @Override
    public Enumeration<String> getPropertyNames() throws JMSException {
        return Collections.enumeration(new ArrayList<>(propertiesFor(null).names()));
    }

    @Override
    public boolean getBooleanProperty(String name) throws JMSException {
        return propertiesFor(name).getBoolean(name);
    }

    @Override
    public byte getByteProperty(String name) throws JMSException {
        return propertiesFor(name).getByte(name);
    }

    @Override
    public short getShortProperty(String name) throws JMSException {
        return propertiesFor(name).getShort(name);
    }

    @Override
    public int getIntProperty(String name) throws JMSException {
        return propertiesFor(name).getInt(name);
    }

    @Override
    public long getLongProperty(String name) throws JMSException {
        return propertiesFor(name).getLong(name);
    }

    @Override
    public float getFloatProperty(String name) throws JMSException {
        return propertiesFor(name).getFloat(name);
    }

    @Override
    public double getDoubleProperty(String name) throws JMSException {
        return propertiesFor(name).getDouble(name);
    }

    @Override
    public String getStringProperty(String name) throws JMSException {
        return propertiesFor(name).getString(name);
    }

    @Override
    public Object getObjectProperty(String name) throws JMSException {
        return propertiesFor(name).getObject(name);
    }

    @Override
    public void setBooleanProperty(String name, boolean value) throws JMSException {
        setObjectProperty(name, value);
    }

    @Override
    public void setByteProperty(String name, byte value) throws JMSException {
        setObjectProperty(name, value);
    }

    @Override
    public void setShortProperty(String name, short value) throws JMSException {
        setObjectProperty(name, value);
    }

    @Override
    public void setIntProperty(String name, int value) throws JMSException {
        setObjectProperty(name, value);
    }

    @Override
    public void setLongProperty(String name, long value) throws JMSException {
        setObjectProperty(name, value);
    }

    @Override
    public void setFloatProperty(String name, float value) throws JMSException {
        setObjectProperty(name, value);
    }

    @Override
    public void setDoubleProperty(String name, double value) throws JMSException {
        setObjectProperty(name, value);
    }

    @Override
    public void setStringProperty(String name, String value) throws JMSException {
        setObjectProperty(name, value);
    }

    @Override
    public void setObjectProperty(String name, Object value) throws JMSException {
        if (receivedProperties != null) {
            throw new MessageNotWriteableException("The properties of a received message are read-only until clearProperties is called");
        }
        propertiesFor(name).set(name, value);
    }

    @Override
    public void clearBody() throws JMSException {
        bodyReadOnly = false;
        repair(BODY);
    }

    @Override
    public <T> T getBody(Class<T> target) throws JMSException {
        Object body = body();
        if (body != null && !target.isInstance(body)) {
            throw new MessageFormatException("The body, a " + body.getClass().getTypeName() + ", cannot be assigned to " + target.getTypeName());
        }
        return target.cast(body);
    }

    @Override
    @SuppressWarnings("rawtypes") // as the interface declares it
    public boolean isBodyAssignableTo(Class target) throws JMSException {
        try {
            Object body = body();
            return body == null || target.isInstance(body);
        } catch (MessageFormatException e) {
            return false;
        }
    }

    /** Shows neither the body nor the properties, which may be confidential. */
    @Override
    public String toString() {
        return getClass().getSimpleName() + "[" + messageId + (destination == null ? "" : ", " + destination) + "]";
    }

    /** The result of {@link #getBody}; null if the message has no body. */
    Object body() throws JMSException {
        return null;
    }

    /** Returns a snapshot of the body, and leaves its mode and read position as they are. */
    EncodedBody encodeBody() throws JMSException {
        return new EncodedBody(BodyKind.NONE, null, null);
    }

    /** Makes this a received message. */
    final void received(Supplier<MessageProperties> decoder) {
        receivedProperties = decoder;
        bodyReadOnly = true;
    }

    /** @param name the property that is needed, or null for all. The delivery count is known even if the record is damaged */
    final MessageProperties propertiesFor(String name) throws MessageFormatException {
        if (unreadable != null && !JmsHeaders.DELIVERY_COUNT.equals(name)) {
            checkReadable(PROPERTIES);
        }
        if (properties == null) {
            properties = receivedProperties == null ? new MessageProperties() : receivedProperties.get();
        }
        if (receivedProperties != null && name != null && ForeignJmsFeature.isSetByProvider(name) && !properties.exists(name)) {
            ForeignFeatures.reportMissingProperty(name, destination instanceof MilenaDestination own ? own.label() : "a destination");
        }
        return properties;
    }

    final boolean hasReceivedProperties() {
        return receivedProperties != null;
    }

    final void markUnreadable(String part, String cause) {
        if (unreadable == null) {
            unreadable = new HashMap<>();
        }
        unreadable.put(part, cause);
    }

    final void checkReadable(String part) throws MessageFormatException {
        if (unreadable != null && unreadable.containsKey(part)) {
            throw new MessageFormatException(unreadable.get(part));
        }
    }

    final boolean isBodyReadOnly() {
        return bodyReadOnly;
    }

    final void makeBodyReadOnly() {
        bodyReadOnly = true;
    }

    final void checkBodyWritable() throws MessageNotWriteableException {
        if (bodyReadOnly) {
            throw new MessageNotWriteableException("The body is read-only until clearBody is called");
        }
    }

    private void repair(String part) {
        if (unreadable != null) {
            unreadable.remove(part);
        }
    }
}
