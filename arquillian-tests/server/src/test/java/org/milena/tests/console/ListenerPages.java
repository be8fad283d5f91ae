package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.google.gson.JsonObject;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.assertj.core.api.Assertions;
import org.milena.client.ClientConfig;
import org.milena.client.Cluster;
import org.milena.client.Endpoint;
import org.milena.client.ListenerReport;
import org.milena.client.ListenerReporter;
import org.milena.client.SocketIo;
import org.milena.testing.Wait;

/** The listeners of a group, on its page and in the REST API. */
final class ListenerPages {

    private static final String HOSTILE = "<img src=x onerror=alert(1)>&amp;'\"#{1+1}Köln하늘";
    private static final String ERROR = HOSTILE + "x".repeat(500);
    private static final List<ListenerReport> REPORTS = List.of(
            new ListenerReport("app " + HOSTILE, "server " + HOSTILE, "name " + HOSTILE, "method " + HOSTILE, "state " + HOSTILE, ERROR,
                    1_700_000_000_000L, 1234, 5, 2, 1500),
            new ListenerReport("shop", "web-1", "paid", "com.example.Orders.paid", "RUNNING", null, -1, 7, 0, 0, 20));

    private ListenerPages() {
    }

    static void reportsAppearOnBothGroupPagesAndInRest(Console console) throws Exception {
        String topic = "listened-" + Uuid.randomUuid();
        try (Admin admin = console.createAdminClient()) {
            TopicPartition partition = new TopicPartition(topic, 0);
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
            admin.alterConsumerGroupOffsets(topic + "-consumer", Map.of(partition, new OffsetAndMetadata(0))).all().get();
            admin.alterShareGroupOffsets(topic + "-share", Map.of(partition, 0L)).all().get();
        }
        Page page = console.admin();
        ExecutorService thread = Executors.newSingleThreadExecutor();
        try (SocketIo sockets = new SocketIo(Endpoint.parse(console.bootstrap()), thread);
             Cluster cluster = new Cluster(sockets, ClientConfig.DEFAULT)) {
            for (String group : List.of(topic + "-consumer", topic + "-share")) {
                page.navigate(console.url() + "/queue?tab=consumers&name=" + group); // leads a consumer group to its own page
                assertThat(page.locator("#listeners")).isEmpty();
                ListenerReporter reporter = new ListenerReporter(cluster, group);
                Wait.untilAsserted("the page shows the reports, which may expire on a slow machine", () -> {
                    REPORTS.forEach(report -> Assertions.assertThat(reporter.report(report, 30_000)).isTrue());
                    page.reload();
                    checkTable(page);
                    checkRest(console, group);
                });
            }
            console.assertAccessible(page);
        } finally {
            thread.shutdown();
            page.context().close();
        }
    }

    private static void checkTable(Page page) {
        Locator rows = page.locator("#listeners tbody tr");
        Assertions.assertThat(rows.allTextContents()).satisfiesExactly(
                row -> Assertions.assertThat(row).contains("app " + HOSTILE, "server " + HOSTILE, "name " + HOSTILE, "method " + HOSTILE,
                        "state " + HOSTILE, ERROR, "2023"),
                row -> Assertions.assertThat(row).contains("shop", "web-1", "com.example.Orders.paid", "Running"));
        Assertions.assertThat(rows.locator(".number").allTextContents()).containsExactly("1,234", "5", "2", "7", "0", "0");
        Assertions.assertThat(page.locator("img[src=x]").count()).isZero();
    }

    private static void checkRest(Console console, String group) throws Exception {
        JsonObject list = RestClient.byPassword(console, "admin", console.password()).call("GET", "/groups/" + group + "/listeners", null, 200);
        Assertions.assertThat(list.get("total").getAsInt()).isEqualTo(2);
        JsonObject failed = list.getAsJsonArray("items").get(0).getAsJsonObject();
        Assertions.assertThat(failed.get("lastError").getAsString()).isEqualTo(ERROR);
        Assertions.assertThat(failed.get("lastErrorTime").getAsString()).startsWith("2023-11-14T22:13:20");
        Assertions.assertThat(list.getAsJsonArray("items").get(1)).hasToString("""
            {"application":"shop","server":"web-1","name":"paid","method":"com.example.Orders.paid","state":"RUNNING","lastError":null,\
            "lastErrorTime":null,"processedRecords":7,"failedDeliveries":0,"deadLetters":0,"processingTimeMs":20}""");
    }
}
