package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.milena.testing.Wait;

/** Browser tests of the overview's warnings. Each warning must link to the page on which an operator can fix the problem. */
final class OverviewPages {

    private OverviewPages() {
    }

    /** Records are deleted before a group has consumed them. The warning leads to the topic's configs, where the retention is increased. */
    static void missedRecordsLinkToRetention(Console console) throws Exception {
        String name = TopicPages.topicWithRecords(console, 10);
        TopicPartition partition = new TopicPartition(name, 0);
        commitOffsetOne(console, name, partition);
        try (Admin admin = console.createAdminClient()) {
            admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(8))).all().get();
        }
        Page page = console.admin();
        page.click("#attention p:has-text('" + name + " deleted up to 7 messages') a");
        console.assertAccessible(page);
        page.click("main table a:text-is('retention.ms')");
        page.fill("[id$=value]", "2592000000");
        page.click("[id$=preview]");
        assertThat(page.locator("#effect")).containsText("30 d");
        page.click("[id$=save]");
        assertThat(page.locator(".notice")).containsText("retention.ms is now 2592000000");
        page.context().close();
    }

    /** More topics have dead letters than the overview shows. Its count leads to a list of that length, and an entry to its dead letters. */
    static void aCountLinksToItsList(Console console) throws Exception {
        String prefix = "overview-" + UUID.randomUUID();
        List<String> topics = IntStream.range(0, 4).mapToObj(i -> prefix + "-" + i + ".dlq").toList();
        try (Admin admin = console.createAdminClient();
             var producer = new KafkaProducer<>(Map.of("bootstrap.servers", console.bootstrap()), new StringSerializer(), new StringSerializer())) {
            admin.createTopics(topics.stream().map(topic -> new NewTopic(topic, 1, (short) 1)).toList()).all().get();
            Stream.concat(topics.stream(), topics.stream()).forEach(topic -> producer.send(new ProducerRecord<>(topic, "failed")));
            producer.flush();

            Page page = console.admin();
            Wait.until("the count equals the list", () -> {
                page.navigate(console.url() + "/overview");
                List<String> totals = page.locator("#attention p:has(a[href$='list=dead-letters'])").allTextContents();
                page.navigate(console.url() + "/overview?list=dead-letters");
                return page.locator("#problems .problem:has-text('" + prefix + "'):has-text('.dlq: 2.')").count() == topics.size()
                        && totals.toString().contains(": " + page.locator("#problems .problem").count() + " in total");
            });
            console.assertAccessible(page);
            page.click("#problems .problem:has-text('" + topics.get(3) + "') a");
            assertThat(page.locator("main tbody tr:has-text('failed')")).hasCount(2);
            page.context().close();
            admin.deleteTopics(topics).all().get();
        }
    }

    /** Commits offset 1 for a group that is named after the topic. The group's only member then leaves. */
    private static void commitOffsetOne(Console console, String name, TopicPartition partition) {
        Map<String, Object> properties = Map.of("bootstrap.servers", console.bootstrap(), "group.id", name, "enable.auto.commit", "false");
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(name));
            while (consumer.assignment().isEmpty()) {
                consumer.poll(Duration.ofMillis(100));
            }
            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(1)));
        }
    }
}
