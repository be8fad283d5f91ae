package org.milena.jms.session;

import jakarta.jms.BytesMessage;
import jakarta.jms.CompletionListener;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import java.io.Serializable;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import org.milena.jms.error.JmsErrors;
import org.milena.jms.message.MessageProperties;
import org.milena.jms.message.MilenaMessage;

/** The producer of the simplified API: settings, headers and properties for the messages that it sends. Used by one thread at a time. */
final class ContextProducer implements JMSProducer {

    private final MilenaContext context;
    private final MessageProperties properties = new MessageProperties();
    /** Holds the headers, of which those that are set replace the message's own. */
    private final Message headers = new MilenaMessage();
    private SendOptions options = SendOptions.DEFAULT;
    private CompletionListener listener;
    private boolean disableMessageId;
    private boolean disableTimestamp;
    private boolean correlatesByBytes;

    ContextProducer(MilenaContext context) {
        this.context = context;
    }

    private JMSProducer run(JmsErrors.Action action) {
        JmsErrors.run(action);
        return this;
    }

    private void apply(Message message) throws JMSException {
        for (String name : properties.names()) {
            message.setObjectProperty(name, properties.getObject(name));
        }
        if (correlatesByBytes) {
            message.setJMSCorrelationIDAsBytes(headers.getJMSCorrelationIDAsBytes());
        } else if (headers.getJMSCorrelationID() != null) {
            message.setJMSCorrelationID(headers.getJMSCorrelationID());
        }
        if (headers.getJMSType() != null) {
            message.setJMSType(headers.getJMSType());
        }
        if (headers.getJMSReplyTo() != null) {
            message.setJMSReplyTo(headers.getJMSReplyTo());
        }
    }

    @Override
    public JMSProducer send(Destination destination, Message message) {
        MilenaSession session = context.session();
        return run(() -> {
            session.checkOpen();
            if (message != null) {
                apply(message);
            }
            session.sender().send(destination, message, options, listener);
        });
    }

    @Override
    public JMSProducer send(Destination destination, String body) {
        return send(destination, context.createTextMessage(body));
    }

    @Override
    public JMSProducer send(Destination destination, Map<String, Object> body) {
        MapMessage message = context.createMapMessage();
        if (body != null) {
            body.forEach((name, value) -> run(() -> message.setObject(name, value)));
        }
        return send(destination, message);
    }

    @Override
    public JMSProducer send(Destination destination, byte[] body) {
        BytesMessage message = context.createBytesMessage();
        if (body != null) {
            run(() -> message.writeBytes(body));
        }
        return send(destination, message);
    }

    @Override
    public JMSProducer send(Destination destination, Serializable body) {
        return send(destination, context.createObjectMessage(body));
    }

    @Override
    public JMSProducer setDisableMessageID(boolean value) {
        disableMessageId = value;
        return this;
    }

    @Override
    public boolean getDisableMessageID() {
        return disableMessageId;
    }

    @Override
    public JMSProducer setDisableMessageTimestamp(boolean value) {
        disableTimestamp = value;
        return this;
    }

    @Override
    public boolean getDisableMessageTimestamp() {
        return disableTimestamp;
    }

    @Override
    public JMSProducer setAsync(CompletionListener value) {
        listener = value;
        return this;
    }

    @Override
    public CompletionListener getAsync() {
        return listener;
    }

    @Override
    public JMSProducer setDeliveryMode(int value) {
        options = JmsErrors.get(() -> options.withDeliveryMode(value));
        return this;
    }

    @Override
    public int getDeliveryMode() {
        return options.deliveryMode();
    }

    @Override
    public JMSProducer setPriority(int value) {
        options = JmsErrors.get(() -> options.withPriority(value));
        return this;
    }

    @Override
    public int getPriority() {
        return options.priority();
    }

    @Override
    public JMSProducer setTimeToLive(long value) {
        options = options.withTimeToLive(value);
        return this;
    }

    @Override
    public long getTimeToLive() {
        return options.timeToLive();
    }

    @Override
    public JMSProducer setDeliveryDelay(long value) {
        options = options.withDelay(value);
        return this;
    }

    @Override
    public long getDeliveryDelay() {
        return options.delay();
    }

    @Override
    public JMSProducer setProperty(String name, boolean value) {
        return run(() -> properties.set(name, value));
    }

    @Override
    public JMSProducer setProperty(String name, byte value) {
        return run(() -> properties.set(name, value));
    }

    @Override
    public JMSProducer setProperty(String name, short value) {
        return run(() -> properties.set(name, value));
    }

    @Override
    public JMSProducer setProperty(String name, int value) {
        return run(() -> properties.set(name, value));
    }

    @Override
    public JMSProducer setProperty(String name, long value) {
        return run(() -> properties.set(name, value));
    }

    @Override
    public JMSProducer setProperty(String name, float value) {
        return run(() -> properties.set(name, value));
    }

    @Override
    public JMSProducer setProperty(String name, double value) {
        return run(() -> properties.set(name, value));
    }

    @Override
    public JMSProducer setProperty(String name, String value) {
        return run(() -> properties.set(name, value));
    }

    @Override
    public JMSProducer setProperty(String name, Object value) {
        return run(() -> properties.set(name, value));
    }

    @Override
    public boolean getBooleanProperty(String name) {
        return JmsErrors.get(() -> properties.getBoolean(name));
    }

    @Override
    public byte getByteProperty(String name) {
        return JmsErrors.get(() -> properties.getByte(name));
    }

    @Override
    public short getShortProperty(String name) {
        return JmsErrors.get(() -> properties.getShort(name));
    }

    @Override
    public int getIntProperty(String name) {
        return JmsErrors.get(() -> properties.getInt(name));
    }

    @Override
    public long getLongProperty(String name) {
        return JmsErrors.get(() -> properties.getLong(name));
    }

    @Override
    public float getFloatProperty(String name) {
        return JmsErrors.get(() -> properties.getFloat(name));
    }

    @Override
    public double getDoubleProperty(String name) {
        return JmsErrors.get(() -> properties.getDouble(name));
    }

    @Override
    public String getStringProperty(String name) {
        return JmsErrors.get(() -> properties.getString(name));
    }

    @Override
    public Object getObjectProperty(String name) {
        return JmsErrors.get(() -> properties.getObject(name));
    }

    @Override
    public JMSProducer clearProperties() {
        return run(properties::clear);
    }

    @Override
    public boolean propertyExists(String name) {
        return JmsErrors.get(() -> properties.exists(name));
    }

    @Override
    public Set<String> getPropertyNames() {
        return Collections.unmodifiableSet(JmsErrors.get(properties::names));
    }

    @Override
    public JMSProducer setJMSCorrelationIDAsBytes(byte[] value) {
        correlatesByBytes = value != null;
        return run(() -> headers.setJMSCorrelationIDAsBytes(value));
    }

    @Override
    public byte[] getJMSCorrelationIDAsBytes() {
        return JmsErrors.get(headers::getJMSCorrelationIDAsBytes);
    }

    @Override
    public JMSProducer setJMSCorrelationID(String value) {
        correlatesByBytes = false;
        return run(() -> headers.setJMSCorrelationID(value));
    }

    @Override
    public String getJMSCorrelationID() {
        return JmsErrors.get(headers::getJMSCorrelationID);
    }

    @Override
    public JMSProducer setJMSType(String value) {
        return run(() -> headers.setJMSType(value));
    }

    @Override
    public String getJMSType() {
        return JmsErrors.get(headers::getJMSType);
    }

    @Override
    public JMSProducer setJMSReplyTo(Destination value) {
        return run(() -> headers.setJMSReplyTo(value));
    }

    @Override
    public Destination getJMSReplyTo() {
        return JmsErrors.get(headers::getJMSReplyTo);
    }
}
