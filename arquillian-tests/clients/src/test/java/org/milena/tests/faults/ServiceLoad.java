package org.milena.tests.faults;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.milena.testing.Wait;
import org.milena.tests.broker.Cluster;
import org.milena.tests.broker.Nodes;
import org.milena.tests.broker.Standalone;

/** A connector that copies orders, a persistent query that sums them, and queries that copy the sums. Each must process every order exactly once. */
final class ServiceLoad {
    static final String INPUT = "orders";
    /** Covers a failover and the start of the SQL engine on an overloaded machine. */
    static final Duration TIMEOUT = Duration.ofMinutes(8);
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).proxy(HttpClient.Builder.NO_PROXY).build();
    private static final String CONNECT = "/milena-connect";
    private static final String SQL = "/milena-sql/api/v1";

    private final Nodes nodes;
    private final List<String> orders = new ArrayList<>();
    private final List<String> tables = new ArrayList<>(List.of("totals"));
    private long total;

    ServiceLoad(Nodes nodes) {
        this.nodes = nodes;
    }

    /** Creates the connector and the query. The topic {@link #INPUT} must exist. */
    void start() throws Exception {
        produce(); // SQL infers the columns from it
        awaitServices(1);
        await(1, "PUT", CONNECT + "/connectors/copy/config", """
                {"connector.class": "MirrorSourceConnector", "topics": "orders", "source.cluster.alias": "shop", "replication.factor": "3",
                 "key.converter": "%1$s", "value.converter": "%1$s",
                 "emit.offset-syncs.enabled": "false", "sync.topic.acls.enabled": "false", "sync.topic.configs.enabled": "false"}"""
                .formatted("org.apache.kafka.connect.converters.ByteArrayConverter"), "^20[01] ");
        assertThat(send(1, "POST", SQL + "/statements",
                "{\"sql\": \"CREATE TABLE totals AS SELECT customer, SUM(amount) AS total FROM orders GROUP BY customer\"}")).startsWith("201 ");
        awaitProgress(1);
    }

    /** Has this server create a query that reads the compacted topic of the sums. {@link #expect} makes it count. */
    void copyTotals(int node, String table) throws InterruptedException {
        assertThat(send(node, "POST", SQL + "/statements", "{\"sql\": \"CREATE TABLE " + table + " AS SELECT customer, MAX(total) AS total, "
                + "MAX(total * 1e0) AS rounded FROM totals GROUP BY customer\"}")).startsWith("201 ");
    }

    void expect(String table) {
        tables.add(table);
    }

    /** Adds an order, and waits for its copy and for the new sum, as this server reports it. */
    void awaitProgress(int node) throws Exception {
        produce();
        awaitServices(node);
        List<String> copies = new ArrayList<>();
        try (var consumer = Cluster.consumer(Map.of("bootstrap.servers", nodes.bootstrap(), "isolation.level", "read_committed",
                "allow.auto.create.topics", false))) {
            consumer.assign(List.of(new TopicPartition("shop." + INPUT, 0)));
            Wait.until("the copies of " + orders, TIMEOUT, () -> {
                consumer.poll(Duration.ofMillis(500)).forEach(record -> copies.add(new String(record.value(), UTF_8)));
                return copies.size() >= orders.size();
            }, () -> send(node, "GET", CONNECT + "/connectors/copy/status", ""));
        }
        assertThat(copies).isEqualTo(orders);
        tables.forEach(table -> await(node, "GET", SQL + "/tables/" + table + "/row?customer=Ada", "", "\"total\":" + total + "\\b"));
    }

    /** Each amount is another power of ten, so the digits of the sum tell how often each order was counted. */
    private void produce() throws Exception {
        long amount = (long) Math.pow(10, orders.size());
        String order = "{\"customer\": \"Ada\", \"amount\": " + amount + "}";
        try (var producer = Cluster.producer(Map.of("bootstrap.servers", nodes.bootstrap()))) {
            producer.send(new ProducerRecord<>(INPUT, Cluster.bytes(order))).get();
        }
        orders.add(order);
        total += amount;
    }

    private void awaitServices(int node) {
        await(node, "GET", CONNECT + "/connectors", "", "^200 ");
        await(node, "GET", SQL + "/status", "", "\"state\":\"ready\"");
    }

    private void await(int node, String method, String path, String body, String regex) {
        Wait.forValue(regex + " from " + path + " on server " + node, TIMEOUT, () -> send(node, method, path, body),
                Pattern.compile(regex).asPredicate());
    }

    /** Returns the status and the body, or the reason why there is no response. */
    private String send(int node, String method, String path, String body) throws InterruptedException {
        String login = Base64.getEncoder().encodeToString(Cluster.bytes("admin:" + Standalone.ADMIN_PASSWORD));
        try {
            HttpResponse<String> response = HTTP.send(HttpRequest.newBuilder(URI.create(nodes.console(node)).resolve(path)).timeout(TIMEOUT)
                    .headers("Authorization", "Basic " + login, "Content-Type", "application/json")
                    .method(method, HttpRequest.BodyPublishers.ofString(body)).build(), HttpResponse.BodyHandlers.ofString());
            return response.statusCode() + " " + response.body();
        } catch (IOException e) {
            return e.toString();
        }
    }
}
