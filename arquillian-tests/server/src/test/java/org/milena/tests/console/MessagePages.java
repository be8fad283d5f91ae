package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.StringSerializer;

/** Messages. */
final class MessagePages {

    private static final String MARKUP = "<b onclick=\"x\">&amp;Köln 하늘</b>";

    private MessagePages() {
    }

    /** By an expression, in full, as a file, and once more in the topic. */
    static void aMessageIsFoundAndSentAgain(Console console) throws Exception {
        String topic = "messages-" + Uuid.randomUuid();
        try (KafkaProducer<String, String> producer = producer(console)) {
            for (int i = 0; i < 30; i++) {
                ProducerRecord<String, String> order =
                        new ProducerRecord<>(topic, 0, MARKUP + i, "{\"id\":" + i + ",\"note\":\"" + (i == 7 ? "하늘" : "=1+1") + "\"}");
                order.headers().add("trace", (MARKUP + i).getBytes(StandardCharsets.UTF_8));
                producer.send(order).get();
            }
        }
        Page page = console.admin();
        page.navigate(console.url() + "/messages?topic=" + topic);
        Locator rows = page.locator("#found tbody tr");
        assertThat(rows).hasCount(30);
        assertThat(rows.first()).containsText(MARKUP + "29");

        page.click("summary");
        page.fill("[name=expression]", "value.id = 7");
        page.press("[name=expression]", "Enter");
        assertThat(page.locator("[role=alert]")).containsText("value.id = 7");
        page.fill("[name=expression]", "value.id == 7");
        page.press("[name=expression]", "Enter");
        assertThat(rows).hasCount(1);
        assertThat(page).hasURL(console.url() + "/messages?topic=" + topic + "&from=newest&expression=value.id+%3D%3D+7");

        Download file = page.waitForDownload(() -> page.click("text=CSV"));
        assertThat(file.suggestedFilename()).startsWith(topic).endsWith(".csv");
        assertThat(new String(file.createReadStream().readAllBytes(), StandardCharsets.UTF_8)).contains("\"{\"\"id\"\":7,\"\"note\"\":\"\"하늘\"\"}\"");

        rows.first().locator("a").click();
        assertThat(page.locator("#value")).hasText("{\n  \"id\": 7,\n  \"note\": \"하늘\"\n}");
        assertThat(page.locator(".headers")).containsText(MARKUP + "7");
        console.looksRight(page);

        page.click("text=Send again");
        assertThat(page.locator("#headers")).hasValue("trace=" + MARKUP + "7\n");
        page.selectOption("#valueFormat", "JSON");
        page.fill("#value", "{\"id\":");
        page.click("#send");
        assertThat(page.locator("[role=alert]")).containsText("This is no JSON");
        page.fill("#value", "{\"id\": 70}");
        page.fill("#partition", "0");
        page.click("#send");
        assertThat(page.locator(".notice")).containsText("offset 30");
        assertThat(page.locator("#value")).hasText("{\n  \"id\": 70\n}");
        assertThat(page.locator("#key")).hasText(MARKUP + "7");
        page.context().close();
    }

    static void newMessagesAppearByThemselves(Console console) throws Exception {
        String topic = "live-" + Uuid.randomUuid();
        try (KafkaProducer<String, String> producer = producer(console)) {
            producer.send(new ProducerRecord<>(topic, "키", "früher")).get();
            Page page = console.admin();
            page.navigate(console.url() + "/messages?from=live&topic=" + topic);
            assertThat(page.locator("#found")).containsText("früher");
            producer.send(new ProducerRecord<>(topic, "키", "die Nächste")).get();
            assertThat(page.locator("#found")).containsText("die Nächste");

            page.click("text=Pause");
            producer.send(new ProducerRecord<>(topic, "키", "während der Pause")).get();
            assertThat(page.locator("#found")).not().hasAttribute("data-live", "");
            page.click("text=Go on");
            assertThat(page.locator("#found")).containsText("während der Pause");
            page.context().close();
        }
    }

    private static KafkaProducer<String, String> producer(Console console) {
        return new KafkaProducer<>(Map.of("bootstrap.servers", console.bootstrap()), new StringSerializer(), new StringSerializer());
    }
}
