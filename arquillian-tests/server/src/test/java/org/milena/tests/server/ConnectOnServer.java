package org.milena.tests.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.apache.kafka.connect.file.FileStreamSinkConnector;
import org.milena.testing.Wait;
import org.milena.testing.server.AppServer;

/** {@code milena-connect.war} on a server, as an administrator uses it, with a pipeline that copies one file to another through a topic. */
final class ConnectOnServer {
    static final String WAR_NAME = "milena-connect.war";

    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final String TEXT = "org.apache.kafka.connect.storage.StringConverter";

    private final AppServer server;
    private final String password;
    private final String url;
    private final HttpClient http;
    private final Set<String> served = new HashSet<>();

    ConnectOnServer(AppServer server, String password) {
        this(server, password, server.url(), HTTP);
    }

    ConnectOnServer(AppServer server, String password, String url, HttpClient http) {
        this.url = url;
        this.http = http;
        this.server = server;
        this.password = password;
    }

    /** Installs Kafka's file connectors, a plugin with a JDBC driver and {@link ClassProbeConnector}, and a plugin that cannot be loaded. */
    void installPlugins(Path directory) throws IOException, URISyntaxException {
        Path probe = Files.createDirectories(directory.resolve("probe"));
        Files.copy(jarOf(FileStreamSinkConnector.class), directory.resolve("connect-file.jar"), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(jarOf(org.postgresql.Driver.class), probe.resolve("postgresql.jar"), StandardCopyOption.REPLACE_EXISTING);
        writePlugin(probe.resolve("probe.jar"), ClassProbeConnector.class.getName());
        writePlugin(directory.resolve("broken.jar"), "com.example.Missing");
    }

    void removePlugins(Path directory) throws IOException {
        for (String file : List.of("connect-file.jar", "broken.jar", "probe/probe.jar", "probe/postgresql.jar", "probe")) {
            Files.deleteIfExists(directory.resolve(file));
        }
    }

    private static Path jarOf(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    private static void writePlugin(Path file, String declared) throws IOException {
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file))) {
            for (Class<?> type : ClassProbeConnector.class.getNestMembers()) {
                String entry = type.getName().replace('.', '/') + ".class";
                jar.putNextEntry(new JarEntry(entry));
                try (InputStream code = type.getResourceAsStream("/" + entry)) {
                    code.transferTo(jar);
                }
            }
            jar.putNextEntry(new JarEntry("META-INF/services/org.apache.kafka.connect.source.SourceConnector"));
            jar.write(declared.getBytes(StandardCharsets.UTF_8));
        }
    }

    void deploy() throws IOException {
        server.deploy(Path.of(System.getProperty("milena.test.connect")));
    }

    void awaitRunning() {
        await("GET", "/connectors", null, 200);
    }

    /** Creates the connectors {@code NAME-in} and {@code NAME-out}. */
    void createPipeline(String name) throws IOException {
        Files.writeString(file(name, "in"), "");
        await("PUT", "/connectors/" + name + "-in/config", Map.of("connector.class", "FileStreamSource", "topic", name,
            "file", file(name, "in").toString(), "value.converter", TEXT, "exactly.once.support", "required"), 200, 201);
        await("PUT", "/connectors/" + name + "-out/config", Map.of("connector.class", "FileStreamSink", "topics", name,
            "file", file(name, "out").toString(), "value.converter", TEXT), 200, 201);
    }

    /** Creates a {@link ClassProbeConnector}, and returns the response's {@code Location}. */
    String createProbe(String name) {
        await("DELETE", "/connectors/" + name, null, 204, 404);
        return await("PUT", "/connectors/" + name + "/config", Map.of("connector.class", "ClassProbeConnector", "probe", "java.lang.String"), 201)
            .headers().firstValue("Location").orElseThrow();
    }

    void deletePipeline(String name) {
        await("DELETE", "/connectors/" + name + "-in", null, 204, 404);
        await("DELETE", "/connectors/" + name + "-out", null, 204, 404);
    }

    /** Appends a line to the pipeline's input, and waits until it is in the output. */
    void assertCopies(String name, String line) throws IOException {
        Files.writeString(file(name, "in"), line + "\n", StandardOpenOption.APPEND);
        Path out = file(name, "out");
        Wait.until("the line " + line, Wait.TIMEOUT, () -> Files.exists(out) && Files.readAllLines(out).contains(line),
            () -> send("GET", "/connectors?expand=status", null).body());
    }

    private Path file(String name, String end) {
        return server.directory().resolve(name + "." + end);
    }

    /** Repeats a request until it has one of these statuses: a starting or rebalancing worker refuses requests. */
    HttpResponse<String> await(String method, String path, Object body, Integer... statuses) {
        HttpResponse<String> response = Wait.forValue(method + " " + path, () -> new Shown(send(method, path, body)),
            shown -> List.of(statuses).contains(shown.response.statusCode())).response;
        served.add(method + " " + path.replaceFirst("\\?.*", ""));
        return response;
    }

    /** The method and path of each request that got the status that {@link #await} expected. */
    Set<String> served() {
        return served;
    }

    /** @param body null, JSON text, or an object to be written as JSON */
    HttpResponse<String> send(String method, String path, Object body) throws IOException, InterruptedException {
        String login = Base64.getEncoder().encodeToString(("admin:" + password).getBytes(StandardCharsets.UTF_8));
        HttpRequest.BodyPublisher content = body == null ? HttpRequest.BodyPublishers.noBody() : HttpRequest.BodyPublishers.ofString(
            body instanceof String json ? json : new Gson().toJson(body));
        return http.send(HttpRequest.newBuilder(URI.create(url + "/milena-connect" + path)).timeout(Wait.TIMEOUT).method(method, content)
            .header("Authorization", "Basic " + login).header("Content-Type", "application/json").build(), HttpResponse.BodyHandlers.ofString());
    }

    /** Whether a plugin can load this class. */
    boolean pluginSees(String className) {
        String result = await("PUT", "/connector-plugins/ClassProbeConnector/config/validate",
            Map.of("connector.class", ClassProbeConnector.class.getName(), "name", "probe", "probe", className), 200).body();
        assertThat(result).contains("\"error_count\":");
        return result.contains("\"error_count\":0");
    }

    /** Shows a response's body in the message of a failed wait. */
    private record Shown(HttpResponse<String> response) {
        @Override
        public String toString() {
            return response.statusCode() + " " + response.body();
        }
    }
}
