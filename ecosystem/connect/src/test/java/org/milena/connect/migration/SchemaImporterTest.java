package org.milena.connect.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.connect.converter.TestRegistry;
import org.milena.service.RegistryClient;

/** Copying schemas through the REST API, between two of Milena's registries. */
class SchemaImporterTest {

    private EmbeddedBroker sourceBroker;
    private EmbeddedBroker targetBroker;
    private TestRegistry source;
    private TestRegistry target;

    @BeforeEach
    void start(@TempDir Path directory) {
        sourceBroker = EmbeddedBroker.start(directory.resolve("source"));
        targetBroker = EmbeddedBroker.start(directory.resolve("target"));
        source = new TestRegistry(sourceBroker);
        target = new TestRegistry(targetBroker);
    }

    @AfterEach
    void stop() {
        source.close();
        target.close();
        sourceBroker.close();
        targetBroker.close();
    }

    /** The source's login takes the way that it takes in a migration: from the request through the connector's config. */
    private List<String> runImport() {
        Source request = new Source("127.0.0.1:9092", null, null, null, null, null, null, null, source.url(), "reader", "secret");
        Plan plan = new Plan("a", "a-1", Map.of(), List.of("t"), List.of(), request.registry(), List.of(), false);
        Optional<Plan> stored = Plan.of(plan.recordsConnector(), plan.recordsConfig((short) 1, 0, true));
        return new SchemaImporter(new RegistryClient(stored.orElseThrow().registry().orElseThrow()), target.client()).run();
    }

    @Test
    void idsVersionsReferencesDeletionsAndLevelsAreKept() {
        source.client().send("PUT", "/config", JsonNodeFactory.instance.objectNode().put("compatibility", "NONE"));
        source.register("z/money", "AVRO", "{'type':'fixed','name':'Money','size':8}");
        source.register("orders-value", "AVRO", "'string'");
        source.register("orders-value", "AVRO", "['null','Money']", new RegistryClient.Reference("Money", "z/money", 1));
        source.client().send("DELETE", "/subjects/orders-value/versions/1", null);
        source.logins().clear();

        assertThat(runImport()).isEmpty();
        assertThat(source.logins()).containsOnly("reader:secret");
        source.register("주문-value", "JSON", "{'type':'string'}");
        assertThat(runImport()).isEmpty();

        for (String path : List.of("/schemas", "/schemas?deleted=true", "/config/orders-value?defaultToGlobal=true")) {
            assertThat(target.client().send("GET", path, null)).isEqualTo(source.client().send("GET", path, null));
        }
        assertThat(target.register("orders-value", "AVRO", "'long'")).as("the next id, in READWRITE mode").isEqualTo(5);
    }

    @Test
    void anIdOfAnotherSchemaIsRefused() {
        source.register("orders-value", "AVRO", "'string'");
        target.register("other-value", "AVRO", "'int'");

        assertThatThrownBy(this::runImport).isInstanceOf(MigrationException.class).hasMessageContaining("The schemas cannot be copied");
        assertThat(target.client().send("GET", "/mode/orders-value?defaultToGlobal=true", null).path("mode").asText()).isEqualTo("READWRITE");

        target.register("orders-value", "AVRO", "'int'");
        assertThatThrownBy(this::runImport).hasMessageContaining("Version 1 of the subject orders-value is another schema");
    }
}
