package org.milena.broker.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.api.registry.SchemaStorage.TOPIC;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.registry.SchemaStorage;
import org.milena.broker.api.registry.SchemaStorage.Entry;
import org.milena.broker.api.registry.SchemaStorage.Right;
import org.milena.broker.config.Proves;
import org.milena.broker.config.SchemaRegistryKeys;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;

/** The broker's side of the schema registry: conditional appends, and the protection of an owned topic. */
class SchemaStorageTest {

    private static final Caller ADMINISTRATOR = new Caller("anna", Caller.Origin.REST, "127.0.0.1");
    private static final List<Entry> ONE_RECORD = List.of(new Entry(new byte[] {1}, new byte[] {2}));

    @TempDir
    Path dir;

    @Test
    void appendsOnlyAtTheExpectedOffset() {
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir)) {
            SchemaStorage storage = broker.broker().schemaStorage();
            assertThat(join(storage.exists())).isFalse();
            join(storage.create());
            join(storage.create());
            String id = storage.topic().orElseThrow().id();

            assertThat(join(storage.append(id, 0, ONE_RECORD))).isTrue();
            assertThat(join(storage.append(id, 0, ONE_RECORD))).isFalse();
            assertThat(join(storage.append(id, 2, ONE_RECORD))).isFalse();
            assertThat(join(storage.endOffset())).isEqualTo(1);
            assertThat(join(storage.read(0, 10)).records()).hasSize(1);
        }
    }

    @Test
    @Proves(SchemaRegistryKeys.OWNER)
    void clientsCanChangeTheTopicOnlyWhileThisClusterDoesNotOwnIt() throws Exception {
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir); Admin admin = Admin.create(broker.properties());
             var producer = new KafkaProducer<>(broker.properties("client.id", "__admin_client", "enable.idempotence", "false"),
                     new StringSerializer(), new StringSerializer())) {
            SchemaStorage storage = broker.broker().schemaStorage();
            ProducerRecord<String, String> record = new ProducerRecord<>(TOPIC, "key", "value");
            admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1).configs(Map.of(SchemaRegistryKeys.OWNER, "the-mirrored-cluster"))))
                    .all().get();
            assertThat(producer.send(record).get().offset()).isZero();
            String id = storage.topic().orElseThrow().id();
            assertThatThrownBy(() -> join(storage.append(id, 1, ONE_RECORD))).hasMessageContaining("does not own");

            join(storage.takeOver(ADMINISTRATOR));

            assertThat(join(storage.append(id, 1, ONE_RECORD))).isTrue();
            assertThatThrownBy(() -> producer.send(record).get()).hasCauseInstanceOf(InvalidTopicException.class);
            assertThatThrownBy(() -> admin.deleteTopics(List.of(TOPIC)).all().get()).hasCauseInstanceOf(InvalidTopicException.class);
            assertThatThrownBy(() -> admin.createPartitions(Map.of(TOPIC, NewPartitions.increaseTo(2))).all().get())
                    .hasCauseInstanceOf(InvalidTopicException.class);
            assertThatThrownBy(() -> set(admin, "cleanup.policy", "compact,delete")).hasCauseInstanceOf(InvalidConfigurationException.class);
            assertThatThrownBy(() -> set(admin, SchemaRegistryKeys.OWNER, "")).hasCauseInstanceOf(ClusterAuthorizationException.class);
            set(admin, "segment.ms", "3600000");

            join(broker.broker().operations().topics().alterSettings(ADMINISTRATOR, TOPIC, Collections.singletonMap(SchemaRegistryKeys.OWNER, null)));
            assertThat(producer.send(record).get().offset()).isEqualTo(2);
        }
    }

    @Test
    @Proves(SchemaRegistryKeys.ANONYMOUS_ACCESS)
    void anonymousCallersGetOnlyWhatTheOperatorHasOpened() {
        Caller anonymous = new Caller(Caller.ANONYMOUS, Caller.Origin.REST, "127.0.0.1");
        Map.of("none", List.<Right>of(), "read", List.of(Right.READ), "write", List.of(Right.READ, Right.REGISTER, Right.DELETE, Right.CONFIGURE))
                .forEach((access, rights) -> {
                    try (EmbeddedBroker broker = EmbeddedBroker.start(dir.resolve(access), new InMemoryMetadataStore(),
                            Map.of(SchemaRegistryKeys.ANONYMOUS_ACCESS, access))) {
                        SchemaStorage storage = broker.broker().schemaStorage();
                        assertThat(List.of(Right.values())).filteredOn(right -> storage.allows(anonymous, right, null)).isEqualTo(rights);
                    }
                });
    }

    private static void set(Admin admin, String name, String value) throws Exception {
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, TOPIC),
                List.of(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET)))).all().get();
    }

    private static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }
}
