package org.milena.tests.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.milena.testing.LongRun;
import org.milena.testing.NeedsMachine;
import org.milena.testing.Wait;
import org.milena.tests.broker.Cluster;
import org.milena.tests.broker.Nodes;

/** Clients register schemas on three servers at once, while the leader of {@code _schemas} is killed with {@code kill -9}. */
@LongRun
@NeedsMachine
class SchemaRegistryFailoverTest {

    private static final List<Integer> NODES = List.of(1, 2, 3);
    private static final String TOPIC = "_schemas";
    private static final int KILLS = 2;
    private static final int SCHEMAS_PER_PHASE = 30;

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).proxy(HttpClient.Builder.NO_PROXY).build();
    private final Map<String, Integer> acknowledged = new ConcurrentHashMap<>();
    private volatile boolean done;
    private Nodes nodes;
    private String authorization;

    @Test
    void everyAcknowledgedSchemaKeepsAUniqueId() throws Exception {
        Assumptions.assumeTrue(System.getProperty("milena.bootstrap", "").isEmpty(), "only servers of our own are killed");
        ExecutorService threads = Executors.newCachedThreadPool();
        Path dir = Path.of(System.getProperty("milena.test.target", "target"), "registry-" + System.currentTimeMillis());
        try (Nodes started = new Nodes(dir, NODES.size()); Admin admin = Admin.create(Map.of("bootstrap.servers", started.bootstrap()))) {
            nodes = started;
            Path password = NODES.stream().map(id -> nodes.dataDir(id).resolve("admin-password")).filter(Files::exists).findAny().orElseThrow();
            authorization = "Basic "
                    + Base64.getEncoder().encodeToString(("admin:" + Files.readString(password).strip()).getBytes(StandardCharsets.UTF_8));
            List<Future<Void>> writers = NODES.stream().map(node -> threads.submit(() -> registerUntilDone(node))).toList();
            for (int kill = 0; kill < KILLS; kill++) {
                awaitMoreSchemas();
                int leader = Wait.forValue("a full ISR", () -> partition(admin), partition -> partition.isr().size() == NODES.size()).leader().id();
                nodes.kill(leader);
                awaitMoreSchemas();
                nodes.start(leader);
            }
            awaitMoreSchemas();
            done = true;
            for (Future<Void> writer : writers) {
                writer.get();
            }

            assertThat(acknowledged.values()).doesNotHaveDuplicates();
            for (int node : NODES) {
                String all = Wait.forValue("the schemas of broker " + node, () -> send(node, "/schemas", null), found -> found.statusCode() == 200)
                        .body();
                acknowledged.forEach((name, id) -> assertThat(all).contains("{\"subject\":\"" + name + "\",\"version\":1,\"id\":" + id + ",")
                        .containsOnlyOnce("\"id\":" + id + ","));
            }
        } finally {
            threads.shutdownNow();
        }
    }

    /** A schema whose request fails is abandoned, so an id that it may have got must not be assigned again either. */
    private Void registerUntilDone(int node) throws InterruptedException {
        for (int i = 0; !done; i++) {
            String name = "R" + node + "x" + i;
            String body = "{\"schema\":\"{\\\"type\\\":\\\"fixed\\\",\\\"name\\\":\\\"" + name + "\\\",\\\"size\\\":1}\"}";
            try {
                HttpResponse<String> response = send(node, "/subjects/" + name + "/versions", body);
                if (response.statusCode() == 200) {
                    acknowledged.put(name, Integer.valueOf(response.body().replaceAll("\\D", "")));
                    continue;
                }
            } catch (IOException e) {
                // the server was killed
            }
            Wait.until("broker " + node + " serves again", Duration.ofMinutes(10), () -> done || isServing(node));
        }
        return null;
    }

    private boolean isServing(int node) throws InterruptedException {
        try {
            return send(node, "/config", null).statusCode() == 200;
        } catch (IOException e) {
            return false;
        }
    }

    /** @param body null for a GET */
    private HttpResponse<String> send(int node, String path, String body) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(nodes.console(node) + "/registry" + path)).timeout(Duration.ofMinutes(1))
                .header("Authorization", authorization).header("Content-Type", "application/json");
        return http.send((body == null ? request : request.POST(HttpRequest.BodyPublishers.ofString(body))).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private void awaitMoreSchemas() {
        int wanted = acknowledged.size() + SCHEMAS_PER_PHASE;
        Wait.until("more schemas are registered", () -> acknowledged.size() >= wanted);
    }

    private static TopicPartitionInfo partition(Admin admin) {
        return Cluster.get(admin.describeTopics(List.of(TOPIC)).allTopicNames()).get(TOPIC).partitions().get(0);
    }
}
