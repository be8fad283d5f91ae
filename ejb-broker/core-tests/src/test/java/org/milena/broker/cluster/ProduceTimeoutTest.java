package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A produce request with acks=all waits for a follower as long as its {@code timeout_ms} says. */
class ProduceTimeoutTest {

    private final SimCluster cluster = new SimCluster(new Random(1), 2, Map.of("replica.lag.time.max.ms", "120000"));
    private final SimTopics topics = new SimTopics(cluster);

    @BeforeEach
    void createTopic() {
        topics.create("orders", 1, 2);
    }

    private CompletableFuture<Errors> produce(int timeoutMs) {
        ProduceRequestData request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(timeoutMs);
        request.topicData().add(new TopicProduceData().setTopicId(cluster.node(1).image().topic("orders").id()).setPartitionData(List.of(
                new PartitionProduceData().setRecords(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(Utils.utf8("grüße")))))));
        return cluster.node(1).sendRequest(request).thenApply(response ->
                Errors.forCode(((ProduceResponseData) response).responses().iterator().next().partitionResponses().get(0).errorCode()));
    }

    @ParameterizedTest
    @CsvSource({"150, 20", "12000, 1100", "40000, 1100"})
    void itTimesOutWithoutAffectingOtherRequests(int timeoutMs, int toleranceMs) {
        cluster.cut(2, 1);
        CompletableFuture<Errors> patient = produce(100_000);
        CompletableFuture<Errors> result = produce(timeoutMs);
        cluster.world.advance(timeoutMs - 10);
        assertThat(result).isNotDone();
        cluster.world.advance(toleranceMs);
        assertThat(result).isCompletedWithValue(Errors.REQUEST_TIMED_OUT);
        cluster.heal();
        cluster.world.advance(5_000);
        assertThat(patient).isCompletedWithValue(Errors.NONE);
    }

    @Test
    void aShortTimeoutIsEnoughForAHealthyFollower() {
        CompletableFuture<Errors> result = produce(150);
        cluster.world.advance(1_000);
        assertThat(result).isCompletedWithValue(Errors.NONE);
    }
}
