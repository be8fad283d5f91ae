package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.testing.Logged;

/** An operator can follow a failover in the log. */
class FailoverLogTest {

    private final SimCluster cluster = new SimCluster(new Random(1), 3);
    private final SimTopics topics = new SimTopics(cluster);
    private final Logged changes = new Logged("org.milena.broker.controller.partition.StateChangeLog");
    private final Logged brokers = new Logged("org.milena.broker.controller.context.RegisteredBrokers");

    @AfterEach
    void close() {
        changes.close();
        brokers.close();
    }

    @Test
    void aCrashAndTheReturn() {
        topics.create("orders", 3, 1, 2);
        brokers.messages().clear();
        cluster.node(3).kill();
        cluster.world.advance(5_000);
        assertThat(brokers.messages()).as("once on each other broker").hasSize(2)
                .allMatch(line -> line.startsWith("Broker 3 is offline: its port refuses connections, or it has sent no heartbeat for milena."));
        cluster.node(3).start();
        cluster.world.advance(35_000);
        assertThat(brokers.messages()).hasSize(4).endsWith("Broker 3 is online: it has started", "Broker 3 is online: it has started");
        assertThat(changes.messages()).containsExactly(
                "Changing leader of orders-0 from 3 to 1 (epoch 1, ISR from [3,1,2] to [1,2]): broker 3 is offline",
                "Expanding ISR of orders-0 from [1,2] to [3,1,2]: broker 3 has caught up",
                "Changing leader of orders-0 from 1 to 3 (epoch 2, ISR [3,1,2]): broker 3 is the preferred leader and is in sync");
    }

    @Test
    void theLossOfTheController() {
        topics.create("orders", 1, 2, 3);
        assertThat(topics.controller().id).isEqualTo(1);
        cluster.node(1).beginShutdown();
        cluster.world.advance(1_000);
        assertThat(brokers.messages()).endsWith("Broker 1 is offline: it is shutting down");
        assertThat(changes.messages().get(0)).startsWith("Changing leader of orders-0 from 1 to ").endsWith("broker 1 is offline");
        assertThat(changes.messages()).anyMatch(line -> line.contains(" to " + topics.state("orders").leader() + " (epoch "))
                .noneMatch(line -> line.contains("are offline"));
    }

    @Test
    void aNewControllerElectsItsOwnReplicaInOneChange() {
        topics.create("orders", 1, 2, 3);
        assertThat(topics.controller().id).isEqualTo(1);
        long version = topics.state("orders").version();
        cluster.node(1).kill();
        cluster.world.advance(5_000);
        assertThat(topics.state("orders").version()).isEqualTo(version + 1);
        assertThat(changes.messages()).containsExactly(
                "Changing leader of orders-0 from 1 to " + topics.controller().id + " (epoch 1, ISR from [1,2,3] to [2,3]): broker 1 is offline");
    }

    @Test
    void aFollowerThatLags() {
        topics.create("orders", 2, 1, 3);
        cluster.cut(3, 2);
        topics.leader("orders").append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1])).buffer(), AppendOrigin.CLIENT, 1,
                error -> { });
        cluster.world.advance(5_000);
        assertThat(changes.messages()).containsExactly(
                "Shrinking ISR of orders-0 from [2,1,3] to [2,1]: broker 3 has lagged behind leader 2 for more than replica.lag.time.max.ms");
    }

    @Test
    void anOfflinePartitionIsWarnedOfOnce() {
        topics.create("orders", 3);
        cluster.node(3).kill();
        cluster.world.advance(5_000);
        cluster.node(2).kill();
        cluster.world.advance(5_000);
        assertThat(changes.messages()).hasSize(2).startsWith("Changing leader of orders-0 from 3 to none (epoch 0, ISR [3]): broker 3 is offline")
                .last().asString().startsWith("1 partition(s) are offline (orders-0)").contains("Start the missing brokers");
    }

    @Test
    void manyChangesAreSummarised() {
        CreatableTopic topic = new CreatableTopic().setName("orders").setNumPartitions(-1).setReplicationFactor((short) -1);
        for (int index = 0; index < 40; index++) {
            topic.assignments().add(new CreatableReplicaAssignment().setPartitionIndex(index)
                    .setBrokerIds(index < 25 ? List.of(3, 2) : List.of(2, 3)));
        }
        topics.create(List.of(topic));
        cluster.node(3).kill();
        cluster.world.advance(5_000);
        assertThat(changes.messages()).satisfiesExactly(
                line -> assertThat(line).startsWith("Electing leaders for 25 partitions (orders-0, ").endsWith("and 15 more): broker 3 is offline"),
                line -> assertThat(line).startsWith("Shrinking ISR of 15 partitions (orders-25, ").endsWith("and 5 more): broker 3 is offline"));
        cluster.node(3).start();
        cluster.world.advance(5_000);
        assertThat(topics.controller().image().topic("orders").partitions()).allMatch(partition -> partition.isr().size() == 2);
        assertThat(changes.messages()).hasSize(3).last().asString().startsWith("Expanding ISR of 40 partitions").endsWith("broker 3 has caught up");
    }
}
