package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Browser tests of the pages that search, export and produce messages. */
final class MessagePages {

    private static final String MARKUP = "<b onclick=\"x\">&amp;Köln 하늘</b>";

    private MessagePages() {
    }

    /** Finds a message with a filter expression, exports it as CSV, opens its details, and produces an edited copy. */
    static void aMessageIsFoundAndResent(Console console) throws Exception {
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

        page.click("#filters summary");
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
        console.assertAccessible(page);
        page.click("#value .json-fold");
        assertThat(page.locator("#value .json-number")).isHidden();

        page.click("#resend");
        assertThat(page.locator("#headers")).hasValue("trace=" + MARKUP + "7\n");
        page.fill("#headers", "source: shop");
        assertThat(page.locator("#understood-headers dd")).hasText("shop");
        page.selectOption("#valueFormat", "JSON");
        page.fill("#value", "{\"id\":");
        page.click("#send");
        assertThat(page.locator("[role=alert]")).containsText("The value is not valid as JSON");
        page.fill("#value", "{\"id\": 70}");
        page.click("#send");
        assertThat(page.locator(".notice")).containsText("offset 30");
        assertThat(page.locator("#value")).hasText("{\n  \"id\": 70\n}");
        assertThat(page.locator("#key")).hasText(MARKUP + "7");
        page.context().close();
    }

    static void messagesArePagedWithColumns(Console console) throws Exception {
        String topic = createTopic(console);
        try (KafkaProducer<String, String> producer = producer(console)) {
            for (int i = 0; i < 5; i++) {
                producer.send(new ProducerRecord<>(topic, i % 2, 1_798_092_000_000L + i * 1000, "k", "{\"n\":" + i + ".10,\"c\":\"\\ubd80\"}")).get();
            }
        }
        Page page = console.admin();
        page.navigate(console.url() + "/messages?limit=2&text=부&until=1798092004&topic=" + topic);
        page.click("#columns summary");
        page.click("#columns a:text-is('n')");
        Locator cells = page.locator("#found td.json-field");
        assertThat(cells).hasText(new String[] {"3.10", "2.10"});
        page.click("[rel=next]");
        assertThat(cells).hasText(new String[] {"1.10", "0.10"});
        assertThat(page.locator("[rel=next]")).hasCount(0);
        page.click("[rel=prev]");
        assertThat(cells).hasText(new String[] {"3.10", "2.10"});

        assertThat(page.waitForDownload(() -> page.click("a[download]:has-text('CSV')")).suggestedFilename()).endsWith("-partial.csv");
        for (String path : List.of("/messages", "/messages.csv")) {
            assertThat(page.navigate(console.url() + path + "?topic=missing-" + topic).status()).as(path).isEqualTo(404);
        }
        page.context().close();
    }

    static void aResentMessageKeepsItsBytes(Console console) throws Exception {
        String topic = createTopic(console);
        byte[] longKey = new LongSerializer().serialize(topic, 918273645L);
        List<Header> headers = List.of(new RecordHeader("none", null), new RecordHeader("empty", new byte[0]), new RecordHeader("a: b", longKey));
        List<ProducerRecord<byte[], byte[]>> originals = List.of(new ProducerRecord<>(topic, 1, longKey, null, headers),
                new ProducerRecord<>(topic, 1, new byte[0], " 😀\t\u00a0&amp;</textarea>\n\n".getBytes(StandardCharsets.UTF_8)),
                new ProducerRecord<>(topic, 1, "\nkey".getBytes(StandardCharsets.UTF_8), "a\r\nb".getBytes(StandardCharsets.UTF_8)));
        Map<String, Object> config = Map.of("bootstrap.servers", console.bootstrap());
        Page page = console.admin();
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (ProducerRecord<byte[], byte[]> original : originals) {
                long offset = producer.send(original).get().offset();
                page.navigate(console.url() + "/new-message?topic=" + topic + "&show=1:" + offset);
                page.click("#send");
                assertThat(page.locator(".notice")).containsText("partition 1 at offset " + (offset + 1));
            }
        }
        List<String> exported = page.request().get(console.url() + "/messages.jsonl?from=oldest&topic=" + topic).text().lines()
                .map(line -> line.substring(line.indexOf("\"key\""))).toList();
        assertThat(exported).hasSize(6);
        for (int i = 0; i < exported.size(); i += 2) {
            assertThat(exported.get(i + 1)).isEqualTo(exported.get(i));
        }

        page.navigate(console.url() + "/messages?key=918273645&show=1:1&topic=" + topic);
        assertThat(page.locator("#found tbody tr")).hasCount(2);
        assertThat(page.locator("#key")).hasText("918273645");
        assertThat(page.locator(".headers .badge")).hasText(new String[] {"null", "empty", "Long"});
        page.context().close();
    }

    /** Creates a topic with two partitions and unlimited retention, because some records have fixed timestamps. */
    private static String createTopic(Console console) throws Exception {
        String topic = "messages-" + Uuid.randomUuid();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", console.bootstrap()))) {
            admin.createTopics(List.of(new NewTopic(topic, 2, (short) 1).configs(Map.of("retention.ms", "-1")))).all().get();
        }
        return topic;
    }

    static void newMessagesAppearLive(Console console) throws Exception {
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
            page.click("text=Resume");
            assertThat(page.locator("#found")).containsText("während der Pause");
            page.context().close();
        }
    }

    private static KafkaProducer<String, String> producer(Console console) {
        return new KafkaProducer<>(Map.of("bootstrap.servers", console.bootstrap()), new StringSerializer(), new StringSerializer());
    }
}
