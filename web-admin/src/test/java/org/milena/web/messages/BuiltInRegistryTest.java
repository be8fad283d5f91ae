package org.milena.web.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.records.content.RegisteredSchema;
import org.milena.registry.Registry;
import org.milena.registry.RegistryEditor;
import org.milena.registry.model.Schema;
import org.milena.schema.SchemaType;
import org.milena.schema.client.RegistryClientException;
import org.milena.schema.client.RegistryClientException.Kind;
import org.milena.schema.wire.SchemaId;
import org.milena.testing.Wait;

/** Schemas are registered through a second instance of the registry, as they would be through another broker. */
class BuiltInRegistryTest {

    private static final Caller ANNA = new Caller("anna", Caller.Origin.REST, null);

    private final AtomicLong nanos = new AtomicLong();
    private EmbeddedBroker broker;
    private Registry registry;
    private RegistryEditor editor;
    private BuiltInRegistry schemas;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        broker = EmbeddedBroker.start(directory);
        registry = new Registry(broker.broker().schemaStorage(), Wait.TIMEOUT, 1 << 20);
        editor = new Registry(broker.broker().schemaStorage(), Wait.TIMEOUT, 1 << 20).editor(ANNA);
        schemas = new BuiltInRegistry(() -> registry, Wait.TIMEOUT, nanos::get);
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void anUnknownIdCreatesNoTopicAndIsLookedUpAgainAfterASecond() {
        assertThatThrownBy(() -> schema(1))
                .isInstanceOfSatisfying(RegistryClientException.class, e -> assertThat(e.kind()).isEqualTo(Kind.NOT_FOUND));
        assertThat(registry.status()).isEqualTo(Registry.Status.ABSENT);
        int id = register("\"int\"");

        assertThatThrownBy(() -> schema(id)).hasMessage("The schema registry has no schema " + id);
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));

        assertThat(schema(id).description()).isEqualTo("Avro, schema " + id);
    }

    @Test
    void aSoftDeletedVersionDecodesButIsNotTheLatest() {
        int first = register("\"int\"");
        int second = register("\"long\"");
        editor.deleteVersion("orders-value", 2, false);

        assertThat(schema(second).parsed().canonicalText()).contains("long");
        assertThat(schemas.find(ANNA, new SchemaChoice(null, "orders-value", null)).id()).isEqualTo(first);
        assertThatThrownBy(() -> schemas.find(ANNA, new SchemaChoice(null, "orders-value", 2)))
                .isInstanceOfSatisfying(RegistryClientException.class, e -> assertThat(e.kind()).isEqualTo(Kind.NOT_FOUND));
    }

    @Test
    void aSchemaOfAnotherContextDecodesByItsGuidButIsNotProducedUnderItsId() {
        int id = register("\"int\"");
        editor.register(":.eu:payments-value", new Schema(SchemaType.AVRO, "\"string\"", List.of()), false);
        RegisteredSchema payment = schemas.find(ANNA, new SchemaChoice(null, ":.eu:payments-value", null));
        assertThat(payment.id()).isEqualTo(id);

        assertThat(schemas.schema(SchemaId.of(payment.guid()), "payments-value").id()).isEqualTo(id);
        RegisteredSchema elsewhere = schemas.schema(SchemaId.of(payment.guid()), "orders-value");
        assertThat(elsewhere.parsed().canonicalText()).contains("string");
        assertThat(elsewhere.id()).isZero();
        schemas.requireReadable(payment, "payments-value");
        assertThatThrownBy(() -> schemas.requireReadable(payment, "orders-value")).hasMessageContaining("another context");
    }

    @Test
    void anIdOfTwoContextsIsRefusedWithBothSubjects() {
        int id = editor.register("shop.Paid", new Schema(SchemaType.PROTOBUF, "package shop; message Paid {}", List.of()), false).id();
        editor.register(":.linked:orders-value", new Schema(SchemaType.AVRO, "\"string\"", List.of()), false);

        assertThatThrownBy(() -> schema(id)).hasMessageContainingAll("shop.Paid", ":.linked:orders-value", "alias")
                .isInstanceOfSatisfying(RegistryClientException.class, e -> assertThat(e.kind()).isEqualTo(Kind.REFUSED));
    }

    private RegisteredSchema schema(int id) {
        return schemas.schema(SchemaId.of(id), "orders-value");
    }

    private int register(String text) {
        return editor.register("orders-value", new Schema(SchemaType.AVRO, text, List.of()), false).id();
    }
}
