package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource.Type;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.milena.broker.config.Proves;
import org.milena.broker.testing.Logged;
import org.milena.protocol.PrivateApiKey;

/** Elections of replicas outside the ISR: on request, and by {@code unclean.leader.election.enable}. */
class UncleanElectionTest {

    private static final String ENABLE = "unclean.leader.election.enable";

    private SimCluster cluster;
    private SimTopics topics;
    private SimAdmin admin;

    private void start(Map<String, String> configs) {
        cluster = new SimCluster(new Random(1), 3, configs);
        topics = new SimTopics(cluster);
        admin = new SimAdmin(cluster);
    }

    /** Broker 3 misses the second record of each topic, and is the only live replica afterwards. */
    private void loseTheOnlyInSyncReplica(String... names) {
        for (String name : names) {
            topics.write(name, "grüße");
        }
        cluster.node(3).kill();
        cluster.world.advance(5_000);
        for (String name : names) {
            topics.write(name, "잃어버린");
        }
        cluster.node(2).kill();
        cluster.node(3).start();
        cluster.world.advance(5_000);
    }

    private void assertReplicaHas(int broker, String topic, String... values) {
        assertThat(topics.state(topic).isr()).contains(broker);
        var log = cluster.node(broker).log(new TopicPartition(topic, 0));
        assertThat(LogEntry.values(log, log.logEndOffset()).values()).containsExactly(values);
    }

    @Test
    @Proves(ENABLE)
    void theTopicConfigAllowsItAlsoWhenThePartitionIsOfflineAlready() {
        start(Map.of());
        topics.create("early", 2, 3);
        topics.create("late", 2, 3);
        admin.set(Type.TOPIC, "early", ENABLE, "true");
        try (Logged log = new Logged("org.milena.broker.controller.partition.StateChangeLog")) {
            loseTheOnlyInSyncReplica("early", "late");
            assertThat(log.messages()).filteredOn(line -> line.contains("unclean election")).singleElement().asString()
                    .startsWith("Changing leader of early-0 from none to 3").contains(ENABLE + " is true", "committed records may be lost");
        }
        assertThat(topics.read("early")).containsExactly("grüße");
        assertThat(topics.state("late").leader()).isNegative();
        assertThat(cluster.nodes.stream().mapToLong(node -> node.broker().uncleanElections()).sum()).as("for the metrics").isEqualTo(1);

        admin.set(Type.BROKER, "", ENABLE, "true");
        assertThat(topics.state("late").leader()).isEqualTo(3);
        topics.write("late", "später");
        cluster.node(2).start();
        cluster.world.advance(5_000);
        assertReplicaHas(2, "late", "grüße", "später");
    }

    @Test
    void theBrokerDefaultSparesTheTransactionLogAndTopicsThatOptOut() {
        start(Map.of(ENABLE, "true"));
        topics.create("default", 2, 3);
        topics.create("strict", 2, 3);
        topics.create("__transaction_state", 2, 3);
        admin.set(Type.TOPIC, "strict", ENABLE, "false");
        cluster.node(3).kill();
        cluster.world.advance(5_000);
        loseBroker2AndStart3();
        assertThat(topics.state("default").leader()).isEqualTo(3);
        assertThat(topics.state("strict").leader()).isNegative();
        assertThat(topics.state("__transaction_state").leader()).isNegative();
    }

    private void loseBroker2AndStart3() {
        cluster.node(2).kill();
        cluster.node(3).start();
        cluster.world.advance(5_000);
    }

    @Test
    void aLiveInSyncReplicaIsAwaitedUntilItHasReported() {
        start(Map.of());
        topics.create("orders", 3, 2);
        loseTheOnlyInSyncReplica("orders");
        cluster.privateRequestFilter = request -> request.from() != 2 || request.api() != PrivateApiKey.REPORT_REPLICAS;
        cluster.node(2).start();
        cluster.world.advance(2_000);
        admin.set(Type.TOPIC, "orders", ENABLE, "true");
        assertThat(topics.state("orders").leader()).isNegative();
        cluster.privateRequestFilter = request -> true;
        cluster.world.advance(5_000);
        assertThat(topics.read("orders")).containsExactly("grüße", "잃어버린");
    }

    @Test
    void theOnlyReplicaStartsEmptyAfterLosingItsDisk() {
        start(Map.of());
        topics.create("orders", 2);
        topics.write("orders", "잃어버린");
        cluster.node(2).loseDisk();
        cluster.world.advance(5_000);
        assertThat(admin.electUncleanly("orders")).isEqualTo(Errors.ELIGIBLE_LEADERS_NOT_AVAILABLE);
        cluster.node(2).start();
        cluster.world.advance(5_000);
        assertThat(topics.state("orders").leader()).isNegative();

        assertThat(admin.electUncleanly("orders")).isEqualTo(Errors.NONE);
        topics.write("orders", "später");
        cluster.node(3).kill(); // the controller reviews all partitions
        cluster.world.advance(5_000);
        assertThat(topics.read("orders")).containsExactly("später");
    }

    @Test
    void aReplicaWithALogIsPreferredToAnEmptyOne() {
        start(Map.of());
        topics.create("orders", 2, 3);
        loseTheOnlyInSyncReplica("orders");
        cluster.node(2).start();
        cluster.node(2).loseDisk();
        cluster.node(2).start();
        cluster.world.advance(5_000);
        assertThat(admin.electUncleanly("orders")).isEqualTo(Errors.NONE);
        cluster.world.advance(2_000);
        assertReplicaHas(2, "orders", "grüße");
    }

    @Test
    void aReplicaThatReturnsFollowsTheEmptyLeader() {
        start(Map.of());
        topics.create("orders", 2, 3);
        topics.write("orders", "잃어버린");
        cluster.node(3).kill();
        cluster.node(2).loseDisk();
        cluster.node(2).start();
        cluster.world.advance(5_000);
        assertThat(admin.electUncleanly("orders")).isEqualTo(Errors.NONE);
        topics.write("orders", "später");
        cluster.node(3).start();
        cluster.world.advance(5_000);
        assertReplicaHas(3, "orders", "später");
    }

    @Test
    void aReplicaWhoseLogStartsBeyondTheEndOfTheNewLeaderCopiesItsRecords() {
        start(Map.of());
        topics.create("orders", 2, 3);
        topics.write("orders", "a");
        cluster.node(3).kill();
        cluster.world.advance(5_000);
        topics.write("orders", "lost");
        topics.write("orders", "lost too");
        topics.leader("orders").log().advanceLogStart(3);
        topics.leader("orders").log().directory().keepLogStarts();
        cluster.node(2).kill();
        cluster.node(3).start();
        cluster.world.advance(5_000);
        assertThat(admin.electUncleanly("orders")).isEqualTo(Errors.NONE);
        cluster.node(2).start();
        assertThat(cluster.node(2).log(new TopicPartition("orders", 0)).logStartOffset()).isEqualTo(3);
        cluster.world.advance(5_000);
        List.of("b", "c", "d").forEach(value -> topics.write("orders", value));
        cluster.world.advance(5_000);
        assertReplicaHas(2, "orders", "b", "c", "d");
    }
}
