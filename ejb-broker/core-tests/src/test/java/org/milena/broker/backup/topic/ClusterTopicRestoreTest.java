package org.milena.broker.backup.topic;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.config.BackupKeys;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.Wait;

/** A restore on three brokers, of which the leader stops in the middle. */
class ClusterTopicRestoreTest {

    @TempDir
    private Path directory;
    private final Map<Integer, EmbeddedBroker> brokers = new TreeMap<>();

    @AfterEach
    void stop() {
        brokers.values().forEach(EmbeddedBroker::close);
    }

    private RestoreScene at(EmbeddedBroker broker) {
        return new RestoreScene(broker, directory.resolve("bucket"));
    }

    @Test
    void aNewLeaderContinuesAndTheFollowersHaveTheSameLog() throws Exception {
        InMemoryMetadataStore store = new InMemoryMetadataStore();
        for (int id = 1; id <= 3; id++) {
            Map<String, String> configs = RestoreScene.configs(directory.resolve("bucket"));
            configs.putAll(Map.of("node.id", String.valueOf(id), "offsets.topic.replication.factor", "3", BackupKeys.INTERVAL_MS, "200"));
            brokers.put(id, EmbeddedBroker.startMember(directory.resolve("node-" + id), store.forAnother(), configs));
        }
        Wait.until("all brokers", () -> brokers.values().stream().allMatch(each -> each.broker().metadata().image().brokers().size() == 3));
        int controller = brokers.get(1).broker().metadata().image().controllerId();
        RestoreScene scene = at(brokers.get(controller % 3 + 1));
        TopicPartition first = new TopicPartition("orders", 0);
        try (Admin admin = Admin.create(scene.broker().properties())) {
            admin.createTopics(List.of(new NewTopic("orders", 3, (short) 3))).all().get();
            scene.send("orders", "deleted", "first half");
            admin.deleteRecords(Map.of(first, RecordsToDelete.beforeOffset(1))).all().get();
            admin.alterConsumerGroupOffsets("billing", Map.of(first, new OffsetAndMetadata(2))).all().get();
        }
        scene.point();
        scene.send("orders", "second half");
        String point = scene.point();
        List<String> before = scene.described("orders");
        Closeable blocked = scene.blockPackWith("second half");

        scene.start(point, "orders", "copy");
        scene.awaitJob("copy", job -> job.restored() == 1);
        brokers.remove(scene.broker().broker().metadata().image().topic("copy").partitions().get(0).leader()).close();
        RestoreScene survivor = at(brokers.values().iterator().next());
        survivor.point();
        assertThat(survivor.job("copy")).isPresent();
        blocked.close();

        survivor.awaitEnd("copy");
        assertThat(survivor.described("copy")).isEqualTo(before);
        TopicPartition copy = new TopicPartition("copy", 0);
        assertThat(brokers.values()).extracting(each -> each.broker().logs().log(copy).orElseThrow())
                .allSatisfy(log -> assertThat(log).returns(1L, PartitionLog::logStartOffset).returns(3L, PartitionLog::logEndOffset));
        try (Admin admin = Admin.create(survivor.broker().properties())) {
            assertThat(admin.listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata().get()).containsEntry(copy, new OffsetAndMetadata(2));
        }
    }
}
