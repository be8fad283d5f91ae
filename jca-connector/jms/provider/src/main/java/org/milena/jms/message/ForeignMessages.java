package org.milena.jms.message;

import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageEOFException;
import jakarta.jms.ObjectMessage;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import java.util.Enumeration;
import java.util.Map;
import org.milena.jms.message.MessageProperties.Unreadable;

/** Copies the message of another provider through the standard interfaces. A bytes or stream message can only be read after a reset. */
final class ForeignMessages {

    private static final int CHUNK_BYTES = 8192;
    private static final char REPLACEMENT_CHARACTER = 0xfffd;

    private ForeignMessages() {
    }

    static MilenaMessage copy(Message foreign) throws JMSException {
        return copyFieldsAndProperties(foreign, copyBody(foreign));
    }

    static MilenaMessage copyFieldsAndProperties(Message foreign, MilenaMessage own) throws JMSException {
        own.setJMSMessageID(foreign.getJMSMessageID());
        own.setJMSTimestamp(foreign.getJMSTimestamp());
        own.setJMSReplyTo(foreign.getJMSReplyTo());
        own.setJMSDeliveryMode(foreign.getJMSDeliveryMode());
        own.setJMSType(foreign.getJMSType());
        own.setJMSExpiration(foreign.getJMSExpiration());
        own.setJMSDeliveryTime(foreign.getJMSDeliveryTime());
        own.setJMSPriority(foreign.getJMSPriority());
        copyCorrelationId(foreign, own);
        // Other providers allow names that a Milena message does not, and some have binary properties of their own.
        Map<String, Object> properties = own.propertiesFor(null).values();
        for (Enumeration<?> names = foreign.getPropertyNames(); names != null && names.hasMoreElements();) {
            String name = (String) names.nextElement();
            Object value = foreign.getObjectProperty(name);
            properties.put(name, value instanceof byte[] bytes ? new Unreadable("The property " + name + " is binary", bytes.clone()) : value);
        }
        return own;
    }

    /** For a binary id, providers return no string, or one in which bytes are replaced. */
    private static void copyCorrelationId(Message foreign, MilenaMessage own) throws JMSException {
        String text = foreign.getJMSCorrelationID();
        byte[] bytes = text == null || text.indexOf(REPLACEMENT_CHARACTER) >= 0 ? binaryCorrelationId(foreign) : null;
        if (bytes == null) {
            own.setJMSCorrelationID(text);
        } else {
            own.setJMSCorrelationIDAsBytes(bytes);
        }
    }

    private static byte[] binaryCorrelationId(Message foreign) throws JMSException {
        try {
            return foreign.getJMSCorrelationIDAsBytes();
        } catch (UnsupportedOperationException e) {
            return null; // Binary ids are optional.
        }
    }

    private static MilenaMessage copyBody(Message foreign) throws JMSException {
        if (foreign instanceof TextMessage text) {
            MilenaTextMessage own = new MilenaTextMessage();
            own.setText(text.getText());
            return own;
        }
        if (foreign instanceof ObjectMessage object) {
            MilenaObjectMessage own = new MilenaObjectMessage(null); // The filter applies only to received bytes.
            own.setObject(object.getObject());
            return own;
        }
        if (foreign instanceof MapMessage map) {
            MilenaMapMessage own = new MilenaMapMessage();
            for (Enumeration<?> names = map.getMapNames(); names.hasMoreElements();) {
                String name = (String) names.nextElement();
                own.setObject(name, map.getObject(name));
            }
            return own;
        }
        if (foreign instanceof BytesMessage bytes) {
            return copyBytes(bytes);
        }
        return foreign instanceof StreamMessage stream ? copyStream(stream) : new MilenaMessage();
    }

    private static MilenaMessage copyBytes(BytesMessage foreign) throws JMSException {
        MilenaBytesMessage own = new MilenaBytesMessage();
        byte[] chunk = new byte[CHUNK_BYTES];
        foreign.reset();
        for (int count = foreign.readBytes(chunk); count > 0; count = foreign.readBytes(chunk)) {
            own.writeBytes(chunk, 0, count);
        }
        foreign.reset();
        return own;
    }

    private static MilenaMessage copyStream(StreamMessage foreign) throws JMSException {
        MilenaStreamMessage own = new MilenaStreamMessage();
        foreign.reset();
        try {
            while (true) {
                own.writeObject(foreign.readObject());
            }
        } catch (MessageEOFException end) {
            foreign.reset();
            return own;
        }
    }
}
