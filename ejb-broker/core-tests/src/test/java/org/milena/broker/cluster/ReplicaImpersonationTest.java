package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ReplicaState;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.replication.Partition;

/** Any client can put a replica id into a Fetch. The leader must count it only if the connection is authenticated as that broker. */
class ReplicaImpersonationTest {

    private static final int NOT_A_BROKER = -1;
    private static final short VERSION = 17;

    private final SimCluster cluster = new SimCluster(new Random(1), 3);
    private final SimTopics topics = new SimTopics(cluster);

    /** Sends a Fetch with the replica id of broker 2, whose fetch offset claims that the replica has the first record. */
    private void fetchAsBrokerTwo(int authenticatedAs, Partition leader) {
        FetchRequestData request = new FetchRequestData().setMaxBytes(1 << 20)
                .setReplicaState(new ReplicaState().setReplicaId(2).setReplicaEpoch(cluster.node(2).topics.incarnation()))
                .setTopics(List.of(new FetchTopic().setTopicId(leader.topicId()).setPartitions(List.of(new FetchPartition().setFetchOffset(1)
                        .setCurrentLeaderEpoch(leader.leaderEpoch()).setLogStartOffset(0).setPartitionMaxBytes(1 << 20)))));
        CompletableFuture<ApiMessage> response = cluster.node(1).serve(authenticatedAs, ApiKeys.FETCH, VERSION, request);
        cluster.world.advance(100);
        assertThat(((FetchResponseData) response.getNow(null)).responses().get(0).partitions().get(0).errorCode()).isEqualTo(Errors.NONE.code());
    }

    @Test
    void onlyTheAuthenticatedFollowerAdvancesTheHighWatermark() {
        topics.create("orders", 1, 2);
        Partition leader = topics.leader("orders");
        cluster.node(2).hang();
        leader.append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1])).buffer(), AppendOrigin.CLIENT, -1, error -> { });

        fetchAsBrokerTwo(NOT_A_BROKER, leader);
        assertThat(leader.highWatermark()).as("after a fetch from a client").isZero();
        fetchAsBrokerTwo(3, leader);
        assertThat(leader.highWatermark()).as("after a fetch from another broker").isZero();
        fetchAsBrokerTwo(2, leader);
        assertThat(leader.highWatermark()).isEqualTo(1);
    }
}
