package org.milena.setup.move;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Queue;
import jakarta.jms.StreamMessage;
import jakarta.jms.Topic;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.PrintWriter;
import java.io.Serializable;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.jms.MilenaConnectionFactory;
import org.milena.protocol.DeliveryTime;
import org.milena.testing.Wait;

/** After a move, Artemis is started again on its journal, and what it delivers is compared with what Milena delivers. */
class BacklogMoveTest {

    private static final String SELECTOR = "JMSPriority = 4 AND region <> 'AMQPriority'";
    private static final int PAGED = 300;
    private static final int PAGED_CONSUMED = 110;

    @TempDir
    private Path dir;
    private OldArtemis artemis;
    private EmbeddedBroker broker;
    private MilenaConnectionFactory milena;
    private MoveDirectory directory;

    /** An object that cannot be deserialized. */
    private static final class Unreadable implements Serializable {

        private static final long serialVersionUID = 1;

        private void readObject(ObjectInputStream in) throws IOException {
            throw new IOException("It was deserialized");
        }
    }

    @BeforeEach
    void start() throws Exception {
        artemis = new OldArtemis(dir.resolve("artemis"));
        artemis.start();
        broker = EmbeddedBroker.start(dir.resolve("milena"));
        broker.delayMarkers(0);
        milena = new MilenaConnectionFactory(broker.bootstrap());
        directory = new MoveDirectory(dir.resolve("move"));
    }

    @AfterEach
    void stop() throws Exception {
        artemis.stop();
        milena.close();
        broker.close();
    }

    @Test
    void milenaDeliversWhatArtemisWouldHave() throws Exception {
        try (JMSContext context = artemis.factory().createContext(JMSContext.SESSION_TRANSACTED)) {
            sendEveryKind(context);
            sendPagedAndConsumeSome(context);
            context.createProducer().send(context.createQueue("failing"), "poison");
            context.commit();
            assertThat(context.createConsumer(context.createQueue("failing")).receive(Wait.TIMEOUT.toMillis())).isNotNull();
            context.rollback();
            Wait.until("the dead letter", () -> artemis.queue("DLQ").getMessageCount() == 1);
        }
        try (JMSContext context = artemis.compressingFactory().createContext()) {
            context.createProducer().send(context.createQueue("orders"), "compressed ".repeat(30_000));
        }
        publish();
        artemis.stop();
        Map<Path, Integer> journal = artemis.files();

        assertThat(move(Map.of())).contains("queue orders: 12 in Artemis, 12 in Milena", "queue DLQ: 1 in Artemis, 1 in Milena",
                "queue paged.orders: 190 in Artemis, 190 in Milena", "unshared durable subscription shop.eu.1 of paged.news: 100 in Artemis",
                "shared durable subscription audit of paged.news: 90 in Artemis", "shared durable subscription shop.bean of paged.news: 200 in");
        assertThat(artemis.files()).isEqualTo(journal);
        artemis.start();
        assertThat(receiveAll(milena)).containsExactlyElementsOf(receiveAll(artemis.factory()));
    }

    private static void sendEveryKind(JMSContext context) throws JMSException {
        Queue orders = context.createQueue("orders");
        context.createProducer().setJMSCorrelationID("request-1").setJMSType("order").setJMSReplyTo(context.createQueue("replies"))
                .setTimeToLive(3_600_000).setProperty("flag", true).setProperty("small", (short) 3).setProperty("count", 7L)
                .setProperty("weight", 0.5f).setProperty("JMSXGroupID", "customer-7").send(orders, "größe");
        JMSProducer producer = context.createProducer();
        StreamMessage stream = context.createStreamMessage();
        stream.writeChar('x');
        stream.writeLong(1);
        byte[] large = new byte[1_500_000];
        new Random(1).nextBytes(large);
        producer.send(orders, stream).send(orders, Map.<String, Object>of("count", 1, "name", "bolt")).send(orders, new byte[] {1, 2});
        producer.send(orders, large).send(orders, new ArrayList<>(List.of(1, 2))).send(orders, context.createObjectMessage());
        producer.send(orders, context.createMessage()).send(orders, context.createTextMessage());
        producer.setPriority(9).setJMSReplyTo(context.createTopic("answers")).send(orders, "urgent");
        producer.setPriority(0).send(orders, "last");
        producer.setPriority(Message.DEFAULT_PRIORITY); // Artemis shares it between the producers of a context
        context.commit();
    }

    private void sendPagedAndConsumeSome(JMSContext context) throws JMSException {
        Queue queue = context.createQueue("paged.orders");
        for (int number = 0; number < PAGED; number++) {
            context.createProducer().send(queue, number == PAGED - 2 ? "large ".repeat(30_000) : "order " + number);
        }
        context.commit();
        context.createProducer().send(queue, "rolled back");
        context.rollback();
        try (JMSConsumer consumer = context.createConsumer(queue)) {
            for (int number = 0; number < PAGED_CONSUMED; number++) {
                assertThat(consumer.receive(Wait.TIMEOUT.toMillis()).getBody(String.class)).isEqualTo("order " + number);
                context.commit();
            }
        }
        assertThat(artemis.queue("paged.orders").getPagingStore().isPaging()).isTrue();
    }

    private void publish() {
        try (JMSContext anonymous = artemis.factory().createContext(JMSContext.SESSION_TRANSACTED);
             JMSContext shop = artemis.factory().createContext()) {
            shop.setClientID("shop");
            Topic news = shop.createTopic("paged.news");
            shop.createDurableConsumer(news, "eu.1", SELECTOR, true).close();
            shop.createSharedDurableConsumer(news, "bean").close();
            JMSConsumer audit = anonymous.createSharedDurableConsumer(news, "audit");
            for (int number = 0; number < 200; number++) {
                anonymous.createProducer().setProperty("region", number % 2 == 0 ? "eu" : "AMQPriority").send(news, "news " + number);
            }
            anonymous.commit();
            for (int number = 0; number < PAGED_CONSUMED; number++) {
                assertThat(audit.receive(Wait.TIMEOUT.toMillis())).isNotNull();
                anonymous.commit();
            }
        }
    }

    private static List<Map<String, Object>> receiveAll(ConnectionFactory factory) throws JMSException {
        List<Map<String, Object>> all = new ArrayList<>();
        try (JMSContext anonymous = factory.createContext(); JMSContext shop = factory.createContext()) {
            shop.setClientID("shop");
            Topic news = shop.createTopic("paged.news");
            all.addAll(Received.all(shop.createConsumer(shop.createQueue("orders")), 12));
            all.addAll(Received.all(shop.createConsumer(shop.createQueue("paged.orders")), PAGED - PAGED_CONSUMED));
            all.addAll(Received.all(shop.createConsumer(shop.createQueue("DLQ")), 1));
            all.addAll(Received.all(shop.createDurableConsumer(news, "eu.1", SELECTOR, true), 100));
            all.addAll(Received.all(shop.createSharedDurableConsumer(news, "bean"), 200));
            all.addAll(Received.all(anonymous.createSharedDurableConsumer(news, "audit"), 200 - PAGED_CONSUMED));
        }
        return all;
    }

    @Test
    void timesAreKeptAndObjectsAreNotDeserialized() throws Exception {
        Message scheduled;
        try (JMSContext context = artemis.factory().createContext()) {
            Queue orders = context.createQueue("orders");
            scheduled = context.createTextMessage("later");
            JMSProducer producer = context.createProducer();
            producer.setDeliveryDelay(3_600_000).send(orders, scheduled);
            producer.setDeliveryDelay(0).setTimeToLive(1).send(orders, "expired");
            producer.setTimeToLive(0).send(orders, new Unreadable());
        }
        artemis.stop();

        assertThat(move(Map.of("orders", 3L))).contains("queue orders: 3 in Artemis, 3 in Milena");
        try (JMSContext context = milena.createContext()) {
            JMSConsumer consumer = context.createConsumer(context.createQueue("orders"));
            assertThat(consumer.receive(Wait.TIMEOUT.toMillis())).isInstanceOf(ObjectMessage.class);
            assertThat(consumer.receiveNoWait()).isNull();
            Message expired = context.createConsumer(context.createQueue("ExpiryQueue")).receive(Wait.TIMEOUT.toMillis());
            assertThat(expired.getBody(String.class)).isEqualTo("expired");
        }
        try (KafkaConsumer<byte[], byte[]> log = new KafkaConsumer<>(broker.properties(), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            log.assign(List.of(new TopicPartition("orders", 0)));
            log.seek(new TopicPartition("orders", 0), 2);
            byte[] time = log.poll(Wait.TIMEOUT).iterator().next().headers().lastHeader(DeliveryTime.HEADER).value();
            assertThat(time).isEqualTo(DeliveryTime.format(Instant.ofEpochMilli(scheduled.getJMSDeliveryTime())));
        }
    }

    @Test
    void whatCannotBeMovedIsNamedAndNothingIsSent() throws Exception {
        List<Message> refused = new ArrayList<>();
        try (JMSContext context = artemis.compressingFactory().createContext()) {
            Queue orders = context.createQueue("orders");
            refused.addAll(List.of(context.createTextMessage("x".repeat(9_000_000)), context.createMessage(), context.createMessage()));
            refused.get(1).setStringProperty("note", String.valueOf(Character.MIN_HIGH_SURROGATE));
            refused.get(2).setStringProperty("JMS_MilenaBody", "text");
            refused.forEach(each -> context.createProducer().send(orders, each));
            context.createProducer().send(orders, "fine").send(context.createQueue("__reserved"), "fine");
        }
        artemis.stop();

        assertThatThrownBy(() -> move(Map.of("orders", 10L))).isInstanceOf(MoveException.class).hasMessageContainingAll(
                "queue orders, message " + refused.get(0).getJMSMessageID(), "max.message.bytes", refused.get(1).getJMSMessageID(),
                refused.get(2).getJMSMessageID(), "queue __reserved", "orders had 10 messages, but its journal has 4");
        assertThat(directory.hasIndex()).isFalse();
        assertThat(browse("orders")).isEmpty();
    }

    @Test
    void aSecondMoveOfTheSameJournalIsRefused() throws Exception {
        try (JMSContext context = artemis.factory().createContext()) {
            context.createProducer().send(context.createQueue("orders"), "once");
        }
        artemis.stop();
        move(Map.of());

        assertThatThrownBy(() -> move(Map.of())).hasMessageContaining("An earlier move has sent 1 of its messages");
        assertThat(browse("orders")).hasSize(1);
    }

    private List<?> browse(String queue) throws JMSException {
        try (JMSContext context = milena.createContext()) {
            return Collections.list((Enumeration<?>) context.createBrowser(context.createQueue(queue)).getEnumeration());
        }
    }

    private String move(Map<String, Long> counts) throws IOException {
        directory.begin(new MovePlan(List.of(artemis.journal(counts)), Map.of("shop.bean", "shop"), "#:expiry-address=jms.queue.ExpiryQueue", false));
        BacklogMove.export(directory.path(), broker.bootstrap(), "");
        StringWriter out = new StringWriter();
        BacklogMove.send(directory.path(), broker.bootstrap(), "", new PrintWriter(out));
        return out.toString();
    }
}
