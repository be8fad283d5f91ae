package org.milena.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.jms.TestCluster.drain;
import static org.milena.jms.TestCluster.next;
import static org.milena.jms.TestCluster.numbers;
import static org.milena.jms.TestCluster.send;

import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.InvalidClientIDRuntimeException;
import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.JMSSecurityRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.ResourceAllocationRuntimeException;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.Topic;
import jakarta.jms.TransactionRolledBackRuntimeException;
import jakarta.jms.XAJMSContext;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.client.BranchXid;
import org.milena.jms.destination.MilenaQueue;
import org.milena.jms.destination.MilenaTopic;
import org.milena.jms.destination.TemporaryDestination;
import org.milena.jms.error.JmsErrors;
import org.milena.testing.LongRun;
import org.milena.testing.Wait;

/** What the conformance suites do not cover: order, transactions, Kafka clients, limits and security. */
class ProviderTest {

    @TempDir
    static Path dir;
    private static TestCluster cluster;
    private static MilenaConnectionFactory shop;

    @BeforeAll
    static void start() throws Exception {
        cluster = new TestCluster(dir, 1);
        shop = cluster.factory("shop");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static Queue filled(String name, String... texts) {
        try (JMSContext context = shop.createContext(JMSContext.SESSION_TRANSACTED)) {
            Queue queue = context.createQueue(name);
            send(context, queue, texts);
            context.commit();
            cluster.awaitMarkers();
            return queue;
        }
    }

    private static List<String> drained(Queue queue) {
        cluster.awaitMarkers();
        try (JMSContext context = shop.createContext()) {
            return drain(context.createConsumer(queue));
        }
    }

    private static ConsumerRecord<String, String> firstRecord(String user, String topic) {
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(cluster.kafkaConfig(user), new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            consumer.seek(new TopicPartition(topic, 0), 0);
            return consumer.poll(Wait.TIMEOUT).iterator().next();
        }
    }

    @Nested
    class Queues {

        @Test
        void oneConsumerKeepsTheOrderThroughRollbacksAndCountsOnlyWhatItHasSeen() throws Exception {
            Queue queue = filled("shop.order", numbers(2_000));
            Random random = new Random(56);
            int[] deliveries = new int[2_000];
            try (JMSContext context = shop.createContext(JMSContext.SESSION_TRANSACTED)) {
                JMSConsumer consumer = context.createConsumer(queue);
                for (int done = 0; done < deliveries.length;) {
                    int end = Math.min(deliveries.length, done + 1 + random.nextInt(100));
                    for (int i = done; i < end; i++) {
                        Message message = next(consumer);
                        assertThat(message.getBody(String.class)).isEqualTo(String.valueOf(i));
                        assertThat(message.getIntProperty("JMSXDeliveryCount")).isEqualTo(++deliveries[i]);
                    }
                    if (deliveries[done] < 8 && random.nextBoolean()) {
                        context.rollback();
                    } else {
                        context.commit();
                        done = end;
                    }
                }
                assertThat(consumer.receiveNoWait()).isNull();
            }
        }

        @Test
        void whatWasOnlyReadAheadGoesToOthersAsNew() throws Exception {
            Queue queue = filled("shop.ahead", numbers(300));
            try (JMSContext idle = shop.createContext(); JMSContext other = cluster.factory("shop").createContext()) {
                JMSConsumer first = idle.createConsumer(queue);
                for (int i = 0; i < 100; i++) {
                    next(first);
                }
                JMSConsumer second = other.createConsumer(queue);
                Set<String> rest = new HashSet<>();
                while (rest.size() < 200) {
                    Message message = next(second);
                    assertThat(message.getJMSRedelivered()).isFalse();
                    assertThat(rest.add(message.getBody(String.class))).isTrue();
                }
                assertThat(rest).contains("100", "299");
            }
        }

        @Test
        void aMessageThatFailsTenTimesMovesToTheDeadLetterQueue() throws Exception {
            Queue queue = filled("shop/poison", "bad", "good");
            List<String> seen = new CopyOnWriteArrayList<>();
            try (JMSContext context = shop.createContext(); JMSContext operator = shop.createContext()) {
                context.createConsumer(queue).setMessageListener(message -> {
                    seen.add(JmsErrors.get(() -> message.getBody(String.class)));
                    if (seen.get(seen.size() - 1).equals("bad")) {
                        throw new IllegalArgumentException("expected by the test");
                    }
                });
                assertThat(next(operator.createConsumer(operator.createQueue("shop/poison.DLT"))).getBody(String.class)).isEqualTo("bad");
                Wait.until("the next message", () -> seen.contains("good"));
            }
            assertThat(seen).hasSize(11).endsWith("bad", "good");
        }

        @Test
        void aReceiveInsideAListenerDoesNotAcknowledgeTheListenersMessage() throws Exception {
            Queue outer = filled("shop.outer", "job");
            Queue inner = filled("shop.inner", "detail");
            CompletableFuture<String> redelivered = new CompletableFuture<>();
            try (JMSContext context = shop.createContext()) {
                JMSConsumer details = context.createConsumer(inner);
                context.createConsumer(outer).setMessageListener(message -> {
                    if (!JmsErrors.get(message::getJMSRedelivered)) {
                        next(details);
                        throw new IllegalArgumentException("expected by the test");
                    }
                    redelivered.complete(JmsErrors.get(() -> message.getBody(String.class)));
                });
                assertThat(redelivered).succeedsWithin(Wait.TIMEOUT).isEqualTo("job");
            }
        }

        @Test
        void aSessionThatHoldsAllLocksIsToldSo() throws Exception {
            Queue queue = filled("shop.locks", numbers(101));
            cluster.set(ConfigResource.Type.GROUP, "shop.locks", "share.partition.max.record.locks", "100");
            try (JMSContext context = shop.createContext(JMSContext.CLIENT_ACKNOWLEDGE)) {
                JMSConsumer consumer = context.createConsumer(queue);
                for (int i = 0; i < 100; i++) {
                    next(consumer);
                }
                assertThatThrownBy(consumer::receive).isInstanceOf(ResourceAllocationRuntimeException.class).hasMessageContaining("100 unack");
                context.acknowledge();
                assertThat(drain(consumer)).containsExactly("100");
            }
        }

        @Test
        void selectorsAndBrowsersLeaveTheOtherMessages() throws Exception {
            try (JMSContext context = shop.createContext()) {
                Queue queue = context.createQueue("shop.selected");
                context.createProducer().setProperty("size", "3").send(queue, "text").setProperty("size", 3).send(queue, "number")
                        .setDeliveryDelay(3_600_000).send(queue, "later").setDeliveryDelay(0).setTimeToLive(-1).send(queue, "expired");
                List<String> browsed = new ArrayList<>();
                for (Enumeration<?> messages = context.createBrowser(queue).getEnumeration(); messages.hasMoreElements();) {
                    browsed.add(((Message) messages.nextElement()).getBody(String.class));
                }
                assertThat(browsed).containsExactly("text", "number");
                assertThat(drain(context.createConsumer(queue, "size > 2"))).containsExactly("number");
                assertThat(drain(context.createConsumer(queue))).containsExactly("text");
            }
        }

        @Test
        void anExpiredMessageMovesToTheExpiryTopic() throws Exception {
            Queue queue = filled("shop.expiring", "fresh");
            cluster.set(ConfigResource.Type.TOPIC, "shop.expiring", "milena.jms.expiry.topic", "shop.expired");
            try (JMSContext context = shop.createContext()) {
                context.createProducer().setTimeToLive(-1).send(queue, "stale");
            }
            assertThat(drained(queue)).containsExactly("fresh");
            assertThat(drained(new MilenaQueue("shop.expired"))).containsExactly("stale");
        }

        @Test
        void anExpiredMessageThatCannotBeMovedIsReportedAndBecomesADeadLetter() throws Exception {
            Queue queue = filled("shop.stuck");
            try (JMSContext context = shop.createContext()) {
                CompletableFuture<JMSException> reported = new CompletableFuture<>();
                context.setExceptionListener(reported::complete);
                context.createProducer().setTimeToLive(-1).send(queue, "stale").setTimeToLive(0).send(queue, "fresh");
                cluster.set(ConfigResource.Type.TOPIC, "shop.stuck", "milena.jms.expiry.topic", "bank.expired");
                assertThat(next(context.createConsumer(queue)).getBody(String.class)).isEqualTo("fresh");
                assertThat(reported.get()).hasMessageContaining("WRITE on topic bank.expired");
                assertThat(next(context.createConsumer(context.createQueue("shop.stuck.DLT"))).getBody(String.class)).isEqualTo("stale");
            }
        }

        @Test
        void onlyAPersistentMessageIsFlushed() {
            try (JMSContext context = shop.createContext()) {
                Queue queue = context.createQueue("shop.flushed");
                context.createProducer().send(queue, "kept").setDeliveryMode(DeliveryMode.NON_PERSISTENT).send(queue, "quick");
                PartitionLog log = cluster.brokers.get(0).broker().replicas().partition("shop.flushed", 0).log();
                assertThat(List.of(log.recoveryPoint(), log.logEndOffset())).containsExactly(1L, 2L);
            }
        }

        @Test
        void aMessageAboveTheTopicsLimitIsRefusedBeforeTheCommit() throws Exception {
            String large = "x".repeat(3_000_000);
            try (JMSContext context = cluster.factory("shop").createContext(JMSContext.SESSION_TRANSACTED)) {
                Queue queue = filled("shop.large", "first");
                assertThat(drained(queue)).containsExactly("first");
                cluster.set(ConfigResource.Type.TOPIC, "shop.large", "max.message.bytes", "2000000");
                assertThatThrownBy(() -> send(context, queue, large)).hasMessageContaining("max.message.bytes");
                cluster.set(ConfigResource.Type.TOPIC, "shop.large", "max.message.bytes", "4000000");
                send(context, queue, "small", large);
                context.commit();
                assertThat(drained(queue)).map(String::length).containsExactly(5, 3_000_000);
            }
        }

        @Test
        void kafkaClientsReadAndWriteTheRecords() throws Exception {
            Queue queue = filled("shop.mixed", "from JMS");
            assertThat(firstRecord("shop", "shop.mixed").value()).isEqualTo("from JMS");
            cluster.set(ConfigResource.Type.TOPIC, "shop.mixed", "milena.jms.body.type", "text");
            try (KafkaProducer<String, String> producer = new KafkaProducer<>(cluster.kafkaConfig("shop"), new StringSerializer(),
                    new StringSerializer())) {
                producer.send(new ProducerRecord<>("shop.mixed", "from Kafka")).get();
            }
            assertThat(drained(queue)).containsExactly("from JMS", "from Kafka");
        }
    }

    @Nested
    class Transactions {

        @Test
        void oneTransactionSpansQueuesAndSelectors() throws Exception {
            Queue left = filled("shop.left", "l1", "l2");
            Queue right = filled("shop.right", "r1");
            try (JMSContext context = shop.createContext(JMSContext.SESSION_TRANSACTED)) {
                Queue out = context.createQueue("shop.out");
                List<JMSConsumer> consumers = List.of(context.createConsumer(left), context.createConsumer(left, "JMSPriority = 4"),
                        context.createConsumer(right));
                for (Runnable end : List.<Runnable>of(context::rollback, context::commit)) {
                    for (JMSConsumer consumer : consumers) {
                        send(context, out, next(consumer).getBody(String.class));
                    }
                    end.run();
                }
                assertThat(drained(out)).containsExactly("l1", "l2", "r1");
            }
            assertThat(drained(left)).isEmpty();
            assertThat(drained(right)).isEmpty();
        }

        /** The leader waits only 250 ms for a marker, which an overloaded machine may exceed. */
        @Test
        @LongRun
        void aReceiveWithoutAWaitFindsWhatWasJustCommitted() {
            cluster.brokers.get(0).delayMarkers(0);
            try (JMSContext context = shop.createContext(JMSContext.SESSION_TRANSACTED)) {
                Queue queue = context.createQueue("shop.just");
                JMSConsumer consumer = context.createConsumer(queue);
                for (String text : numbers(2_000)) {
                    send(context, queue, text);
                    context.commit();
                    assertThat(consumer.receiveBodyNoWait(String.class)).isEqualTo(text);
                }
            } finally {
                cluster.brokers.get(0).delayMarkers(EmbeddedBroker.MARKER_DELAY_MS);
            }
        }

        @Test
        void anOpenTransactionHoldsUpNobody() throws Exception {
            try (JMSContext open = shop.createContext(JMSContext.SESSION_TRANSACTED); JMSContext other = shop.createContext()) {
                Topic topic = other.createTopic("shop.news");
                JMSConsumer subscriber = other.createConsumer(topic);
                send(open, topic, "slow");
                send(other, topic, "quick");
                assertThat(next(subscriber).getBody(String.class)).isEqualTo("quick");
                open.commit();
                assertThat(next(subscriber).getBody(String.class)).isEqualTo("slow");
            }
        }

        @Test
        void aBranchInDoubtHoldsUpNobodyAndIsRecoveredByAnotherRun() throws Exception {
            Queue in = filled("shop.xa-in", "job");
            Queue out = filled("shop.xa-out");
            Xid xid = BranchXid.local(new byte[] {1});
            try (MilenaXAConnectionFactory factory = xaFactory(); XAJMSContext context = factory.createXAContext()) {
                XAResource resource = context.getXAResource();
                resource.start(xid, XAResource.TMNOFLAGS);
                send(context, out, next(context.createConsumer(in)).getBody(String.class));
                resource.end(xid, XAResource.TMSUCCESS);
                assertThat(resource.prepare(xid)).isEqualTo(XAResource.XA_OK);
            }
            try (JMSContext other = shop.createContext(); XAJMSContext recovery = xaFactory().createXAContext()) {
                send(other, out, "behind");
                JMSConsumer consumer = other.createConsumer(out);
                assertThat(next(consumer).getBody(String.class)).isEqualTo("behind");
                assertThat(recovery.getXAResource().recover(XAResource.TMSTARTRSCAN)).containsExactly(xid);
                recovery.getXAResource().commit(xid, false);
                assertThat(next(consumer).getBody(String.class)).isEqualTo("job");
            }
            assertThat(drained(in)).isEmpty();
        }

        /** The consumer waits only two seconds for the marker, which an overloaded machine may exceed. */
        @Test
        @LongRun
        void aMessageWhoseBranchRollsBackAfterTheVoteComesFirstAgain() throws Exception {
            Queue queue = filled("shop.xa-order", "first", "second");
            try (XAJMSContext context = xaFactory().createXAContext()) {
                JMSConsumer consumer = context.createConsumer(queue);
                rollBackAfterTheVote(context.getXAResource(), consumer);
                assertThat(List.of(next(consumer).getBody(String.class), next(consumer).getBody(String.class))).containsExactly("first", "second");
            }
        }

        private void rollBackAfterTheVote(XAResource resource, JMSConsumer consumer) throws Exception {
            Xid xid = BranchXid.local(Uuid.randomUuid().toString().getBytes(StandardCharsets.US_ASCII));
            resource.start(xid, XAResource.TMNOFLAGS);
            next(consumer);
            resource.end(xid, XAResource.TMSUCCESS);
            assertThat(resource.prepare(xid)).isEqualTo(XAResource.XA_OK);
            resource.rollback(xid);
        }

        @Test
        void aMessageInMemoryReturnsIfItsBranchRollsBackAfterTheVote() throws Exception {
            try (XAJMSContext context = xaFactory().createXAContext()) {
                Queue queue = context.createTemporaryQueue();
                send(context, queue, "reply");
                JMSConsumer consumer = context.createConsumer(queue);
                rollBackAfterTheVote(context.getXAResource(), consumer);
                assertThat(next(consumer).getJMSRedelivered()).isTrue();
            }
        }

        private MilenaXAConnectionFactory xaFactory() {
            MilenaXAConnectionFactory factory = cluster.factory("shop");
            factory.setResourceManager("milena-jms-xa");
            return factory;
        }
    }

    @Nested
    class Security {

        @Test
        void refusalsNameTheirCause() {
            assertThatThrownBy(() -> shop.createConnection("shop", "wrong")).isInstanceOf(JMSSecurityException.class);
            try (JMSContext context = shop.createContext()) {
                Queue foreign = context.createQueue("bank.payments");
                assertThatThrownBy(() -> send(context, foreign, "x")).isInstanceOf(JMSSecurityRuntimeException.class)
                        .hasMessageContaining("WRITE on topic bank.payments");
                assertThatThrownBy(() -> context.createConsumer(foreign)).isInstanceOf(JMSSecurityRuntimeException.class)
                        .hasMessageContaining("READ");
            }
        }

        @Test
        void aDeniedTransactionNamesThePrefixToGrant() {
            MilenaConnectionFactory factory = cluster.factory("shop");
            factory.setClientProperties(Map.of("security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "PLAIN", "client.id", "till"));
            try (JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
                send(context, context.createQueue("shop.denied"), "x");
                assertThatThrownBy(context::commit).isInstanceOf(TransactionRolledBackRuntimeException.class).hasMessageEndingWith("prefix till-");
            }
        }

        @Test
        void onlyTheRequesterReadsAReply() throws Exception {
            Queue service = filled("shop.service", "ready");
            try (JMSContext requester = cluster.factory("bank").createContext(); JMSContext responder = shop.createContext()) {
                JMSConsumer requests = responder.createConsumer(service);
                next(requests);
                TemporaryQueue replies = requester.createTemporaryQueue();
                requester.createProducer().setJMSReplyTo(replies).send(service, "balance?");
                Destination replyTo = next(requests).getJMSReplyTo();
                send(responder, replyTo, "17");
                assertThat(next(requester.createConsumer(replies)).getBody(String.class)).isEqualTo("17");
                assertThatThrownBy(() -> responder.createConsumer(replyTo)).isInstanceOf(InvalidDestinationRuntimeException.class);
                assertThatThrownBy(() -> firstRecord("shop", ((TemporaryDestination) replyTo).replyTopic()))
                        .isInstanceOf(TopicAuthorizationException.class);
            }
        }

        @Test
        void aClientIdAndItsSubscriptionPassFromProcessToProcess() throws Exception {
            Topic topic = new MilenaTopic("shop.prices");
            try (JMSContext second = cluster.factory("shop").createContext()) {
                try (JMSContext first = shop.createContext()) {
                    first.setClientID("shop-till");
                    send(first, topic, "before");
                    first.createDurableConsumer(topic, "prices", null, true).close();
                    assertThatThrownBy(() -> second.setClientID("shop-till")).isInstanceOf(InvalidClientIDRuntimeException.class);
                    send(first, topic, "own");
                }
                try (JMSContext publisher = shop.createContext()) {
                    send(publisher, topic, "offline");
                }
                second.setClientID("shop-till");
                assertThat(drain(second.createDurableConsumer(topic, "prices", null, true))).containsExactly("offline");
            }
        }
    }
}
