package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.resource.NotSupportedException;
import jakarta.resource.spi.ActivationSpec;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.connector.DeadLetter;
import org.milena.connector.MilenaConnection;
import org.milena.connector.OutboundRecord;
import org.milena.connector.RecordListener;
import org.milena.testing.Wait;

/** Deliveries whose transactions end otherwise than they should. */
@Timeout(120)
class InboundTransactionTest {

    @TempDir
    static Path dir;

    private static EmbeddedBroker broker;

    private final List<String> seen = new CopyOnWriteArrayList<>();
    private final RecordListener<String, String> bean = record -> seen.add(record.value() + "#" + record.deliveryCount());

    @BeforeAll
    static void start() {
        broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), InboundFixture.BROKER);
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static InboundFixture fixture(String topic, int partitions, String... values) throws Exception {
        InboundFixture.topic(broker, topic, partitions);
        InboundFixture.send(broker, topic, 0, values);
        InboundFixture server = new InboundFixture(broker, new RecordActivationSpec(), topic);
        server.spec.setResourceManager("server-of-" + topic);
        return server;
    }

    /** So that a partition that waits in its place would hold up the others for longer than the test lasts. */
    private static void oneAtATime(InboundFixture server) {
        server.spec.setMaxConcurrency("1");
        server.spec.setDeliveryTimeoutMs("200000");
    }

    /** The transaction manager dies between the two phases, and only recovery ends the branch: by its decision, not by ours. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBranchInDoubtHoldsItsPartitionUntilRecoveryHasDecidedAndNothingIsDoneTwice(boolean commits) throws Exception {
        String topic = "doubt-" + commits;
        AtomicBoolean once = new AtomicBoolean();
        try (InboundFixture server = fixture(topic, 2, "a", "b")) {
            oneAtATime(server);
            FakeEndpoints endpoints = new FakeEndpoints(bean, true);
            endpoints.betweenPhases = () -> {
                if (once.compareAndSet(false, true)) {
                    throw new IllegalStateException("the transaction manager is gone");
                }
            };
            server.deploy(endpoints);
            Wait.until("the first attempt", once::get);
            InboundFixture.send(broker, topic, 1, "other"); // flows
            Wait.until("delivery other#1", () -> seen.contains("other#1"));
            assertThat(seen).containsExactly("a#1", "other#1");
            Wait.until("a commit", () -> endpoints.ends.contains("committed")); // until then that one's branch is prepared too, and recover lists it
            XAResource recovery = server.adapter.getXAResources(new ActivationSpec[] {server.spec})[0];
            Xid[] found = recovery.recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN);
            assertThat(found).hasSize(1);
            if (commits) {
                recovery.commit(found[0], false);
            } else {
                recovery.rollback(found[0]);
            }
            Wait.until("delivery b#1", () -> seen.contains("b#1"));
            assertThat(seen).containsExactlyElementsOf(commits ? List.of("a#1", "other#1", "b#1") : List.of("a#1", "other#1", "a#2", "b#1"));
            Wait.until("the committed offset", () -> InboundFixture.committed(broker, topic, 0).offset() >= 2);
        }
    }

    /** The broker is away when the transaction manager, which does not ask again, as Payara's, has decided. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void whatWasDecidedOfAPreparedDeliveryIsDoneWhenTheBrokerIsBack(boolean commits) throws Exception {
        Path own = dir.resolve("away-" + commits);
        InMemoryMetadataStore store = new InMemoryMetadataStore();
        EmbeddedBroker first = EmbeddedBroker.start(own, store, InboundFixture.BROKER);
        String address = first.bootstrap();
        InboundFixture.topic(first, "away", 1);
        InboundFixture.send(first, "away", 0, "a");
        try (InboundFixture server = new InboundFixture(first, new RecordActivationSpec(), "away")) {
            server.spec.setDeliveryTimeoutMs("2000");
            FakeEndpoints endpoints = new FakeEndpoints(bean, true);
            endpoints.betweenPhases = () -> {
                endpoints.betweenPhases = null;
                first.close();
                FakeEndpoints.ROLLBACK_ONLY.set(!commits);
            };
            server.deploy(endpoints);
            Wait.until("the broker is unavailable", () -> endpoints.ends.contains("XA " + XAException.XAER_RMFAIL));
            try (EmbeddedBroker second = startAgain(address, own, store)) {
                Wait.until("the committed offset", () -> isCommitted(second, "away", 1));
                // The first delivery counts only if the member has lost its session in the restart.
                assertThat(seen).hasSize(commits ? 1 : 2).isSubsetOf("a#1", "a#2");
                server.undeploy();
            }
        }
    }

    @Test
    void aVoteThatTheBrokerDidNotHearCondemnsNoRecord() throws Exception {
        Path own = dir.resolve("vote");
        InMemoryMetadataStore store = new InMemoryMetadataStore();
        AtomicReference<EmbeddedBroker> running = new AtomicReference<>(EmbeddedBroker.start(own, store, InboundFixture.BROKER));
        String address = running.get().bootstrap();
        InboundFixture.topic(running.get(), "vote", 1);
        InboundFixture.send(running.get(), "vote", 0, "a");
        try (InboundFixture server = new InboundFixture(running.get(), new RecordActivationSpec(), "vote")) {
            server.spec.setDeliveryTimeoutMs("2000");
            server.spec.setDeliveryCountLimit("1");
            FakeEndpoints endpoints = new FakeEndpoints(bean, true);
            endpoints.beforeVote = () -> {
                endpoints.beforeVote = () -> { };
                running.get().close();
            };
            endpoints.afterSilence = () -> running.set(startAgain(address, own, store));
            server.deploy(endpoints);
            Wait.until("a second attempt commits", () -> endpoints.ends.size() > 1 && isCommitted(running.get(), "vote", 1));
            // The client knows that there was no vote if it has noticed the closed connection before it sends the offset.
            assertThat(endpoints.ends).hasSize(2).endsWith("committed").first()
                    .isIn("XA " + XAException.XAER_RMFAIL, "XA " + XAException.XA_RBROLLBACK);
            assertThat(seen).hasSize(2).isSubsetOf("a#1", "a#2"); // #2 if the member has lost its session in the restart
            server.undeploy();
        } finally {
            running.get().close();
        }
    }

    /** Payara tells no resource how long a transaction may last: the branch ends before the bean, which would begin anew for ever. */
    @Test
    void whoWorksLongerThanItsBranchLastsIsPutAsideInTheEnd() throws Exception {
        try (InboundFixture server = fixture("slow", 1, "slow"); Admin admin = Admin.create(broker.properties())) {
            server.spec.setTransactionTimeoutMs("500");
            server.spec.setDeliveryCountLimit("3");
            server.spec.setRedeliveryBackoffMs("1");
            InboundFixture.topic(broker, "slow-out", 1);
            MilenaManagedConnectionFactory factory = new MilenaManagedConnectionFactory();
            factory.setResourceAdapter(server.adapter);
            factory.setBootstrapServers(broker.bootstrap());
            factory.setResourceManager("server-of-slow");
            AtomicReference<FakeEndpoints> endpoints = new AtomicReference<>();
            endpoints.set(new FakeEndpoints((RecordListener<String, String>) record -> {
                bean.onRecord(record);
                MilenaManagedConnection connection = (MilenaManagedConnection) factory.createManagedConnection(null, null);
                endpoints.get().enlist(connection.getXAResource());
                ((MilenaConnection) connection.getConnection(null, null)).send(OutboundRecord.to("slow-out").partition(0).value("never"));
                untilNothingIsOpen(admin, "server-of-slow");
            }, true));
            server.deploy(endpoints.get());
            assertThat(InboundFixture.read(broker, "slow.DLT", 1).get(0).value()).isEqualTo("slow");
            assertThat(seen).containsExactly("slow#1", "slow#2", "slow#3");
        }
    }

    private static void untilNothingIsOpen(Admin admin, String resourceManager) {
        Wait.until("no transaction is open", () -> admin.listTransactions().all().get().stream()
                .noneMatch(each -> each.transactionalId().startsWith(resourceManager + "#") && each.state() == TransactionState.ONGOING));
    }

    private static EmbeddedBroker startAgain(String address, Path directory, InMemoryMetadataStore store) {
        Map<String, String> settings = new HashMap<>(InboundFixture.BROKER);
        settings.put("listeners", "PLAINTEXT://" + address);
        return EmbeddedBroker.start(directory, store, settings);
    }

    private static boolean isCommitted(EmbeddedBroker asked, String topic, long offset) {
        OffsetAndMetadata committed = InboundFixture.committed(asked, topic, 0);
        return committed != null && committed.offset() == offset;
    }

    /** As beans do that had to catch an InterruptedException. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBeanMayReturnWithItsThreadInterrupted(boolean transacted) throws Exception {
        String topic = "interrupted-" + transacted;
        try (InboundFixture server = fixture(topic, 1, "a", "b")) {
            server.deploy((RecordListener<String, String>) record -> {
                bean.onRecord(record);
                Thread.currentThread().interrupt();
            }, transacted);
            Wait.until("the committed offset", () -> isCommitted(broker, topic, 2));
            assertThat(seen).containsExactly("a#1", "b#1");
        }
    }

    /** The broker has lost the transaction by its restart, or the bean could not send: neither is the record's fault. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRestartOfTheBrokerCondemnsNoRecord(boolean noticed) throws Exception {
        Path own = dir.resolve("restart-" + noticed);
        InMemoryMetadataStore store = new InMemoryMetadataStore();
        AtomicReference<EmbeddedBroker> running = new AtomicReference<>(EmbeddedBroker.start(own, store, InboundFixture.BROKER));
        String address = running.get().bootstrap();
        InboundFixture.topic(running.get(), "restart", 1);
        InboundFixture.topic(running.get(), "out", 1);
        InboundFixture.send(running.get(), "restart", 0, "a");
        try (InboundFixture server = new InboundFixture(running.get(), new RecordActivationSpec(), "restart")) {
            server.spec.setDeliveryCountLimit("1");
            AtomicReference<FakeEndpoints> endpoints = new AtomicReference<>();
            endpoints.set(new FakeEndpoints((RecordListener<String, String>) record -> {
                bean.onRecord(record);
                MilenaManagedConnectionFactory factory = new MilenaManagedConnectionFactory();
                factory.setResourceAdapter(server.adapter);
                factory.setBootstrapServers(address);
                factory.setResourceManager("this-server");
                if (noticed && seen.size() == 1) { // only the delivery that is meant to time out
                    factory.setDeliveryTimeoutMs(1_000);
                }
                MilenaManagedConnection connection = (MilenaManagedConnection) factory.createManagedConnection(null, null);
                endpoints.get().enlist(connection.getXAResource());
                MilenaConnection handle = (MilenaConnection) connection.getConnection(null, null);
                handle.send(OutboundRecord.to("out").partition(0).value("from " + seen.size()));
                if (seen.size() == 1) {
                    running.get().close();
                    try {
                        if (noticed) {
                            handle.send(OutboundRecord.to("out").partition(0).value("to nobody"));
                        }
                    } finally {
                        running.set(startAgain(address, own, store));
                    }
                }
            }, true));
            server.deploy(endpoints.get());
            Wait.until("a second attempt commits", () -> seen.size() > 1 && isCommitted(running.get(), "restart", 1));
            assertThat(InboundFixture.read(running.get(), "out", 1).get(0).value()).isEqualTo("from 2");
            try (Admin admin = Admin.create(running.get().properties())) {
                assertThat(admin.listTopics().names().get()).doesNotContain("restart.DLT");
            }
            server.undeploy();
        } finally {
            running.get().close();
        }
    }

    @Test
    void whatTheBeanMarksForRollbackIsDeliveredAgainAndPutAsideInTheEnd() throws Exception {
        try (InboundFixture server = fixture("marked", 1, "bad", "good")) {
            server.spec.setDeliveryCountLimit("2");
            FakeEndpoints endpoints = new FakeEndpoints((RecordListener<String, String>) record -> {
                bean.onRecord(record);
                FakeEndpoints.ROLLBACK_ONLY.set(record.value().equals("bad"));
            }, true);
            server.deploy(endpoints);
            Wait.until("delivery good#1", () -> seen.contains("good#1"));
            assertThat(seen).containsExactly("bad#1", "bad#2", "good#1");
            assertThat(endpoints.ends).startsWith("rolled back", "rolled back");
            assertThat(InboundFixture.header(InboundFixture.read(broker, "marked.DLT", 1).get(0), DeadLetter.CAUSE_MESSAGE))
                    .isEqualTo("The bean marked its transaction for rollback");
        }
    }

    /** The group gave the partition to another member while the bean was still at it: its offset is refused, its work rolled back. */
    @Test
    void aMemberThatTakesTooLongIsFencedAndItsTransactionRollsBack() throws Exception {
        CountDownLatch entered = new CountDownLatch(1);
        CountDownLatch go = new CountDownLatch(1);
        try (InboundFixture slow = fixture("fenced", 2, "a"); InboundFixture other = new InboundFixture(broker, new RecordActivationSpec(), "fenced")) {
            InboundFixture.send(broker, "fenced", 1, "b");
            slow.spec.setMaxPollIntervalMs("1000");
            FakeEndpoints slowEndpoints = new FakeEndpoints((RecordListener<String, String>) record -> {
                entered.countDown();
                go.await();
            }, true);
            slow.deploy(slowEndpoints);
            entered.await();
            Wait.until("offsets of both partitions",
                    () -> InboundFixture.committed(broker, "fenced", 0) != null && InboundFixture.committed(broker, "fenced", 1) != null);
            other.spec.setMaxPollIntervalMs("1000");
            other.deploy(new FakeEndpoints(bean, true));
            Wait.until("the first delivery", () -> !seen.isEmpty());
            go.countDown();
            Wait.until("the rollback", () -> slowEndpoints.ends.contains("XA 100"));
            Wait.until("both partitions are committed",
                    () -> InboundFixture.committed(broker, "fenced", 0).offset() >= 1 && InboundFixture.committed(broker, "fenced", 1).offset() >= 1);
        }
    }

    @Test
    void withoutADeadLetterTopicTheRecordWaitsForIt() throws Exception {
        Path own = dir.resolve("own");
        try (EmbeddedBroker strict = EmbeddedBroker.start(own, new InMemoryMetadataStore(),
                Map.of("auto.create.topics.enable", "false", "num.partitions", "1", "group.consumer.min.heartbeat.interval.ms", "50",
                        "group.consumer.heartbeat.interval.ms", "100"))) {
            InboundFixture.topic(strict, "strict", 1);
            InboundFixture.send(strict, "strict", 0, "bad", "good");
            try (InboundFixture server = new InboundFixture(strict, new RecordActivationSpec(), "strict")) {
                server.spec.setDeliveryCountLimit("1");
                server.deploy(new FakeEndpoints((RecordListener<String, String>) record -> {
                    bean.onRecord(record);
                    if (record.value().equals("bad")) {
                        throw new IllegalStateException("no");
                    }
                }, true));
                Wait.until("delivery bad#1", () -> seen.contains("bad#1"));
                try (Admin admin = Admin.create(strict.properties())) {
                    admin.createTopics(List.of(new NewTopic("strict.DLT", 1, (short) 1))).all().get();
                }
                Wait.until("delivery good#1", () -> seen.contains("good#1"));
                assertThat(seen).containsExactly("bad#1", "good#1");
                assertThat(InboundFixture.read(strict, "strict.DLT", 1).get(0).value()).isEqualTo("bad");
            }
        }
    }

    @Test
    void whileADeadLetterCantBeWrittenOtherPartitionsFlow() throws Exception {
        ConfigResource letters = new ConfigResource(ConfigResource.Type.TOPIC, "letters.DLT");
        try (InboundFixture server = fixture("letters", 2, "bad", "good"); Admin admin = Admin.create(broker.properties())) {
            admin.createTopics(List.of(new NewTopic(letters.name(), 1, (short) 1).configs(Map.of("max.message.bytes", "100")))).all().get();
            oneAtATime(server);
            server.spec.setDeliveryCountLimit("1");
            server.deploy(new FakeEndpoints((RecordListener<String, String>) record -> {
                bean.onRecord(record);
                if (record.value().equals("bad")) {
                    throw new IllegalStateException("no");
                }
            }, true));
            Wait.until("delivery bad#1", () -> seen.contains("bad#1"));
            InboundFixture.send(broker, "letters", 1, "other");
            Wait.until("delivery other#1", () -> seen.contains("other#1"));
            admin.incrementalAlterConfigs(Map.of(letters, List.of(new AlterConfigOp(new ConfigEntry("max.message.bytes", "1000000"),
                    AlterConfigOp.OpType.SET)))).all().get();
            Wait.until("delivery good#1", () -> seen.contains("good#1"));
            assertThat(seen).containsExactly("bad#1", "other#1", "good#1");
            assertThat(InboundFixture.read(broker, letters.name(), 1).get(0).value()).isEqualTo("bad");
            assertThat(admin.listTransactions().all().get()).as("its next run finds it").extracting(TransactionListing::transactionalId)
                    .anyMatch(id -> id.matches("server-of-letters#.*#milena-connector-.*"));
        }
    }

    /** Its work would be committed without its offset. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBeanIsNotCalledInATransactionThatTheDeliveryIsNotIn(boolean saysSo) throws Exception {
        String topic = "not-enlisted-" + saysSo;
        try (InboundFixture server = fixture(topic, 1, "a")) {
            AtomicReference<FakeEndpoints> endpoints = new AtomicReference<>();
            endpoints.set(new FakeEndpoints((RecordListener<String, String>) record -> {
                bean.onRecord(record);
                if (record.deliveryCount() == 1) {
                    endpoints.get().notEnlisted.set(3);
                    throw new IllegalStateException("no");
                }
            }, true));
            endpoints.get().saysSo = saysSo;
            server.deploy(endpoints.get());
            Wait.until("a commit", () -> endpoints.get().ends.contains("committed"));
            assertThat(seen).containsExactly("a#1", "a#2");
            assertThat(endpoints.get().ends).containsExactly("rolled back", "empty", "empty", "empty", "committed");
        }
    }

    /** When it is deployed, and no name that the server lacks would help. */
    @ParameterizedTest
    @ValueSource(strings = {"a-server", ""})
    void apacheKafkaIsRefusedToABeanWithATransaction(String name) throws Exception {
        try (FakeKafka kafka = new FakeKafka(); InboundFixture server = new InboundFixture(broker, new RecordActivationSpec(), "kafkas-" + name)) {
            server.spec.setBootstrapServers(kafka.bootstrap());
            server.spec.setResourceManager(name);
            assertThatThrownBy(() -> server.deploy(bean, true)).isInstanceOf(NotSupportedException.class).hasMessageStartingWith("Group g-kafkas-" + name + ": ")
                    .hasMessageContaining("does not support XA transactions")
                    .hasMessageEndingWith("A bean whose method has @TransactionAttribute(NOT_SUPPORTED) can consume from there");
        }
    }
}
