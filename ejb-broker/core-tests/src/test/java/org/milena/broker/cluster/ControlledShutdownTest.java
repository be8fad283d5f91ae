package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The controlled shutdown in simulated time. Broker 1 is the controller, and leads a partition. */
class ControlledShutdownTest {

    private final SimCluster cluster = new SimCluster(new Random(1), 3);
    private final SimTopics topics = new SimTopics(cluster);
    private final SimNode stopping = cluster.node(1);

    @BeforeEach
    void createTopic() {
        topics.create("orders", 1, 2, 3);
        assertThat(cluster.store.view().controller()).isEqualTo(stopping.id);
    }

    private void assertHandedOver() {
        assertThat(cluster.store.view().controller()).isIn(2, 3);
        assertThat(stopping.image().topic("orders").partitions().get(0).leader()).as("as its clients see it").isIn(2, 3);
    }

    @Test
    void leadershipMovesWithoutWaitingForTheNextHeartbeat() {
        stopping.beginShutdown();
        cluster.world.advance(Membership.HEARTBEAT_INTERVAL_MS / 5);
        assertHandedOver();
    }

    @Test
    void theRegistrationIsRetriedWhenTheFirstConnectionsAreDead() {
        stopping.setStoreUnreachable(true);
        stopping.beginShutdown();
        cluster.world.advance(250);
        stopping.setStoreUnreachable(false);
        cluster.world.advance(200);
        assertThat(stopping.registration().state()).isEqualTo(Member.State.STOPPED);
        assertHandedOver();
    }

    @Test
    void itGivesUpDuringAnOutageOfTheDatabase() {
        stopping.setStoreUnreachable(true);
        stopping.beginShutdown();
        cluster.world.advance(1_000);
        stopping.setStoreUnreachable(false);
        cluster.world.advance(1_000);
        assertThat(stopping.registration().state()).isEqualTo(Member.State.ACTIVE);
    }

    @Test
    void itPollsForANewLeaderForTenSeconds() {
        topics.create("payments", 2, 1, 3);
        cluster.node(1).hang();
        cluster.node(3).hang();
        SimNode leader = cluster.node(2);
        leader.beginShutdown();
        cluster.world.advance(9_000);
        assertThat(leader.heartbeatsDuring(1_000)).as("one for each poll").isGreaterThan(40);
        assertThat(leader.heartbeatsDuring(1_000)).isEqualTo(1_000 / Membership.HEARTBEAT_INTERVAL_MS);
    }
}
