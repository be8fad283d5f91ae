package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.connector.MilenaConnection;
import org.milena.connector.OutboundRecord;
import org.milena.connector.RecordListener;
import org.milena.testing.Wait;

/** A transactional bean in queue mode forwards records from three brokers, of which one stops in the middle. */
@Timeout(300)
class QueueFailoverTest {

    private static final int PER_PARTITION = 10;

    @TempDir
    Path dir;

    private final List<EmbeddedBroker> brokers = new ArrayList<>();

    @BeforeEach
    void start() {
        InMemoryMetadataStore store = new InMemoryMetadataStore();
        for (int id = 1; id <= 3; id++) {
            Map<String, String> config = QueueFixture.brokerConfig();
            config.putAll(Map.of("node.id", String.valueOf(id), "offsets.topic.replication.factor", "3",
                    "transaction.state.log.replication.factor", "3", "milena.segment.cache.bytes", "0"));
            brokers.add(EmbeddedBroker.startMember(dir.resolve("broker-" + id), store.forAnother(), config));
        }
        Wait.until("all brokers", () -> brokers.stream().allMatch(broker -> broker.broker().metadata().image().brokers().size() == 3));
    }

    @AfterEach
    void stop() {
        brokers.forEach(EmbeddedBroker::close);
    }

    @Test
    void eachRecordIsForwardedExactlyOnce() throws Exception {
        EmbeddedBroker first = brokers.get(0);
        List<String> sent = new ArrayList<>();
        try (Admin admin = Admin.create(first.properties());
             InboundFixture server = QueueFixture.member(first, new RecordActivationSpec(), "in", "server")) {
            admin.createTopics(List.of(new NewTopic("in", Map.of(0, List.of(1, 2, 3), 1, List.of(2, 3, 1), 2, List.of(3, 1, 2))),
                    new NewTopic("out", Map.of(0, List.of(1, 2, 3))))).all().get();
            for (int partition = 0; partition < 3; partition++) {
                String[] values = InboundFixture.values(partition * PER_PARTITION, (partition + 1) * PER_PARTITION);
                InboundFixture.send(first, "in", partition, values);
                sent.addAll(Arrays.asList(values));
            }
            MilenaManagedConnectionFactory factory = new MilenaManagedConnectionFactory();
            factory.setResourceAdapter(server.adapter);
            factory.setBootstrapServers(first.bootstrap());
            factory.setResourceManager("server");
            AtomicInteger fromThird = new AtomicInteger();
            CountDownLatch stopped = new CountDownLatch(1);
            FakeEndpoints[] endpoints = new FakeEndpoints[1];
            endpoints[0] = new FakeEndpoints((RecordListener<String, String>) record -> {
                MilenaManagedConnection connection = (MilenaManagedConnection) factory.createManagedConnection(null, null);
                endpoints[0].enlist(connection.getXAResource()); // closed with the adapter
                ((MilenaConnection) connection.getConnection(null, null)).send(OutboundRecord.to("out").value(record.value()));
                if (record.partition() == 2 && fromThird.incrementAndGet() == 5) {
                    stopped.await();
                }
            }, true);
            server.spec.setDeliveryCountLimit("9");
            server.deploy(endpoints[0]);
            Wait.until("a delivery from the third broker", () -> fromThird.get() >= 5);
            brokers.remove(2).close();
            stopped.countDown();
            for (int partition = 0; partition < 3; partition++) {
                QueueFixture.awaitStartOffset(admin, "in", partition, PER_PARTITION);
            }
            assertThat(fromThird).as("the waiting delivery has lost its lock").hasValueGreaterThan(PER_PARTITION);
        }
        assertThat(InboundFixture.read(first, "out", sent.size())).extracting(ConsumerRecord::value).containsExactlyInAnyOrderElementsOf(sent);
    }
}
