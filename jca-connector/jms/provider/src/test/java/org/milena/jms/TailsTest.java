package org.milena.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.jms.TestCluster.drain;
import static org.milena.jms.TestCluster.next;
import static org.milena.jms.TestCluster.send;

import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import jakarta.jms.XAJMSContext;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.client.BranchXid;
import org.milena.testing.Wait;

/** Plain subscribers and temporary destinations share a thread and their fetches, and none of them holds up another. */
class TailsTest {

    private static final int LARGE_BYTES = 900_000;

    @TempDir
    static Path dir;
    private static TestCluster cluster;
    private static MilenaXAConnectionFactory shop;

    @BeforeAll
    static void start() throws Exception {
        cluster = new TestCluster(dir, 1);
        shop = cluster.factory("shop");
        shop.setResourceManager("milena-jms-tails");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static Xid prepare(XAJMSContext context, Destination destination, String text) throws XAException {
        Xid xid = BranchXid.local(text.getBytes(StandardCharsets.UTF_8));
        XAResource resource = context.getXAResource();
        resource.start(xid, XAResource.TMNOFLAGS);
        send(context, destination, text);
        resource.end(xid, XAResource.TMSUCCESS);
        resource.prepare(xid);
        return xid;
    }

    private static void sendLarge(JMSContext context, Destination destination, int count) {
        for (int i = 0; i < count; i++) {
            context.createProducer().setProperty("number", i).send(destination, new byte[LARGE_BYTES]);
        }
    }

    private static void expectLarge(JMSConsumer consumer, int count) throws JMSException {
        for (int i = 0; i < count; i++) {
            assertThat(next(consumer).getIntProperty("number")).isEqualTo(i);
        }
    }

    @Test
    void aPreparedBranchHoldsUpNoOtherTemporaryQueue() throws Exception {
        try (JMSContext owner = shop.createContext(); JMSContext bystander = cluster.factory("shop").createContext();
             XAJMSContext service = shop.createXAContext()) {
            Queue inDoubt = owner.createTemporaryQueue();
            JMSConsumer waiting = owner.createConsumer(inDoubt);
            Xid committed = prepare(service, inDoubt, "committed");
            Xid rolledBack = prepare(service, inDoubt, "rolled back");
            for (JMSContext context : List.of(owner, bystander)) {
                Queue other = context.createTemporaryQueue();
                send(context, other, "during");
                assertThat(drain(context.createConsumer(other))).containsExactly("during");
            }
            assertThat(waiting.receiveNoWait()).isNull();
            assertThat(owner.createBrowser(inDoubt).getEnumeration().hasMoreElements()).isFalse();

            service.getXAResource().rollback(rolledBack);
            service.getXAResource().commit(committed, false);
            cluster.awaitMarkers();
            assertThat(drain(waiting)).containsExactly("committed");
        }
    }

    @Test
    void aPreparedBranchHoldsUpNoPlainSubscriber() throws Exception {
        try (JMSContext context = shop.createContext(); XAJMSContext service = shop.createXAContext()) {
            Topic topic = context.createTopic("shop.doubt");
            JMSConsumer early = context.createConsumer(topic);
            Xid xid = prepare(service, topic, "in doubt");
            JMSConsumer late = context.createConsumer(topic);
            send(context, topic, "behind");
            assertThat(drain(late)).containsExactly("behind");
            assertThat(next(early).getBody(String.class)).isEqualTo("behind");

            service.getXAResource().commit(xid, false);
            assertThat(next(early).getBody(String.class)).isEqualTo("in doubt");
            assertThat(drain(late)).isEmpty();
        }
    }

    /** It exceeds both what a sender buffers and what a tail holds. */
    @Test
    void aLargeTransactionHoldsUpNoOtherTemporaryQueueAndArrivesWhole() throws Exception {
        MilenaConnectionFactory patient = cluster.factory("shop");
        patient.setTransactionTimeoutMs(600_000);
        try (JMSContext owner = shop.createContext(); JMSContext sender = patient.createContext(JMSContext.SESSION_TRANSACTED)) {
            Queue bulk = owner.createTemporaryQueue();
            Queue other = owner.createTemporaryQueue();
            sendLarge(sender, bulk, 45);
            send(owner, other, "during");
            assertThat(next(owner.createConsumer(other)).getBody(String.class)).isEqualTo("during");
            sender.commit();
            JMSConsumer consumer = owner.createConsumer(bulk);
            expectLarge(consumer, 45);
            assertThat(consumer.receiveNoWait()).isNull();
        }
    }

    @Test
    void subscribersOfManyTopicsHaveNoThreadEach() throws Exception {
        try (JMSContext context = cluster.factory("shop").createContext()) {
            List<Topic> topics = IntStream.range(0, 40).mapToObj(i -> context.createTopic("shop.many" + i)).toList();
            List<JMSConsumer> subscribers = new ArrayList<>();
            long threadsBefore = providerThreads();
            for (int i = 0; i < 5 * topics.size(); i++) {
                subscribers.add(context.createConsumer(topics.get(i % topics.size())));
            }
            assertThat(providerThreads() - threadsBefore).isLessThan(topics.size() / 2);
            for (String round : List.of("first", "second")) {
                topics.forEach(topic -> send(context, topic, round + " for " + topic));
                for (int i = 0; i < subscribers.size(); i++) {
                    assertThat(next(subscribers.get(i)).getBody(String.class)).isEqualTo(round + " for " + topics.get(i % topics.size()));
                }
            }
        }
    }

    private static long providerThreads() {
        return Thread.getAllStackTraces().keySet().stream().filter(thread -> thread.getName().startsWith("milena-jms-")).count();
    }

    @Test
    void aSlowSubscriberStallsNoOtherAndCatchesUp() throws Exception {
        try (JMSContext context = shop.createContext()) {
            Topic topic = context.createTopic("shop.slow");
            JMSConsumer slow = context.createConsumer(topic);
            JMSConsumer quick = context.createConsumer(topic);
            sendLarge(context, topic, 10);
            expectLarge(quick, 10);
            expectLarge(slow, 10);
            send(context, topic, "last");
            assertThat(List.of(drain(slow), drain(quick))).containsOnly(List.of("last"));
        }
    }

    @Test
    void onlyTheSubscriberThatRetentionOvertakesFails() throws Exception {
        try (JMSContext context = shop.createContext()) {
            Topic topic = context.createTopic("shop.overtaken");
            JMSConsumer slow = context.createConsumer(topic);
            JMSConsumer quick = context.createConsumer(topic);
            sendLarge(context, topic, 10);
            expectLarge(quick, 10);
            cluster.admin.deleteRecords(Map.of(new TopicPartition("shop.overtaken", 0), RecordsToDelete.beforeOffset(10))).all().get();
            assertThatThrownBy(() -> expectLarge(slow, 10)).hasMessageContaining("were deleted before they were read");
            send(context, topic, "last");
            assertThat(drain(quick)).containsExactly("last");
            Wait.until("the next message", () -> !next(slow).propertyExists("number"));
        }
    }
}
