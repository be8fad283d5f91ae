package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataStore.PartitionRow;
import org.milena.broker.metadata.MetadataStore.PartitionUpdate;
import org.milena.broker.metadata.Reassignment;
import org.milena.broker.metadata.Reconciliation;

/** Tests a partition whose stored ISR is outdated, which the controller knows because a log has a higher leader epoch than the metadata. */
class StalePartitionStateTest {

    private static final String TOPIC = "orders";
    private static final List<Integer> REPLICAS = List.of(1, 2, 3);

    private final SimCluster cluster = new SimCluster(new Random(1), 4);
    private final SimTopics topics = new SimTopics(cluster);
    private final SimAdmin admin = new SimAdmin(cluster);

    /** Broker 1 is in the stored ISR but lacks the second record. Broker 3 has that record, and broker 2 is offline. */
    private void startWithStaleState(List<Integer> isr, Reassignment reassignment) {
        topics.create(TOPIC, 1, 2, 3);
        topics.write(TOPIC, "a");
        Uuid id = topics.controller().image().topic(TOPIC).id();
        PartitionImage stale = topics.state(TOPIC);
        cluster.node(1).kill();
        cluster.world.advance(5_000);
        topics.write(TOPIC, "b");
        long version = topics.state(TOPIC).version();
        cluster.nodes.stream().filter(SimNode::running).forEach(SimNode::kill);
        assertThat(cluster.store.updatePartitions(List.of(new PartitionUpdate(id,
                new PartitionRow(0, -1, stale.leaderEpoch(), REPLICAS, isr, List.of(), version + 1, reassignment, Reconciliation.NONE),
                version)))).isTrue();
        List.of(3, 4, 1).forEach(this::start);
        assertThat(topics.state(TOPIC).leader()).isNegative();
        assertThat(topics.state(TOPIC).isr()).contains(1);
    }

    private void start(int broker) {
        cluster.node(broker).start();
        cluster.world.advance(5_000);
    }

    private void assertNothingIsLost() {
        start(2);
        assertThat(topics.read(TOPIC)).containsExactly("a", "b");
    }

    @Test
    void thePreferredReplicaIsNotElected() {
        startWithStaleState(REPLICAS, Reassignment.NONE);
        cluster.world.advance(45_000);
        assertNothingIsLost();
    }

    @Test
    void aReassignmentDoesNotMakeTheStoredIsrValid() {
        startWithStaleState(REPLICAS, Reassignment.NONE);
        assertThat(admin.reassign(TOPIC, 1, 2, 3, 4)).isEqualTo(Errors.NONE);
        assertNothingIsLost();
    }

    @Test
    void aReplicaThatWasBeingAddedIsNotRemoved() {
        startWithStaleState(List.of(1), new Reassignment(List.of(2, 3), List.of()));
        assertThat(admin.reassign(TOPIC, 1)).isEqualTo(Errors.INVALID_REPLICA_ASSIGNMENT);
        assertThat(admin.cancelReassignment(TOPIC)).isEqualTo(Errors.INVALID_REPLICA_ASSIGNMENT);
        assertNothingIsLost();
    }

    @Test
    void anUncleanElectionChoosesTheLongestLiveLogAndANewEpoch() {
        startWithStaleState(REPLICAS, Reassignment.NONE);
        int staleEpoch = topics.state(TOPIC).leaderEpoch();
        assertThat(admin.electUncleanly(TOPIC)).isEqualTo(Errors.NONE);
        assertNothingIsLost();
        assertThat(topics.state(TOPIC).leaderEpoch()).isGreaterThan(staleEpoch + 1);
    }
}
