package org.milena.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.jms.TestCluster.drain;
import static org.milena.jms.TestCluster.next;
import static org.milena.jms.TestCluster.numbers;

import jakarta.jms.BytesMessage;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.ResourceAllocationException;
import jakarta.jms.ResourceAllocationRuntimeException;
import jakarta.jms.XAJMSContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.client.BranchXid;
import org.milena.jms.destination.MilenaQueue;
import org.milena.jms.error.JmsErrors;
import org.milena.testing.Wait;

/** Which message a queue delivers next, and what happens at its limits. */
class QueueDeliveryTest {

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

    /** @param texts as {@code a1}, which is in group a, or {@code a1!9}, which also has priority 9. A text without a letter has no group */
    private static Queue filled(String name, String... texts) {
        try (JMSContext context = shop.createContext(JMSContext.SESSION_TRANSACTED)) {
            Queue queue = context.createQueue(name);
            for (String text : texts) {
                String[] parts = text.split("!");
                JMSProducer producer = context.createProducer();
                if (Character.isLetter(text.charAt(0))) {
                    producer.setProperty("JMSXGroupID", text.substring(0, 1));
                }
                producer.setPriority(parts.length > 1 ? Integer.parseInt(parts[1]) : Message.DEFAULT_PRIORITY).send(queue, parts[0]);
            }
            context.commit();
            cluster.awaitMarkers();
            return queue;
        }
    }

    private static String text(Message message) {
        return JmsErrors.get(() -> message.getBody(String.class));
    }

    private static List<String> take(JMSConsumer consumer, int count) {
        return IntStream.range(0, count).mapToObj(index -> text(next(consumer))).toList();
    }

    private static long startOffset(String queue) throws Exception {
        return cluster.admin.listShareGroupOffsets(Map.of(queue, new ListShareGroupOffsetsSpec())).partitionsToOffsetInfo(queue).get()
                .get(new TopicPartition(queue, 0)).startOffset();
    }

    @Test
    void aMessageThatAnOperatorHasMovedIsTheSameInItsNewQueue() throws Exception {
        Queue target = filled("shop/moved-to", "a1");
        try (JMSContext context = shop.createContext()) {
            Message sent = context.createTextMessage("a2");
            context.createProducer().setProperty("JMSXGroupID", "a").setProperty("count", 7).setTimeToLive(HOUR_MS)
                    .send(context.createQueue("shop-moved-from"), sent);
            cluster.brokers.get(0).broker().operations().shareGroups().moveRecord(new Caller("anna", Caller.Origin.CONSOLE, null), "shop-moved-from",
                    new PartitionName("shop-moved-from", 0), 0, "shop/moved-to").toCompletableFuture().get();

            JMSConsumer consumer = context.createConsumer(target);
            assertThat(text(next(consumer))).isEqualTo("a1");
            Message moved = next(consumer);
            assertThat(List.<Object>of(text(moved), moved.getJMSDestination(), moved.getJMSRedelivered(), moved.getObjectProperty("count")))
                    .containsExactly("a2", target, false, 7);
            assertThat(List.<Object>of(moved.getJMSMessageID(), moved.getJMSTimestamp(), moved.getJMSExpiration()))
                    .containsExactly(sent.getJMSMessageID(), sent.getJMSTimestamp(), sent.getJMSExpiration());
            assertThat(context.createConsumer(context.createQueue("shop-moved-from")).receiveNoWait()).isNull();
        }
    }

    @Nested
    class Groups {

        @Test
        void aSessionGetsItsGroupsNextMessagesAndARollbackReturnsThemInOrder() {
            Queue queue = filled("shop.batch", "a1", "a2", "b1", "a3");
            try (JMSContext context = shop.createContext(JMSContext.SESSION_TRANSACTED)) {
                JMSConsumer consumer = context.createConsumer(queue);
                assertThat(drain(consumer)).containsExactly("a1", "a2", "b1", "a3");
                context.rollback();
                assertThat(drain(consumer)).containsExactly("a1", "a2", "b1", "a3");
                context.commit();
                assertThat(drain(consumer)).isEmpty();
            }
        }

        @Test
        void otherSessionsAndProcessesGetTheGroupOnlyAfterTheCommit() {
            Queue queue = filled("shop.owned", "a1", "a2", "b1", "a3", "c1");
            try (JMSContext owner = shop.createContext(JMSContext.SESSION_TRANSACTED); JMSContext neighbour = shop.createContext();
                 JMSContext remote = cluster.factory("shop").createContext()) {
                JMSConsumer owning = owner.createConsumer(queue);
                JMSConsumer beside = neighbour.createConsumer(queue);
                assertThat(take(owning, 1)).containsExactly("a1");
                assertThat(take(beside, 2)).containsExactly("b1", "c1");
                assertThat(drain(beside)).isEmpty();
                assertThat(drain(remote.createConsumer(queue))).isEmpty();
                assertThat(take(owning, 1)).containsExactly("a2");
                owner.commit();
                assertThat(take(beside, 1)).containsExactly("a3");
            }
        }

        @Test
        void aSelectorFollowsItsGroupUpToAMessageThatItDoesNotMatch() {
            Queue queue = filled("shop.picked", "a1", "b1", "a2", "a3!1", "a4");
            try (JMSContext context = shop.createContext(JMSContext.CLIENT_ACKNOWLEDGE)) {
                assertThat(drain(context.createConsumer(queue, "JMSXGroupID = 'a' AND JMSPriority = 4"))).containsExactly("a1", "a2");
            }
        }

        @Test
        void aBranchInDoubtKeepsItsGroupUntilAnotherProcessEndsIt() throws Exception {
            Queue queue = filled("shop.doubt", "a1", "a2", "b1");
            Xid xid = BranchXid.local(new byte[] {7});
            MilenaXAConnectionFactory factory = cluster.factory("shop");
            factory.setResourceManager("milena-jms-groups");
            try (XAJMSContext context = factory.createXAContext()) {
                JMSConsumer consumer = context.createConsumer(queue);
                context.getXAResource().start(xid, XAResource.TMNOFLAGS);
                assertThat(take(consumer, 1)).containsExactly("a1");
                context.getXAResource().end(xid, XAResource.TMSUCCESS);
                context.getXAResource().prepare(xid);
                assertThat(take(consumer, 1)).containsExactly("b1");
                assertThat(drain(consumer)).isEmpty();

                MilenaXAConnectionFactory recovery = cluster.factory("shop");
                recovery.setResourceManager("milena-jms-groups");
                try (XAJMSContext other = recovery.createXAContext()) {
                    other.getXAResource().commit(xid, false);
                }
                assertThat(take(consumer, 1)).containsExactly("a2");
            }
        }

        @Test
        void workersOfTwoProcessesCommitEachGroupInOrderThroughRollbacks() {
            Random random = new Random(71);
            List<String> texts = IntStream.range(0, 1_500).mapToObj(number -> (char) ('a' + random.nextInt(5)) + "" + number).toList();
            Queue queue = filled("shop.workers", texts.toArray(String[]::new));
            Map<Character, List<String>> committed = new ConcurrentHashMap<>();
            List<MilenaConnectionFactory> processes = List.of(shop, cluster.factory("shop"));
            List<CompletableFuture<Void>> workers = IntStream.range(0, 4).mapToObj(worker -> CompletableFuture.runAsync(
                    () -> work(processes.get(worker % 2), queue, new Random(worker), committed, texts.size()), task -> new Thread(task).start()))
                    .toList();

            assertThat(workers).allSatisfy(worker -> assertThat(worker).succeedsWithin(Wait.TIMEOUT));
            committed.forEach((group, order) -> assertThat(order).isEqualTo(texts.stream().filter(text -> text.charAt(0) == group).toList()));
        }

        /** A batch counts before its commit, because another worker may have the group's next message as soon as that has begun. */
        private void work(MilenaConnectionFactory factory, Queue queue, Random random, Map<Character, List<String>> committed, int total) {
            try (JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
                JMSConsumer consumer = context.createConsumer(queue);
                while (committed.values().stream().mapToInt(List::size).sum() < total) {
                    List<Message> batch = Stream.generate(() -> consumer.receive(20)).limit(1 + random.nextInt(40)).takeWhile(Objects::nonNull)
                            .toList();
                    if (random.nextInt(3) == 0 && batch.stream().noneMatch(message -> JmsErrors.get(message::getJMSRedelivered))) {
                        context.rollback();
                        continue;
                    }
                    batch.stream().map(QueueDeliveryTest::text)
                            .forEach(text -> committed.computeIfAbsent(text.charAt(0), group -> new CopyOnWriteArrayList<>()).add(text));
                    context.commit();
                }
            }
        }
    }

    @Nested
    class Priority {

        @Test
        void aHigherOneOvertakesExceptWithinAGroupAndKeepsItsPlaceAfterARollback() {
            Queue queue = filled("shop.ranked", "1!0", "2", "a1!2", "3!9", "a2!9", "4!2", "5!9");
            try (JMSContext context = shop.createContext(JMSContext.SESSION_TRANSACTED)) {
                JMSConsumer consumer = context.createConsumer(queue);
                assertThat(drain(consumer)).containsExactly("3", "5", "2", "a1", "a2", "4", "1");
                context.rollback();
                assertThat(drain(context.createConsumer(queue, "JMSPriority < 9"))).containsExactly("2", "a1", "4", "1");
                assertThat(drain(consumer)).containsExactly("3", "5");
            }
        }

        @Test
        void itOvertakesALongBacklogUnlessTheGroupSwitchesItOff() throws Exception {
            List<String> texts = new ArrayList<>(List.of(numbers(5_000)));
            texts.add("9999!5");
            Queue queue = filled("shop.backlog", texts.toArray(String[]::new));
            cluster.set(ConfigResource.Type.GROUP, "shop.plain", "milena.share.priority.enable", "false");
            Queue plain = filled("shop.plain", "1", "2!9");
            try (JMSContext context = shop.createContext()) {
                assertThat(take(context.createConsumer(queue), 3)).containsExactly("9999", "0", "1");
                assertThat(take(context.createConsumer(plain), 2)).containsExactly("1", "2");
            }
        }
    }

    @Nested
    class Expiry {

        @Test
        void messagesExpireWithoutAConsumer() throws Exception {
            try (JMSContext context = shop.createContext()) {
                Queue queue = context.createQueue("shop.unread");
                context.createProducer().setTimeToLive(1_500).send(queue, "soon").setTimeToLive(1).setDeliveryDelay(HOUR_MS).send(queue, "delayed")
                        .setDeliveryDelay(0).setTimeToLive(HOUR_MS).send(queue, "later");
                Wait.until("the expiry", () -> startOffset("shop.unread") == 2);
                assertThat(drain(context.createConsumer(queue))).containsExactly("later");
            }
        }

        @Test
        void anExpiredMessageDoesNotHoldUpItsGroup() {
            try (JMSContext context = shop.createContext()) {
                Queue queue = context.createQueue("shop.blocked");
                context.createProducer().setProperty("JMSXGroupID", "a").setProperty("kind", "old").setTimeToLive(-1).send(queue, "a1")
                        .setProperty("kind", "new").setTimeToLive(0).send(queue, "a2");
                assertThat(take(context.createConsumer(queue, "kind = 'new'"), 1)).containsExactly("a2");
            }
        }

        @Test
        void theBrokerMovesThemOnceASenderMayWriteToTheExpiryTopic() throws Exception {
            Queue queue = filled("shop.moved", "1");
            cluster.set(ConfigResource.Type.TOPIC, "shop.moved", "milena.jms.expiry.topic", "shop.moved-out");
            try (JMSContext context = cluster.factory("shop").createContext()) {
                context.createProducer().setProperty("size", 3).setTimeToLive(1).send(queue, "stale");
                Message moved = next(context.createConsumer(new MilenaQueue("shop.moved-out")));
                assertThat(List.of(text(moved), moved.getObjectProperty("size"), moved.getJMSExpiration())).containsExactly("stale", 3, 0L);
                assertThat(drain(context.createConsumer(queue))).containsExactly("1");
            }
        }
    }

    @Nested
    class Limits {

        @Test
        void sessionsThatHoldAllLocksTogetherAreToldSo() throws Exception {
            Queue queue = filled("shop.shared-locks", numbers(101));
            cluster.set(ConfigResource.Type.GROUP, "shop.shared-locks", "share.partition.max.record.locks", "100");
            try (JMSContext first = shop.createContext(JMSContext.CLIENT_ACKNOWLEDGE);
                 JMSContext second = cluster.factory("shop").createContext(JMSContext.CLIENT_ACKNOWLEDGE)) {
                JMSConsumer receiver = first.createConsumer(queue);
                take(receiver, 5);
                CompletableFuture<JMSException> reported = new CompletableFuture<>();
                second.setExceptionListener(reported::complete);
                second.createConsumer(queue).setMessageListener(message -> { });

                assertThat(reported.get(Wait.TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isInstanceOf(ResourceAllocationException.class)
                        .hasMessageContaining("together have 100");
                assertThatThrownBy(receiver::receive).isInstanceOf(ResourceAllocationRuntimeException.class).hasMessageContaining("together");
            }
        }

        @Test
        void idleConsumersWithSelectorsGiveUpTheirSessionsAndReceiveAgain() {
            try (JMSContext context = cluster.factory("bank").createContext()) {
                Queue queue = context.createQueue("bank.replies");
                List<JMSConsumer> consumers = new ArrayList<>();
                for (String id : numbers(60)) {
                    context.createProducer().setDeliveryMode(DeliveryMode.NON_PERSISTENT).setJMSCorrelationID(id).send(queue, id);
                    consumers.add(context.createConsumer(queue, "JMSCorrelationID = '" + id + "'"));
                    assertThat(take(consumers.get(consumers.size() - 1), 1)).containsExactly(id);
                }
                Wait.until("the end of idle sessions", () -> cluster.brokers.get(0).broker().shareSessions() <= 20);
                for (String id : numbers(60)) {
                    context.createProducer().setDeliveryMode(DeliveryMode.NON_PERSISTENT).setJMSCorrelationID(id).send(queue, "again");
                    assertThat(drain(consumers.get(Integer.parseInt(id)))).containsExactly("again");
                }
            }
        }

        @Test
        void aNewQueueTakes16MiBAndItsDeadLettersAndRepliesFollowAHigherLimit() throws Exception {
            Queue queue = filled("shop.heavy", "1");
            try (JMSContext context = shop.createContext(JMSContext.SESSION_TRANSACTED)) {
                JMSConsumer consumer = context.createConsumer(queue);
                Queue replies = context.createTemporaryQueue();
                context.createProducer().send(queue, new byte[16 << 20]);
                context.commit();
                assertThat(take(consumer, 1)).containsExactly("1");
                assertThat(((BytesMessage) next(consumer)).getBodyLength()).isEqualTo(16 << 20);
                context.commit();

                cluster.set(ConfigResource.Type.GROUP, "shop.heavy", "share.delivery.count.limit", "2");
                cluster.set(ConfigResource.Type.TOPIC, "shop.heavy", "max.message.bytes", String.valueOf(19 << 20));
                context.createProducer().send(queue, new byte[18 << 20]);
                context.commit();
                for (int delivery = 0; delivery < 2; delivery++) {
                    next(consumer);
                    context.rollback();
                }
                Message deadLetter = next(context.createConsumer(new MilenaQueue("shop.heavy.DLT")));
                Wait.untilAsserted("the reply", () -> assertThatCode(() -> {
                    try (JMSContext responder = shop.createContext()) {
                        responder.createProducer().send(replies, deadLetter);
                    }
                }).doesNotThrowAnyException());
                assertThat(((BytesMessage) next(context.createConsumer(replies))).getBodyLength()).isEqualTo(18 << 20);
            }
        }
    }
}
