package org.milena.broker.ejb.writers;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.StreamMessage;
import jakarta.jms.Topic;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.ConfigResource;
import org.milena.jms.MilenaConnectionFactory;

/** Leaves queues, dead letters and durable subscriptions with unconsumed messages, through the release's {@code milena-jms}. */
public final class JmsWriter {

    private static final long RECEIVE_TIMEOUT_MS = 120_000;
    /** The tests run in 2040. */
    private static final long CENTURIES_MS = Duration.ofDays(300 * 365).toMillis();

    private final MilenaConnectionFactory factory;

    private JmsWriter(MilenaConnectionFactory factory) {
        this.factory = factory;
    }

    public static void main(String[] arguments) throws Exception {
        try (MilenaConnectionFactory factory = new MilenaConnectionFactory(arguments[0]); Clients clients = new Clients(arguments[0])) {
            JmsWriter writer = new JmsWriter(factory);
            writer.writeEveryKindOfMessage();
            writer.writeRedeliveredAndDelayedMessages();
            writer.writeDeadLetter(clients);
            writer.writeSubscriptions();
        }
    }

    private void writeEveryKindOfMessage() throws JMSException {
        try (JMSContext context = factory.createContext()) {
            Queue queue = context.createQueue("jms/Aufträge");
            context.createProducer().setPriority(7).setTimeToLive(CENTURIES_MS).setJMSType("order").setJMSCorrelationID("c-17")
                    .setJMSReplyTo(context.createQueue("jms/replies")).setProperty("JMSXGroupID", "고객").setProperty("region", "eu")
                    .setProperty("urgent", true).setProperty("attempt", 2).setProperty("weight", 0.5f).setProperty("serial", 9L)
                    .send(queue, "Köln 5 €");
            StreamMessage stream = context.createStreamMessage();
            stream.writeString("bolt");
            stream.writeShort((short) 3);
            stream.writeDouble(Double.NaN);
            context.createProducer().send(queue, new byte[] {0, -1, 2})
                    .send(queue, Map.<String, Object>of("item", "bolt", "count", 3L, "weight", 0.5f, "grade", 'A'))
                    .send(queue, stream).send(queue, LocalDate.of(2026, 12, 31)).send(queue, context.createMessage());
        }
    }

    private void writeRedeliveredAndDelayedMessages() {
        try (JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            Queue queue = context.createQueue("tasks");
            context.createProducer().setDeliveryDelay(CENTURIES_MS).send(queue, "delayed");
            context.createProducer().send(queue, "consumed").send(queue, "rolled back").send(queue, "new");
            context.commit();
            JMSConsumer consumer = context.createConsumer(queue);
            receive(consumer);
            context.commit();
            receive(consumer);
            context.rollback();
        }
    }

    private void writeDeadLetter(Clients clients) throws Exception {
        clients.alter(ConfigResource.Type.GROUP, "failing", Map.of("share.delivery.count.limit", "2"));
        try (JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            Queue queue = context.createQueue("failing");
            context.createProducer().send(queue, "poison");
            context.commit();
            JMSConsumer consumer = context.createConsumer(queue);
            for (int delivery = 1; delivery <= 2; delivery++) {
                receive(consumer);
                context.rollback();
            }
            Clients.await("the dead letter", () -> context.createBrowser(context.createQueue("failing.DLT")).getEnumeration().hasMoreElements());
        }
    }

    /** The unshared subscription has consumed its first message, and the shared one none. */
    private void writeSubscriptions() {
        try (JMSContext context = factory.createContext(); JMSContext subscriber = factory.createContext();
             JMSContext sharing = factory.createContext()) {
            Topic topic = context.createTopic("prices");
            context.createProducer().send(topic, "before the subscriptions");
            subscriber.setClientID("Kasse 1");
            JMSConsumer durable = subscriber.createDurableConsumer(topic, "europe", "region = 'eu'", false);
            sharing.createSharedDurableConsumer(topic, "audit").close();
            context.createProducer().setProperty("region", "eu").send(topic, "eu 1");
            receive(durable);
            durable.close();
            context.createProducer().setProperty("region", "us").send(topic, "us 1");
            context.createProducer().setProperty("region", "eu").send(topic, "eu 2");
        }
    }

    private static Message receive(JMSConsumer consumer) {
        return Objects.requireNonNull(consumer.receive(RECEIVE_TIMEOUT_MS), "No message has arrived");
    }
}
