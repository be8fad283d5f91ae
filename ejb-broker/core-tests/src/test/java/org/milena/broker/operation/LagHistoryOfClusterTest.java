package org.milena.broker.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.operation.OperationsFixture.ANNA;
import static org.milena.broker.operation.OperationsFixture.get;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.operation.GroupOperations.Members;
import org.milena.broker.api.operation.GroupOperations.NewOffset;
import org.milena.broker.api.operation.LagHistory;
import org.milena.broker.api.operation.LagHistory.Sample;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.Wait;

/** Every broker shows the history of a group, whichever broker coordinates it or leads its partitions. */
class LagHistoryOfClusterTest {

    private static EmbeddedBroker start(Path dir, InMemoryMetadataStore store, int id) {
        return EmbeddedBroker.startMember(dir.resolve("node-" + id), store.forAnother(),
                Map.of("node.id", String.valueOf(id), "offsets.topic.replication.factor", "1"));
    }

    @Test
    void bothBrokersShowTheLagOverAllPartitions(@TempDir Path dir) throws Exception {
        InMemoryMetadataStore store = new InMemoryMetadataStore();
        try (EmbeddedBroker first = start(dir, store, 1); EmbeddedBroker second = start(dir, store, 2)) {
            List<EmbeddedBroker> brokers = List.of(first, second);
            Wait.until("both brokers", () -> brokers.stream().allMatch(broker -> broker.broker().metadata().image().brokers().size() == 2));
            Operations operations = first.broker().operations();
            get(operations.topics().create(ANNA, new NewTopic("orders", 2, 1, Map.of())));
            Wait.until("a partition at each broker", () -> brokers.stream().allMatch(broker -> broker.broker().replicas().partitions().size() == 1));
            for (int partition : List.of(0, 1, 1)) {
                get(operations.records().send(ANNA, "orders", new NewRecord(partition, null, null, new byte[1], List.of())));
            }
            get(operations.groups().setOffsets(ANNA, "shop", IntStream.range(0, 2).mapToObj(i -> new NewOffset("orders", i, 0)).toList(),
                    Members.NEW_GROUP));
            for (EmbeddedBroker broker : brokers) {
                get(broker.broker().operations().lagSampler().sample());
            }

            for (EmbeddedBroker broker : brokers) {
                List<LagHistory> histories = Wait.forValue("the coordinator's response in time",
                        () -> get(broker.broker().operations().groups().lagHistories(ANNA, List.of("unknown", "shop"))),
                        found -> !found.get(1).samples().isEmpty());
                assertThat(histories.get(0)).isEqualTo(LagHistory.empty("unknown"));
                assertThat(histories.get(1).samples()).extracting(Sample::lag).containsOnly(3L);
            }
        }
    }
}
