package org.milena.tests.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.testing.DisplacedObjects.ID;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.microsoft.playwright.Download;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.milena.testing.DisplacedObjects;
import org.milena.testing.Wait;

/** Displaced records in the console and the REST API. The server must have tiered storage in a directory, and a short task interval. */
public final class DisplacedPages {

    /** Two such records do not fit in a segment. */
    private static final int RECORD_BYTES = 600_000;
    private static final int UPLOADED = 3;

    private final Console console;
    private final RestClient rest;
    private final String onPage = "displaced-" + Uuid.randomUuid();
    private final String byRest = onPage + "-rest";
    private final List<byte[]> values = new ArrayList<>();

    public DisplacedPages(Console console) {
        this.console = console;
        this.rest = RestClient.byPassword(console, "admin", console.password());
        for (int i = 0; i <= UPLOADED; i++) {
            values.add(new byte[RECORD_BYTES]);
            new SplittableRandom(i).nextBytes(values.get(i));
        }
    }

    public void areListedExportedAndDiscarded(Path bucket) throws Exception {
        List<String> topics = List.of(onPage, byRest);
        Page page = console.admin();
        try (Admin admin = console.createAdminClient();
             var producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", console.bootstrap()), new ByteArraySerializer(),
                     new ByteArraySerializer())) {
            var created = admin.createTopics(topics.stream().map(name -> new NewTopic(name, 1, (short) 1)
                    .configs(Map.of("segment.bytes", String.valueOf(1 << 20), "remote.storage.enable", "true"))).toList());
            created.all().get();
            try {
                topics.forEach(topic -> values.forEach(value -> producer.send(new ProducerRecord<>(topic, value))));
                producer.flush();
                List<Path> objects = List.of();
                for (String topic : topics) {
                    awaitUploads(topic);
                    objects = DisplacedObjects.create(bucket, admin.describeCluster().clusterId().get(), created.topicId(topic).get().toString(), 1);
                    producer.send(new ProducerRecord<>(topic, values.get(0))).get();
                }
                checkPages(page);
                checkRest(objects.get(UPLOADED - 1));
            } finally {
                admin.deleteTopics(topics).all().get();
            }
        } finally {
            page.context().close();
        }
    }

    private void awaitUploads(String topic) {
        Wait.untilAsserted("the uploads", () -> assertThat(rest.call("GET", "/topics/" + topic + "/tiered-storage", null, 200)
                .getAsJsonObject("total").get("remoteBytes").toString()).matches("18\\d{5}"));
    }

    private JsonObject awaitListed(String topic) {
        String path = "/topics/" + topic + "/tiered-storage/displaced";
        return Wait.forValue("the displaced records", () -> rest.call("GET", path, null, 200).getAsJsonArray("items"), items -> !items.isEmpty())
                .get(0).getAsJsonObject();
    }

    private void checkPages(Page page) throws IOException {
        awaitListed(onPage);
        Wait.until("the alert", () -> {
            page.navigate(console.url() + "/overview?list=tiered-displaced");
            return page.locator("a[href$='" + onPage + "#displaced']").count() > 0;
        });
        page.click("a[href$='" + onPage + "#displaced']");
        assertThat(page.textContent("#displaced tbody")).contains("1 – 2", "1.8 MB", "2026-03-0");
        console.assertAccessible(page);

        Download download = page.waitForDownload(() -> page.click("#displaced >> text=Export as JSON Lines"));
        assertThat(download.suggestedFilename()).startsWith(onPage + "-0-displaced-").endsWith(".jsonl");
        assertRecords(Files.readAllLines(download.path()));

        page.click("#displaced a[href*=topic-displaced]");
        assertThat(page.textContent("#discard")).contains("1 – 2", "deleted permanently");
        page.click("[id='discard:confirmed']");
        page.waitForSelector("text=Nothing was discarded");
        page.fill("[id='discard:confirmation']", onPage);
        page.click("[id='discard:confirmed']");
        assertThat(page.textContent(".notice")).contains("were discarded");
        assertThat(page.textContent("#displaced")).isBlank();
    }

    private void assertRecords(List<String> lines) {
        assertThat(lines.size()).isEqualTo(UPLOADED - 1);
        for (int offset = 1; offset < UPLOADED; offset++) {
            JsonObject line = JsonParser.parseString(lines.get(offset - 1)).getAsJsonObject();
            assertThat(line.get("offset").getAsInt()).isEqualTo(offset);
            assertThat(Base64.getDecoder().decode(line.get("value").getAsString())).isEqualTo(values.get(offset));
        }
    }

    private void checkRest(Path lastObject) throws Exception {
        assertThat(awaitListed(byRest).toString()).contains("\"id\":\"" + ID + "\",\"firstOffset\":1,\"endOffset\":3,", "2026-03-04T05:06:07");
        String path = "/topics/" + byRest + "/tiered-storage/displaced/0/" + ID;
        assertRecords(rest.send("GET", path + "/records", null).body().lines().toList());
        HttpResponse<String> csv = rest.send("GET", path + "/records?format=csv", null);
        assertThat(csv.headers().firstValue("Content-Type").orElseThrow()).startsWith("text/csv");
        assertThat(csv.body().lines().map(line -> line.substring(0, 4))).containsExactly("\ufeffpar", "0,1,", "0,2,");
        rest.call("GET", path + "/records?format=xml", null, 400);

        Files.delete(lastObject);
        assertThat(lastLine(path + "/records")).contains("EXPORT FAILED", lastObject.getFileName().toString());

        rest.call("DELETE", path, null, 204);
        rest.call("GET", path + "/records", null, 404);
        assertThat(rest.call("GET", "/audit?q=" + byRest, null, 200).toString()).contains("ExportDisplacedRecords", "DiscardDisplacedRecords");
    }

    private String lastLine(String path) throws IOException, InterruptedException {
        String body = rest.send("GET", path, null).body();
        return body.substring(body.lastIndexOf('\n') + 1);
    }
}
