package org.milena.tests.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.X509Bundle;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.LongRun;
import org.milena.testing.Ports;
import org.milena.testing.Wait;
import org.milena.testing.server.AppServer;

/**
 * Connect, SQL and their pages on a server that is set up as for production: only HTTPS, and no automatic creation of topics. The server's JVM does
 * not trust the certificate, which does not name the listener's address either.
 */
@LongRun
class HttpsOnlyIT {
    private static final String TOPIC = "secure_orders";

    private AppServer server;
    private HttpClient http;
    private String url;
    private ConnectOnServer connect;

    @Test
    void theServicesWorkWithoutSettingsAndStopBeforeTheBroker() throws Exception {
        try (AppServer own = AppServer.underTest("https-only")) {
            start(own);
            aSourceWaitsForItsTopicAndRegistersItsSchema();
            assertSqlReadsTheTopic();
            awaitPage("/sql-queries", page -> assertThat(page).doesNotContain("cannot be reached", "is not deployed"));
            aMigrationCallsItsOwnWorker();

            server.undeploy(AppServer.EAR_NAME);
            assertThat(String.join("\n", server.log())).contains("milena-connect has stopped before", "milena-sql has stopped before");
            assertThat(new SqlOnServer(server).engine()).isEmpty();
            server.deploy(AppServer.ear());
            connect.awaitRunning();
            assertSqlReadsTheTopic();

            int running = server.log().size();
            server.stop();
            assertThat(server.log().stream().skip(running)).noneMatch(line -> line.contains("could not be established"));
        }
    }

    private void start(AppServer own) throws Exception {
        server = own;
        server.config().putAll(Map.of("milena.admin.password", Servers.ADMIN_PASSWORD, "auto.create.topics.enable", "false",
            "group.initial.rebalance.delay.ms", "0", "milena.login.user.header", "X-Test-User", "milena.login.groups.header", "X-Test-Groups",
            "milena.login.proxies", "127.0.0.1", "milena.login.roles", "staff:administrator"));
        new SqlOnServer(server).configure();
        int port = Ports.reserve();
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(KeyStore.getInstance(serveOnlyHttps(port).toFile(), CertificateAuthority.PASSWORD.toCharArray()));
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).sslContext(tls).build();
        url = "https://localhost:" + port;
        connect = new ConnectOnServer(server, Servers.ADMIN_PASSWORD, url, http);
        connect.installPlugins(server.data().resolve("connect/plugins"));
        for (Path archive : List.of(SqlOnServer.war(), Path.of(System.getProperty("milena.test.connect")))) {
            server.deployAtBoot(archive);
        }
        server.start();
        server.deploy(AppServer.ear());
        connect.awaitRunning();
    }

    /** Returns a truststore for the test's client. */
    private Path serveOnlyHttps(int port) throws Exception {
        CertificateAuthority authority = new CertificateAuthority();
        X509Bundle issued = authority.issue("CN=localhost", builder -> builder.addSanDnsName("localhost"));
        char[] stockPassword = (AppServer.isWildFly() ? "password" : "changeit").toCharArray();
        Path file = server.directory().resolve(AppServer.isWildFly() ? "configuration/application.keystore" : "config/keystore.p12");
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(Files.exists(file) ? new ByteArrayInputStream(Files.readAllBytes(file)) : null, stockPassword);
        keys.setKeyEntry("s1as", issued.getKeyPair().getPrivate(), stockPassword, issued.getCertificatePath());
        try (OutputStream out = Files.newOutputStream(file)) {
            keys.store(out, stockPassword);
        }
        if (AppServer.isWildFly()) {
            server.editConfiguration("<http-listener [^>]*>", "");
            server.editConfiguration("connector-ref=\"default\"", "connector-ref=\"https\"");
            server.editConfiguration("\\$\\{jboss.https.port:8443}", String.valueOf(port));
        } else {
            server.editConfiguration("<network-listener (?=[^>]*\"http-listener-1\")", "$0enabled=\"false\" ");
            server.editConfiguration("port=\"\\d+\"(?=[^>]*\"http-listener-2\")", "port=\"" + port + "\"");
        }
        return authority.writePkcs12Truststore(server.directory().resolve("client-truststore.p12"));
    }

    private void aSourceWaitsForItsTopicAndRegistersItsSchema() throws Exception {
        connect.await("PUT", "/connectors/orders/config", Map.of("connector.class", "ClassProbeConnector", "probe", "java.lang.String",
            "topic", TOPIC, "value.converter", "org.milena.connect.converter.AvroConverter", "transforms", "wrap",
            "transforms.wrap.type", "org.apache.kafka.connect.transforms.HoistField$Value", "transforms.wrap.field", "article"), 200, 201);
        awaitPage("/connector?name=orders", page -> assertThat(page).contains("Task 0 cannot write", "waiting for the topic " + TOPIC));
        awaitPage("/connectors", page -> assertThat(page).contains("Cannot write"));
        createTopic(server.bootstrap(), TOPIC);
        Wait.until("the record", () -> connect.send("GET", "/connectors/orders/offsets", null).body().contains(TOPIC));
        awaitPage("/connectors", page -> assertThat(page).contains("Running").doesNotContain("Cannot write"));
    }

    private void aMigrationCallsItsOwnWorker() throws Exception {
        try (EmbeddedBroker source = EmbeddedBroker.start(server.directory().resolve("source"), new InMemoryMetadataStore(), Map.of())) {
            createTopic(source.bootstrap(), "moved");
            connect.await("POST", "/milena/migrations",
                Map.of("name", "move", "source", Map.of("bootstrapServers", source.bootstrap()), "topics", List.of("moved")), 201);
            connect.await("DELETE", "/milena/migrations/move", null, 204);
        }
    }

    private static void createTopic(String bootstrap, String name) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            admin.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
        }
    }

    /** The engine gets the column's name from the registry. */
    private void assertSqlReadsTheTopic() {
        HttpRequest.Builder request = new SqlOnServer(server).request("").uri(URI.create(url + "/milena-sql/api/v1/tables/" + TOPIC));
        Wait.untilAsserted("the table", () -> assertThat(get(request)).contains("\"article\""));
    }

    private void awaitPage(String path, Consumer<String> check) {
        Wait.untilAsserted(path, () -> check.accept(get(HttpRequest.newBuilder(URI.create(url + "/milena" + path)).timeout(Wait.TIMEOUT)
            .header("X-Test-User", "olga").header("X-Test-Groups", "staff"))));
    }

    private String get(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }
}
