package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.google.gson.JsonObject;
import com.microsoft.playwright.Page;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.assertj.core.api.Assertions;
import org.milena.testing.Wait;

/** Share groups in the console and the REST API. */
final class ShareGroupPages {

    /** A group is named after its topic, with this suffix. */
    private static final String GROUP = "-Käufer-독자";
    /** The dead-letter topic is named after the topic, with this suffix, which does not mark it as one. */
    private static final String FAILED = ".failed";

    private static final String KEY = "<b>주문</b>";
    private static final String FAR = "2200-01-01T00:00:00Z";

    private ShareGroupPages() {
    }

    private static String createTopics(Console console, String... values) throws Exception {
        String topic = "jobs-" + Uuid.randomUuid();
        try (Admin admin = console.createAdminClient()) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1), new NewTopic(topic + FAILED, 1, (short) 1))).all().get();
        }
        Map<String, Object> config = Map.of("bootstrap.servers", console.bootstrap(), "compression.type", "gzip", "max.request.size", 2_000_000);
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            for (String value : values) {
                producer.send(new ProducerRecord<>(topic, value));
            }
        }
        return topic;
    }

    private static String encoded(String topic) {
        return URLEncoder.encode(topic + GROUP, StandardCharsets.UTF_8);
    }

    /** A group is created and configured, fails on a record whose dead letter is replayed, and is then reset and deleted. */
    static void aShareGroupIsOperated(Console console) throws Exception {
        String topic = createTopics(console, "첫째", "ungültig".repeat(150_000), "마지막"); // The second fits only compressed.
        Page page = console.admin();
        try {
            page.navigate(console.url() + "/new-group?type=share");
            page.fill("[id$=name]", topic + GROUP);
            page.fill("[id$=read]", topic);
            page.click("[id$=create]");
            assertThat(page.locator(".notice")).containsText("Share group " + topic + GROUP + " was created");
            page.click("#dead-letters a");
            page.fill("[id='change:value']", topic + FAILED);
            page.click("[id='change:preview']");
            page.click("[id='change:save']");
            assertThat(page.locator("#settings")).containsText("Group override");
            console.assertAccessible(page);

            consume(console, page, topic);
            replay(console, page, topic);
            resetAndDelete(console, page, topic);
        } finally {
            page.context().close();
        }
    }

    /** Releases the first record, rejects the second and accepts the third. */
    private static void consume(Console console, Page page, String topic) throws Exception {
        Map<String, Object> properties = Map.of("bootstrap.servers", console.bootstrap(), "group.id", topic + GROUP, "client.id", "worker",
                "share.acknowledgement.mode", "explicit");
        try (KafkaShareConsumer<String, String> member = new KafkaShareConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
            member.subscribe(List.of(topic));
            List<AcknowledgeType> verdicts = List.of(AcknowledgeType.RELEASE, AcknowledgeType.REJECT, AcknowledgeType.ACCEPT);
            List<ConsumerRecord<String, String>> received = new ArrayList<>();
            Wait.until("the first record is redelivered", () -> {
                for (ConsumerRecord<String, String> record : member.poll(Duration.ofMillis(100))) {
                    received.add(record);
                    member.acknowledge(record, verdicts.get((int) record.offset()));
                }
                return received.size() > verdicts.size() && received.stream().anyMatch(record -> record.offset() == 2);
            });
            Wait.untilAsserted("the rejected record is finished", () -> {
                page.navigate(console.url() + "/groups?type=share&q=" + topic);
                List<String> cells = page.locator("#list tbody td.number").allInnerTexts();
                Assertions.assertThat(cells).hasSize(6);
                Assertions.assertThat(List.of(cells.get(3), cells.get(5))).as("dead letters and consumers").containsExactly("1", "1");
            });
            page.click("#list tbody th a");
            assertThat(page.locator("#deliveries")).containsText("Rejected: 1");
            console.assertAccessible(page);
            page.click(".tabs a:text-is('Consumers')");
            assertThat(page.locator("#members")).containsText("worker");
            page.click(".tabs a:text-is('Dead letters')");
            assertThat(page.locator("#letters tbody tr")).hasCount(1);
            console.assertAccessible(page);
        }
    }

    private static void replay(Console console, Page page, String topic) {
        page.navigate(console.url() + "/dead-letters");
        page.click("#list a[title='" + topic + FAILED + "']");
        assertThat(page.locator(".letters tbody tr")).containsText(topic + GROUP);
        page.check(".letters tbody [name=letter]");
        page.click("[id$=chosen]");
        assertThat(page.locator("#progress .notice[data-running=false]")).isVisible();
        page.reload();
        assertThat(page.locator(".letters tbody [name=letter]")).hasCount(0);
    }

    private static void resetAndDelete(Console console, Page page, String topic) throws Exception {
        Wait.untilAsserted("the member has left, and the dead letter is back in the topic", () -> {
            page.navigate(console.url() + "/group-offsets?name=" + encoded(topic));
            Assertions.assertThat(page.locator("#offsets .warning").count()).isZero();
            Assertions.assertThat(page.locator("#rows tbody td").nth(1).innerText()).as("with its transaction's marker").isEqualTo("5");
        });
        page.check("#all");
        page.selectOption("#to", "earliest");
        page.click("[id$=set]");
        assertThat(page.locator(".notice")).containsText("The offsets of share group");
        assertThat(page.locator("#partitions tbody td").nth(3)).hasText("5");
        page.click(".tabs a:has-text('Delete')");
        page.fill("[id$=confirmation]", topic + GROUP);
        page.click("[id='group:delete']");
        assertThat(page.locator(".notice")).containsText("Share group " + topic + GROUP + " was deleted");
    }

    /** The group's page leads to the branch that locks its record, and the record is finished when an operator commits the branch. */
    static void anAcknowledgementInDoubtIsCommitted(Console console) throws Exception {
        String topic = createTopics(console, "첫째", "둘째");
        XaBranches.leaveAcknowledgementInDoubt(console.bootstrap(), topic + "-server", topic + GROUP, topic);
        Page page = console.admin();
        try {
            page.navigate(console.url() + "/group-cleanup?name=" + encoded(topic));
            page.fill("[id$=confirmation]", topic + GROUP);
            page.click("[id='group:delete']");
            assertThat(page.locator(".danger")).containsText("can't be deleted");
            page.navigate(console.url() + "/group?name=" + encoded(topic));
            assertThat(page.locator("#deliveries")).containsText("In transactions: 1");
            page.click("#figures .warning:has-text('has acknowledged records of " + topic + "-0') a");
            assertThat(page.locator("#acknowledged")).containsText(topic + GROUP);
            console.assertAccessible(page);
            page.check("main [type=checkbox]");
            page.click("[id$=commit]");
            assertThat(page.locator(".notice")).containsText("was committed");
            Wait.untilAsserted("the record is finished", () -> {
                page.navigate(console.url() + "/group?name=" + encoded(topic));
                Assertions.assertThat(page.locator("#partitions tbody td").allInnerTexts()).startsWith("0", "1", "2", "1");
            });
            page.navigate(console.url() + "/transactions?q=" + topic);
            page.click("#list tbody th a");
            page.check("main [type=checkbox]");
            page.click("[id$=forget]");
            assertThat(page.locator(".notice")).containsText("was forgotten");
        } finally {
            page.context().close();
        }
    }

    /** Creates a group with delays and order per key, whose three records have the same key with markup, and a time far ahead. */
    private static String createQueue(Console console, RestClient rest) throws Exception {
        String topic = createTopics(console);
        rest.call("PATCH", "/share-groups/" + encoded(topic) + "/settings", "{\"settings\":{\"milena.share.delayed.delivery.enable\":true,"
                + "\"milena.share.key.order.enable\":true,\"errors.deadletterqueue.topic.name\":\"" + topic + FAILED + "\"}}", 204);
        rest.call("POST", "/share-groups", "{\"name\":\"" + topic + GROUP + "\",\"offsets\":{\"topics\":[\"" + topic + "\"],\"to\":\"earliest\"}}",
                200);
        try (KafkaProducer<String, String> producer =
                     new KafkaProducer<>(Map.of("bootstrap.servers", console.bootstrap()), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < 3; i++) {
                ProducerRecord<String, String> record = new ProducerRecord<>(topic, KEY, "job " + i);
                record.headers().add("milena.deliver-at", FAR.getBytes(StandardCharsets.UTF_8));
                producer.send(record).get();
            }
        }
        return topic;
    }

    /** Without a member, a record is delivered early and another is moved. The group's page then shows waiting and skipped records. */
    static void unfinishedRecordsAreBrowsed(Console console) throws Exception {
        String topic = createQueue(console, RestClient.byPassword(console, "admin", console.password()));
        Page page = console.admin();
        try {
            page.navigate(console.url() + "/group?name=" + encoded(topic));
            page.click(".tabs a:text-is('Messages')");
            assertThat(page.locator("#records .badge")).hasText(new String[] {"Delayed", "Waiting for its key", "Waiting for its key"});
            assertThat(page.locator("#records tbody tr").first()).containsText(KEY);
            page.locator("#records .row-actions a").nth(1).click();
            console.assertAccessible(page);
            page.click("[id='deliver:now']");
            assertThat(page.locator(".notice")).containsText("it still waits for an earlier record of its key");

            page.locator("#records .row-actions a").nth(2).click();
            page.check("#move [type=checkbox]");
            page.click("[id='move:confirmed']");
            assertThat(page.locator(".notice")).containsText("offset 2 of " + topic + "-0 is being moved");
            page.locator("#records tbody th a").first().click();
            assertThat(page.locator("#value")).hasText("job 0");
            Wait.untilAsserted("the dead letter is written", () -> {
                page.navigate(console.url() + "/dead-letter-topic?name=" + topic + FAILED);
                Assertions.assertThat(page.locator("main").innerText()).contains("MovedByOperator", "An operator moved the record");
            });
            showWaitingAndSkippedRecords(console, page, topic);
        } finally {
            page.context().close();
        }
    }

    private static void showWaitingAndSkippedRecords(Console console, Page page, String topic) throws Exception {
        Map<String, Object> properties = Map.of("bootstrap.servers", console.bootstrap(), "group.id", topic + GROUP);
        try (KafkaShareConsumer<String, String> member = new KafkaShareConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
            member.subscribe(List.of(topic));
            Wait.untilAsserted("a fetch has passed over the records", () -> {
                Assertions.assertThat(member.poll(Duration.ofMillis(500))).isEmpty();
                page.navigate(console.url() + "/group?name=" + encoded(topic));
                Assertions.assertThat(page.locator("#queue-figures .figure").allInnerTexts()).containsExactly("0", "0", "2", "1");
                Assertions.assertThat(page.locator("#waiting .figure").allInnerTexts()).containsExactly("1", "1", "0");
            });
        }
        try (Admin admin = console.createAdminClient()) {
            admin.deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(1))).all().get();
        }
        Wait.untilAsserted("the coordinator responds in time", () -> {
            page.navigate(console.url() + "/group?name=" + encoded(topic));
            Assertions.assertThat(page.locator("#figures").innerText()).contains("has skipped up to 1 records of " + topic + "-0");
        });
        console.assertAccessible(page);
    }

    /** Also runs on Payara. */
    static void restHasTheUnfinishedRecords(Console console) throws Exception {
        RestClient rest = RestClient.byPassword(console, "admin", console.password());
        String topic = createQueue(console, rest);
        String records = "/share-groups/" + encoded(topic) + "/topics/" + topic + "/partitions/0/records";
        JsonObject page = rest.call("GET", records + "?limit=1", null, 200);
        JsonObject first = page.getAsJsonArray("items").get(0).getAsJsonObject();
        Assertions.assertThat(Stream.of("key", "state", "attempts").map(member -> first.get(member).getAsString()))
                .containsExactly(KEY, "delayed", "0");
        Assertions.assertThat(Instant.parse(first.get("due").getAsString())).isEqualTo(Instant.parse(FAR));
        Assertions.assertThat(page.get("nextOffset").getAsLong()).isEqualTo(1);
        Assertions.assertThat(rest.call("POST", records + "/1/delivery", null, 200).get("waitsForKey").getAsString()).isEqualTo("yes");
        rest.call("POST", records + "/2/dead-letter", null, 204);
        rest.call("POST", records + "/2/dead-letter", null, 409);
        rest.call("POST", records + "/1/move", "{\"target\": \"" + topic + "\"}", 400);
        rest.call("POST", records + "/1/move", "{\"target\": \"" + topic + FAILED + "\"}", 400);
        rest.call("POST", records + "/1/move", "{\"target\": \"" + createTopics(console) + "\"}", 204);
        rest.call("DELETE", records + "/1", null, 409);
        rest.call("DELETE", records + "/0", null, 204);
        rest.call("GET", records.replace("/topics/" + topic, "/topics/" + topic + FAILED), null, 404);
        Assertions.assertThat(rest.call("GET", "/share-groups/" + encoded(topic), null, 200).keySet()).contains("waiting", "skipped");
    }

    /** Also runs on Payara. */
    static void restHasTheOperationsOfThePages(Console console) throws Exception {
        String topic = createTopics(console, "a", "b");
        RestClient rest = RestClient.byPassword(console, "admin", console.password());
        String body = "{\"name\":\"" + topic + GROUP + "\",\"offsets\":{\"topics\":[\"" + topic + "\"],\"to\":\"earliest\"}}";
        rest.call("POST", "/share-groups", body.replace("\"to\":\"earliest\"", "\"likeGroup\":\"mistyped\""), 400);
        rest.call("POST", "/share-groups", body, 200);
        rest.call("POST", "/share-groups", body, 400);
        String path = "/share-groups/" + encoded(topic);
        rest.call("PATCH", path + "/settings", "{\"settings\":{\"share.delivery.count.limit\":11}}", 400);
        rest.call("PATCH", path + "/settings", "{\"settings\":{\"share.delivery.count.limit\":3}}", 204);
        Assertions.assertThat(rest.call("GET", path + "/settings", null, 200).toString())
                .contains("\"name\":\"share.delivery.count.limit\",\"value\":\"3\"");
        rest.call("PATCH", "/groups/" + encoded(topic) + "/offsets", "{\"topics\":[\"" + topic + "\"],\"shiftBy\":1}", 200);

        JsonObject partition = rest.call("GET", path, null, 200).getAsJsonArray("partitions").get(0).getAsJsonObject();
        Assertions.assertThat(List.of(partition.get("startOffset").getAsLong(), partition.get("lag").getAsLong())).containsExactly(1L, 1L);
        Wait.untilAsserted("the cached list is refreshed", () -> Assertions.assertThat(rest.call("GET", "/groups?type=share&q=" + topic, null, 200)
                .toString()).contains("\"type\":\"share\"", "\"inFlight\":0"));
        rest.call("DELETE", "/groups/" + encoded(topic), null, 204);
        rest.call("GET", path, null, 404);
    }
}
