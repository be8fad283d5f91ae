package org.milena.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.registry.ApiClient.avro;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.Restore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.RestoredImages;

/** After a restore from a recovery point, the registry skips the ids that may have been assigned after the point. */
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
    void eachContextSkipsOneGapPerGeneration() {
        restore(2);
        assertThat(api.register("same", avro("A"))).isEqualTo(1);
        assertThat(api.register("b", avro("B"))).isEqualTo(200_002);
        assertThat(ApiClient.of(broker).register("c", avro("C"))).isEqualTo(200_003);
        assertThat(api.register(":.new:d", avro("D"))).isEqualTo(200_001);

        restore(5);
        assertThat(api.register("e", avro("E"))).isEqualTo(500_004);
        assertThat(api.register(":.new:f", avro("F"))).isEqualTo(500_002);
        assertThat(api.register(":.newer:g", avro("G"))).isEqualTo(500_001);
    }

    @Test
    void aLostSchemaCanBeImportedIntoTheGap() {
        restore(1);
        assertThat(api.register("b", avro("B"))).isEqualTo(100_002);
        api.ok("PUT /mode/lost", "{'mode':'IMPORT'}");
        assertThat(api.register("lost", avro("Lost").put("id", 2))).isEqualTo(2);
        assertThat(api.register("c", avro("C"))).isEqualTo(100_003);
    }

    @Test
    void aGapBeyondTheLastIdIsRefused() {
        restore(21_475);
        assertThat(api.fails(42205, "POST /subjects/b/versions", avro("B"))).contains("ids are exhausted", "IMPORT");
        assertThat(api.ok("GET /subjects")).isEqualTo("['a']");
        api.ok("PUT /mode/b", "{'mode':'IMPORT'}");
        assertThat(api.register("b", avro("B").put("id", 900_000))).isEqualTo(900_000);
    }
}
