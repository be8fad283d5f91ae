package org.milena.broker.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.cluster.Brokers;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.testing.Tiering;
import org.milena.broker.testing.UnsyncedDisk;
import org.milena.testing.Wait;

/** Tests tiered storage on three embedded brokers that share a directory, with Kafka's own clients. */
class TieredClusterTest {

    @TempDir
    Path dir;

    @Test
    void aReplacedBrokerCopiesOnlyTheTailAndServesTheWholeLog() throws Exception {
        Map<String, String> configs = Tiering.brokerConfigs(dir.resolve("bucket"), "milena.segment.cache.bytes", "0");
        try (Brokers brokers = new Brokers(dir, id -> configs, new UnsyncedDisk());
             TieredTopic topic = new TieredTopic(brokers.properties(), "orders").create(List.of(1, 2, 3), "min.insync.replicas", "1")) {
            topic.produce(0, 550);
            List.of(1, 2, 3).forEach(id -> Tiering.awaitOffloaded(brokers.broker(id), topic.partition));
            brokers.stop(3);
            Utils.delete(dir.resolve("node-3").toFile());
            brokers.start(3);
            PartitionLog replaced = Tiering.log(brokers.broker(3), topic.partition);
            Wait.until("the new replica has caught up", () -> replaced.logEndOffset() == 550);
            brokers.awaitInSync();

            assertThat(replaced.logStartOffset()).isZero();
            assertThat(replaced.size()).isLessThanOrEqualTo(Tiering.SEGMENT_BYTES);
            assertThat(replaced.activeProducers()).hasSize(1);

            topic.admin.alterPartitionReassignments(Map.of(topic.partition, Optional.of(new NewPartitionReassignment(List.of(3))))).all().get();
            Wait.until("the new replica leads", () -> brokers.awaitLeader("orders", 0) == 3);
            topic.produce(550, 800);
            Tiering.awaitOffloaded(brokers.broker(3), topic.partition);
            topic.assertRecords(0, 800);
        }
    }
}
