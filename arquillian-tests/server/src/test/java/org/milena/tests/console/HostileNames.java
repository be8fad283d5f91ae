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

/** What clients may write anywhere stays text in the console. */
final class HostileNames {

    private static final String EVIL = "<img src=x onerror=alert(1)>&amp;'\"#{1+1}?x=1&y=Köln하늘";

    private HostileNames() {
    }

    static void staysText(Console console) throws Exception {
        String topic = "hostile-" + Uuid.randomUuid();
        String group = topic + EVIL;
        Page page = console.admin();
        List<String> alarms = new ArrayList<>();
        page.onDialog(dialog -> {
            alarms.add(dialog.message());
            dialog.dismiss();
        });
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(Map.of("bootstrap.servers", console.bootstrap(), "client.id", EVIL),
                new StringSerializer(), new StringSerializer());
                KafkaConsumer<String, String> consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", console.bootstrap(), "group.id", group,
                        "client.id", EVIL, "auto.offset.reset", "earliest"), new StringDeserializer(), new StringDeserializer())) {
            ProducerRecord<String, String> record = new ProducerRecord<>(topic, EVIL, EVIL);
            record.headers().add(EVIL, EVIL.getBytes(StandardCharsets.UTF_8));
            producer.send(record).get();
            consumer.subscribe(List.of(topic));
            Wait.until("the record", () -> !consumer.poll(Duration.ofMillis(100)).isEmpty());
            consumer.commitSync();

            page.navigate(console.url() + "/groups?q=" + topic);
            assertThat(page.locator("#list")).containsText(EVIL);
            page.locator("main a", new Page.LocatorOptions().setHasText(topic)).first().click();
            assertThat(page.locator("h1")).hasText(group);
            for (String address : List.of("/messages?topic=" + topic, "/brokers", "/topic?name=" + topic)) {
                page.navigate(console.url() + address);
                assertThat(page.locator("main")).containsText(EVIL);
            }
        }
        Assertions.assertThat(page.locator("img[src=x]").count()).isZero();
        Assertions.assertThat(alarms).isEmpty();
        page.context().close();
    }
}
