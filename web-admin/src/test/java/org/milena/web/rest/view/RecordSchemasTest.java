package org.milena.web.rest.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.records.content.ContentReader;
import org.milena.records.content.RegisteredSchema;
import org.milena.records.content.SchemaRegistry;
import org.milena.schema.InvalidSchemaException;
import org.milena.schema.SchemaType;
import org.milena.schema.client.RegistryClientException;
import org.milena.schema.client.RegistryClientException.Kind;
import org.milena.schema.format.Schemas;
import org.milena.schema.wire.SchemaId;
import org.milena.web.messages.SchemaChoice;
import org.milena.web.rest.json.InvalidFieldException;
import org.milena.web.rest.json.JsonInput;

/** Records with {@code format=schema}. */
class RecordSchemasTest {

    /** Their ids count from 1. */
    private static final List<RegisteredSchema> SCHEMAS = List.of(
            schema(1, SchemaType.AVRO, """
                    {"type":"record","name":"Order","fields":[{"name":"id","type":"long"},{"name":"city","type":["null","string"]}]}"""),
            schema(2, SchemaType.PROTOBUF, "syntax = \"proto3\"; message Order { int64 id = 1; string city = 2; } message Ping { bool up = 1; }"),
            schema(3, SchemaType.JSON, "{\"type\":\"object\",\"properties\":{\"id\":{\"type\":\"integer\"}}}"),
            schema(4, SchemaType.AVRO, """
                    {"type":"array","items":{"type":"record","name":"R","fields":[{"name":"%s","type":"null"}]}}""".formatted("n".repeat(1000))),
            schema(5, SchemaType.AVRO, """
                    [{"type":"record","name":"Created","fields":[]},{"type":"record","name":"Deleted","fields":[]}]"""));

    private final List<SchemaChoice> requested = new ArrayList<>();
    private final SchemaRegistry registry = (schemaId, subject) -> {
        int id = schemaId.number();
        if (id > SCHEMAS.size()) {
            throw new RegistryClientException(id == 403 ? Kind.FORBIDDEN : id == 503 ? Kind.UNAVAILABLE : Kind.NOT_FOUND, "No schema " + id, null);
        }
        return SCHEMAS.get(id - 1);
    };
    private final SchemaDecoder decoder = new SchemaDecoder(new ContentReader(registry));
    private final SchemaEncoder encoder = new SchemaEncoder("orders", (choice, subject) -> {
        requested.add(choice);
        return registry.schema(SchemaId.of(choice.id() == null ? 1 : choice.id()), subject);
    });

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void everyFormatReturnsWhatWasProduced(int id) {
        String order = "{\"id\":9007199254740993,\"city\":\"부산\"}";

        RecordView view = view(record("{\"value\":" + order + ",\"valueSchema\":{\"id\":" + id + "}}").value());

        assertThat(view.value().orElseThrow()).hasToString(order);
        assertThat(view.valueSchema()).hasValue(new RecordSchemaView(Optional.of(id), id == 2 ? Optional.of("Order") : Optional.empty(),
                Optional.empty()));
        assertThat(view.valueBase64()).isEmpty();
    }

    @Test
    void theTopicsSubjectsAreTheDefaultAndAreResolvedOnce() {
        String body = "{\"key\":{\"id\":1,\"city\":null},\"value\":{\"id\":2,\"city\":\"A\"}}";
        record(body);

        assertThat(HexFormat.of().formatHex(record(body).value())).isEqualTo("0000000001" + "04" + "020241");
        assertThat(requested).containsExactly(new SchemaChoice(null, "orders-key", null), new SchemaChoice(null, "orders-value", null));
    }

    @Test
    void aProtobufMessageIsChosenByName() {
        assertThat(view(record("{\"value\":{\"up\":true},\"valueSchema\":{\"id\":2,\"message\":\"Ping\"}}").value()).valueSchema().orElseThrow()
                .message()).hasValue("Ping");
    }

    @Test
    void aUnionKeepsItsBranch() {
        RecordView view = view(record("{\"value\":{},\"valueSchema\":{\"id\":5,\"branches\":{\"\":\"Deleted\"}}}").value());

        assertThat(view.value().orElseThrow()).hasToString("{}");
        assertThat(view.valueSchema().orElseThrow().branches()).hasValue(Map.of("", "Deleted"));
        assertRefused("{\"value\":{},\"valueSchema\":{\"id\":5,\"branches\":{\"\":\"Moved\"}}}", "Moved");
        assertRefused("{\"value\":{},\"valueSchema\":{\"id\":5,\"branches\":{\"\":null}}}", "valueSchema.branches must");
    }

    @Test
    void onlyAnEncodedPartLosesItsSchemaHeader() {
        NewRecord record = record("""
                {"keyBase64":"AQ==","value":{"id":2,"city":null},
                 "headers":[{"name":"__key_schema_id","valueBase64":"AAAAAAQ="},{"name":"__value_schema_id","valueBase64":"AAAAAAQ="}]}""");

        assertThat(record.headers()).map(Header::name).containsExactly("__key_schema_id");
    }

    @Test
    void tombstonesAndBase64NeedNoSchema() {
        assertThat(record("{\"keyBase64\":\"AQ==\",\"value\":null}")).satisfies(record -> {
            assertThat(record.key()).containsExactly(1);
            assertThat(record.value()).isNull();
        });
        assertThat(requested).isEmpty();
    }

    @Test
    void undecodableContentIsReturnedInBase64WithTheReason() {
        RecordView view = view(new byte[] {0, 0, 0, 0, 9});

        assertThat(view.value()).isEmpty();
        assertThat(view.valueBase64()).hasValue("AAAAAAk=");
        assertThat(view.valueError()).hasValue("No schema 9");
    }

    @Test
    void aResponseDecodesOnlyUpToItsLimit() {
        byte[] nulls = HexFormat.of().parseHex("0000000004" + "d81d" + "00"); // 1,900 items, 1.9 MB of JSON
        for (int i = 0; i < 9; i++) {
            assertThat(view(nulls).valueError()).isEmpty();
        }

        assertThat(view(nulls).valueError().orElseThrow()).contains("Request fewer records");
    }

    @Test
    void aRefusalNamesTheMember() {
        assertRefused("{\"value\":{\"id\":\"x\",\"city\":null}}", "records[0].value does not match its schema (Avro, schema 1): id");
        assertRefused("{\"value\":{\"id\":\"x\"},\"valueSchema\":{\"id\":3}}", "records[0].value does not match its schema (JSON Schema, schema 3)");
        assertRefused("{\"value\":1,\"valueSchema\":{\"id\":9}}", "records[0].valueSchema cannot be resolved. No schema 9");
        assertRefused("{\"value\":1,\"valueSchema\":{\"id\":1,\"version\":1}}", "valueSchema.id cannot be combined");
        assertRefused("{\"valueBase64\":\"\",\"valueSchema\":{\"id\":1}}", "valueBase64 cannot be combined with valueSchema");
        assertThatThrownBy(() -> input("{\"value\":1,\"valueSchema\":{}}").toNewRecord("records[0]", ContentFormat.TEXT, ContentFormat.JSON, encoder))
                .hasMessageContaining("records[0].valueSchema needs format=schema");
    }

    @Test
    void aRegistryThatRefusesOrIsDownIsNotTheFaultOfTheBody() {
        assertThatThrownBy(() -> record("{\"value\":1,\"valueSchema\":{\"id\":403}}"))
                .isInstanceOfSatisfying(OperationException.class, e -> assertThat(e.error()).isEqualTo("TOPIC_AUTHORIZATION_FAILED"));
        assertThatThrownBy(() -> record("{\"value\":1,\"valueSchema\":{\"id\":503}}"))
                .isInstanceOfSatisfying(OperationException.class, e -> assertThat(e.retriable()).isTrue());
    }

    private void assertRefused(String body, String message) {
        assertThatThrownBy(() -> record(body)).isInstanceOf(InvalidFieldException.class).hasMessageContaining(message);
    }

    private NewRecord record(String body) {
        return input(body).toNewRecord("records[0]", ContentFormat.SCHEMA, ContentFormat.SCHEMA, encoder);
    }

    private static NewRecordInput input(String body) {
        return JsonInput.read(body.getBytes(StandardCharsets.UTF_8), NewRecordInput.class);
    }

    private RecordView view(byte[] value) {
        StoredRecord stored = new StoredRecord(0, Instant.EPOCH, null, -1, value, value.length, List.of());
        return RecordView.of(0, stored, ContentFormat.SCHEMA, ContentFormat.SCHEMA, decoder);
    }

    private static RegisteredSchema schema(int id, SchemaType type, String text) {
        try {
            return new RegisteredSchema(id, null, null, Schemas.parse(type, text, List.of()));
        } catch (InvalidSchemaException e) {
            throw new AssertionError(e);
        }
    }
}
