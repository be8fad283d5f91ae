package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Random;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.junit.jupiter.api.Test;

/** Tests that the transport of the simulated clients does not hide a failed check. */
class SimClientTest {

    @Test
    void aFailedCheckOfAServedResponseFailsTheSimulation() {
        SimCluster cluster = new SimCluster(new Random(1), 1);
        cluster.world.advance(2_000);
        new SimClient(cluster, null).send(cluster.node(1), 12, MetadataRequestData::new, MetadataResponseData.class, response -> {
            throw new AssertionError("wrong response");
        }, response -> { }, () -> { });
        assertThatThrownBy(() -> cluster.world.advance(5_000)).hasRootCauseMessage("wrong response");
    }
}
