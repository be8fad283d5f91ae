package org.milena.jms;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.jms.TestCluster.drain;
import static org.milena.jms.TestCluster.next;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.protocol.jms.JmsHeaders;

/** A message that is not for a subscription does not exist for it, and one that is not due does not hold up a queue. */
class SubscriptionFilterTest {

    private static final long HOUR_MS = 3_600_000;

    private static TestCluster cluster;
    private static MilenaConnectionFactory shop;

    @BeforeAll
    static void start(@TempDir Path dir) throws Exception {
        cluster = new TestCluster(dir, 1);
        shop = cluster.factory("shop");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static JMSProducer ofKind(JMSContext context, String kind) {
        return context.createProducer().setProperty("JMSXGroupID", "account").setProperty("kind", kind);
    }

    @Test
    void unselectedMessagesOfAGroupNeitherHoldItUpNorBreakItsCommit() {
        try (JMSContext context = shop.createContext(JMSContext.SESSION_TRANSACTED)) {
            Topic topic = context.createTopic("shop.accounts");
            JMSConsumer payments = context.createSharedDurableConsumer(topic, "shop-payments", "kind = 'payment'");
            ofKind(context, "notice").setDeliveryDelay(HOUR_MS).send(topic, "reminder");
            for (String text : List.of("1", "2", "3")) {
                ofKind(context, "payment").send(topic, text);
                ofKind(context, "notice").send(topic, "notice");
            }
            context.commit();
            cluster.awaitMarkers();
            assertThat(drain(payments)).containsExactly("1", "2", "3");
            context.commit();
            assertThat(drain(payments)).isEmpty();
        }
    }

    @Test
    void aReplacedSubscriptionIsNotFilteredByTheOldSelector() {
        try (JMSContext context = shop.createContext()) {
            Topic topic = context.createTopic("shop.replaced");
            for (String kind : List.of("first", "second")) {
                try (JMSConsumer consumer = context.createSharedDurableConsumer(topic, "shop-replaced", "kind = '" + kind + "'")) {
                    List.of("first", "second").forEach(each -> ofKind(context, each).send(topic, each));
                    assertThat(drain(consumer)).containsExactly(kind);
                }
            }
        }
    }

    @Test
    void onlySelectedMessagesExpireIntoTheExpiryQueueAlsoWithoutAConsumer() throws Exception {
        try (JMSContext context = shop.createContext(); JMSContext other = cluster.factory("shop").createContext()) {
            Topic topic = context.createTopic("shop.offers");
            other.createProducer().send(topic, "creates the topic");
            cluster.set(ConfigResource.Type.TOPIC, "shop.offers", "milena.jms.expiry.topic", "shop.offers-expired");
            context.createSharedDurableConsumer(topic, "shop-offers", "kind = 'offer'").close();
            for (String kind : List.of("notice", "offer")) {
                ofKind(context, kind).setTimeToLive(1).send(topic, kind);
            }
            JMSConsumer expired = context.createConsumer(context.createQueue("shop.offers-expired"));
            assertThat(next(expired).getBody(String.class)).isEqualTo("offer");
            assertThat(drain(expired)).isEmpty();
        }
    }

    @Test
    void aRecordForOneSubscriptionReachesNoOtherSubscriber() throws Exception {
        try (JMSContext context = shop.createContext();
             var producer = new KafkaProducer<>(cluster.kafkaConfig("shop"), new StringSerializer(), new StringSerializer())) {
            Topic topic = context.createTopic("shop.replays");
            JMSConsumer meant = context.createSharedDurableConsumer(topic, "shop-meant", "kind = 'news'");
            List<JMSConsumer> others = List.of(context.createSharedDurableConsumer(topic, "shop-other"), context.createConsumer(topic));
            ProducerRecord<String, String> replay = new ProducerRecord<>("shop.replays", "replay");
            replay.headers().add(JmsHeaders.BODY, "text".getBytes(UTF_8)).add(JmsHeaders.ONLY_GROUP, "shop-meant:jms-durable".getBytes(UTF_8));
            producer.send(replay).get();
            ofKind(context, "news").send(topic, "for all");

            assertThat(drain(meant)).containsExactly("replay", "for all");
            for (JMSConsumer consumer : others) {
                assertThat(next(consumer).getBody(String.class)).isEqualTo("for all");
            }
        }
    }

    @Test
    void aSessionThatHoldsAGroupAlsoGetsTheMessageThatItHasPassed() {
        try (JMSContext context = shop.createContext(JMSContext.SESSION_TRANSACTED); JMSContext sender = shop.createContext()) {
            Queue queue = context.createQueue("shop.passed");
            ofKind(sender, "reminder").setDeliveryDelay(HOUR_MS).send(queue, "delayed");
            ofKind(sender, "order").send(queue, "first");
            JMSConsumer consumer = context.createConsumer(queue);
            assertThat(drain(consumer)).containsExactly("first");
            cluster.brokers.get(0).broker().operations().shareGroups().deliverNow(new Caller("anna", Caller.Origin.CONSOLE, null), "shop.passed",
                    new PartitionName("shop.passed", 0), 0).toCompletableFuture().join();
            ofKind(sender, "order").send(queue, "last");
            assertThat(drain(consumer)).containsExactly("delayed", "last");
            context.rollback();
            assertThat(drain(consumer)).containsExactly("first", "delayed", "last");
            context.commit();
            assertThat(drain(consumer)).isEmpty();
        }
    }

    @Test
    void aNewQueuePassesADelayedMessageAndKeepsTheOrderOfEqualDelays() throws JMSException {
        try (JMSContext context = shop.createContext()) {
            Queue queue = context.createQueue("shop.passing");
            ofKind(context, "reminder").setDeliveryDelay(HOUR_MS).send(queue, "later");
            List<String> texts = List.of(TestCluster.numbers(20));
            texts.forEach(text -> ofKind(context, "order").setDeliveryDelay(30).send(queue, text));
            JMSConsumer consumer = context.createConsumer(queue);
            for (String text : texts) {
                assertThat(next(consumer).getBody(String.class)).isEqualTo(text);
            }
        }
    }
}
