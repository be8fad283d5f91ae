package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.connector.RecordListener;
import org.milena.testing.Wait;

/** A consumer-group bean with {@code latest} skips the history of its topic, but nothing in partitions that are added later. */
class AddedPartitionTest {

    private static final String TOPIC = "growing";

    @TempDir
    Path dir;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void partitionsAddedWhileTheBeanIsDownOrRunningAreReadFromTheirStart(boolean transacted) throws Exception {
        List<String> received = new CopyOnWriteArrayList<>();
        RecordListener<String, String> bean = record -> received.add(record.value());
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), InboundFixture.BROKER);
             Admin admin = Admin.create(broker.properties());
             InboundFixture server = new InboundFixture(broker, new RecordActivationSpec(), TOPIC)) {
            InboundFixture.topic(broker, TOPIC, 2);
            send(broker, 0, 2);
            server.spec.setAutoOffsetReset("latest");
            server.deploy(bean, transacted);
            awaitOffsets(broker, 2);
            server.undeploy();

            admin.createPartitions(Map.of(TOPIC, NewPartitions.increaseTo(4))).all().get();
            send(broker, 2, 4);
            server.deploy(bean, transacted);
            awaitOffsets(broker, 4);

            admin.createPartitions(Map.of(TOPIC, NewPartitions.increaseTo(5))).all().get();
            send(broker, 4, 5);
            awaitOffsets(broker, 5);
            assertThat(received).containsOnly("p2", "p3", "p4");
        }
    }

    private static void send(EmbeddedBroker broker, int from, int to) throws Exception {
        for (int partition = from; partition < to; partition++) {
            InboundFixture.send(broker, TOPIC, partition, "p" + partition);
        }
    }

    private static void awaitOffsets(EmbeddedBroker broker, int partitions) {
        IntStream.range(0, partitions).forEach(partition -> Wait.until("the end of partition " + partition + " is committed", () -> {
            var committed = InboundFixture.committed(broker, TOPIC, partition);
            return committed != null && committed.offset() == 1;
        }));
    }
}
