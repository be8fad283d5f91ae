package org.milena.tests.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.milena.testing.Wait;

/** A user's access to the Kafka port, the REST APIs and the console. Thread-safe. */
public record User(String name, String password, Map<String, Object> clientConfig, Https https) {

    /** No response, or one that Connect, the registry or Milena returns during a rebalance or an election. */
    private static final Set<Integer> RETRIABLE = Set.of(0, 409, 500, 503, 504);

    /** The config of a Kafka client, with further keys. */
    public Map<String, Object> clientConfig(Map<String, Object> further) {
        Map<String, Object> config = new HashMap<>(clientConfig);
        config.putAll(further);
        return config;
    }

    /** An idempotent producer that retries for as long as a step may wait. */
    public KafkaProducer<String, byte[]> producer() {
        return new KafkaProducer<>(clientConfig(Map.of("delivery.timeout.ms", Cluster.TIMEOUT_MS, "max.block.ms", Cluster.TIMEOUT_MS)),
                new StringSerializer(), new ByteArraySerializer());
    }

    /** Sends one request. The body is null, or is written as JSON. */
    public Https.Reply send(Server server, String method, String path, Object body) throws IOException, InterruptedException {
        String login = Base64.getEncoder().encodeToString((name + ":" + password).getBytes(StandardCharsets.UTF_8));
        HttpRequest.Builder request = Https.request(server, path).header("Authorization", "Basic " + login).header("Content-Type", "application/json")
                .header("Confluent-Accept-Unknown-Properties", "true") // without it, the registry tells a Java client no GUID
                .method(method, body == null ? BodyPublishers.noBody() : BodyPublishers.ofString(Https.JSON.writeValueAsString(body)));
        try {
            HttpResponse<String> response = https.send(request);
            return new Https.Reply(response.statusCode(), response.body());
        } catch (IOException e) {
            return new Https.Reply(0, e.toString());
        }
    }

    /** Repeats a request while it can be retried, and fails unless it ends with one of these statuses. */
    public Https.Reply expect(Server server, String method, String path, Object body, Integer... statuses) {
        String what = method + " " + path + " as " + name + " on " + server;
        Https.Reply reply = Wait.forValue(what, Cluster.TIMEOUT, () -> send(server, method, path, body),
                last -> List.of(statuses).contains(last.status()) || !RETRIABLE.contains(last.status()));
        assertThat(reply.status()).as("%s: %s", what, reply.body()).isIn(List.of(statuses));
        return reply;
    }

    public JsonNode get(Server server, String path) throws IOException {
        return expect(server, "GET", path, null, 200).json();
    }

    /** Logs in to the console, waits until a page shows all these texts, and returns it. */
    public String awaitPage(Server server, String path, String... texts) throws IOException, InterruptedException {
        String form = "login=login&enter=x&jakarta.faces.ViewState=stateless&name=" + name + "&password="
                + URLEncoder.encode(password, StandardCharsets.UTF_8);
        HttpResponse<String> login = https.send(Https.request(server, "/milena/login").header("Origin", "https://" + server.webAddress())
                .header("Content-Type", "application/x-www-form-urlencoded").POST(BodyPublishers.ofString(form)));
        HttpRequest.Builder page = Https.request(server, path).header("Cookie", sessionCookie(login).split(";")[0]);
        assertThat(sessionCookie(https.send(page))).as("the cookie that a browser keeps").contains("; Secure");
        AtomicReference<String> shown = new AtomicReference<>();
        Wait.untilAsserted(path, () -> {
            shown.set(https.send(page).body());
            assertThat(shown.get()).contains(texts);
        });
        return shown.get();
    }

    private static String sessionCookie(HttpResponse<String> response) {
        return response.headers().allValues("Set-Cookie").stream().filter(cookie -> cookie.startsWith("JSESSIONID="))
                .reduce((first, second) -> second).orElseThrow(() -> new AssertionError(response + " sets no session cookie: " + response.body()));
    }
}
