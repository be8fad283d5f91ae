package org.milena.setup.move;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.BytesMessage;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageEOFException;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Queue;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.milena.testing.Wait;

/** What an application sees of messages, in a form that is the same for both providers. */
final class Received {

    /** Properties that describe one delivery or Artemis' transport. */
    private static final Set<String> NOT_MOVED = Set.of("JMSXDeliveryCount", "_AMQ_LARGE_SIZE", "_AMQ_LARGE_COMPRESSED");

    private Received() {
    }

    /** Receives exactly so many messages, and closes the consumer. */
    static List<Map<String, Object>> all(JMSConsumer consumer, int count) throws JMSException {
        List<Map<String, Object>> messages = new ArrayList<>();
        try (consumer) {
            while (messages.size() < count) {
                Message message = consumer.receive(Wait.TIMEOUT.toMillis());
                assertThat(message).as("message %d of %d", messages.size() + 1, count).isNotNull();
                messages.add(describe(message));
            }
            assertThat(consumer.receiveNoWait()).isNull();
        }
        return messages;
    }

    private static Map<String, Object> describe(Message message) throws JMSException {
        Map<String, Object> seen = new TreeMap<>();
        seen.put("fields", Arrays.asList(message.getJMSMessageID(), message.getJMSTimestamp(), message.getJMSCorrelationID(), message.getJMSType(),
                message.getJMSPriority(), message.getJMSExpiration(), message.getJMSDeliveryMode()));
        if (message.getJMSReplyTo() instanceof Queue queue) {
            seen.put("reply queue", queue.getQueueName());
        } else if (message.getJMSReplyTo() instanceof Topic topic) {
            seen.put("reply topic", topic.getTopicName());
        }
        for (Enumeration<?> names = message.getPropertyNames(); names.hasMoreElements();) {
            String name = (String) names.nextElement();
            if (!NOT_MOVED.contains(name)) {
                seen.put(name, message.getObjectProperty(name));
            }
        }
        seen.put("body", body(message));
        return seen;
    }

    private static Object body(Message message) throws JMSException {
        if (message instanceof TextMessage text) {
            return text.getText();
        }
        if (message instanceof BytesMessage bytes) {
            return bytes.getBodyLength() + " bytes, hash " + Arrays.hashCode(bytes.getBody(byte[].class));
        }
        if (message instanceof ObjectMessage object) {
            return Arrays.asList("object", object.getObject());
        }
        if (message instanceof MapMessage) {
            return message.getBody(Map.class);
        }
        return message instanceof StreamMessage stream ? values(stream) : "no body";
    }

    private static List<Object> values(StreamMessage stream) throws JMSException {
        List<Object> values = new ArrayList<>();
        try {
            while (true) {
                values.add(stream.readObject());
            }
        } catch (MessageEOFException end) {
            return values;
        }
    }
}
