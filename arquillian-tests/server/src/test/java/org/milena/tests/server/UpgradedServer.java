package org.milena.tests.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.Reader;
import java.net.CookieManager;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.connect.file.FileStreamSinkConnector;
import org.milena.testing.Wait;
import org.milena.testing.server.AppServer;

/** A server with the data directory and the config of an earlier release, as {@code write-release-data} in {@code ejb-broker/ejb} packed them. */
final class UpgradedServer {

    static final Path RESOURCES = Path.of("src", "test", "resources", "release");

    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final String ADMIN_PASSWORD = "released-admin";

    private final AppServer server;
    /** Authorization headers, by user or job. */
    private final Properties logins = new Properties();

    /** Unpacks the fixture for a server without data, and deploys nothing yet. */
    UpgradedServer(AppServer server, String fixture) throws IOException, URISyntaxException {
        this.server = server;
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(RESOURCES.resolve(fixture)))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = server.data().resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip, file);
            }
        }
        Files.copy(Path.of(FileStreamSinkConnector.class.getProtectionDomain().getCodeSource().getLocation().toURI()),
                Files.createDirectories(server.data().resolve("connect/plugins")).resolve("connect-file.jar"));
        server.config().remove("milena.admin.password");
        load("milena.properties", server.config());
        load("logins.properties", logins);
        logins.put("admin", "Basic " + Base64.getEncoder().encodeToString(("admin:" + ADMIN_PASSWORD).getBytes(UTF_8)));
    }

    private void load(String file, Properties target) throws IOException {
        try (Reader reader = Files.newBufferedReader(server.data().resolve(file))) {
            target.load(reader);
        }
    }

    HttpResponse<String> send(String login, String method, String path, String body, String accept) throws IOException, InterruptedException {
        return HTTP.send(HttpRequest.newBuilder(URI.create(server.url() + path)).timeout(SqlOnServer.TIMEOUT)
                .headers("Authorization", logins.getProperty(login), "Content-Type", "application/json", "Accept", accept)
                .method(method, HttpRequest.BodyPublishers.ofString(body)).build(), BodyHandlers.ofString());
    }

    JsonElement expect(int status, String login, String method, String path, String body) throws IOException, InterruptedException {
        HttpResponse<String> response = send(login, method, path, body, "*/*");
        assertThat(response.statusCode()).as("%s %s: %s", method, path, response.body()).isEqualTo(status);
        return JsonParser.parseString(response.body());
    }

    /** Logs in at the mock provider, and returns the status of a GET request with the resulting session. */
    int getAfterSingleSignOn(String claims, String path) throws IOException, InterruptedException {
        HttpClient browser = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).cookieHandler(new CookieManager())
                .followRedirects(HttpClient.Redirect.NORMAL).build();
        String form = visit(browser, server.url() + "/milena/login/oidc").uri().toString();
        visit(browser, form.replace("/login?", "/authorize?") + "&claims=" + URLEncoder.encode(claims, UTF_8));
        return visit(browser, server.url() + path).statusCode();
    }

    private static HttpResponse<Void> visit(HttpClient browser, String url) throws IOException, InterruptedException {
        return browser.send(HttpRequest.newBuilder(URI.create(url)).timeout(Wait.TIMEOUT).build(), BodyHandlers.discarding());
    }

    /** The config of a Kafka client of {@code admin} or {@code olga}. */
    Map<String, Object> client(String user) {
        return Map.of("bootstrap.servers", server.config().getProperty("listeners").split("://")[1], "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "PLAIN", "isolation.level", "read_committed",
                "sasl.jaas.config", "%s required username=\"%s\" password=\"released-%2$s\";".formatted(PlainLoginModule.class.getName(), user));
    }

    /** Returns the committed values of a topic once it has at least {@code count}. A timeout shows the response of the status path. */
    List<String> read(String topic, int count, String statusPath) {
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(client("olga"), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            consumer.seekToBeginning(List.of());
            Wait.until(count + " records of " + topic, SqlOnServer.TIMEOUT, () -> {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> values.add(record.value()));
                return values.size() >= count;
            }, () -> send("admin", "GET", statusPath, "", "*/*").body());
        }
        return values;
    }
}
