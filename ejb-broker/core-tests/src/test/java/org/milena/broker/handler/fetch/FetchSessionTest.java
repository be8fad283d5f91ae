package org.milena.broker.handler.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.network.WireClient;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.time.BrokerClock;

/** Incremental fetch sessions (KIP-227): every answer as Apache Kafka gives it, and who has to go when the cache is full. */
class FetchSessionTest {

    @TempDir
    Path dir;

    /** The resources were written by {@link FetchSessionScript#main} against Apache Kafka 4.3.1. */
    @ParameterizedTest
    @ValueSource(ints = {12, 17})
    void aSessionLivesAsInApacheKafka(int version) throws Exception {
        String expected;
        try (var resource = getClass().getResourceAsStream("/fetch-session-v" + version + ".txt")) {
            expected = new String(resource.readAllBytes(), StandardCharsets.UTF_8);
        }
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), Map.of("milena.log.dir.min.free", "0"));
             FetchSessionScript script = new FetchSessionScript(broker.port(), version)) {
            assertThat(String.join("\n", script.run())).isEqualToIgnoringNewLines(expected);
        }
    }

    /** As KafkaJS fetches, whose partitions always come in the same order. */
    @Test
    void withSeveralLogDirectoriesABusyPartitionLeavesTheOthersTheirTurn() throws Exception {
        Map<String, String> directories = Map.of("log.dirs", dir.resolve("a") + "," + dir.resolve("b"), "milena.log.dir.min.free", "0");
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), directories);
             Admin admin = Admin.create(broker.properties());
             var producer = new KafkaProducer<>(broker.properties(), new StringSerializer(), new StringSerializer());
             WireClient client = new WireClient(broker.port())) {
            admin.createTopics(List.of(new NewTopic("t", 3, (short) 1))).all().get();
            for (int i = 0; i < 3; i++) {
                producer.send(new ProducerRecord<>("t", i, null, "v")).get();
            }
            FetchRequestData request = request(3).setMaxBytes(10 << 20).setMinBytes(1).setSessionEpoch(-1);
            request.topics().get(0).partitions().forEach(partition -> partition.setPartitionMaxBytes(1 << 20));
            FetchResponseData answer = (FetchResponseData) client.call(ApiKeys.FETCH, 11, request);
            assertThat(answer.responses()).singleElement().satisfies(topic -> assertThat(topic.partitions())
                    .extracting(FetchResponseData.PartitionData::partitionIndex, partition -> partition.records().sizeInBytes() > 0)
                    .containsExactly(tuple(0, true), tuple(1, true), tuple(2, true)));
        }
    }

    /** With several log directories, room is kept for a partition before it is read. */
    @Test
    void aDamagedPartitionLeavesTheOthersTheirTurn() throws Exception {
        Map<String, String> directories = Map.of("log.dirs", dir.resolve("a") + "," + dir.resolve("b"), "milena.log.dir.min.free", "0");
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), directories);
             Admin admin = Admin.create(broker.properties());
             var producer = new KafkaProducer<>(broker.properties(), new StringSerializer(), new StringSerializer());
             WireClient client = new WireClient(broker.port())) {
            admin.createTopics(List.of(new NewTopic("t", 2, (short) 1))).all().get();
            for (int i = 0; i < 300; i++) { // batches of their own; the positions of the last ones are in memory
                producer.send(new ProducerRecord<>("t", i % 2, null, "v")).get();
            }
            Path damaged = broker.broker().replicas().partition("t", 0).log().directory().path().resolve("t-0/00000000000000000000.log");
            try (FileChannel file = FileChannel.open(damaged, StandardOpenOption.WRITE)) {
                file.write(ByteBuffer.allocate(4), 8); // the size of the first batch
            }
            FetchRequestData first = request(2).setMaxBytes(1 << 20).setSessionEpoch(0);
            first.topics().get(0).partitions().forEach(partition -> partition.setFetchOffset(1).setPartitionMaxBytes(1 << 20));
            FetchResponseData answer = (FetchResponseData) client.call(ApiKeys.FETCH, 12, first);
            assertThat(answer.responses().get(0).partitions()).extracting(FetchResponseData.PartitionData::errorCode)
                    .containsExactly(Errors.CORRUPT_MESSAGE.code(), Errors.NONE.code());
            answer = (FetchResponseData) client.call(ApiKeys.FETCH, 12, new FetchRequestData().setMaxBytes(1 << 20)
                    .setSessionId(answer.sessionId()).setSessionEpoch(1));
            assertThat(answer.responses().get(0).partitions()).filteredOn(partition -> partition.records().sizeInBytes() > 0)
                    .extracting(FetchResponseData.PartitionData::partitionIndex).containsExactly(1);
        }
    }

    private final long[] nowMs = {1_000_000};
    private final long[] wallMs = {1_700_000_000_000L};
    private final FetchSessionCache cache = new FetchSessionCache(2, new BrokerClock() {
        @Override
        public long millis() {
            return wallMs[0] + nowMs[0];
        }

        @Override
        public long nanoTime() {
            return nowMs[0] * 1_000_000;
        }
    });

    private static FetchRequestData request(int partitions) {
        FetchRequestData.FetchTopic topic = new FetchRequestData.FetchTopic().setTopic("t");
        List<FetchRequestData.FetchPartition> all = new ArrayList<>();
        for (int i = 0; i < partitions; i++) {
            all.add(new FetchRequestData.FetchPartition().setPartition(i));
        }
        return new FetchRequestData().setTopics(List.of(topic.setPartitions(all)));
    }

    private FetchSession create(int partitions) {
        return cache.create(new FetchSession.Owner(KafkaPrincipal.ANONYMOUS, -1), request(partitions), false).orElse(null);
    }

    @Test
    void aFullCacheKeepsItsYoungSessions() {
        assertThat(create(1)).isNotNull();
        assertThat(create(1)).isNotNull();
        nowMs[0] += 119_000;
        assertThat(create(100)).isNull();
        assertThat(cache.size()).isEqualTo(2);
    }

    @Test
    void aWallClockThatIsSetMakesNoSessionOlder() {
        FetchSession first = create(1);
        nowMs[0]++;
        create(1);
        wallMs[0] += 3_000_000;
        assertThat(create(100)).isNull();
        wallMs[0] -= 6_000_000;
        nowMs[0] += 121_000;
        assertThat(create(100)).isNotNull();
        assertThat(cache.get(first.id())).isNull();
    }

    @Test
    void oneThatIsNotUsedForTwoMinutesMakesPlace() {
        FetchSession used = create(1);
        FetchSession idle = create(5);
        nowMs[0] += 121_000;
        assertThat(used.advance(1, nowMs[0])).isTrue();
        FetchSession added = create(1);
        assertThat(added).isNotNull();
        assertThat(cache.get(idle.id())).isNull();
        assertThat(cache.get(used.id())).isSameAs(used);
    }

    /** As in Kafka: a client of many partitions gains more by a session, so it takes the place of the smallest that had its two minutes. */
    @Test
    void aLargeOneTakesThePlaceOfASmallOldOneEvenIfThatIsInUse() {
        FetchSession small = create(2);
        FetchSession large = create(50);
        nowMs[0] += 121_000;
        small.advance(1, nowMs[0]);
        large.advance(1, nowMs[0]);
        assertThat(create(2)).as("no larger than the smallest").isNull();
        assertThat(create(3)).isNotNull();
        assertThat(cache.get(small.id())).isNull();
        assertThat(cache.get(large.id())).isSameAs(large);
    }
}
