package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.milena.broker.cluster.SimCluster.PrivateRequest;
import org.milena.broker.controller.channel.ControllerMessages;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.AlterIsrRequestData;
import org.milena.protocol.message.ControllerResponseData;

/** Tests requests that reach the controller after their sender has timed out and sent newer ones. Broker 1 is the controller. */
class LateRequestsTest {

    private final SimCluster cluster = new SimCluster(new Random(1), 3);
    private final SimTopics topics = new SimTopics(cluster);
    private final List<PrivateRequest> withheld = new ArrayList<>();

    private void withhold(int from, PrivateApiKey api) {
        cluster.privateRequestFilter = request -> request.from() != from || request.api() != api || !withheld.add(request);
    }

    private void deliver(PrivateRequest request) {
        cluster.node(request.to()).serve(request.from(), request.version(), request.content());
        cluster.world.advance(10);
    }

    @Test
    void aReplicaReportFromBeforeAPartitionsCreationDoesNotRemoveItsLeader() {
        cluster.world.advance(2_000);
        withhold(2, PrivateApiKey.REPORT_REPLICAS);
        cluster.node(2).topics.spaceChanged();
        topics.create("orders", 2);
        deliver(withheld.get(0));
        assertThat(topics.state("orders").leader()).isEqualTo(2);
    }

    @Test
    void aStaleReportOfLowDiskSpaceDoesNotChangeTheLeader() {
        topics.create("orders", 2, 3);
        withhold(2, PrivateApiKey.REPORT_REPLICAS);
        cluster.node(2).setSpace(SimNode.Space.LOW);
        cluster.world.advance(2_000);
        cluster.node(2).setSpace(SimNode.Space.SUFFICIENT);
        cluster.world.advance(2_000);
        cluster.privateRequestFilter = request -> true;
        cluster.world.advance(1_000);
        deliver(withheld.get(0));
        assertThat(topics.state("orders").leader()).isEqualTo(2);
    }

    @Test
    void aPowerCutThatIsReportedTwiceCountsOnce() {
        topics.create("orders", 3, 2);
        cluster.node(2).powerCut(cluster.random);
        withhold(2, PrivateApiKey.REPORT_REPLICAS);
        cluster.node(2).start();
        cluster.world.advance(2_000);
        deliver(withheld.get(0));
        cluster.world.advance(2_000);
        PartitionImage caughtUp = topics.state("orders");
        assertThat(caughtUp.isr()).contains(2);
        deliver(withheld.get(1));
        assertThat(topics.state("orders")).isEqualTo(caughtUp);
    }

    /** A restored broker changes its partitions in the metadata store, and a leader may read that before the controller does. */
    @Test
    void anIsrChangeAheadOfTheControllersMetadataGetsARetriableError() {
        topics.create("orders", 2, 3);
        withhold(2, PrivateApiKey.ALTER_ISR);
        cluster.node(3).setStoreUnreachable(true);
        cluster.world.advance(5_000);
        AlterIsrRequestData request = (AlterIsrRequestData) withheld.get(withheld.size() - 1).content();
        request.changes().get(0).setVersion(topics.state("orders").version() + 1);
        CompletableFuture<ApiMessage> response = cluster.node(1).serve(2, 0, request);
        cluster.world.advance(10);
        assertThat(ControllerMessages.readErrors((ControllerResponseData) response.getNow(null))).containsExactly(Errors.NOT_CONTROLLER);
    }

    /** After the rejection the leader commits records without the follower, so the follower must not become electable. */
    @Test
    void aDelayedIsrExpansionIsIgnoredAfterItsRetryWasRejected() {
        topics.create("orders", 2, 3);
        withhold(2, PrivateApiKey.ALTER_ISR);
        cluster.node(3).setStoreUnreachable(true);
        cluster.world.advance(5_000);
        cluster.cut(3, 2);
        cluster.privateRequestFilter = request -> true;
        cluster.world.advance(3_000);
        topics.write("orders", "only at the leader");
        cluster.node(3).setStoreUnreachable(false);
        cluster.world.advance(1_000);
        deliver(withheld.get(0));
        assertThat(topics.state("orders").isr()).containsExactly(2);
    }
}
