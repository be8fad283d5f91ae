package org.milena.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.registry.ApiClient.avro;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.config.BackupKeys;
import org.milena.broker.config.ObjectStoreKeys;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.metadata.Restore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.RestoredImages;

/** After a restore from a recovery point, the registry assigns none of the ids that may have been assigned after the point. */
class RestoredIdsTest {

    private EmbeddedBroker broker;
    private ApiClient api;

    @BeforeEach
    void start(@TempDir Path dir) {
        broker = EmbeddedBroker.start(dir);
        api = ApiClient.of(broker);
        assertThat(api.register("a", avro("A"))).isEqualTo(1);
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private void restore(long generation) {
        RestoredImages.publish(broker, "point", Restore.Mode.TAKEN_OVER, generation);
        api = ApiClient.of(broker);
    }

    @Test
    void eachGenerationHasItsOwnIdsInEachContext() {
        restore(2);
        assertThat(api.register("same", avro("A"))).isEqualTo(1);
        assertThat(api.register("b", avro("B"))).isEqualTo(100_200_000);
        assertThat(ApiClient.of(broker).register("c", avro("C"))).isEqualTo(100_200_001);
        assertThat(api.register(":.new:d", avro("D"))).isEqualTo(100_200_000);

        restore(5);
        assertThat(api.register("e", avro("E"))).isEqualTo(100_500_000);
        assertThat(api.register(":.newer:g", avro("G"))).isEqualTo(100_500_000);
    }

    @Test
    void aLostSchemaCanBeImportedUnderItsId() {
        restore(1);
        assertThat(api.register("b", avro("B"))).isEqualTo(100_100_000);
        api.ok("PUT /mode/lost", "{'mode':'IMPORT'}");
        assertThat(api.register("lost", avro("Lost").put("id", 2))).isEqualTo(2);
        assertThat(api.register("c", avro("C"))).isEqualTo(100_100_001);
    }

    @Test
    void onlyAClusterThatTakesPointsLeavesTheIdsOfItsSuccessors(@TempDir Path dir) throws IOException {
        importId(100_099_999);
        assertThat(api.register("b", avro("B"))).isEqualTo(100_100_000);

        broker.close();
        broker = EmbeddedBroker.start(dir.resolve("broker"), new InMemoryMetadataStore(),
                Map.of(ObjectStoreKeys.URL, "file:" + Files.createDirectory(dir.resolve("bucket")), BackupKeys.INTERVAL_MS, "10000"));
        api = ApiClient.of(broker);
        assertThat(api.register("a", avro("A"))).isEqualTo(1);
        importId(100_099_999);
        assertThat(api.register("b", avro("B"))).isEqualTo(110_000_000);
    }

    private void importId(int id) {
        api.ok("PUT /mode/imported", "{'mode':'IMPORT'}");
        assertThat(api.register("imported", avro("Imported" + id).put("id", id))).isEqualTo(id);
    }

    @Test
    void refusesWhenTheGenerationHasNoIdLeft() {
        restore(1);
        importId(2_145_000_000);
        assertThat(api.fails(42205, "POST /subjects/b/versions", avro("B"))).contains("ids are exhausted", "IMPORT");
        assertThat(api.ok("GET /subjects")).isEqualTo("['a','imported']");
    }
}
