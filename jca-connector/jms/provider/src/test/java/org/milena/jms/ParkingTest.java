package org.milena.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.jms.TestCluster.drain;
import static org.milena.jms.TestCluster.next;
import static org.milena.jms.TestCluster.numbers;
import static org.milena.jms.TestCluster.send;

import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.jms.error.JmsErrors;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;

/** A process with more waiting consumers than it keeps threads and share sessions for. */
@SecondTier
class ParkingTest {

    private static final int AWAKE = 32;
    /** Eight join, and a leave may not have been answered. */
    private static final int MEMBERS = 32;
    private static final int SELECTORS = 400;

    private final List<String> received = new CopyOnWriteArrayList<>();

    @TempDir
    Path dir;

    @Test
    void parkedConsumersGetTheirMessagesOnceAndInOrderAlsoFromANewLeader() throws Exception {
        try (TestCluster cluster = new TestCluster(dir, 3); JMSContext listening = cluster.factory("shop").createContext();
             JMSContext polling = listening.createContext(JMSContext.AUTO_ACKNOWLEDGE); JMSContext other = cluster.factory("shop").createContext()) {
            Topic news = listening.createTopic("shop.news");
            Queue orders = listening.createQueue("shop.orders");
            Queue replies = listening.createQueue("shop.replies");
            listen(listening.createSharedConsumer(news, "shop-desk"), "desk");
            listen(listening.createConsumer(orders), "orders");
            JMSConsumer idle = polling.createConsumer(listening.createQueue("shop.idle"));
            listen(listening.createSharedDurableConsumer(news, "shop-archive"), "archive");
            for (String id : numbers(SELECTORS)) {
                listen(listening.createConsumer(replies, "JMSCorrelationID = '" + id + "'"), id);
            }
            assertThat(members(cluster)).isLessThanOrEqualTo(MEMBERS);
            awaitParking(cluster);
            Wait.until("a parked consumer counts as a member", () -> members(cluster) > 0);
            assertThatThrownBy(() -> other.unsubscribe("shop-archive")).as("it is still in use").isInstanceOf(JMSRuntimeException.class);

            send(other, other.createQueue("shop.idle"), "1", "2");
            assertThat(drain(idle)).containsExactly("1", "2");
            List<String> expected = new ArrayList<>(List.of("desk:a", "archive:a", "orders:later"));
            send(other, news, "a");
            other.createProducer().setDeliveryDelay(100).send(orders, "later");
            reply(other, replies, List.of(numbers(SELECTORS)), expected);
            awaitExactly(expected);
            assertThat(members(cluster)).isLessThanOrEqualTo(MEMBERS);

            awaitParking(cluster);
            int leader = cluster.admin.describeTopics(List.of("shop.replies")).allTopicNames().get().get("shop.replies").partitions().get(0)
                    .leader().id();
            cluster.brokers.remove(leader - 1).close();
            reply(other, replies, List.of("7", "200", "399"), expected);
            send(other, orders, "1", "2", "3");
            send(other, other.createQueue("shop.idle"), "3");
            expected.addAll(List.of("orders:1", "orders:2", "orders:3"));
            awaitExactly(expected);
            assertThat(received).containsSubsequence("orders:1", "orders:2", "orders:3");
            assertThat(text(next(idle))).isEqualTo("3");
        }
    }

    private static int members(TestCluster cluster) throws Exception {
        return cluster.admin.describeShareGroups(List.of("shop.replies")).all().get().get("shop.replies").members().size();
    }

    private void listen(JMSConsumer consumer, String name) {
        consumer.setMessageListener(message -> received.add(name + ":" + text(message)));
    }

    /** A look of the broker on a parked consumer's behalf is no delivery. */
    private static String text(Message message) {
        return JmsErrors.get(() -> message.getBody(String.class) + (message.getJMSRedelivered() ? " again" : ""));
    }

    private static void reply(JMSContext context, Queue replies, List<String> ids, List<String> expected) {
        JMSProducer producer = context.createProducer().setDeliveryMode(DeliveryMode.NON_PERSISTENT);
        for (String id : ids) {
            producer.setJMSCorrelationID(id).send(replies, id);
            expected.add(id + ":" + id);
        }
    }

    private void awaitExactly(List<String> expected) {
        Wait.until("all messages", () -> received.size() >= expected.size());
        assertThat(received).containsExactlyInAnyOrderElementsOf(expected);
    }

    private static void awaitParking(TestCluster cluster) {
        Wait.until("the end of idle sessions", () -> cluster.brokers.stream().mapToInt(each -> each.broker().shareSessions()).sum() <= AWAKE);
        Wait.until("the end of idle threads", () -> Thread.getAllStackTraces().values().stream()
                .filter(stack -> Stream.of(stack).anyMatch(frame -> frame.getMethodName().equals("takeTurn"))).count() <= AWAKE);
    }
}
