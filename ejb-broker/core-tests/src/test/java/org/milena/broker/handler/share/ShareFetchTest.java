package org.milena.broker.handler.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.handler.share.ShareWire.ACCEPT;
import static org.milena.broker.handler.share.ShareWire.REJECT;
import static org.milena.broker.handler.share.ShareWire.RELEASE;
import static org.milena.broker.handler.share.ShareWire.RENEW;
import static org.milena.broker.handler.share.ShareWire.acknowledging;
import static org.milena.broker.handler.share.ShareWire.acquired;
import static org.milena.broker.handler.share.ShareWire.offsets;
import static org.milena.broker.handler.share.ShareWire.partition;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.config.Proves;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.network.WireClient;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.protocol.PrivateAcknowledgeTypes;
import org.milena.testing.Wait;

/** Share sessions, acquisitions and acknowledgements, request by request. */
class ShareFetchTest {

    private static final Consumer<ShareFetchRequestData> NO_WAIT = request -> request.setMaxWaitMs(0);

    private static EmbeddedBroker broker;
    private static Admin admin;

    @BeforeAll
    static void start(@TempDir Path dir) {
        broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(),
                Map.of("group.share.record.lock.duration.ms", "3600000", "group.share.max.record.lock.duration.ms", "3600000"));
        admin = Admin.create(broker.properties());
    }

    @AfterAll
    static void stop() {
        admin.close();
        broker.close();
    }

    private static Errors error(ShareFetchResponseData response) {
        return Errors.forCode(response.errorCode());
    }

    @Test
    void membersShareAPartitionAndAcknowledgeEachOffset() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin);
        queue.append(10, 1);
        try (ShareWire a = queue.member(); ShareWire b = queue.member()) {
            assertThat(a.take(3)).isEqualTo("0-2x1");
            assertThat(acquired(partition(b.fetch(3, request -> request.setShareAcquireMode((byte) 0))))).isEqualTo("3-9x1");
            assertThat(a.acknowledge(0, 2, ACCEPT, RELEASE, REJECT)).isEqualTo(Errors.NONE);
            assertThat(queue.startOffset()).isEqualTo(1);

            PartitionData next = partition(b.fetch(10, acknowledging(3, 9, ACCEPT)));
            assertThat(next.acknowledgeErrorCode()).isZero();
            assertThat(acquired(next)).isEqualTo("1-1x2");
            assertThat(b.acknowledge(1, 1, ACCEPT)).isEqualTo(Errors.NONE);
            assertThat(queue.startOffset()).isEqualTo(10);
        }
    }

    @Test
    void sessionEpochsAreChecked() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin);
        try (ShareWire a = queue.member()) {
            assertThat(a.acknowledge(0, 0, ACCEPT)).isEqualTo(Errors.INVALID_SHARE_SESSION_EPOCH);
            assertThat(error(a.fetch(1, NO_WAIT))).isEqualTo(Errors.SHARE_SESSION_NOT_FOUND);
            a.epoch = 0;
            assertThat(error(a.fetch(1, acknowledging(0, 0, ACCEPT)))).isEqualTo(Errors.INVALID_REQUEST);
            a.epoch = 0;
            assertThat(error(a.fetch(1, request -> request.setMemberId(null)))).isEqualTo(Errors.INVALID_REQUEST);
            a.epoch = 0;
            assertThat(error(a.fetch(1, request -> request.setGroupId(null)))).isEqualTo(Errors.INVALID_REQUEST);
            a.epoch = 0;
            assertThat(error(a.fetch(1, NO_WAIT))).isEqualTo(Errors.NONE);
            a.epoch = 5;
            assertThat(error(a.fetch(1, NO_WAIT))).isEqualTo(Errors.INVALID_SHARE_SESSION_EPOCH);

            a.epoch = 1;
            queue.append(1, 1);
            assertThat(acquired(partition(a.fetch(1, request -> request.topics().clear())))).as("the session has the partition").isEqualTo("0-0x1");
        }
    }

    @Test
    void invalidAcknowledgementsFailTheirPartitionAndApplyNothing() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin);
        queue.append(4, 1);
        try (ShareWire a = queue.member(); ShareWire b = queue.member()) {
            a.take(2);
            b.take(2);
            assertThat(List.of(a.acknowledge(0, 1), a.acknowledge(0, 1, 1, 1, 1), a.acknowledge(0, 1, 9), a.acknowledge(1, 0, ACCEPT),
                    a.acknowledge(-1, 0, ACCEPT), a.acknowledge(0, Long.MAX_VALUE, ACCEPT), a.acknowledge(0, 4, ACCEPT), a.acknowledge(0, 1, RENEW)))
                    .containsOnly(Errors.INVALID_REQUEST);
            assertThat(List.of(a.acknowledge(0, 1, 5), a.acknowledge(0, 1, PrivateAcknowledgeTypes.RELEASE_UNCOUNTED)))
                    .containsOnly(Errors.INVALID_REQUEST);
            assertThat(a.acknowledge(0, 2, ACCEPT)).isEqualTo(Errors.INVALID_RECORD_STATE);
            assertThat(queue.statistics().acquired()).isEqualTo(4);
        }
    }

    @Test
    void renewalNeedsItsFlagAndNoLimitsAndCanBeDisabled() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin);
        queue.append(2, 1);
        Consumer<ShareFetchRequestData> renew = acknowledging(0, 0, RENEW)
                .andThen(request -> request.setIsRenewAck(true).setMaxWaitMs(0).setMinBytes(0).setMaxBytes(0));
        try (ShareWire a = queue.member()) {
            a.take(1);
            ShareFetchResponseData renewed = a.fetch(0, renew);
            assertThat(renewed.acquisitionLockTimeoutMs()).isEqualTo(3_600_000);
            assertThat(partition(renewed).acknowledgeErrorCode()).isZero();
            assertThat(acquired(partition(renewed))).isEmpty();
            queue.configure("share.renew.acknowledge.enable", "false");
            assertThat(partition(a.fetch(0, renew)).acknowledgeErrorCode()).isEqualTo(Errors.INVALID_RECORD_STATE.code());
            assertThat(error(a.fetch(1, renew))).isEqualTo(Errors.INVALID_REQUEST);
        }
    }

    @Test
    void closingOrLosingTheSessionReleasesItsRecordsToAWaitingFetch() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin);
        queue.append(4, 1);
        try (ShareWire a = queue.member(); ShareWire b = queue.member(); ShareWire c = queue.member()) {
            a.take(4);
            b.wire.send(WireClient.frame(ApiKeys.SHARE_FETCH, 2, 1, b.fetchRequest(10)));
            a.epoch = -1;
            assertThat(a.acknowledge(0, 0, ACCEPT)).isEqualTo(Errors.NONE);
            assertThat(acquired(partition((ShareFetchResponseData) b.wire.receive(ApiKeys.SHARE_FETCH, 2, 1)))).isEqualTo("1-3x2");
            b.wire.close();
            assertThat(c.take(10)).isEqualTo("1-3x3");
        }
    }

    @Test
    void aSessionFollowsItsLatestConnection() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin);
        queue.append(2, 1);
        try (ShareWire a = queue.member(); WireClient replacement = new WireClient(broker.port())) {
            a.take(1);
            replacement.call(ApiKeys.SHARE_FETCH, 2, a.fetchRequest(1));
            a.wire.close();
            ShareFetchRequestData accept = a.fetchRequest(0);
            acknowledging(0, 1, ACCEPT).accept(accept);
            assertThat(partition((ShareFetchResponseData) replacement.call(ApiKeys.SHARE_FETCH, 2, accept)).acknowledgeErrorCode()).isZero();
        }
    }

    @Test
    void aNewSessionSeesAResetAtOnce() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin);
        queue.append(4, 1);
        try (ShareWire a = queue.member(); ShareWire b = queue.member()) {
            a.take(3);
            a.acknowledge(0, 2, ACCEPT);
            queue.resetTo(1);
            assertThat(b.take(10)).isEqualTo("1-3x1");
        }
    }

    @Test
    void aFewRecordsAreCutOutOfALargeBatchUnlessItIsCompressed() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin);
        queue.append(500, 1_000);
        queue.append(Compression.gzip().build(),
                IntStream.range(0, 50).mapToObj(i -> new SimpleRecord(new byte[1_000])).toArray(SimpleRecord[]::new));
        try (ShareWire a = queue.member()) {
            assertThat(offsets(a.fetch(2))).containsExactly(0L, 1L);
            assertThat(offsets(a.fetch(2))).containsExactly(2L, 3L);
            assertThat(offsets(a.fetch(495))).as("from the file").hasSize(500);
            PartitionData both = a.fetch(3);
            assertThat(acquired(both)).isEqualTo("499-501x1");
            assertThat(offsets(both)).hasSize(51).startsWith(499L, 500L);
        }
    }

    @Test
    void onlyTheBatchesWithAcquiredRecordsAreSent() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin);
        for (int i = 0; i < 60; i++) {
            queue.append(1, 500);
        }
        try (ShareWire a = queue.member()) {
            assertThat(offsets(a.fetch(55))).hasSize(55);
            assertThat(offsets(partition(a.fetch(55, request -> request.setMaxBytes(1))))).containsExactly(55L);
        }
    }

    @Test
    void readCommittedSkipsAbortedRecordsAndStopsAtAnOpenTransaction() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin, "share.isolation.level", "read_committed");
        try (ShareWire a = queue.member();
             var producer = new KafkaProducer<>(broker.properties("transactional.id", queue.name), new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            for (Runnable end : List.<Runnable>of(producer::abortTransaction, producer::commitTransaction, producer::abortTransaction, () -> { })) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(queue.name, "value"));
                producer.flush();
                end.run();
            }
            assertThat(a.take(10)).isEqualTo("2-2x1");
            assertThat(acquired(partition(a.fetch(10, NO_WAIT.andThen(acknowledging(2, 2, ACCEPT)))))).isEmpty();
            producer.commitTransaction();
            assertThat(a.take(10)).isEqualTo("6-6x1");
            a.fetch(10, NO_WAIT.andThen(acknowledging(6, 6, ACCEPT)));
            Wait.until("the markers are finished", () -> queue.startOffset() == 8);
        }
    }

    @Test
    void deletedRecordsAreDroppedAndADeletedTopicEndsTheFetch() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin);
        queue.append(10, 1);
        try (ShareWire a = queue.member()) {
            a.take(2);
            a.acknowledge(0, 0, RELEASE);
            admin.deleteRecords(Map.of(queue.partition, RecordsToDelete.beforeOffset(6))).all().get();
            assertThat(a.take(10)).isEqualTo("6-9x1");
            assertThat(a.acknowledge(1, 1, ACCEPT)).isEqualTo(Errors.NONE);

            a.wire.send(WireClient.frame(ApiKeys.SHARE_FETCH, 2, 1, a.fetchRequest(10)));
            admin.deleteTopics(List.of(queue.name)).all().get();
            assertThat(acquired(partition((ShareFetchResponseData) a.wire.receive(ApiKeys.SHARE_FETCH, 2, 1))))
                    .isIn("UNKNOWN_TOPIC_ID", "NOT_LEADER_OR_FOLLOWER", "UNKNOWN_TOPIC_OR_PARTITION");
            Wait.until("the share-partition is unloaded",
                    () -> broker.broker().sharePartitions().statistics().stream().noneMatch(each -> each.groupId().equals(queue.name)));
        }
    }

    @Test
    void unknownGroupsAndPartitionsFailAndDoNotAccumulate() throws Exception {
        ShareQueue queue = new ShareQueue(broker, admin);
        try (ShareWire stranger = new ShareWire(broker.port(), "no-such-group", queue.topicId);
             ShareWire lost = new ShareWire(broker.port(), queue.name, Uuid.randomUuid())) {
            assertThat(stranger.take(1)).isEqualTo("UNKNOWN_TOPIC_OR_PARTITION");
            assertThat(lost.take(1)).isEqualTo("UNKNOWN_TOPIC_ID");
            assertThat(error(lost.fetch(1, request -> IntStream.rangeClosed(1, 1_000).forEach(i -> request.topics().iterator().next().partitions()
                    .add(new ShareFetchRequestData.FetchPartition().setPartitionIndex(i)))))).isEqualTo(Errors.INVALID_REQUEST);
        }
    }

    @Test
    @Proves("group.share.max.share.sessions")
    void sessionsAreLimited(@TempDir Path dir) throws Exception {
        Uuid topic = Uuid.randomUuid();
        try (EmbeddedBroker limited = EmbeddedBroker.start(dir, new InMemoryMetadataStore(),
                Map.of("group.share.max.share.sessions", "1", "group.share.max.size", "1"));
             ShareWire a = new ShareWire(limited.port(), "g", topic); ShareWire b = new ShareWire(limited.port(), "g", topic)) {
            assertThat(error(a.fetch(1, NO_WAIT))).isEqualTo(Errors.NONE);
            assertThat(error(b.fetch(1, NO_WAIT))).isEqualTo(Errors.SHARE_SESSION_LIMIT_REACHED);
            a.wire.close();
            Wait.until("the lost session has ended", () -> error(b.fetch(1, NO_WAIT.andThen(r -> r.setShareSessionEpoch(0)))) == Errors.NONE);
        }
        try (ShareWire greedy = new ShareWire(broker.port(), "g", topic)) {
            for (int i = 0; i <= 100; i++) {
                String member = "member-" + i;
                assertThat(error(greedy.fetch(1, NO_WAIT.andThen(request -> request.setShareSessionEpoch(0).setMemberId(member)))))
                        .isEqualTo(i < 100 ? Errors.NONE : Errors.SHARE_SESSION_LIMIT_REACHED);
            }
        }
    }
}
