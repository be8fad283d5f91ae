package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.transaction.ProducerIds;

/**
 * Tests a cluster whose metadata database is rolled back to an earlier state (protocol rules 7 and 8): no leader epoch has two leaders, no producer
 * id is allocated twice, and no record is lost.
 */
class RestoredDatabaseTest {

    private final SimCluster cluster = new SimCluster(new Random(1), 3);

    private SimNode controller() {
        return cluster.nodes.stream().filter(node -> node.isResponsive() && node.image().controllerId() == node.id).findAny().orElseThrow();
    }

    private TopicImage topic(String name) {
        return controller().image().topic(name);
    }

    private PartitionImage partition(String topic) {
        return topic(topic).partitions().get(0);
    }

    private void create(String name) {
        CreatableTopic topic = new CreatableTopic().setName(name).setNumPartitions(1).setReplicationFactor((short) 3);
        topic.configs().add(new CreatableTopicConfig().setName("retention.ms").setValue("-1"));
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(10_000);
        request.topics().add(topic);
        CompletableFuture<CreateTopicsResponseData> response = controller().topics.createTopics(request);
        cluster.world.advance(1_000);
        assertThat(response.join().topics().find(name).errorCode()).isZero();
    }

    /** Appends each value and asserts that all in-sync replicas acknowledge it. */
    private void send(String topic, String... values) {
        for (String value : values) {
            CompletableFuture<Void> sent = new CompletableFuture<>();
            cluster.node(partition(topic).leader()).replicas.partition(topic, 0).append(MemoryRecords.withRecords(Compression.NONE,
                    new SimpleRecord(value.getBytes(StandardCharsets.UTF_8))).buffer(), AppendOrigin.CLIENT, -1, error -> {
                        if (error == null) {
                            sent.complete(null);
                        } else {
                            sent.completeExceptionally(error);
                        }
                    });
            cluster.world.advance(500);
            assertThat(sent).as(value).isCompleted();
        }
    }

    private void assertRecords(String topic, String... values) {
        assertThat(partition(topic).isr()).as("%s", partition(topic)).hasSize(3);
        assertThat(cluster.nodes).allSatisfy(node -> {
            PartitionLog log = node.log(new TopicPartition(topic, 0));
            assertThat(LogEntry.values(log, log.logEndOffset()).values()).containsExactly(values);
        });
    }

    @Test
    void aLeaderEpochIsNotReusedAfterARollback() {
        cluster.world.advance(2_000);
        create("orders");
        send("orders", "a");
        InMemoryMetadataStore snapshot = cluster.store.copy();
        SimNode oldLeader = cluster.node(partition("orders").leader());
        oldLeader.kill();
        cluster.world.advance(10_000);
        PartitionImage elected = partition("orders");
        assertThat(elected.leader()).isNotEqualTo(oldLeader.id);
        send("orders", "b");

        cluster.store.goBackTo(snapshot);
        cluster.world.advance(5_000);

        assertThat(partition("orders").leader()).isNotNegative().isNotEqualTo(oldLeader.id);
        assertThat(partition("orders").leaderEpoch()).isGreaterThan(elected.leaderEpoch());
        oldLeader.start();
        cluster.world.advance(10_000);
        send("orders", "c");
        assertRecords("orders", "a", "b", "c");
    }

    @Test
    void aTopicLostByARollbackIsRestoredWithItsRecordsAndConfigs() {
        cluster.world.advance(2_000);
        InMemoryMetadataStore snapshot = cluster.store.copy();
        create("orders");
        send("orders", "a");
        TopicImage original = topic("orders");

        cluster.store.goBackTo(snapshot);
        cluster.world.advance(5_000);

        assertThat(topic("orders").id()).isEqualTo(original.id());
        assertThat(topic("orders").configs()).isEqualTo(original.configs());
        assertThat(cluster.store.load().topics()).extracting(row -> row.name()).contains("orders");
        send("orders", "b");
        assertRecords("orders", "a", "b");
    }

    @Test
    void producerIdsAreNotReusedAfterARollback() {
        InMemoryMetadataStore snapshot = cluster.store.copy();
        Set<Long> ids = new HashSet<>();
        for (SimNode node : cluster.nodes) {
            ProducerIds producerIds = new ProducerIds(node.store(), Runnable::run, () -> ProducerIds.latest(node.threads()));
            for (int i = 0; i < 1_500; i++) {
                producerIds.next((id, error) -> assertThat(ids.add(id)).as("producer id %s is new", id).isTrue());
            }
            cluster.store.goBackTo(snapshot);
            cluster.world.advance(5);
        }
        assertThat(ids).hasSize(4_500);
    }

    @Test
    void aBrokerWhoseRegistrationWasRolledBackRegistersAgain() {
        cluster.world.advance(2_000);
        create("orders");
        SimNode restarted = cluster.nodes.get(2);
        restarted.kill();
        cluster.world.advance(5_000);
        InMemoryMetadataStore snapshot = cluster.store.copy();
        restarted.start();
        cluster.world.advance(2_000);

        cluster.store.goBackTo(snapshot);
        cluster.world.advance(10_000);

        assertThat(cluster.store.view().members()).anyMatch(member -> member.id() == restarted.id
                && member.incarnation() == restarted.topics.incarnation());
        send("orders", "a");
        assertRecords("orders", "a");
    }

    /**
     * If the broker's incarnation stayed missing from the database, its next start would look like a restore from a backup, and its partitions would
     * have no leader until all replicas had reported.
     */
    @Test
    void aBrokerWhoseRegistrationWasRolledBackRestartsWithoutAnElection() {
        cluster.world.advance(2_000);
        create("orders");
        SimNode restarted = cluster.nodes.stream().filter(node -> node.id != partition("orders").leader()
                && node.id != node.image().controllerId()).findAny().orElseThrow();
        restarted.kill();
        cluster.world.advance(5_000);
        InMemoryMetadataStore snapshot = cluster.store.copy();
        restarted.start();
        cluster.store.goBackTo(snapshot);
        cluster.world.advance(5_000);
        PartitionImage beforeRestart = partition("orders");

        restarted.kill();
        restarted.start();
        cluster.world.advance(5_000);

        assertThat(partition("orders").leader()).isEqualTo(beforeRestart.leader());
        assertThat(partition("orders").leaderEpoch()).isEqualTo(beforeRestart.leaderEpoch());
        send("orders", "a");
        assertRecords("orders", "a");
    }

    /** The surviving brokers cannot be sure of the last ISR. They know that the leader was in it, but the leader has lost its last records. */
    @Test
    void recordsSurviveWhenControllerLeaderAndDatabaseFailTogether() {
        cluster.world.advance(2_000);
        SimNode failed = controller();
        String topic = createLedBy(failed);
        send(topic, "a", "b", "c");
        InMemoryMetadataStore snapshot = cluster.store.copy();
        create("later");

        failed.powerCut(new Random() {
            @Override
            public int nextInt(int bound) {
                return 0; // All data that was not synced is lost.
            }
        });
        cluster.store.goBackTo(snapshot);
        cluster.world.advance(10_000);
        send(topic, "d");
        failed.start();
        cluster.world.advance(10_000);

        assertThat(topic("later")).isNotNull();
        assertRecords(topic, "a", "b", "c", "d");
    }

    /** After the rollback, the database names an earlier controller, which was isolated and does not know that it has left the ISR. */
    @Test
    void theLatestControllerRestoresChangesThatAnEarlierControllerMissed() {
        cluster.world.advance(2_000);
        SimNode oldController = controller();
        String topic = createLedBy(oldController);
        send(topic, "a");
        InMemoryMetadataStore snapshot = cluster.store.copy();
        oldController.hang();
        cluster.world.advance(5_000);
        oldController.resume();
        cluster.world.advance(40_000);
        assertThat(partition(topic).leader()).as("the preferred leader is restored").isEqualTo(oldController.id);
        assertThat(controller()).isNotSameAs(oldController);
        isolate(oldController);
        cluster.world.advance(10_000);
        send(topic, "b");

        oldController.setStoreUnreachable(false);
        cluster.heal();
        cluster.store.goBackTo(snapshot);
        cluster.world.advance(10_000);

        send(topic, "c");
        assertRecords(topic, "a", "b", "c");
    }

    private String createLedBy(SimNode leader) {
        List<String> topics = List.of("orders", "payments", "deliveries");
        topics.forEach(this::create);
        return topics.stream().filter(name -> partition(name).leader() == leader.id).findAny().orElseThrow();
    }

    private void isolate(SimNode node) {
        node.setStoreUnreachable(true);
        cluster.nodes.stream().filter(other -> other != node).forEach(other -> {
            cluster.cut(node.id, other.id);
            cluster.cut(other.id, node.id);
        });
    }

    /** According to the backup all replicas are in the ISR, but one broker alone has accepted records since. */
    @Test
    void withARestoredBackupAPartitionWaitsForAllItsReplicasAndKeepsTheLongestLog() {
        cluster.world.advance(2_000);
        create("orders");
        send("orders", "a");
        InMemoryMetadataStore backup = cluster.store.copy();
        SimNode last = cluster.node(partition("orders").leader());
        List<SimNode> others = cluster.nodes.stream().filter(node -> node != last).toList();
        others.forEach(this::stop);
        cluster.world.advance(5_000);
        send("orders", "b", "c");
        stop(last);
        cluster.store.goBackTo(backup);

        others.forEach(SimNode::start);
        cluster.world.advance(10_000);
        assertThat(partition("orders").leader()).as("without broker %s: %s", last.id, partition("orders")).isEqualTo(-1);
        last.start();
        cluster.world.advance(10_000);

        send("orders", "d");
        assertRecords("orders", "a", "b", "c", "d");
    }

    private void stop(SimNode node) {
        node.beginShutdown();
        cluster.world.advance(1_000);
        node.kill();
    }
}
