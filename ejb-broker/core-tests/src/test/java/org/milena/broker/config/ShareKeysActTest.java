package org.milena.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.config.LiveBroker.get;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource.Type;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.testing.Wait;

/** The broker and group configs of share groups take effect. Group {@code own} overrides a config, and group {@code plain} uses the broker's. */
class ShareKeysActTest {

    @TempDir
    private Path dir;
    @AutoClose
    private LiveBroker broker;
    private String topic;
    private Uuid topicId;

    private void start(String... configs) throws Exception {
        broker = LiveBroker.start(dir, Stream.concat(Stream.of("offsets.topic.num.partitions", "1"), Stream.of(configs)).toArray(String[]::new));
        topic = broker.topic(Map.of());
        topicId = get(broker.admin().describeTopics(List.of(topic)).allTopicNames()).get(topic).topicId();
        Wait.until("the coordinator", () -> {
            broker.call(ApiKeys.FIND_COORDINATOR, 4, new FindCoordinatorRequestData().setCoordinatorKeys(List.of("plain")));
            return describe("plain").errorCode() == Errors.GROUP_ID_NOT_FOUND.code();
        });
    }

    @Test
    @Proves({"group.share.heartbeat.interval.ms", "share.heartbeat.interval.ms", "group.share.max.size", "group.share.assignors"})
    void theHeartbeatIntervalTheSizeAndTheAssignor() throws Exception {
        start("group.share.heartbeat.interval.ms", "6000", "group.share.max.size", "1", "group.share.assignors", "simple");
        broker.alter(Type.GROUP, "own", "share.heartbeat.interval.ms", "7000");
        assertThat(join("plain").heartbeatIntervalMs()).isEqualTo(6_000);
        assertThat(join("own").heartbeatIntervalMs()).isEqualTo(7_000);
        assertThat(join("own").errorCode()).isEqualTo(Errors.GROUP_MAX_SIZE_REACHED.code());
        assertThat(describe("own").assignorName()).isEqualTo("simple");
        assertThatThrownBy(() -> BrokerConfig.of(Map.of("group.share.assignors", "range"))).hasMessageContaining("group.share.assignors");
    }

    @Test
    @Proves({"group.share.session.timeout.ms", "share.session.timeout.ms"})
    void theSessionTimeout() throws Exception {
        start("group.share.min.heartbeat.interval.ms", "10", "group.share.heartbeat.interval.ms", "10", "group.share.min.session.timeout.ms", "50",
                "group.share.session.timeout.ms", "50", "group.share.max.session.timeout.ms", "600000");
        broker.alter(Type.GROUP, "own", "share.session.timeout.ms", "600000");
        join("own");
        join("plain");
        Wait.until("the session expires", Wait.TIMEOUT.dividedBy(3), () -> describe("plain").groupState().equals("Empty"));
        assertThat(describe("own").members()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"record.lock.duration.ms, 1000, 90000", "delivery.count.limit, 1, 50", "partition.max.record.locks, 10, 9000",
        "session.timeout.ms, 20000, 90000", "heartbeat.interval.ms, 100, 20000"})
    @Proves({"group.share.min.record.lock.duration.ms", "group.share.max.record.lock.duration.ms", "group.share.min.delivery.count.limit",
        "group.share.max.delivery.count.limit", "group.share.min.partition.max.record.locks", "group.share.max.partition.max.record.locks",
        "group.share.min.session.timeout.ms", "group.share.max.session.timeout.ms", "group.share.min.heartbeat.interval.ms",
        "group.share.max.heartbeat.interval.ms"})
    void theBrokerBoundsAGroupsValue(String key, int min, int max) {
        BrokerConfig wide = BrokerConfig.of(Map.of("group.share.min." + key, String.valueOf(min), "group.share.max." + key, String.valueOf(max)));
        Map.of(min, -1, max, 1).forEach((bound, step) -> {
            ConfigValidation.group(Map.of("share." + key, String.valueOf(bound)), wide);
            assertThatThrownBy(() -> ConfigValidation.group(Map.of("share." + key, String.valueOf(bound + step)), wide))
                    .isInstanceOf(InvalidConfigurationException.class);
            assertThatThrownBy(() -> ConfigValidation.group(Map.of("share." + key, String.valueOf(bound)), BrokerConfig.of(Map.of())))
                    .hasMessageMatching(".* group.share." + (step < 0 ? "min." : "max.") + key + ", which is \\d+");
        });
        assertThatThrownBy(() -> BrokerConfig.of(Map.of("group.share." + key, String.valueOf(max)))).hasMessageContaining("group.share.max." + key);
    }

    @Test
    void keysThatEarlierReleasesIgnoredAreReported() {
        assertThat(ShareKeys.upgradeWarning(BrokerConfig.of(Map.of("group.share.max.size", "10", "group.share.persister.class.name", "x"))))
                .hasValueSatisfying(warning -> assertThat(warning).contains("group.share.max.size").doesNotContain("persister"));
        assertThat(ShareKeys.upgradeWarning(BrokerConfig.of(Map.of()))).isEmpty();
    }

    @Test
    void aStoredValueOutsideTheBrokersBoundsCountsAsTheBound() {
        assertThat(ShareGroupConfig.of(BrokerConfig.of(Map.of()), Map.of("share.partition.max.record.locks", "9000")).maxRecordLocks())
                .isEqualTo(4_000);
    }

    @Test
    @Proves({"group.share.record.lock.duration.ms", "share.record.lock.duration.ms"})
    void theLockDuration() throws Exception {
        start("group.share.record.lock.duration.ms", "40000");
        broker.alter(Type.GROUP, "own", "share.record.lock.duration.ms", "50000");
        assertThat(new Member("plain").fetchOnce().acquisitionLockTimeoutMs()).isEqualTo(40_000);
        assertThat(new Member("own").fetchOnce().acquisitionLockTimeoutMs()).isEqualTo(50_000);
    }

    @Test
    @Proves({"group.share.delivery.count.limit", "share.delivery.count.limit"})
    void theDeliveryCountLimit() throws Exception {
        start("group.share.delivery.count.limit", "2");
        broker.alter(Type.GROUP, "own", "share.delivery.count.limit", "3");
        for (Map.Entry<String, Integer> limit : Map.of("plain", 2, "own", 3).entrySet()) {
            Member member = new Member(limit.getKey());
            member.fetchOnce();
            produce(1);
            long offset = member.acquire().get(0);
            for (int delivery = 1; delivery < limit.getValue(); delivery++) {
                member.acknowledge(offset, AcknowledgeType.RELEASE);
                assertThat(member.acquire()).containsExactly(offset);
            }
            member.acknowledge(offset, AcknowledgeType.RELEASE);
            produce(1);
            assertThat(member.acquire()).containsExactly(offset + 1);
        }
    }

    @Test
    @Proves({"group.share.partition.max.record.locks", "share.partition.max.record.locks", "share.auto.offset.reset"})
    void theLockLimitAndTheFirstOffset() throws Exception {
        start("group.share.partition.max.record.locks", "100");
        broker.alter(Type.GROUP, "own", "share.partition.max.record.locks", "150");
        broker.alter(Type.GROUP, "own", "share.auto.offset.reset", "earliest");
        produce(1);
        Member plain = new Member("plain");
        plain.fetchOnce();
        produce(300);
        assertThat(plain.acquire()).hasSize(100).startsWith(1L);
        assertThat(new Member("own").acquire()).hasSize(150).startsWith(0L);
    }

    @Test
    void latestDoesNotApplyToAPartitionThatIsAddedWhileTheGroupRuns() throws Exception {
        start();
        join("plain");
        get(broker.admin().createPartitions(Map.of(topic, NewPartitions.increaseTo(2))).all());
        Wait.until("the new partition", () -> broker.produce(topic, 1,
                MemoryRecords.withRecords(Compression.NONE, broker.record(null, "job"))) == Errors.NONE);
        join("plain");
        assertThat(get(broker.admin().listShareGroupOffsets(Map.of("plain", new ListShareGroupOffsetsSpec())).partitionsToOffsetInfo("plain")))
                .containsOnlyKeys(new TopicPartition(topic, 1)).allSatisfy((partition, info) -> assertThat(info.startOffset()).isZero());
    }

    @Test
    @Proves({"share.isolation.level", "share.renew.acknowledge.enable"})
    void theIsolationLevelAndRenewal() throws Exception {
        start();
        broker.alter(Type.GROUP, "own", "share.isolation.level", "read_committed");
        broker.alter(Type.GROUP, "own", "share.renew.acknowledge.enable", "false");
        Member plain = new Member("plain");
        Member own = new Member("own");
        plain.fetchOnce();
        own.fetchOnce();
        produce(1);
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(broker.embedded().properties("transactional.id", "open"),
                new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic, "uncommitted")).get();
            assertThat(plain.acquire()).containsExactly(0L, 1L);
            assertThat(own.acquire()).containsExactly(0L);
        }
        assertThat(plain.acknowledge(0, AcknowledgeType.RENEW)).isEqualTo(Errors.NONE);
        assertThat(own.acknowledge(0, AcknowledgeType.RENEW)).isEqualTo(Errors.INVALID_RECORD_STATE);
    }

    private void produce(int count) throws IOException {
        SimpleRecord[] records = Stream.generate(() -> broker.record(null, "job")).limit(count).toArray(SimpleRecord[]::new);
        assertThat(broker.produce(topic, 0, MemoryRecords.withRecords(Compression.NONE, records))).isEqualTo(Errors.NONE);
    }

    private ShareGroupHeartbeatResponseData join(String group) throws IOException {
        return (ShareGroupHeartbeatResponseData) broker.call(ApiKeys.SHARE_GROUP_HEARTBEAT, 1, new ShareGroupHeartbeatRequestData().setGroupId(group)
                .setMemberId(Uuid.randomUuid().toString()).setSubscribedTopicNames(List.of(topic)));
    }

    private ShareGroupDescribeResponseData.DescribedGroup describe(String group) throws IOException {
        return ((ShareGroupDescribeResponseData) broker.call(ApiKeys.SHARE_GROUP_DESCRIBE, 1,
                new ShareGroupDescribeRequestData().setGroupIds(List.of(group)))).groups().get(0);
    }

    /** A member with a share session on the topic's only partition. */
    private final class Member {

        private static final byte RECORD_LIMIT = 1;

        private final String group;
        private final String id;
        private int sessionEpoch;

        Member(String group) throws IOException {
            this.group = group;
            this.id = join(group).memberId();
        }

        /** Returns when the group's start offset is stored. */
        ShareFetchResponseData fetchOnce() throws Exception {
            return Wait.forValue("the start offset", this::fetch, response -> hasStartOffset());
        }

        private boolean hasStartOffset() {
            return !broker.admin().listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec())).partitionsToOffsetInfo(group)
                    .toCompletionStage().toCompletableFuture().join().isEmpty();
        }

        /** The offsets of the next fetch that acquires any. */
        List<Long> acquire() {
            List<Long> offsets = new ArrayList<>();
            Wait.until("records", () -> {
                fetch().responses().forEach(response -> response.partitions().forEach(partition -> partition.acquiredRecords()
                        .forEach(range -> LongStream.rangeClosed(range.firstOffset(), range.lastOffset()).forEach(offsets::add))));
                return !offsets.isEmpty();
            });
            return offsets;
        }

        private ShareFetchResponseData fetch() throws IOException {
            ShareFetchRequestData request = new ShareFetchRequestData().setGroupId(group).setMemberId(id).setShareSessionEpoch(sessionEpoch++)
                    .setMaxWaitMs(20).setMinBytes(1).setMaxBytes(1 << 20).setMaxRecords(500).setBatchSize(500).setShareAcquireMode(RECORD_LIMIT);
            ShareFetchRequestData.FetchTopic wanted = new ShareFetchRequestData.FetchTopic().setTopicId(topicId);
            wanted.partitions().add(new ShareFetchRequestData.FetchPartition());
            request.topics().add(wanted);
            return (ShareFetchResponseData) broker.call(ApiKeys.SHARE_FETCH, 2, request);
        }

        Errors acknowledge(long offset, AcknowledgeType type) throws IOException {
            ShareAcknowledgeRequestData request = new ShareAcknowledgeRequestData().setGroupId(group).setMemberId(id)
                    .setShareSessionEpoch(sessionEpoch++).setIsRenewAck(type == AcknowledgeType.RENEW);
            ShareAcknowledgeRequestData.AcknowledgeTopic acknowledged = new ShareAcknowledgeRequestData.AcknowledgeTopic().setTopicId(topicId);
            acknowledged.partitions().add(new ShareAcknowledgeRequestData.AcknowledgePartition().setAcknowledgementBatches(List.of(
                    new ShareAcknowledgeRequestData.AcknowledgementBatch().setFirstOffset(offset).setLastOffset(offset)
                            .setAcknowledgeTypes(List.of(type.id)))));
            request.topics().add(acknowledged);
            ShareAcknowledgeResponseData response = (ShareAcknowledgeResponseData) broker.call(ApiKeys.SHARE_ACKNOWLEDGE, 2, request);
            return Errors.forCode(response.responses().iterator().next().partitions().get(0).errorCode());
        }
    }
}
