package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.RecordOperations.Offsets;
import org.milena.broker.api.operation.RecordOperations.RecordPage;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.operation.Operations;

/** Tests that the operations behind one broker's console and REST API read and change the state of other brokers. */
class RemoteOperationsTest {

    private static final Caller ANNA = new Caller("anna", Caller.Origin.CONSOLE, "192.0.2.7");

    private final SimCluster cluster = new SimCluster(new Random(1), 3);
    private Operations operations;

    @BeforeEach
    void start() {
        cluster.world.advance(2_000);
        operations = cluster.node(1).operations();
    }

    private <T> T get(CompletionStage<T> operation) {
        cluster.world.advance(2_000);
        return operation.toCompletableFuture().getNow(null);
    }

    @Test
    void recordsAreReadAndDeletedOnTheirLeader() {
        get(operations.topics().create(ANNA, new NewTopic("orders", 3, 1, Map.of())));
        for (int index = 0; index < 3; index++) {
            SimNode leader = cluster.node(cluster.node(1).image().topic("orders").partitions().get(index).leader());
            leader.replicas.partition("orders", index).append(MemoryRecords.withRecords(Compression.NONE,
                    new SimpleRecord(("at " + leader.id).getBytes(StandardCharsets.UTF_8))).buffer(), AppendOrigin.CLIENT, -1, error -> { });
            assertThat(get(operations.records().offsets(ANNA, "orders", index))).isEqualTo(new Offsets(0, 1, 1));
            RecordPage page = get(operations.records().read(ANNA, new RecordQuery("orders", index, 0, 10, true)));
            assertThat(page.records()).extracting(record -> new String(record.value(), StandardCharsets.UTF_8)).containsExactly("at " + leader.id);
            assertThat(get(operations.records().deleteBefore(ANNA, "orders", index, 1))).isEqualTo(1);
        }
        assertThat(cluster.node(1).image().topic("orders").partitions()).extracting(each -> each.leader()).containsExactlyInAnyOrder(1, 2, 3);
    }

    @Test
    void theConfigsOfEveryBrokerCanBeAlteredAndDescribed() {
        for (int broker : List.of(1, 2, 3)) {
            get(operations.brokers().alterSettings(ANNA, broker, Map.of("log.retention.ms", String.valueOf(1000 + broker))));
            assertThat(get(operations.brokers().settings(ANNA, broker))).anyMatch(setting ->
                    setting.name().equals("log.retention.ms") && String.valueOf(1000 + broker).equals(setting.value()));
        }
        assertThatThrownBy(() -> operations.brokers().settings(ANNA, 7).toCompletableFuture().join())
                .hasRootCauseMessage("The configs of broker 7 can't be read: There is no broker 7; the cluster has [1, 2, 3]");
    }
}
