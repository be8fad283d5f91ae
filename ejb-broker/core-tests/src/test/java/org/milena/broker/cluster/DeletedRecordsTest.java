package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.broker.log.AppendOrigin;

/** Tests DeleteRecords on a replicated partition: a successful response means that all in-sync replicas have deleted the records. */
class DeletedRecordsTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final int RECORDS = 10;

    private final SimCluster cluster = new SimCluster(new Random(1), 3);
    private SimNode leader;

    @BeforeEach
    void create() {
        cluster.world.advance(2_000);
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(10_000);
        request.topics().add(new CreatableTopic().setName("orders").setNumPartitions(1).setReplicationFactor((short) 3));
        cluster.nodes.stream().filter(node -> node.image().controllerId() == node.id).findAny().orElseThrow().topics.createTopics(request);
        cluster.world.advance(1_000);
        leader = cluster.node(cluster.nodes.get(0).image().topic("orders").partitions().get(0).leader());
        for (int i = 0; i < RECORDS; i++) {
            leader.replicas.partition("orders", 0).append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1])).buffer(),
                    AppendOrigin.CLIENT, -1, error -> { });
        }
        cluster.world.advance(500);
    }

    private CompletableFuture<ApiMessage> delete(long offset, int timeoutMs) {
        return leader.sendRequest(new DeleteRecordsRequestData().setTimeoutMs(timeoutMs).setTopics(List.of(new DeleteRecordsTopic().setName("orders")
                .setPartitions(List.of(new DeleteRecordsPartition().setPartitionIndex(0).setOffset(offset))))));
    }

    private static DeleteRecordsPartitionResult result(CompletableFuture<ApiMessage> response) {
        assertThat(response).isDone();
        return ((DeleteRecordsResponseData) response.join()).topics().find("orders").partitions().find(0);
    }

    @Test
    void theResponseWaitsUntilAllInSyncReplicasHaveDeleted() {
        CompletableFuture<ApiMessage> response = delete(7, 30_000);
        CompletableFuture<List<Long>> startOffsetsAtResponse = response.thenApply(done ->
                cluster.nodes.stream().map(node -> node.log(ORDERS).logStartOffset()).toList());
        cluster.world.advance(1);
        assertThat(response).as("the followers don't know yet").isNotDone();
        cluster.world.advance(1_000);
        assertThat(result(response).lowWatermark()).isEqualTo(7);
        assertThat(startOffsetsAtResponse).isCompletedWithValue(List.of(7L, 7L, 7L));
        CompletableFuture<ApiMessage> again = delete(3, 30_000);
        cluster.world.advance(10);
        assertThat(result(again).lowWatermark()).as("the offset is below the log start offset").isEqualTo(7);
    }

    @Test
    void anUnreachableFollowerMakesTheRequestTimeOut() {
        int unreachable = leader.id % 3 + 1;
        cluster.cut(unreachable, leader.id);
        CompletableFuture<ApiMessage> response = delete(-1, 1_000);
        cluster.world.advance(900);
        assertThat(response).isNotDone();
        cluster.world.advance(1_200);
        assertThat(Errors.forCode(result(response).errorCode())).isEqualTo(Errors.REQUEST_TIMED_OUT);
        cluster.heal();
        CompletableFuture<ApiMessage> again = delete(-1, 30_000);
        cluster.world.advance(3_000);
        assertThat(result(again).lowWatermark()).isEqualTo(RECORDS);
    }
}
