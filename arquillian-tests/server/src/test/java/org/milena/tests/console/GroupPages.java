package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions.HasTextOptions;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.milena.testing.Wait;

/** Browser tests of the consumer group pages. */
final class GroupPages {

    private static final String POISON = "ungültig";
    /** A group is named after its topic, with this suffix. */
    private static final String GROUP_SUFFIX = "-Käufer-독자";
    private static final long RECORD_AGE_MS = Duration.ofHours(1).toMillis();
    /** After an offset reset, the members need a few seconds to rejoin, and the page needs a few more to show the result. */
    private static final long REJOIN_TIMEOUT_MS = Wait.TIMEOUT.toMillis();

    private GroupPages() {
    }

    /** Creates a topic with one partition and three records, of which the second is {@link #POISON}. */
    private static void produce(Console console, String topic) throws Exception {
        try (Admin admin = console.createAdminClient()) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
        }
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(Map.of("bootstrap.servers", console.bootstrap()), new StringSerializer(),
                new StringSerializer())) {
            for (String value : List.of("첫째", POISON, "마지막")) {
                producer.send(new ProducerRecord<>(topic, 0, System.currentTimeMillis() - RECORD_AGE_MS, null, value));
            }
        }
    }

    /** Starts a consumer that seeks back to the poison record whenever it receives it, and so never gets past it. */
    private static Thread startWorker(Console console, String topic, AtomicBoolean stopped) {
        Thread worker = new Thread(() -> {
            Map<String, Object> properties = Map.of("bootstrap.servers", console.bootstrap(), "group.id", topic + GROUP_SUFFIX, "client.id", "worker",
                    "auto.offset.reset", "earliest", "enable.auto.commit", "false", "heartbeat.interval.ms", "200");
            try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
                consumer.subscribe(List.of(topic));
                while (!stopped.get()) {
                    for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
                        if (record.value().equals(POISON)) {
                            consumer.seek(new TopicPartition(topic, 0), record.offset());
                            break;
                        }
                    }
                    commit(consumer);
                }
            }
        }, "worker");
        worker.start();
        return worker;
    }

    private static void commit(KafkaConsumer<String, String> consumer) {
        try {
            consumer.commitSync();
        } catch (CommitFailedException e) {
            consumer.enforceRebalance(); // the member was removed from the group, and rejoins with the next poll
        }
    }

    /** Waits until the group's committed offset is that of the poison record. */
    private static void awaitStuck(Console console, String topic) throws Exception {
        try (Admin admin = console.createAdminClient()) {
            Wait.forValue("the committed offset 1 of " + topic,
                    () -> admin.listConsumerGroupOffsets(topic + GROUP_SUFFIX).partitionsToOffsetAndMetadata().get()
                            .get(new TopicPartition(topic, 0)),
                    offset -> offset != null && offset.offset() == 1);
        }
    }

    /** Skips the record that a group fails on, while its only member keeps running. Old timestamps alone must not cause a warning. */
    static void aStuckGroupSkipsARecord(Console console) throws Exception {
        String name = "stuck-" + Uuid.randomUuid();
        produce(console, name);
        AtomicBoolean stopped = new AtomicBoolean();
        Thread worker = startWorker(console, name, stopped);
        awaitStuck(console, name);
        Page page = console.admin();
        try {
            page.navigate(console.url() + "/group?name=" + URLEncoder.encode(name + GROUP_SUFFIX, StandardCharsets.UTF_8));
            assertThat(page.locator("#figures")).containsText("1 h");
            assertThat(page.locator("#figures .warning")).hasCount(0);
            console.assertAccessible(page);
            page.navigate(page.url().replace("/group?", "/group-offsets?") + "&choose=" + name + "-0&to=skip"); // the hint's link
            assertThat(page.locator("#rows [data-preview=change]")).hasText("+1");
            console.assertAccessible(page);
            page.click("[id$=set]");
            assertThat(page.locator(".notice")).containsText("rejoin automatically");
            assertThat(page.locator("#partitions tbody tr td").nth(3)).hasText("0", new HasTextOptions().setTimeout(REJOIN_TIMEOUT_MS));
            assertThat(page.locator("#members")).containsText("worker");
        } finally {
            stopped.set(true);
            worker.join();
            page.context().close();
        }
    }

    /** The offsets are reset both with and without a preview. */
    static void aGroupIsCreatedResetAndDeleted(Console console) throws Exception {
        String name = "made-" + Uuid.randomUuid();
        produce(console, name);
        Page page = console.admin();
        page.navigate(console.url() + "/new-group");
        page.fill("[id$=name]", name + GROUP_SUFFIX);
        page.fill("[id$=read]", name);
        page.click("[id$=create]");
        assertThat(page.locator("#partitions tbody tr td").nth(3)).hasText("3");
        page.click(".tabs a:has-text('Reset offsets')");
        Locator row = page.locator("#rows tbody tr");
        page.click("[id$=set]");
        assertThat(page.locator(".danger")).hasText("Select at least one partition.");
        page.check("#all");
        page.click("[id$=set]");
        assertThat(page.locator(".danger")).containsText("the new offsets equal the committed offsets");
        page.selectOption("#to", "latest");
        assertThat(row.locator("[type=text]")).isEmpty();
        page.click("[id$=set]");
        assertThat(page.locator("#partitions tbody tr td").nth(3)).hasText("0");

        page.click(".tabs a:has-text('Reset offsets')");
        page.check("#all");
        page.selectOption("#to", "time");
        page.fill("[name=time]", "2 h ago");
        page.click("[id$=fill]");
        assertThat(page.locator("#understood")).containsText("Read as");
        assertThat(row.locator("[data-preview=lag]")).hasText("3");
        row.locator("[type=text]").fill("1,000");
        page.click("[id$=set]");
        assertThat(row).containsText("adjusted to the log end offset");
        row.locator("[type=text]").fill("2");
        page.click("[id$=set]");
        assertThat(page.locator("#partitions tbody tr td").nth(3)).hasText("1");
        page.click(".tabs a:has-text('Delete')");
        console.assertAccessible(page);
        page.fill("[id$=confirmation]", name + GROUP_SUFFIX);
        page.click("[id$=delete]");
        assertThat(page).hasURL(Pattern.compile(".*/groups"));
        assertThat(page.locator(".notice")).containsText(name + GROUP_SUFFIX);
        page.context().close();
    }
}
