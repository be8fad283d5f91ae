package org.milena.tests.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.importer.ZipImporter;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;
import org.milena.testing.server.AppServer;
import org.milena.tests.application.AdminApplication;
import org.milena.tests.application.Operations;

/** A separate WAR that bundles {@code milena-broker-api}, with the example of docs/develop/broker-api.md. */
@SecondTier
class BrokerApiIT {

    private static final Path PAGE = Path.of("../../docs/develop/broker-api.md");
    private static final String JAR = "milena-broker-api.jar";

    private static Path war;

    @BeforeAll
    static void buildApplication(@TempDir Path directory) throws IOException {
        String example = Pattern.compile("(?ms)^```java\n(.*?)^```").matcher(Files.readString(PAGE)).results().findFirst().orElseThrow().group(1);
        Path source = Files.writeString(directory.resolve("Tenants.java"), example);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "--release", "17", "-proc:none", "-d", directory.toString(),
                source.toString())).as("the compiler's exit code").isZero();
        EnterpriseArchive milena = ShrinkWrap.create(ZipImporter.class).importFrom(AppServer.ear().toFile()).as(EnterpriseArchive.class);
        war = directory.resolve("admin.war");
        ShrinkWrap.create(WebArchive.class).addClasses(AdminApplication.class, Operations.class)
                .addAsResource(directory.resolve("com/acme/Tenants.class").toFile(), "com/acme/Tenants.class")
                .addAsLibrary(milena.get("lib/" + JAR).getAsset(), JAR).as(ZipExporter.class).exportTo(war.toFile());
    }

    @Test
    void anApplicationInjectsEveryOperation() throws Exception {
        AppServer server = Servers.SHARED.withMilena();
        server.deploy(war);

        assertThat(put(server, "/admin/api/tenants/acme")).isEqualTo("created");
        assertThat(put(server, "/admin/api/tenants/acme")).isEqualTo("exists");
        assertThat(server.get("/admin/api/operations/tenant-acme").body().lines()).containsExactly("partitions 3", "value 7", "offsets [tenant-acme]",
                "quota [1024.0]", "dead letters false", "transaction TRANSACTIONAL_ID_NOT_FOUND", "destination Optional.empty", "visible true",
                "branches []");
        server.awaitLog("CreateTopics by User:tenant-service");

        HttpResponse<String> health = server.get((AppServer.isWildFly() ? "http://127.0.0.1:" + server.managementPort() : "") + "/health/ready");
        assertThat(health.statusCode()).as(health.body()).isEqualTo(200);
        assertThat(health.body()).as("only the EAR has the broker's checks").containsOnlyOnce("milena-readiness");
    }

    @Test
    @LongRun
    void anApplicationStartsBeforeTheBrokerAndOutlivesIt() throws Exception {
        AppServer server = Servers.emptyWithoutPassword();
        server.deploy(war);
        for (int deployment = 0; deployment < 2; deployment++) {
            assertThat(server.get("/admin/api/operations").body()).isEqualTo("BROKER_NOT_AVAILABLE");
            server.deploy(AppServer.ear());
            assertThat(server.get("/admin/api/operations").body()).isEqualTo("1");
            server.undeploy(AppServer.EAR_NAME);
        }
    }

    private static String put(AppServer server, String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(server.url() + path)).PUT(HttpRequest.BodyPublishers.noBody()).build();
        return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build().send(request, HttpResponse.BodyHandlers.ofString()).body();
    }
}
