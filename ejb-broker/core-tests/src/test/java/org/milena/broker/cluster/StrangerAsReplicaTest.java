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

/** Anybody can send a Fetch with a replica's id. It counts only on a connection that has proved to be that broker's. */
class StrangerAsReplicaTest {

    private static final int NO_MEMBER = -1;
    private static final short VERSION = 17;

    private final SimCluster cluster = new SimCluster(new Random(1), 3);
    private final SimTopics topics = new SimTopics(cluster);

    /** Says in the name of broker 2 that it has the first record. */
    private void claimTheRecord(int provedToBe, Partition leader) {
        FetchRequestData request = new FetchRequestData().setMaxBytes(1 << 20)
                .setReplicaState(new ReplicaState().setReplicaId(2).setReplicaEpoch(cluster.node(2).topics.incarnation()))
                .setTopics(List.of(new FetchTopic().setTopicId(leader.topicId()).setPartitions(List.of(new FetchPartition().setFetchOffset(1)
                        .setCurrentLeaderEpoch(leader.leaderEpoch()).setLogStartOffset(0).setPartitionMaxBytes(1 << 20)))));
        CompletableFuture<ApiMessage> answer = cluster.node(1).serve(provedToBe, ApiKeys.FETCH, VERSION, request);
        cluster.world.advance(100);
        assertThat(((FetchResponseData) answer.getNow(null)).responses().get(0).partitions().get(0).errorCode()).isEqualTo(Errors.NONE.code());
    }

    @Test
    void onlyTheFollowerItselfMovesTheHighWatermark() {
        topics.create("orders", 1, 2);
        Partition leader = topics.leader("orders");
        cluster.node(2).hang();
        leader.append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1])).buffer(), AppendOrigin.CLIENT, -1, error -> { });

        claimTheRecord(NO_MEMBER, leader);
        assertThat(leader.highWatermark()).as("by a stranger's word").isZero();
        claimTheRecord(3, leader);
        assertThat(leader.highWatermark()).as("by another broker's").isZero();
        claimTheRecord(2, leader);
        assertThat(leader.highWatermark()).isEqualTo(1);
    }
}
