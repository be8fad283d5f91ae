package org.milena.tests.release;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.util.List;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.ByteArrayAsset;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.testing.Wait;
import org.milena.testing.server.AppServer;
import org.milena.tests.server.Servers;
import org.milena.tests.store.StoreClient;

/** An application that bundles the jars of a released {@code milena-cdi} works with this build's resource adapter. */
class ReleasedCdiIT {

    private AppServer server;

    private static WebArchive application(String version, String prefix) throws IOException {
        return ShrinkWrap.create(WebArchive.class, "released-cdi.war").addClasses(ReleasedCdiBean.Parcel.class, ReleasedCdiServlet.class)
                .addAsResource(beanWithPrefix(prefix), ReleasedCdiBean.class.getName().replace('.', '/') + ".class")
                .addAsLibraries(jar("milena-cdi", version), jar("milena-connector-spi", version))
                .addAsResource(new StringAsset("milena.connector.sender.reports.topic=" + prefix + "-reports"),
                        "META-INF/microprofile-config.properties");
    }

    /** The releases share a broker, so each needs its own topics and groups. The class file stays valid if the prefix keeps its length. */
    private static ByteArrayAsset beanWithPrefix(String prefix) throws IOException {
        try (InputStream in = ReleasedCdiBean.class.getResourceAsStream("ReleasedCdiBean.class")) {
            return new ByteArrayAsset(new String(in.readAllBytes(), ISO_8859_1).replace("cdi04", prefix).getBytes(ISO_8859_1));
        }
    }

    private static File jar(String artifact, String version) {
        return new File("src/test/resources/release", artifact + "-" + version + ".jar");
    }

    @ParameterizedTest
    @CsvSource({"0.4.0, cdi04", "0.5.0, cdi05"})
    void sendersAndListenersWork(String version, String prefix) throws Exception {
        server = Servers.SHARED.withMilena();
        server.deploy(Servers.RAR);
        Servers.deploy(server, application(version, prefix));
        awaitStatus("state=PAUSED");

        assertThat(get("ship?id=bad"))
                .isEqualTo("RecordPosition[topic=" + prefix + "-parcels, partition=1, offset=0, timestamp=2026-01-01T00:00:00Z]");
        assertThat(get("roll-back?id=lost")).isEqualTo("Rolled back");
        assertThat(get("ship?id=good")).startsWith("RecordPosition");
        assertThat(get("too-large")).isEqualTo("MESSAGE_TOO_LARGE false");
        get("resume");

        try (StoreClient client = new StoreClient(server, server.bootstrap())) {
            List<String> parcels = List.of(json("bad"), json("good"));
            assertThat(client.awaitValues(prefix + "-parcels", parcels)).isEqualTo(parcels);
            List<String> reports = List.of("batch bad", "batch good", "queue bad delayed", "queue good delayed",
                    "single " + prefix + "-parcels 1 2026-01-01T00:00:00Z good Parcel[id=good, grams=250, packed=2026-01-01T00:00:00Z] servlet 1");
            assertThat(client.awaitValues(prefix + "-reports", reports)).containsExactlyInAnyOrderElementsOf(reports);
            assertThat(client.awaitValues(prefix + "-parcels.DLT", List.of(json("bad")))).hasSize(1);
        }
        awaitStatus("state=RUNNING", "processedRecords=1", "deadLetters=1", "A bad parcel");
        get("pause");
        awaitStatus("state=PAUSED");
    }

    private static String json(String id) {
        return "{\"grams\":250,\"id\":\"" + id + "\",\"packed\":\"2026-01-01T00:00:00Z\"}";
    }

    private void awaitStatus(String... parts) {
        Wait.untilAsserted("the listener's status", () -> assertThat(get("status")).contains(parts));
    }

    private String get(String action) throws IOException, InterruptedException {
        HttpResponse<String> response = server.get("/released-cdi/" + action);
        assertThat(response.statusCode()).as("%s: %s", action, response.body()).isEqualTo(200);
        return response.body();
    }
}
