package org.milena.broker.handler.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.milena.broker.api.operation.ShareGroupOperations.DEAD_LETTER_TOPIC;
import static org.milena.broker.config.QueueOptions.DELAYED_DELIVERY;
import static org.milena.broker.handler.share.QueueOperator.ANNA;
import static org.milena.broker.handler.share.QueueOperator.FAR;
import static org.milena.broker.handler.share.QueueOperator.get;
import static org.milena.broker.handler.share.QueueOperator.record;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ApiError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.operation.QueueStatus.PartitionQueue;
import org.milena.broker.api.operation.QueueStatus.Waiting;
import org.milena.broker.api.operation.UnfinishedRecord;
import org.milena.broker.api.operation.UnfinishedRecord.KeyWait;
import org.milena.broker.api.operation.UnfinishedRecord.State;
import org.milena.broker.api.security.Acl;
import org.milena.broker.api.security.AclMode;
import org.milena.broker.cluster.Feature;
import org.milena.broker.cluster.FeatureGate;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.RequestProcessor;
import org.milena.broker.handler.TestRequest;
import org.milena.broker.handler.queue.QueueBrowsers;
import org.milena.broker.handler.queue.ShareRecordApis;
import org.milena.broker.handler.queue.ShareRecordMessages;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.network.WireClient;
import org.milena.broker.share.QueuedRecord;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.PrivateMessages;
import org.milena.broker.testing.TestAuthorizers;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.AlterShareRecordRequestData;
import org.milena.protocol.message.AlterShareRecordResponseData;
import org.milena.protocol.message.ListShareRecordsResponseData;
import org.milena.protocol.message.ShareRecordAction;
import org.milena.protocol.message.ShareRecordState;
import org.milena.testing.Wait;

/** Unfinished records in a cluster, on the Kafka port under ACLs, and during a rolling upgrade. */
class QueueBrowsingClusterTest {

    static <R extends ApiMessage> R call(EmbeddedBroker broker, ApiMessage request, R response) throws IOException {
        try (WireClient wire = new WireClient(broker.port()).patience((int) Wait.TIMEOUT.toMillis())) {
            wire.send(PrivateMessages.frame(request, 0));
            return PrivateMessages.response(wire.receive(), response);
        }
    }

    private static EmbeddedBroker start(Path dir, InMemoryMetadataStore store, int id) {
        return EmbeddedBroker.startMember(dir.resolve("node-" + id), store.forAnother(), Map.of("node.id", String.valueOf(id),
                "milena.segment.cache.bytes", "0", "offsets.topic.num.partitions", "1", "offsets.topic.replication.factor", "1"));
    }

    private static Errors error(EmbeddedBroker broker, ApiMessage request) throws IOException {
        return error(call(broker, request, PrivateApiKey.of(request).newResponse())).error();
    }

    private static ApiError error(ApiMessage response) {
        if (response instanceof ListShareRecordsResponseData list) {
            return new ApiError(list.errorCode(), list.errorMessage());
        }
        AlterShareRecordResponseData alter = (AlterShareRecordResponseData) response;
        return new ApiError(alter.errorCode(), alter.errorMessage());
    }

    private static void allow(EmbeddedBroker broker, Acl.Operation operation, Acl.ResourceType type, String name) {
        get(broker.broker().operations().acls().create(ANNA, List.of(Acl.allow("User:ANONYMOUS", operation, type, Acl.PatternType.LITERAL, name))));
    }

    @Test
    void everyBrokerReachesTheLeaderAndClientsNeedAcls(@TempDir Path dir) throws Exception {
        InMemoryMetadataStore store = new InMemoryMetadataStore();
        try (EmbeddedBroker first = start(dir, store, 1); EmbeddedBroker leader = start(dir, store, 2); EmbeddedBroker third = start(dir, store, 3);
             Admin admin = Admin.create(first.properties())) {
            List<EmbeddedBroker> brokers = List.of(first, leader, third);
            Wait.until("all brokers", () -> brokers.stream().allMatch(each -> each.broker().metadata().image().brokers().size() == 3));
            store.raiseLevel(Feature.QUEUE_OPTIONS.level(), Set.of()); // the brokers would take 30 s
            admin.createTopics(List.of(new NewTopic("dead", 1, (short) 1))).all().get();
            ShareQueue queue = new ShareQueue(leader, admin, DELAYED_DELIVERY, "true", DEAD_LETTER_TOPIC, "dead");
            queue.append(Compression.NONE, IntStream.range(0, 7).mapToObj(i -> record("k", i < 6 ? FAR : null)).toArray(SimpleRecord[]::new));
            admin.deleteRecords(Map.of(queue.partition, RecordsToDelete.beforeOffset(1))).all().get();
            Wait.until("every broker has the configs and the feature level", () -> brokers.stream().map(EmbeddedBroker::broker).allMatch(each ->
                    each.metadata().image().groupConfigs().getOrDefault(queue.name, Map.of()).size() == 2
                            && each.topics().features().isFinal(Feature.QUEUE_OPTIONS)));
            try (ShareWire member = queue.member()) {
                assertThat(member.take(1)).isEqualTo("6-6x1");
                for (EmbeddedBroker each : brokers) {
                    Wait.untilAsserted("all brokers respond in time", () -> assertThat(new QueueOperator(each, queue).status().partitions())
                            .containsExactly(new PartitionQueue(queue.name, 0, new Waiting(5, 0, 0, 0, FAR, 0), 2_000_000, false, 1)));
                }
            }
            get(leader.broker().operations().acls().setMode(ANNA, AclMode.ENFORCE));
            for (int offset = 1; offset <= 3; offset++) {
                QueueOperator operator = new QueueOperator(brokers.get(offset - 1), queue);
                assertThat(operator.states()).contains(offset + " DELAYED 0");
                assertThat(operator.deliverNow(offset)).isEqualTo(KeyWait.NO);
                assertThat(operator.states()).contains(offset + " AVAILABLE 0");
            }
            assertAclsApply(leader, queue);
            Wait.untilAsserted("another broker refuses the request", () -> assertThat(error(first,
                    ShareRecordMessages.listRequest(queue.name, queue.partition, 0, 1))).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER));
        }
    }

    private static void assertAclsApply(EmbeddedBroker leader, ShareQueue queue) throws IOException {
        ApiMessage list = ShareRecordMessages.listRequest(queue.name, queue.partition, 4, 1);
        ApiMessage deliver = ShareRecordMessages.alterRequest(queue.name, queue.partition, 4, ShareRecordAction.DELIVER_NOW);
        AlterShareRecordRequestData move = ShareRecordMessages.alterRequest(queue.name, queue.partition, 5, ShareRecordAction.MOVE_TO_DEAD_LETTERS);
        awaitError(leader, list, Errors.GROUP_AUTHORIZATION_FAILED);
        allow(leader, Acl.Operation.DESCRIBE, Acl.ResourceType.GROUP, queue.name);
        awaitError(leader, list, Errors.TOPIC_AUTHORIZATION_FAILED);
        allow(leader, Acl.Operation.READ, Acl.ResourceType.TOPIC, queue.name);
        awaitError(leader, list, Errors.NONE);
        assertThat(ShareRecordMessages.listing(call(leader, list, new ListShareRecordsResponseData())).records())
                .extracting(UnfinishedRecord::offset, UnfinishedRecord::due)
                .containsExactly(tuple(4L, FAR));

        assertThat(error(leader, deliver)).isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED);
        allow(leader, Acl.Operation.READ, Acl.ResourceType.GROUP, queue.name);
        awaitError(leader, deliver, Errors.NONE);
        assertThat(error(leader, move)).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
        allow(leader, Acl.Operation.WRITE, Acl.ResourceType.TOPIC, "dead");
        awaitError(leader, move, Errors.NONE);
        move.setAction((byte) 2);
        assertThat(error(leader, move)).isEqualTo(Errors.INVALID_REQUEST);
    }

    private static void awaitError(EmbeddedBroker broker, ApiMessage request, Errors expected) {
        Wait.untilAsserted("the ACLs apply", () -> assertThat(error(broker, request)).isEqualTo(expected));
    }

    @Test
    void bothRequestsAreRefusedUntilTheFeatureLevelIsFinal() {
        TopicPartition partition = new TopicPartition("t", 0);
        for (List<Integer> older : List.of(List.of(2), List.<Integer>of())) {
            ApiRegistry registry = new ApiRegistry();
            ShareRecordApis.register(registry, new QueueBrowsers(null, null, null, new FeatureGate() {
                @Override
                public List<Integer> olderBrokers(Feature feature) {
                    return older;
                }

                @Override
                public boolean isFinal(Feature feature) {
                    return false;
                }
            }));
            for (ApiMessage request : List.of(ShareRecordMessages.listRequest("g", partition, 0, 1),
                    ShareRecordMessages.alterRequest("g", partition, 0, ShareRecordAction.DELIVER_NOW))) {
                TestRequest context = new TestRequest(registry.of(request).spec(), 0, TestAuthorizers.UNRESTRICTED, -1);
                new RequestProcessor(registry).process(context, request);
                assertThat(error(context.await()).message())
                        .contains(older.isEmpty() ? "feature level to 5" : "brokers [2] run an earlier release");
            }
        }
    }

    @Test
    void everyStateAndOutcomeHasItsNameOnTheWire() {
        assertThat(State.values()).extracting(Enum::name).isEqualTo(Stream.of(ShareRecordState.values()).map(Enum::name).toList())
                .isEqualTo(Stream.of(QueuedRecord.State.values()).map(Enum::name).toList());
        assertThat(KeyWait.values()).extracting(Enum::name)
                .isEqualTo(Stream.of(org.milena.protocol.message.KeyWait.values()).map(Enum::name).toList());
    }
}
