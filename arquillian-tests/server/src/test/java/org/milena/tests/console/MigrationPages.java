package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.tests.console.ConnectPages.awaitText;
import static org.milena.tests.console.ConnectPages.press;

import com.microsoft.playwright.Page;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/** The guided migration. */
public final class MigrationPages {

    private static final int RECORDS = 5;

    private MigrationPages() {
    }

    /** @param source the bootstrap address of another, empty cluster */
    public static void aTopicAndItsGroupAreMigrated(Console console, String source) throws Exception {
        String id = UUID.randomUUID().toString();
        TopicPartition orders = new TopicPartition("orders-" + id, 0);
        String skipped = "skipped-" + id;
        String group = "정산 <b>" + id;
        fill(source, orders, skipped, group);
        Page page = console.admin();

        page.navigate(console.url() + "/migration");
        page.click("#new");
        assertThat(page.locator("#username")).isHidden();
        page.fill("#bootstrapServers", "no port");
        press(page, "inspect");
        assertThat(page.locator("[role=alert]")).isVisible();
        assertThat(page.locator("#bootstrapServers")).hasValue("no port");
        page.fill("#bootstrapServers", source);
        press(page, "inspect");

        assertThat(page.locator("#groups tbody th")).hasText(group);
        page.fill("#topics input[type=search]", "skipped");
        page.uncheck("#topics thead input");
        assertThat(page.locator("#topics h2")).containsText("1 selected");
        page.fill("#migration-name", id);
        press(page, "start");

        assertThat(page.locator("h1")).hasText("Migration " + id);
        awaitText(page, "#blockers", "Ready to cut over");
        assertThat(page.locator("#topics tbody th")).hasText(orders.topic());
        assertThat(page.locator("#groups td:last-child .badge")).hasText("Yes");
        assertThat(page.locator("#progress")).containsText("Equal records: " + RECORDS);
        press(page, "preview");
        assertThat(page.locator("#access")).containsText("There is nothing to copy");
        assertThat(copyAccess(console, id)).isEqualTo(200);
        console.assertAccessible(page);
        page.check("#stopped");
        press(page, "cutover");
        assertThat(page.locator("#completed")).isVisible();
        assertThat(page.locator("#left-behind")).containsText(skipped);
        assertThat(copyAccess(console, id)).isEqualTo(409);
        try (Admin admin = console.createAdminClient()) {
            assertThat(admin.listTopics().names().get()).doesNotContain(skipped);
            assertThat(admin.listOffsets(Map.of(orders, OffsetSpec.latest())).partitionResult(orders).get().offset()).isGreaterThanOrEqualTo(RECORDS);
            assertThat(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get()).containsKey(orders);
        }

        press(page, "remove");
        assertThat(page.locator(".notice")).containsText("is removed");
        page.context().close();
    }

    /** Returns the status of the same step in the REST API. */
    private static int copyAccess(Console console, String migration) throws Exception {
        String login = Base64.getEncoder().encodeToString(("admin:" + console.password()).getBytes(StandardCharsets.UTF_8));
        HttpRequest request = HttpRequest.newBuilder(URI.create(console.url() + "/api/v1/migrations/" + migration + "/access"))
                .version(HttpClient.Version.HTTP_1_1).header("Authorization", "Basic " + login).POST(HttpRequest.BodyPublishers.noBody()).build();
        return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }

    private static void fill(String source, TopicPartition orders, String skipped, String group) throws Exception {
        Map<String, Object> config = Map.of("bootstrap.servers", source);
        try (Admin admin = Admin.create(config);
                KafkaProducer<String, String> producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic(orders.topic(), 1, (short) 1), new NewTopic(skipped, 1, (short) 1))).all().get();
            for (int i = 0; i < RECORDS; i++) {
                producer.send(new ProducerRecord<>(orders.topic(), "order " + i)).get();
            }
            admin.alterConsumerGroupOffsets(group, Map.of(orders, new OffsetAndMetadata(RECORDS))).all().get();
        }
    }
}
