package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.google.gson.JsonObject;
import com.microsoft.playwright.Page;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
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
                Assertions.assertThat(page.locator("#list tbody td").allInnerTexts()).startsWith("Stable", "1", "1", "1");
            });
            assertThat(page.locator("#list thead")).containsText("Redeliveries");
            console.assertAccessible(page);
            page.click("#list tbody a");
            assertThat(page.locator("#deliveries")).containsText("Rejected: 1");
            assertThat(page.locator("#members")).containsText("worker");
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
            Assertions.assertThat(page.locator("#rows tbody td").nth(1).innerText()).isEqualTo("4");
        });
        page.check("#all");
        page.selectOption("#to", "earliest");
        page.click("[id$=set]");
        assertThat(page.locator(".notice")).containsText("The offsets of share group");
        assertThat(page.locator("#partitions tbody td").nth(3)).hasText("4");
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
