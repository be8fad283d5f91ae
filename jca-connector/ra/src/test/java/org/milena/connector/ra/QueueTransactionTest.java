package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.connector.ra.QueueFixture.awaitStartOffset;

import jakarta.resource.spi.ActivationSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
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
import org.milena.testing.Ports;
import org.milena.testing.Wait;

/** A queue's acknowledgement as part of the bean's XA branch. Each test has a broker of its own, which it may restart. */
@Timeout(180)
class QueueTransactionTest {

    private static final String TOPIC = "work";

    @TempDir
    Path dir;

    private final InMemoryMetadataStore store = new InMemoryMetadataStore();
    private final Map<String, String> config = QueueFixture.brokerConfig();
    /** Each delivery as value#count. */
    private final List<String> seen = new CopyOnWriteArrayList<>();
    private final RecordListener<String, String> bean = record -> seen.add(record.value() + "#" + record.deliveryCount());
    private EmbeddedBroker broker;
    private Admin admin;

    @BeforeEach
    void start() {
        config.put("listeners", "PLAINTEXT://127.0.0.1:" + Ports.reserve());
        broker = EmbeddedBroker.start(dir, store, config);
        admin = Admin.create(broker.properties());
    }

    @AfterEach
    void stop() {
        admin.close();
        broker.close();
    }

    private void restartBroker() {
        broker.close();
        broker = EmbeddedBroker.start(dir, store, config);
    }

    private InboundFixture queue(String... values) throws Exception {
        return QueueFixture.queue(broker, new RecordActivationSpec(), TOPIC, values);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void sentRecordsCommitAndRollBackWithTheAcknowledgement(boolean onePhase) throws Exception {
        InboundFixture.topic(broker, "out", 1);
        try (InboundFixture server = queue("a")) {
            MilenaManagedConnectionFactory factory = new MilenaManagedConnectionFactory();
            factory.setResourceAdapter(server.adapter);
            factory.setBootstrapServers(broker.bootstrap());
            factory.setResourceManager(server.spec.getResourceManager());
            MilenaManagedConnection connection = (MilenaManagedConnection) factory.createManagedConnection(null, null);
            FakeEndpoints[] endpoints = new FakeEndpoints[1];
            endpoints[0] = new FakeEndpoints((RecordListener<String, String>) record -> {
                endpoints[0].enlist(connection.getXAResource());
                ((MilenaConnection) connection.getConnection(null, null)).send(OutboundRecord.to("out").value("attempt " + record.deliveryCount()));
                FakeEndpoints.ROLLBACK_ONLY.set(record.deliveryCount() == 1);
            }, true);
            endpoints[0].onePhase = onePhase;
            server.deploy(endpoints[0]);
            awaitStartOffset(admin, TOPIC, 1);
            connection.destroy();
        }
        assertThat(InboundFixture.read(broker, "out", 1)).extracting(ConsumerRecord::value).containsExactly("attempt 2");
    }

    /** As when the database refuses to prepare. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aRollbackAfterPrepareCountsAsAFailedDelivery(int limit) throws Exception {
        try (InboundFixture server = queue("a")) {
            server.spec.setDeliveryCountLimit(String.valueOf(limit));
            server.spec.setMaxConcurrency("1");
            FakeEndpoints endpoints = new FakeEndpoints(bean, true);
            endpoints.betweenPhases = () -> FakeEndpoints.ROLLBACK_ONLY.set(true);
            server.deploy(endpoints);
            awaitStartOffset(admin, TOPIC, 1);
        }
        assertThat(seen).containsExactlyElementsOf(List.of("a#1", "a#2").subList(0, limit));
        assertThat(InboundFixture.header(InboundFixture.read(broker, TOPIC + ".DLT", 1).get(0), DeadLetter.ATTEMPTS)).isEqualTo("" + limit);
    }

    @Test
    void aDeliveryThatExceedsMaxPollIntervalLosesItsRecordAndRollsBack() throws Exception {
        CountDownLatch finish = new CountDownLatch(1);
        List<String> others = new CopyOnWriteArrayList<>();
        try (InboundFixture slow = queue("a"); InboundFixture other = QueueFixture.member(broker, new RecordActivationSpec(), TOPIC, "other")) {
            slow.spec.setMaxConcurrency("1");
            slow.spec.setMaxPollIntervalMs("1000");
            FakeEndpoints endpoints = slow.deploy((RecordListener<String, String>) record -> {
                seen.add(record.value());
                finish.await();
            }, true);
            Wait.until("the first delivery", () -> !seen.isEmpty());
            other.deploy((RecordListener<String, String>) record -> others.add(record.value()), true);
            awaitStartOffset(admin, TOPIC, 1);
            finish.countDown();
            Wait.until("the end of the first delivery", () -> !endpoints.ends.isEmpty());
            assertThat(endpoints.ends).containsExactly("XA " + XAException.XA_RBROLLBACK);
        }
        assertThat(others).containsExactly("a");
    }

    /** The only worker is busy, so the client does not learn of the restart before it asks the broker to prepare. */
    @Test
    void prepareVotesRollbackIfTheBrokerHasLostTheLock() throws Exception {
        AtomicBoolean first = new AtomicBoolean(true);
        try (InboundFixture server = queue("a")) {
            server.spec.setMaxConcurrency("1");
            FakeEndpoints endpoints = new FakeEndpoints(bean, true);
            endpoints.beforeVote = () -> {
                if (first.getAndSet(false)) {
                    restartBroker();
                }
            };
            server.deploy(endpoints);
            Wait.until("a commit", () -> endpoints.ends.contains("committed"));
            assertThat(endpoints.ends).containsExactly("XA " + XAException.XA_RBROLLBACK, "committed");
            awaitStartOffset(admin, TOPIC, 1);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPreparedRecordStaysLockedAcrossRestartsUntilRecoveryDecides(boolean commits) throws Exception {
        AtomicBoolean first = new AtomicBoolean(true);
        try (InboundFixture server = queue("a", "b")) {
            server.spec.setMaxConcurrency("1");
            FakeEndpoints endpoints = new FakeEndpoints(bean, true);
            endpoints.betweenPhases = () -> {
                if (first.getAndSet(false)) {
                    throw new IllegalStateException("the transaction manager has crashed");
                }
            };
            server.deploy(endpoints);
            Wait.until("the commit of b", () -> endpoints.ends.size() == 1);
            server.undeploy();
            restartBroker();
            InboundFixture.send(broker, TOPIC, 0, "c");
            server.deploy(endpoints);
            Wait.until("the commit of c", () -> endpoints.ends.size() == 2);
            assertThat(seen).containsExactly("a#1", "b#1", "c#1");

            XAResource recovery = server.adapter.getXAResources(new ActivationSpec[] {server.spec})[0];
            Xid[] inDoubt = recovery.recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN);
            assertThat(inDoubt).hasSize(1);
            if (commits) {
                recovery.commit(inDoubt[0], false);
            } else {
                recovery.rollback(inDoubt[0]);
            }
            awaitStartOffset(admin, TOPIC, 3);
        }
        assertThat(seen.subList(3, seen.size())).isEqualTo(commits ? List.of() : List.of("a#2"));
    }

    @Test
    void aDeliveryThatTheServerCannotBeginIsNotCounted() throws Exception {
        try (InboundFixture server = queue("a")) {
            server.spec.setDeliveryCountLimit("1");
            FakeEndpoints endpoints = new FakeEndpoints(bean, true);
            endpoints.notEnlisted.set(3);
            server.deploy(endpoints);
            awaitStartOffset(admin, TOPIC, 1);
        }
        assertThat(seen).containsExactly("a#1");
    }
}
