package org.milena.tests.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.microsoft.playwright.Page;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.milena.testing.Wait;

/** A tiered topic in the console and the REST API. The server must have tiered storage enabled. */
final class TieredStoragePages {

    /** Two such records do not fit in a segment. */
    private static final int RECORD_BYTES = 600_000;

    private TieredStoragePages() {
    }

    static void aTieredTopicShowsItsLocalAndRemoteSize(Console console) throws Exception {
        String topic = "history-" + Uuid.randomUuid();
        String empty = "empty-" + Uuid.randomUuid();
        Page page = console.admin();
        try (Admin admin = console.createAdminClient();
             var producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", console.bootstrap()), new ByteArraySerializer(),
                     new ByteArraySerializer())) {
            createTiered(console, page, empty);
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1)
                    .configs(Map.of("segment.bytes", String.valueOf(1 << 20), "local.retention.bytes", "1")))).all().get();
            try {
                for (int i = 0; i < 3; i++) {
                    producer.send(new ProducerRecord<>(topic, new byte[RECORD_BYTES])).get();
                }
                // Enabled only now, the uploads begin at once instead of after the task interval.
                assertThat(change(console, page, topic, "remote.storage.enable", "true")).contains("will be uploaded");
                checkRest(RestClient.byPassword(console, "admin", console.password()), topic);
                checkPages(console, page, topic);
                assertThat(change(console, page, topic, "remote.log.delete.on.disable", "true")).contains("Nothing is deleted now");
                assertThat(change(console, page, topic, "remote.storage.enable", "false")).contains("1.2 MB, will be deleted permanently");
            } finally {
                admin.deleteTopics(List.of(topic, empty)).all().get();
            }
        } finally {
            page.context().close();
        }
    }

    private static void createTiered(Console console, Page page, String topic) {
        page.navigate(console.url() + "/new-topic");
        page.fill("[id='topic:name']", topic);
        page.check("[id='topic:tiered']");
        page.fill("[id='topic:localSize']", "1 KB");
        page.press("[id='topic:localSize']", "Enter");
        assertThat(page.textContent("#tiered h2")).isEqualTo("Tiered storage");
    }

    /** Returns the preview. */
    private static String change(Console console, Page page, String topic, String config, String value) {
        page.navigate(console.url() + "/topic-settings?name=" + topic + "&setting=" + config);
        page.fill("[id='change:value']", value);
        page.click("[id='change:preview']");
        page.waitForSelector("[id='change:save']"); // It follows the preview, which may arrive in parts.
        String preview = page.textContent("#effect");
        page.click("[id='change:save']");
        page.waitForSelector(".notice");
        return preview;
    }

    private static void checkRest(RestClient rest, String topic) {
        Wait.untilAsserted("two segments are only in the bucket", () -> {
            JsonObject partition = rest.call("GET", "/topics/" + topic + "/tiered-storage", null, 200).getAsJsonArray("partitions").get(0)
                    .getAsJsonObject();
            assertThat(partition.get("localStartOffset").toString()).isEqualTo("2");
            JsonObject usage = partition.getAsJsonObject("usage");
            assertThat(usage.get("localBytes").getAsLong() / RECORD_BYTES).isEqualTo(1);
            assertThat(usage.get("remoteBytes").getAsLong() / RECORD_BYTES).isEqualTo(2);
            assertThat(usage.get("totalBytes").getAsLong() / RECORD_BYTES).isEqualTo(3);
            assertThat(rest.call("GET", "/topics/" + topic, null, 200).get("tiered")).isEqualTo(usage);
            assertThat(rest.call("GET", "/cluster/tiered-storage", null, 200).get("total")).isEqualTo(usage);
        });
    }

    private static void checkPages(Console console, Page page, String topic) {
        page.navigate(console.url() + "/topic?name=" + topic);
        assertThat(page.locator("#tiered tbody tr:last-child td").allTextContents()).containsExactly("2", "600 KB", "1.2 MB", "0 B", "0");
        assertThat(page.textContent("#figures")).contains("1.8 MB");
        console.assertAccessible(page);

        page.navigate(console.url() + "/topics?q=" + topic);
        assertThat(page.textContent("#list tbody")).contains("600 KB local", "1.8 MB in total");

        page.navigate(console.url() + "/brokers");
        assertThat(page.locator("#tiered tbody tr:last-child td").allTextContents()).containsExactly("OK", "600 KB", "1.2 MB", "0 B", "0");
    }
}
