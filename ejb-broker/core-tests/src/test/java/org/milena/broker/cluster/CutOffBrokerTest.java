package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.metadata.MetadataImage.PartitionImage;

/** Tests network partitions between brokers that can all still reach the metadata store. Broker 1 is the controller. */
class CutOffBrokerTest {

    private static final long DETECTION_MS = Reachability.SESSIONS * Membership.MIN_SESSION_TIMEOUT_MS + 3_000;

    private final SimCluster cluster = new SimCluster(new Random(1), 3, Map.of("min.insync.replicas", "2", "replica.lag.time.max.ms", "30000"));
    private final SimTopics topics = new SimTopics(cluster);

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void theMajorityReplacesAnIsolatedLeader(int isolated) {
        topics.create("orders", isolated, 3 - isolated, 3);
        cluster.isolate(isolated);
        cluster.world.advance(DETECTION_MS);
        topics.write("orders", "meanwhile");
        PartitionImage state = topics.state("orders");
        assertThat(state.isr()).containsExactly(3 - isolated, 3);
        assertThat(topics.controller().id).isNotEqualTo(isolated);

        cluster.world.advance(120_000);
        assertThat(topics.state("orders")).as("leadership does not flip").isEqualTo(state);

        cluster.heal();
        cluster.world.advance(5_000);
        assertThat(cluster.isInSync()).isTrue();
    }

    /** Being isolated is no reason to return REBOOTSTRAP_REQUIRED (KIP-1242). */
    @Test
    void onlyClientsThatExpectAnotherBrokerMustRebootstrap() {
        topics.create("orders", 1, 2, 3);
        assertThat(apiVersions(1, 1)).isEqualTo(Errors.NONE);
        assertThat(apiVersions(1, 2)).isEqualTo(Errors.REBOOTSTRAP_REQUIRED);
        cluster.isolate(1);
        cluster.world.advance(DETECTION_MS);
        assertThat(cluster.node(1).image().brokers()).noneMatch(broker -> broker.id() == 1);
        assertThat(apiVersions(1, 1)).isEqualTo(Errors.NONE);
    }

    private Errors apiVersions(int broker, int expectedBroker) {
        CompletableFuture<ApiMessage> response = cluster.node(broker).sendRequest(new ApiVersionsRequestData().setClientSoftwareName("test")
                .setClientSoftwareVersion("1").setClusterId(cluster.node(broker).image().clusterId()).setNodeId(expectedBroker));
        cluster.world.advance(100);
        return Errors.forCode(((ApiVersionsResponseData) response.getNow(null)).errorCode());
    }

    @Test
    void aLeaderThatStillReachesOneOtherBrokerKeepsItsLeadership() {
        topics.create("orders", 2, 3);
        cluster.cut(2, 1);
        cluster.world.advance(2 * DETECTION_MS);
        assertThat(topics.state("orders").leaderEpoch()).isZero();
    }

    @Test
    void theClusterRecoversAfterEveryBrokerWasIsolated() {
        topics.create("orders", 1, 2, 3);
        topics.write("orders", "kept");
        cluster.nodes.forEach(node -> cluster.isolate(node.id));
        cluster.world.advance(3 * DETECTION_MS);
        cluster.heal();
        cluster.world.advance(5_000);
        assertThat(cluster.isInSync()).isTrue();
        assertThat(topics.read("orders")).containsExactly("kept");
    }
}
