package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.google.gson.JsonObject;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.StringSerializer;
import org.assertj.core.api.Assertions;
import org.milena.testing.Wait;

/** Dead letters, and the actions on a queue's records, in the browser and in REST. */
final class DeadLetterPages {

    private static final String MARKUP = "<img src=x onerror=alert(1)> & \"quoted\" ";
    private static final String CAUSE = "java.lang.IllegalStateException";

    private DeadLetterPages() {
    }

    /** Creates a topic with two dead letters of a bean and one of Spring Kafka, and returns the original topic. */
    private static String createDeadLetters(Console console) throws Exception {
        String topic = "letters-" + Uuid.randomUuid();
        try (Admin admin = console.createAdminClient(); KafkaProducer<String, String> producer =
                new KafkaProducer<>(Map.of("bootstrap.servers", console.bootstrap()), new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1), new NewTopic(topic + ".DLT", 1, (short) 1))).all().get();
            admin.alterConsumerGroupOffsets(topic + "-Prüfung", Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(0))).all().get();
            for (int i = 0; i < 2; i++) {
                ProducerRecord<String, String> letter = new ProducerRecord<>(topic + ".DLT", "키", MARKUP + "Größe " + i);
                Map.of("topic", topic, "partition", "0", "offset", "4" + i, "group", topic + "-가게", "attempts", "10", "cause", CAUSE,
                        "cause.message", MARKUP + i).forEach((header, value) ->
                                letter.headers().add("milena.dead-letter." + header, value.getBytes(StandardCharsets.UTF_8)));
                producer.send(letter).get();
            }
            ProducerRecord<String, String> springLetter = new ProducerRecord<>(topic + ".DLT", "키", "Größe 2");
            springLetter.headers().add("kafka_dlt-original-topic", topic.getBytes(StandardCharsets.UTF_8))
                    .add("kafka_dlt-original-partition", new byte[4]).add("kafka_dlt-original-offset", new byte[] {0, 0, 0, 0, 0, 0, 1, 0});
            producer.send(springLetter).get();
        }
        return topic;
    }

    private static void awaitJob(Page page, String report) {
        assertThat(page.locator("#progress")).containsText("Done. " + report);
        page.reload();
    }

    /** One is replayed singly, one is discarded by its cause, and the last one is found by a search and replayed. */
    static void deadLettersAreReplayedAndDiscarded(Console console) throws Exception {
        String topic = createDeadLetters(console);
        Page page = console.admin();
        Locator rows = page.locator("table.letters tbody tr");
        try {
            Wait.untilAsserted("the cached count", () -> {
                page.navigate(console.url() + "/dead-letters");
                Assertions.assertThat(page.locator("#list tr:has-text('" + topic + ".DLT') .badge").allInnerTexts()).containsExactly("3");
            });
            page.click("text=" + topic + ".DLT");
            assertThat(rows).hasCount(3);
            assertThat(rows.nth(1).locator(".key, .value, .text")).hasText(new String[] {"키", MARKUP + "Größe 1", MARKUP + "1"});
            assertThat(rows.nth(2)).containsText("Offset 256");
            assertThat(page.locator("#letter-causes a")).hasText(new String[] {"All 3", "IllegalStateException 2", "Unknown 1"});
            assertThat(page.locator(".warning")).containsText(topic + "-Prüfung");
            assertThat(page.locator(".warning")).not().containsText(topic + "-가게");
            console.assertAccessible(page);

            page.click("[id='letters:chosen']");
            assertThat(page.locator("[role=alert]")).containsText("Select the dead letters");
            rows.nth(1).locator("input").check();
            page.click("[id='letters:chosen']");
            awaitJob(page, "Replayed: 1.");

            page.click("#letter-causes a:has-text('IllegalStateException')");
            assertThat(rows).hasCount(1);
            page.click("[id='letters:discardMatching']");
            assertThat(page.locator("[role=alert]")).containsText("Nothing was discarded");
            page.check("[name=confirmed]");
            page.click("[id='letters:discardMatching']");
            awaitJob(page, "Discarded: 1.");

            page.click("#letter-causes a:has-text('All')");
            page.fill("main [name=q]", "GRÖßE 2");
            page.press("main [name=q]", "Enter");
            page.waitForURL(url -> url.contains("q="));
            page.click("[value='Replay all that match (1)']");
            awaitJob(page, "Replayed: 1.");
            page.navigate(console.url() + "/dead-letter-topic?all=true&name=" + topic + ".DLT");
            assertThat(rows.locator(".badge")).hasText(new String[] {"Closed", "Closed", "Closed"});
        } finally {
            page.context().close();
        }
    }

    static void aQueuesRecordsAreMovedAndDeleted(Console console) throws Exception {
        String topic = createDeadLetters(console);
        String queue = topic + ".DLT";
        RestClient.byPassword(console, "admin", console.password()).call("POST", "/share-groups",
                "{\"name\":\"" + queue + "\",\"offsets\":{\"topics\":[\"" + queue + "\"],\"to\":\"earliest\"}}", 200);
        Page page = console.admin();
        try {
            page.navigate(console.url() + "/group-records?name=" + queue);
            assertThat(page.locator("#records .value").first()).hasText(MARKUP + "Größe 0");
            page.locator("#records .row-actions a").first().click();
            console.assertAccessible(page);
            page.fill("[name=target]", queue);
            page.click("[id='transfer:confirmed']");
            assertThat(page.locator("[role=alert]")).containsText("already in " + queue);
            page.fill("[name=target]", topic);
            page.click("[id='transfer:confirmed']");
            assertThat(page.locator(".notice")).containsText("was moved to " + topic);

            page.locator("#records .row-actions a").last().click();
            page.check("#delete [type=checkbox]");
            page.click("[id='delete:confirmed']");
            assertThat(page.locator(".notice")).containsText("offset 2 of " + queue + "-0 was deleted");
        } finally {
            page.context().close();
        }
    }

    /** Also runs on Payara. */
    static void restHasTheDeadLetters(Console console) throws Exception {
        String topic = createDeadLetters(console);
        String letters = "/dead-letters/" + topic + ".DLT";
        RestClient rest = RestClient.byPassword(console, "admin", console.password());
        Wait.untilAsserted("the cached count", () -> Assertions.assertThat(rest.call("GET", "/dead-letters", null, 200).toString())
                .contains("\"name\":\"" + topic + ".DLT\",\"open\":3,\"exact\":true"));
        Assertions.assertThat(rest.call("GET", letters, null, 200).get("causes").toString())
                .isEqualTo("[{\"name\":\"" + CAUSE + "\",\"open\":2},{\"name\":\"unknown\",\"open\":1}]");
        JsonObject page = rest.call("GET", letters + "/records?limit=1&cause=" + CAUSE, null, 200);
        Assertions.assertThat(page.toString()).contains("\"key\":\"키\"", "\"originalOffset\":40", "\"next\":\"0:1\",\"until\":\"0:3\",\"open\":2");

        for (String invalid : List.of("{}", "{\"all\": true, \"q\": \"a\"}", "{\"cause\": \"A\", \"q\": \"\"}", "{\"all\": true, \"until\": \"3\"}",
                "{\"letters\": [{\"offset\": 1}]}")) {
            rest.call("POST", letters + "/discard", invalid, 400);
        }
        rest.call("POST", "/dead-letters/" + topic + "-missing/discard", "{\"all\": true}", 404);
        String single = "{\"letters\": [{\"partition\": 0, \"offset\": 0}]}";
        RestClient.byPassword(console, topic, rest.createUser(topic, "reader")).call("POST", letters + "/replay", single, 403);
        rest.call("DELETE", "/users/" + topic, null, 204);
        Assertions.assertThat(rest.call("POST", letters + "/replay", single, 200).toString()).contains("\"state\":\"done\",\"closed\":1");
        Assertions.assertThat(rest.call("POST", letters + "/replay", single, 200).toString()).contains("\"closed\":0", "\"notOpen\":1");
        Assertions.assertThat(rest.call("POST", letters + "/discard", "{\"all\": true}", 200).get("closed").getAsInt()).isEqualTo(2);
        Assertions.assertThat(rest.call("GET", "/topics/" + topic + "/records?committed=false", null, 200).getAsJsonArray("items")).hasSize(1);
    }
}
