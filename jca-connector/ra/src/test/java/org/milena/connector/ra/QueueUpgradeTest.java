package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.resource.spi.InvalidPropertyException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.cluster.Feature;
import org.milena.broker.cluster.Member;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.Logged;
import org.milena.connector.RecordListener;
import org.milena.testing.Wait;

/** Queues on brokers that lack the queue options: Apache Kafka, release 0.3, and a cluster whose upgrade is not finished. */
@Timeout(180)
class QueueUpgradeTest {

    @TempDir
    Path dir;

    /** Each delivery as value#count. */
    private final List<String> seen = new CopyOnWriteArrayList<>();
    private final RecordListener<String, String> bean = record -> {
        seen.add(record.value() + "#" + record.deliveryCount());
        if (record.value().equals("bad")) {
            throw new IllegalStateException("bad record");
        }
    };

    @Test
    void theOptionsAreRefusedWithApacheKafkaAndWithAnEarlierRelease() throws Exception {
        try (EarlierRelease older = new EarlierRelease(); EmbeddedBroker broker = older.startBroker(dir)) {
            Map.of("delayedDelivery", "true", "orderByKey", "true", "selector", "a = 1").forEach((property, value) -> {
                try (InboundFixture server = QueueFixture.member(broker, new RecordActivationSpec(), "work", "server")) {
                    new BeanProperties(server.spec).set(property, value);
                    server.spec.setBootstrapServers(older.address());
                    assertThatThrownBy(() -> server.deploy(bean, false)).isInstanceOf(InvalidPropertyException.class)
                            .hasMessageContainingAll(property + " cannot be used", "an earlier release of Milena");
                }
            });
            try (FakeKafka kafka = new FakeKafka();
                 InboundFixture server = QueueFixture.member(broker, new RecordActivationSpec(), "work", "server")) {
                server.spec.setOrderByKey("true");
                server.spec.setBootstrapServers(kafka.bootstrap());
                assertThatThrownBy(() -> server.deploy(bean, false)).isInstanceOf(InvalidPropertyException.class)
                        .hasMessageContainingAll("orderByKey cannot be used", "Apache Kafka");
            }
        }
    }

    @Test
    void anEarlierReleaseKeepsTheLockOfARecordInItsBackoffUntilTheUndeployment() throws Exception {
        try (EarlierRelease older = new EarlierRelease(); EmbeddedBroker broker = older.startBroker(dir);
             InboundFixture server = QueueFixture.queue(broker, new RecordActivationSpec(), "work", "bad", "a")) {
            server.spec.setBootstrapServers(older.address());
            server.spec.setMaxConcurrency("1");
            server.spec.setRedeliveryBackoffMs("3600000");
            server.spec.setRedeliveryBackoffMaxMs("3600000");
            server.deploy(bean, false);
            Wait.until("the next record", () -> QueueFixture.statistics(broker, "work").anyMatch(each -> each.accepted() == 1));
            assertThat(QueueFixture.statistics(broker, "work")).singleElement().matches(each -> each.acquired() == 1);
            server.undeploy();
            server.deploy(bean, false);
            Wait.until("the redelivery", () -> seen.contains("bad#2"));
        }
        assertThat(seen).containsExactly("bad#1", "a#1", "bad#2");
    }

    @Test
    void aBeanWaitsUntilTheRollingUpgradeIsFinished() throws Exception {
        InMemoryMetadataStore store = new InMemoryMetadataStore();
        store.raiseLevel(Feature.QUEUE_OPTIONS.level() - 1, Set.of());
        long incarnation = store.newIncarnation(2, 0);
        store.register(new Member(2, incarnation, 0, Member.State.STOPPED, List.of(), null, Feature.QUEUE_OPTIONS.level() - 1));
        Map<String, String> config = QueueFixture.brokerConfig();
        config.putAll(Map.of("node.id", "1", "offsets.topic.replication.factor", "1", "milena.segment.cache.bytes", "0"));
        try (EmbeddedBroker broker = EmbeddedBroker.startMember(dir, store.forAnother(), config);
             InboundFixture server = QueueFixture.queue(broker, new RecordActivationSpec(), "work", "a");
             Logged log = new Logged("org.milena.client.ShareMembership")) {
            server.spec.setOrderByKey("true");
            server.deploy(bean, false);
            Wait.until("the reason", () -> log.messages().stream()
                    .anyMatch(each -> each.contains("orderByKey needs") && each.contains("Finish the rolling upgrade")));
            assertThat(seen).isEmpty();

            assertThat(store.unregister(2, incarnation)).isTrue();
            Wait.until("the delivery", () -> seen.contains("a#1"));
        }
    }
}
