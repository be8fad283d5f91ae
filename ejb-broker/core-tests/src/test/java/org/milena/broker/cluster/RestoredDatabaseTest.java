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

/** The metadata database of a cluster goes back in time (rules 7 and 8): no epoch has two leaders, no id two producers, and no record is lost. */
class RestoredDatabaseTest {

    private final SimCluster cluster = new SimCluster(new Random(1), 3);

    private SimNode controller() {
        return cluster.nodes.stream().filter(node -> node.answers() && node.image().controllerId() == node.id).findAny().orElseThrow();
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
        CompletableFuture<CreateTopicsResponseData> answer = controller().topics.createTopics(request);
        cluster.world.advance(1_000);
        assertThat(answer.join().topics().find(name).errorCode()).isZero();
    }

    /** Acknowledged by all in-sync replicas. */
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
    void anElectionThatTheDatabaseForgetsIsNotHeldAgainInItsEpoch() {
        cluster.world.advance(2_000);
        create("orders");
        send("orders", "a");
        InMemoryMetadataStore before = cluster.store.copy();
        SimNode former = cluster.node(partition("orders").leader());
        former.kill();
        cluster.world.advance(10_000);
        PartitionImage elected = partition("orders");
        assertThat(elected.leader()).isNotEqualTo(former.id);
        send("orders", "b");

        cluster.store.goBackTo(before);
        cluster.world.advance(5_000);

        assertThat(partition("orders").leader()).isNotNegative().isNotEqualTo(former.id);
        assertThat(partition("orders").leaderEpoch()).isGreaterThan(elected.leaderEpoch());
        former.start();
        cluster.world.advance(10_000);
        send("orders", "c");
        assertRecords("orders", "a", "b", "c");
    }

    @Test
    void aTopicThatTheDatabaseForgetsIsThereAgainWithItsRecordsAndSettings() {
        cluster.world.advance(2_000);
        InMemoryMetadataStore before = cluster.store.copy();
        create("orders");
        send("orders", "a");
        TopicImage known = topic("orders");

        cluster.store.goBackTo(before);
        cluster.world.advance(5_000);

        assertThat(topic("orders").id()).isEqualTo(known.id());
        assertThat(topic("orders").configs()).isEqualTo(known.configs());
        assertThat(cluster.store.load().topics()).extracting(row -> row.name()).contains("orders");
        send("orders", "b");
        assertRecords("orders", "a", "b");
    }

    @Test
    void producerIdsThatTheDatabaseForgetsAreNotHandedOutAgain() {
        InMemoryMetadataStore before = cluster.store.copy();
        Set<Long> ids = new HashSet<>();
        for (SimNode node : cluster.nodes) {
            ProducerIds producerIds = new ProducerIds(node.store(), Runnable::run, () -> ProducerIds.latest(node.threads()));
            for (int i = 0; i < 1_500; i++) {
                producerIds.next((id, error) -> assertThat(ids.add(id)).as("producer id %s is new", id).isTrue());
            }
            cluster.store.goBackTo(before);
            cluster.world.advance(5);
        }
        assertThat(ids).hasSize(4_500);
    }

    @Test
    void aBrokerWhoseStartTheDatabaseForgetsIsRegisteredAgain() {
        cluster.world.advance(2_000);
        create("orders");
        SimNode restarted = cluster.nodes.get(2);
        restarted.kill();
        cluster.world.advance(5_000);
        InMemoryMetadataStore before = cluster.store.copy();
        restarted.start();
        cluster.world.advance(2_000);

        cluster.store.goBackTo(before);
        cluster.world.advance(10_000);

        assertThat(cluster.store.view().members()).anyMatch(member -> member.id() == restarted.id
                && member.incarnation() == restarted.topics.incarnation());
        send("orders", "a");
        assertRecords("orders", "a");
    }

    /** The number of its start would be found missing in the database: as after a backup was restored, nobody would lead until all are there. */
    @Test
    void aBrokerWhoseStartTheDatabaseForgetsMayStartAgain() {
        cluster.world.advance(2_000);
        create("orders");
        SimNode restarted = cluster.nodes.stream().filter(node -> node.id != partition("orders").leader()
                && node.id != node.image().controllerId()).findAny().orElseThrow();
        restarted.kill();
        cluster.world.advance(5_000);
        InMemoryMetadataStore before = cluster.store.copy();
        restarted.start();
        cluster.store.goBackTo(before);
        cluster.world.advance(5_000);
        PartitionImage led = partition("orders");

        restarted.kill();
        restarted.start();
        cluster.world.advance(5_000);

        assertThat(partition("orders").leader()).isEqualTo(led.leader());
        assertThat(partition("orders").leaderEpoch()).isEqualTo(led.leaderEpoch());
        send("orders", "a");
        assertRecords("orders", "a");
    }

    /** Those who are left don't know for sure who was in sync last. They know that the leader was, but it has lost its last records. */
    @Test
    void recordsStayWhereControllerLeaderAndDatabaseFailTogether() {
        cluster.world.advance(2_000);
        SimNode failed = controller();
        String topic = createLedBy(failed);
        send(topic, "a", "b", "c");
        InMemoryMetadataStore before = cluster.store.copy();
        create("later");

        failed.powerCut(new Random() {
            @Override
            public int nextInt(int bound) {
                return 0; // nothing stays that was not synced
            }
        });
        cluster.store.goBackTo(before);
        cluster.world.advance(10_000);
        send(topic, "d");
        failed.start();
        cluster.world.advance(10_000);

        assertThat(topic("later")).isNotNull();
        assertRecords(topic, "a", "b", "c", "d");
    }

    /** The database names a former controller again, which was cut off and does not know that it was not in sync any more. */
    @Test
    void theLastControllerPutsBackWhatAFormerOneHasNotSeen() {
        cluster.world.advance(2_000);
        SimNode former = controller();
        String topic = createLedBy(former);
        send(topic, "a");
        InMemoryMetadataStore before = cluster.store.copy();
        former.hang();
        cluster.world.advance(5_000);
        former.goOn();
        cluster.world.advance(40_000);
        assertThat(partition(topic).leader()).as("leads again what it has led").isEqualTo(former.id);
        assertThat(controller()).isNotSameAs(former);
        isolate(former);
        cluster.world.advance(10_000);
        send(topic, "b");

        former.cutFromStore(false);
        cluster.heal();
        cluster.store.goBackTo(before);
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
        node.cutFromStore(true);
        cluster.nodes.stream().filter(other -> other != node).forEach(other -> {
            cluster.cut(node.id, other.id);
            cluster.cut(other.id, node.id);
        });
    }

    /** The backup says that all were in sync; since then one broker alone has taken records. */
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
        node.leave();
        cluster.world.advance(1_000);
        node.kill();
    }
}
