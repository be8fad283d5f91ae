package org.milena.broker.handler.share;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.access.AuditTrail;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.security.QuotaOperations;
import org.milena.broker.api.security.QuotaType;
import org.milena.broker.config.JmsKeys;
import org.milena.broker.config.Proves;
import org.milena.broker.handler.queue.ShareRecordMessages;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.protocol.jms.DestinationKind;
import org.milena.protocol.jms.JmsHeaders;
import org.milena.protocol.jms.SubscriptionDefinition;
import org.milena.protocol.jms.SubscriptionId;
import org.milena.protocol.message.CatalogAction;
import org.milena.protocol.message.JmsCatalogRequestData;
import org.milena.protocol.message.JmsCatalogResponseData;
import org.milena.protocol.message.ListShareRecordsRequestData;
import org.milena.protocol.message.ListShareRecordsResponseData;
import org.milena.testing.Wait;

/** The configs of JMS destinations, and what the broker does for a JMS client besides its response. JmsCatalogTest has the client. */
class JmsKeysActTest {

    private static final Caller ADMIN = new Caller("anna", Caller.Origin.CONSOLE, "127.0.0.1");
    private static final Caller APPLICATION = new Caller("test", Caller.Origin.APPLICATION, null);

    @TempDir
    Path dir;
    private EmbeddedBroker broker;
    private Admin admin;

    @BeforeEach
    void start() {
        broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), Map.of("offsets.topic.num.partitions", "1"));
        admin = Admin.create(broker.properties());
        Wait.until("the coordinator", () -> error(call(CatalogAction.SEND_TO_QUEUE, "first")) == Errors.NONE);
    }

    @AfterEach
    void stop() {
        admin.close();
        broker.close();
    }

    private JmsCatalogResponseData call(CatalogAction action, String topic) throws IOException {
        return call(action.request(topic, ""));
    }

    private JmsCatalogResponseData call(JmsCatalogRequestData request) throws IOException {
        return QueueBrowsingClusterTest.call(broker, request, new JmsCatalogResponseData());
    }

    private static Errors error(JmsCatalogResponseData response) {
        return Errors.forCode(response.errorCode());
    }

    private void set(ConfigResource.Type type, String name, String key, String value) throws Exception {
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(type, name), List.of(new AlterConfigOp(new ConfigEntry(key, value), OpType.SET))))
                .all().get();
    }

    @Test
    @Proves({JmsKeys.AUTO_CREATE, JmsKeys.BODY_TYPE, JmsKeys.EXPIRY_TOPIC, DestinationKind.CONFIG})
    void anOperatorDeclaresADestination() throws Exception {
        set(ConfigResource.Type.BROKER, "", JmsKeys.AUTO_CREATE, "false");
        assertThat(error(call(CatalogAction.SEND_TO_QUEUE, "q"))).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        admin.createTopics(List.of(new NewTopic("q", 1, (short) 1))).all().get();
        JmsCatalogResponseData before = call(CatalogAction.SEND_TO_TOPIC, "q");
        assertThat(error(before)).isEqualTo(Errors.NONE);
        assertThat(before.foreignText()).isEqualTo(false);
        assertThat(before.expiryTopic()).isNull();
        set(ConfigResource.Type.TOPIC, "q", DestinationKind.CONFIG, "queue");
        set(ConfigResource.Type.TOPIC, "q", JmsKeys.BODY_TYPE, "text");
        set(ConfigResource.Type.TOPIC, "q", JmsKeys.EXPIRY_TOPIC, "expired");
        assertThat(error(call(CatalogAction.SEND_TO_TOPIC, "q"))).isEqualTo(Errors.INVALID_TOPIC_EXCEPTION);
        JmsCatalogResponseData after = call(CatalogAction.RECEIVE_FROM_QUEUE, "q");
        assertThat(after.foreignText()).isEqualTo(true);
        assertThat(after.expiryTopic()).isEqualTo("expired");
    }

    @Test
    @Proves(JmsKeys.PERMITTED_EXPIRY_TOPIC)
    void theBrokerMovesExpiredMessagesOnceAClientHasPermittedIt() throws Exception {
        set(ConfigResource.Type.TOPIC, "first", JmsKeys.EXPIRY_TOPIC, "expired");
        assertThat(broker.broker().metadata().image().groupConfigs().get("first")).doesNotContainKey(JmsKeys.PERMITTED_EXPIRY_TOPIC);
        call(CatalogAction.SEND_TO_QUEUE, "first");
        assertThat(broker.broker().metadata().image().groupConfigs().get("first")).containsEntry(JmsKeys.PERMITTED_EXPIRY_TOPIC, "expired");
        try (var producer = new KafkaProducer<>(broker.properties(), new StringSerializer(), new StringSerializer())) {
            ProducerRecord<String, String> old = new ProducerRecord<>("first", "old");
            old.headers().add(JmsHeaders.EXPIRATION, new byte[] {'1'});
            producer.send(old).get();
        }
        TopicPartition expired = new TopicPartition("expired", 0);
        Wait.until("the move", () -> admin.listOffsets(Map.of(expired, OffsetSpec.latest())).partitionResult(expired).get().offset() == 1);
    }

    @Test
    @Proves(JmsKeys.QUEUE_TOPIC_ID)
    void aSenderSetsUpTheGroupOncePerTopic() throws Exception {
        admin.deleteShareGroups(List.of("first")).all().get();
        set(ConfigResource.Type.GROUP, "first", JmsKeys.QUEUE_TOPIC_ID, "another");
        call(CatalogAction.SEND_TO_QUEUE, "first");
        assertThat(admin.listGroups().all().get()).extracting(GroupListing::groupId).containsExactly("first");
    }

    @Test
    @Proves({SubscriptionDefinition.TOPIC, SubscriptionDefinition.SELECTOR, SubscriptionDefinition.NO_LOCAL, SubscriptionDefinition.SHARED,
            SubscriptionDefinition.DURABLE})
    void theGroupConfigsDefineASubscription() throws Exception {
        String group = new SubscriptionId(null, "s", true).groupId();
        JmsCatalogRequestData request = CatalogAction.SUBSCRIBE.request("news", group).setShared(true);
        assertThat(error(call(request.setMember("a")))).isEqualTo(Errors.NONE);
        Map<String, String> stored = broker.broker().metadata().image().groupConfigs().get(group);
        assertThat(stored).containsEntry(SubscriptionDefinition.DURABLE, "true");
        request.setMember("b");
        for (Map.Entry<String, String> change : Map.of(SubscriptionDefinition.TOPIC, "other", SubscriptionDefinition.SELECTOR, "x = 1",
                SubscriptionDefinition.NO_LOCAL, "true", SubscriptionDefinition.SHARED, "false").entrySet()) {
            set(ConfigResource.Type.GROUP, group, change.getKey(), change.getValue());
            assertThat(error(call(request)))
                    .isEqualTo(change.getKey().equals(SubscriptionDefinition.SHARED) ? Errors.INVALID_REQUEST : Errors.NON_EMPTY_GROUP);
            set(ConfigResource.Type.GROUP, group, change.getKey(), stored.getOrDefault(change.getKey(), ""));
        }
        assertThat(error(call(request))).isEqualTo(Errors.NONE);
    }

    @Test
    void aQueueCanBeBrowsedAndFetchedWithoutJoining() throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(broker.properties(), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("first", "message")).get();
        }
        assertThat(error(call(CatalogAction.RECEIVE_FROM_QUEUE, "first"))).isEqualTo(Errors.NONE);
        ListShareRecordsRequestData list = ShareRecordMessages.listRequest("first", new TopicPartition("first", 0), 0, 10);
        assertThat(ShareRecordMessages.listing(QueueBrowsingClusterTest.call(broker, list, new ListShareRecordsResponseData())).records()).hasSize(1);
        try (ShareWire member = new ShareWire(broker.port(), "first", broker.broker().metadata().image().topic("first").id())) {
            assertThat(Wait.forValue("the record", () -> ShareWire.offsets(member.fetch(1)), offsets -> !offsets.isEmpty())).containsExactly(0L);
        }
    }

    @Test
    void creationsAreAuditedAndCountAgainstTheQuota() throws Exception {
        Wait.untilAsserted("the audit entry", () -> assertThat(broker.broker().access().trail().latest(ADMIN, 50))
                .extracting(AuditTrail.Entry::toString).anyMatch(entry -> entry.contains("CreateTopics") && entry.contains("first")));
        broker.broker().operations().quotas().alter(APPLICATION, new QuotaOperations.Entity(Map.of("client-id", "wire")),
                Map.of(QuotaType.CONTROLLER_MUTATION_RATE, 1e-6), Set.of()).toCompletableFuture().join();
        AtomicInteger next = new AtomicInteger();
        Wait.until("a refusal", () -> error(call(CatalogAction.SEND_TO_TOPIC, "t" + next.incrementAndGet())) == Errors.THROTTLING_QUOTA_EXCEEDED);
        assertThat(broker.broker().metadata().image().topic("t" + next.get())).isNull();
    }
}
