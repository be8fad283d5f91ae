package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.broker.replication.Partition;
import org.milena.broker.testing.Logged;
import org.milena.protocol.message.MetadataChangedRequestData;

/** The heartbeat loop of a running broker, in simulated time. */
class HeartbeatLoopTest {

    private static final String LOGGER = "org.milena.broker.HeartbeatLoop";

    private final SimCluster cluster = new SimCluster(new Random(1), 3);
    private final SimNode node = cluster.node(2);

    @BeforeEach
    void settle() {
        cluster.world.advance(2_000);
    }

    @Test
    void wakeUpsShareOneHeartbeatAndDoNotShortenTheInterval() {
        assertThat(node.heartbeatsDuring(10 * Membership.HEARTBEAT_INTERVAL_MS)).isEqualTo(10);
        for (int i = 0; i < 3; i++) {
            node.serve(1, 0, new MetadataChangedRequestData().setBroker(1));
        }
        assertThat(node.heartbeatsDuring(0)).isEqualTo(1);
        assertThat(node.heartbeatsDuring(10 * Membership.HEARTBEAT_INTERVAL_MS)).isEqualTo(10);
    }

    @Test
    void anOutageOfTheDatabaseIsLoggedOnceAndSoIsItsEnd() {
        try (Logged log = new Logged(LOGGER)) {
            node.setStoreUnreachable(true);
            cluster.world.advance(5_000);
            assertThat(node.broker().report().heartbeatFailure()).contains("the database can't be reached");
            node.setStoreUnreachable(false);
            cluster.world.advance(5_000);
            assertThat(node.broker().report().heartbeatFailure()).isEmpty();
            assertThat(log.messages()).satisfiesExactly(first -> assertThat(first).startsWith("The metadata database is unreachable"),
                    second -> assertThat(second).isEqualTo("The metadata database is reachable again"));
        }
    }

    /** While the lease has expired, each heartbeat asks for a read. If those piled up, each would come too late to renew the lease. */
    @Test
    void readsThatAreSlowerThanTheHeartbeatsDoNotPileUpAfterAStall() {
        node.readDelaysMs().add(10_000);
        node.readDelaysMs().addAll(Collections.nCopies(100, 1_000));
        new SimTopics(cluster).create("orders", 1, 3);
        cluster.world.advance(60_000);
        assertThat(node.image().topic("orders")).isNotNull();
        assertThat(node.readDelaysMs()).hasSizeBetween(90, 99);
    }

    @Test
    void aSupersededBrokerStopsItsHeartbeatsAndLosesItsLease() {
        SimTopics topics = new SimTopics(cluster);
        topics.create("orders", 2, 1, 3);
        Partition led = topics.leader("orders");
        try (Logged log = new Logged(LOGGER)) {
            node.supersede();
            cluster.world.advance(10_000);
            assertThat(log.messages()).singleElement().asString().startsWith("This broker is fenced and no longer leads any partition: another "
                    + "process has registered as broker 2");
        }
        assertThat(led.isLeading()).isFalse();
        assertThat(cluster.node(1).image().topic("orders").partitions().get(0).leader()).isIn(1, 3);
    }
}
