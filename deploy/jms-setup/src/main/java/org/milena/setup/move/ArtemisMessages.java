package org.milena.setup.move;

import jakarta.jms.JMSException;
import java.util.List;
import org.apache.activemq.artemis.api.core.ActiveMQBuffer;
import org.apache.activemq.artemis.api.core.ActiveMQException;
import org.apache.activemq.artemis.api.core.ICoreMessage;
import org.apache.activemq.artemis.api.core.Message;
import org.apache.activemq.artemis.core.client.impl.ClientMessageImpl;
import org.apache.activemq.artemis.core.server.MessageReference;
import org.apache.activemq.artemis.jms.client.ActiveMQMessage;
import org.apache.activemq.artemis.reader.MessageUtil;
import org.milena.jms.destination.MilenaDestination;
import org.milena.jms.message.MessageCodec;

/** Converts a stored message of Artemis to what its JMS client would have received, and that to a message of Milena. */
final class ArtemisMessages {

    /** The forms of a reply address on Artemis, which uses those with periods for clients of its release 1. */
    private static final List<Prefix> PREFIXES = List.of(new Prefix("(temp-queue://)?jms\\.tempqueue\\.", "temp-queue://"),
            new Prefix("(temp-topic://)?jms\\.temptopic\\.", "temp-topic://"), new Prefix("(queue://)?jms\\.queue\\.", "queue://"),
            new Prefix("(topic://)?jms\\.topic\\.", "topic://"));

    /** Room for what precedes the body in a message's buffer. */
    private static final int HEADER_BYTES = 64;

    private record Prefix(String artemisPattern, String milena) {
    }

    private ArtemisMessages() {
    }

    /** The JMSMessageID, or else the id under which Artemis' management operations list the message. */
    static String name(MessageReference reference) {
        Object id = reference.getMessage().getUserID();
        return id == null ? "with the messageID " + reference.getMessageID() : "ID:" + id;
    }

    /** The size of the body after decompression, without loading it. */
    static long bodyBytes(MessageReference reference) throws ActiveMQException {
        ICoreMessage stored = reference.getMessage().toCore();
        if (stored.containsProperty(Message.HDR_LARGE_BODY_SIZE)) {
            return stored.getLongProperty(Message.HDR_LARGE_BODY_SIZE);
        }
        return stored.getBodyBufferSize();
    }

    static jakarta.jms.Message convert(MessageReference reference) throws JMSException, ActiveMQException {
        ICoreMessage stored = reference.getMessage().toCore();
        ActiveMQBuffer body = stored.getDataBuffer();
        ClientMessageImpl received = new ClientMessageImpl(stored.getType(), stored.isDurable(), stored.getExpiration(), stored.getTimestamp(),
                stored.getPriority(), HEADER_BYTES + body.readableBytes());
        received.moveHeadersAndProperties(stored);
        received.removeProperty(Message.HDR_LARGE_BODY_SIZE);
        received.removeProperty(Message.HDR_LARGE_COMPRESSED);
        Object replyTo = received.removeProperty(MessageUtil.REPLYTO_HEADER_NAME);
        jakarta.jms.Message copy = stored.getType() == Message.OBJECT_TYPE
                ? MessageCodec.copyWithSerializedObject(ActiveMQMessage.createMessage(received, null), serializedObject(body))
                : MessageCodec.copy(withBody(received, body));
        if (replyTo != null) {
            copy.setJMSReplyTo(MilenaDestination.ofAddress(replyAddress(replyTo.toString())));
        }
        // A redelivery delay is stored only with the reference.
        copy.setJMSDeliveryTime(Math.max(copy.getJMSDeliveryTime(), reference.getScheduledDeliveryTime()));
        return copy;
    }

    private static ActiveMQMessage withBody(ClientMessageImpl received, ActiveMQBuffer body) throws ActiveMQException {
        received.getBodyBuffer().writeBytes(body, body.readableBytes());
        ActiveMQMessage message = ActiveMQMessage.createMessage(received, null);
        message.doBeforeReceive();
        return message;
    }

    /** The body is empty for a null object, and otherwise a length and the bytes. */
    private static byte[] serializedObject(ActiveMQBuffer body) {
        byte[] serialized = null;
        if (body.readable()) {
            serialized = new byte[Math.min(body.readInt(), body.readableBytes())];
            body.readBytes(serialized);
        }
        return serialized;
    }

    private static String replyAddress(String artemisAddress) {
        String address = artemisAddress;
        for (Prefix prefix : PREFIXES) {
            address = address.replaceFirst("^" + prefix.artemisPattern(), prefix.milena());
        }
        return address;
    }
}
