package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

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
