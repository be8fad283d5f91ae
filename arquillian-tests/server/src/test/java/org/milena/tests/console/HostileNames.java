package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.assertj.core.api.Assertions;
import org.milena.testing.Wait;

/** Checks that the console escapes markup in the strings that Kafka clients control: client ids, group ids, keys, values and headers. */
final class HostileNames {

    private static final String INJECTION = "<img src=x onerror=alert(1)>&amp;'\"#{1+1}?x=1&y=Köln하늘";

    private HostileNames() {
    }

    static void markupIsEscaped(Console console) throws Exception {
        String topic = "hostile-" + Uuid.randomUuid();
        String group = topic + INJECTION;
        Page page = console.admin();
        List<String> dialogs = new ArrayList<>();
        page.onDialog(dialog -> {
            dialogs.add(dialog.message());
            dialog.dismiss();
        });
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(Map.of("bootstrap.servers", console.bootstrap(), "client.id", INJECTION),
                new StringSerializer(), new StringSerializer());
                KafkaConsumer<String, String> consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", console.bootstrap(), "group.id", group,
                        "client.id", INJECTION, "auto.offset.reset", "earliest"), new StringDeserializer(), new StringDeserializer())) {
            ProducerRecord<String, String> record = new ProducerRecord<>(topic, INJECTION, INJECTION);
            record.headers().add(INJECTION, INJECTION.getBytes(StandardCharsets.UTF_8));
            producer.send(record).get();
            consumer.subscribe(List.of(topic));
            Wait.until("the record", () -> !consumer.poll(Duration.ofMillis(100)).isEmpty());
            consumer.commitSync();

            page.navigate(console.url() + "/groups?q=" + topic);
            assertThat(page.locator("#list")).containsText(INJECTION);
            page.locator("main a", new Page.LocatorOptions().setHasText(topic)).first().click();
            assertThat(page.locator("h1")).hasText(group);
            for (String path : List.of("/messages?topic=" + topic, "/brokers", "/topic?name=" + topic)) {
                page.navigate(console.url() + path);
                assertThat(page.locator("main")).containsText(INJECTION);
            }
        }
        Assertions.assertThat(page.locator("img[src=x]").count()).isZero();
        Assertions.assertThat(dialogs).isEmpty();
        page.context().close();
    }
}
