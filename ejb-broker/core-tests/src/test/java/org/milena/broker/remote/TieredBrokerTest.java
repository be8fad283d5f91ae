package org.milena.broker.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.Tiering;
import org.milena.testing.Wait;

/** Tests tiered storage on a standalone broker with a directory as its bucket, with Kafka's own clients. */
class TieredBrokerTest {

    @TempDir
    Path dir;

    private InMemoryMetadataStore database = new InMemoryMetadataStore();
    private EmbeddedBroker broker;
    private TieredTopic topic;

    private Path bucket() {
        return dir.resolve("bucket");
    }

    private void start(String data, Map<String, String> configs) {
        broker = EmbeddedBroker.start(dir.resolve(data), database, configs);
        topic = new TieredTopic(broker.properties(), "orders");
    }

    private void start(String data) {
        start(data, Tiering.brokerConfigs(bucket()));
    }

    @AfterEach
    void stop() {
        topic.close();
        broker.close();
    }

    /** Starts a broker whose topic has 550 records, of which about 500 are only in the bucket. Returns the local start offset. */
    private long startWithHistory() throws Exception {
        start("data");
        topic.create(List.of(broker.broker().config().get().nodeId())).produce(0, 550);
        return Tiering.awaitOffloaded(broker, topic.partition);
    }

    @Test
    void consumersReadOneLogBeforeAndAfterARestart() throws Exception {
        assertThat(startWithHistory()).isGreaterThan(400);
        topic.assertRecords(0, 550);
        stop();
        start("data");

        assertThat(topic.offset(OffsetSpec.earliest())).isZero();
        topic.assertRecords(123, 550);
    }

    /** The cache holds five chunks, so it reuses its memory while responses are under way. */
    @Test
    void consumersAtDifferentOffsetsShareASmallCache() throws Exception {
        Map<String, String> configs = new HashMap<>(Tiering.brokerConfigs(bucket()));
        configs.put("milena.segment.cache.bytes", String.valueOf(20 << 20));
        start("data", configs);
        topic.create(List.of(broker.broker().config().get().nodeId()), "segment.bytes", String.valueOf(8 << 20)).produce(0, 6_000);
        Tiering.awaitOffloaded(broker, topic.partition);

        LongStream.of(0, 1_500, 3_000, 0).mapToObj(from -> CompletableFuture.runAsync(() -> topic.assertRecords(from, 6_000),
                task -> new Thread(task).start())).toList().forEach(CompletableFuture::join);
    }

    @Test
    void retentionCountsLocalAndRemoteBytesOnceAndDeletesTheObjects() throws Exception {
        startWithHistory();
        topic.configure("retention.bytes", "3000000");

        long start = Wait.forValue("the log start offset", () -> topic.offset(OffsetSpec.earliest()), offset -> offset > 0);
        assertThat(550 - start).isBetween(299L, 404L);
        Wait.until("two objects are deleted", () -> Tiering.segmentObjects(bucket()).size() == 3);
        topic.assertRecords(start, 550);
    }

    @Test
    void deletingTheTopicEmptiesTheBucket() throws Exception {
        startWithHistory();
        topic.admin.deleteTopics(List.of("orders")).all().get();

        Wait.forValue("only owner objects are left", () -> Tiering.objects(bucket()),
                objects -> objects.stream().allMatch(object -> object.getParent().endsWith("owner")));
    }
}
