package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.StringSerializer;

/** Topics. */
final class TopicPages {

    private TopicPages() {
    }

    static void aTopicIsMadeAndFound(Console console) {
        String name = "made-" + Uuid.randomUuid();
        Page page = console.admin();
        page.navigate(console.url() + "/new-topic");
        page.fill("[id$=name]", name);
        page.click("[id$=create]");
        assertThat(page.locator("h1")).containsText(name);
        page.navigate(console.url() + "/topics?q=" + name);
        assertThat(page.locator("#list")).containsText(name);
        console.looksRight(page);
        page.context().close();
    }

    static void aSettingIsChangedAfterALook(Console console) throws Exception {
        String name = topicWithRecords(console, 10);
        Page page = console.admin();
        page.navigate(console.url() + "/topic-settings?name=" + name + "&setting=retention.ms");
        page.fill("[id$=value]", "1");
        page.click("[id$=preview]");
        assertThat(page.locator("#effect")).containsText("About 10 records are older");
        page.fill("[id$=value]", "7200000");
        page.click("[id$=save]");
        assertThat(page.locator("#effect")).containsText("2 h");
        page.click("[id$=save]");
        assertThat(page.locator(".notice")).containsText("retention.ms is now 7200000");
        console.looksRight(page);
        page.context().close();
    }

    static void recordsAreDeletedAfterACount(Console console) throws Exception {
        String name = topicWithRecords(console, 10);
        Page page = console.admin();
        page.navigate(console.url() + "/topic-cleanup?name=" + name);
        page.fill("#partition", "0");
        page.fill("#offset", "4");
        page.locator("form", new Page.LocatorOptions().setHas(page.locator("#offset"))).locator("button").click();
        page.locator("main [id$=delete]").first().click();
        assertThat(page.locator(".notice")).containsText("4 records of " + name + " were deleted");
        page.navigate(console.url() + "/topic-cleanup?name=" + name);
        page.fill("[id$=confirmation]", "another");
        page.locator("main [id$=delete]").last().click();
        assertThat(page.locator("[role=alert]")).containsText("was not deleted");
        page.fill("[id$=confirmation]", name);
        page.locator("main [id$=delete]").last().click();
        assertThat(page.locator(".notice")).containsText("Topic " + name + " was deleted");
        page.context().close();
    }

    /** With one partition. */
    static String topicWithRecords(Console console, int records) throws Exception {
        String name = "filled-" + Uuid.randomUuid();
        try (Admin admin = console.kafka()) {
            admin.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
        }
        Map<String, Object> settings = Map.of("bootstrap.servers", console.bootstrap());
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < records; i++) {
                producer.send(new ProducerRecord<>(name, 0, System.currentTimeMillis() - 60_000, "키", "Größe " + i));
            }
        }
        return name;
    }
}
