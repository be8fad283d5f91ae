package org.milena.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.registry.model.ConfigJson;
import org.milena.registry.model.Schema;
import org.milena.registry.model.SchemaJson;
import org.milena.registry.model.SchemaVersion;
import org.milena.schema.SchemaType;
import org.milena.schema.wire.SchemaFrame;
import org.milena.schema.wire.SchemaId;
import org.milena.testing.Wait;

/** Broker-side validation with the real registry. Schemas are registered through a second instance, as they would be through another broker. */
class RegistryValidatorTest {

    private EmbeddedBroker broker;
    private RegistryEditor editor;
    private KafkaProducer<byte[], byte[]> producer;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        broker = EmbeddedBroker.start(directory);
        broker.broker().schemaValidatorSlot().install(new RegistryValidator(new Registry(broker.broker().schemaStorage())));
        editor = new Registry(broker.broker().schemaStorage(), Wait.TIMEOUT, 1 << 20).editor(new Caller("anna", Caller.Origin.REST, null));
        try (Admin admin = Admin.create(broker.properties())) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1).configs(Map.of("milena.value.schema.validation", "payload")))).all()
                    .get();
        }
        producer = new KafkaProducer<>(broker.properties(), new ByteArraySerializer(), new ByteArraySerializer());
    }

    @AfterEach
    void stop() {
        producer.close();
        broker.close();
    }

    private long send(int id, String payload) throws Exception {
        byte[] bytes = HexFormat.of().parseHex(payload);
        byte[] value = ByteBuffer.allocate(5 + bytes.length).put((byte) 0).putInt(id).put(bytes).array();
        return producer.send(new ProducerRecord<>("orders", value)).get().offset();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            AVRO     | {"type":"record","name":"O","fields":[{"name":"n","type":"double"}]} | 0000000000000000 | 00             | n: the data ends
            PROTOBUF | message O { required int32 n = 1; }                                  | 000801           | 00             | n: the required
            JSON     | {"properties":{"n":{"minimum":1}}}                                   | 7b226e223a317d   | 7b226e223a307d | n: must have
            """)
    void payloadsAreCheckedAgainstASchemaThatWasJustRegistered(SchemaType type, String text, String good, String bad,
            String reason) throws Exception {
        int id = editor.register("orders-value", new Schema(type, text, List.of()), false).id();
        assertThat(send(id, good)).isZero();
        assertThatThrownBy(() -> send(id, bad)).hasCauseInstanceOf(InvalidRecordException.class).hasMessageContaining("schema " + id + ": " + reason);
        assertThat(send(id, good)).isEqualTo(1);
    }

    private void createEvents(String key, String value) throws Exception {
        try (Admin admin = Admin.create(broker.properties())) {
            Map<String, String> configs = Map.of("milena.value.schema.validation", "id", key, value);
            admin.createTopics(List.of(new NewTopic("events", 1, (short) 1).configs(configs))).all().get();
        }
    }

    private SchemaVersion register(String subject, SchemaType type, String text) {
        return editor.register(subject, new Schema(type, text.replace('\'', '"'), List.of()), false);
    }

    private void alias(String subject, String target) {
        editor.updateConfig(subject, ConfigJson.update(SchemaJson.object().put("alias", target)));
    }

    /** The payload is the Avro int 1. */
    private long sendWithHeader(String topic, SchemaId id) throws Exception {
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(topic, new byte[] {2});
        record.headers().add("__value_schema_id", SchemaFrame.header(id, new byte[0]));
        return producer.send(record).get().offset();
    }

    @Test
    void anIdOrGuidMustBelongToTheTargetOfTheTopicsAlias() throws Exception {
        SchemaVersion other = register("other", SchemaType.AVRO, "'double'");
        SchemaVersion own = register(":.eu:orders-value", SchemaType.AVRO, "'int'");
        assertThatThrownBy(() -> send(own.id(), "02")).hasMessageContaining("not registered under subject orders-value");
        alias("orders-value", own.subject());
        assertThat(send(own.id(), "02")).isZero();
        assertThat(sendWithHeader("orders", SchemaId.of(own.guid()))).isEqualTo(1);
        assertThatThrownBy(() -> sendWithHeader("orders", SchemaId.of(other.guid()))).hasMessageContaining("GUID " + other.guid());
    }

    @Test
    void anIdOfTheTopicsContextIsAcceptedUnlessReadersWouldFindAnotherSchema() throws Exception {
        createEvents("confluent.schema.validation.context.name", ".eu");
        SchemaId id = SchemaId.of(register(":.eu:events-value", SchemaType.AVRO, "'int'").id());
        assertThat(sendWithHeader("events", id)).isZero();
        assertThat(register("events-value", SchemaType.AVRO, "'double'").id()).isEqualTo(id.number());
        assertThatThrownBy(() -> sendWithHeader("events", SchemaId.of(99))).hasMessageContaining("does not have in the context .eu");
        assertThatThrownBy(() -> sendWithHeader("events", id)).hasMessageContaining("make events-value an alias of :.eu:events-value");
        alias("events-value", ":.eu:events-value");
        assertThat(sendWithHeader("events", id)).isEqualTo(1);
    }

    @Test
    void aTopicHoldsSeveralRecordTypesUnderTheirOwnSubjects() throws Exception {
        createEvents("confluent.value.subject.name.strategy", "io.confluent.kafka.serializers.subject.TopicRecordNameStrategy");
        for (SchemaVersion version : List.of(register("events-shop.Paid", SchemaType.AVRO, "{'type':'record','name':'shop.Paid','fields':[]}"),
                register("events-shop.Sent", SchemaType.PROTOBUF, "package shop; message Box {} message Sent {}"),
                register("events-Lost", SchemaType.JSON, "{'title':'Lost'}"))) {
            assertThat(sendWithHeader("events", SchemaId.of(version.id()))).isNotNegative();
        }
        SchemaId foreign = SchemaId.of(register("events-old-Found", SchemaType.JSON, "{'title':'Found'}").id());
        assertThatThrownBy(() -> sendWithHeader("events", foreign)).hasMessageContaining("not registered under subject events-Found");
    }

    @Test
    void anIdThatReadersCannotAssignToAContextIsRefusedWithBothSubjects() throws Exception {
        createEvents("confluent.value.subject.name.strategy", "io.confluent.kafka.serializers.subject.RecordNameStrategy");
        SchemaId id = SchemaId.of(register("shop.Paid", SchemaType.AVRO, "{'type':'record','name':'shop.Paid','fields':[]}").id());
        assertThat(register(":.linked:events-value", SchemaType.AVRO, "'int'").id()).isEqualTo(id.number());
        assertThatThrownBy(() -> sendWithHeader("events", id)).hasMessageContainingAll("shop.Paid", ":.linked:events-value", "alias");
        alias("events-value", "shop.Paid");
        assertThat(sendWithHeader("events", id)).isZero();
    }

    @Test
    void anUnusedRegistryRefusesEveryIdAndCreatesNoTopic() {
        assertThatThrownBy(() -> send(1, "00")).hasCauseInstanceOf(InvalidRecordException.class).hasMessageContaining("the registry does not have");
        assertThat(broker.broker().schemaStorage().topic()).isEmpty();
    }

    @Test
    void onlyAPermanentDeletionEndsTheUseOfAnId() throws Exception {
        int id = editor.register("orders-value", new Schema(SchemaType.AVRO, "\"int\"", List.of()), false).id();
        editor.deleteSubject("orders-value", false);
        assertThat(send(id, "02")).isZero();
        editor.deleteSubject("orders-value", true);
        assertThatThrownBy(() -> send(id + 1, "02")).as("an unknown id, which makes the broker catch up").hasMessageContaining("does not have");
        assertThatThrownBy(() -> send(id, "02")).hasMessageContaining("does not have");
    }
}
