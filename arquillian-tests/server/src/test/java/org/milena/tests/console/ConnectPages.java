package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.milena.testing.Wait;

/** The connector pages, with a worker that has Kafka's file connectors. */
public final class ConnectPages {

    private static final String SECRET = "geheim-비밀-4711";

    private ConnectPages() {
    }

    static void explainHowToAddConnect(Console console) {
        Page page = console.admin();
        for (String name : List.of("connectors", "migration")) {
            page.navigate(console.url() + "/" + name);
            assertThat(page.locator("#not-deployed")).containsText("milena-connect.war");
            assertThat(page.locator("#new")).hasCount(0);
        }
        page.context().close();
    }

    /** @param directory an empty one that the server can write to */
    public static void aSinkIsCreatedRepairedRewoundAndDeleted(Console console, Path directory) throws Exception {
        String topic = "connect-" + UUID.randomUUID();
        String name = "주문 <i>&+" + UUID.randomUUID();
        Path file = directory.resolve("missing/out.txt");
        produce(console, topic, "1", "{not JSON" + " ".repeat(2_000_000), "3"); // Its dead letter fits only compressed.
        Page page = console.admin();

        create(console, page, name, topic, file);
        assertThat(page.locator("h1")).hasText(name);
        awaitText(page, "#failures", "NoSuchFileException: " + file);
        assertThat(page.locator("#config")).containsText("archive.password");
        assertThat(page.content()).doesNotContain(SECRET);
        console.assertAccessible(page);
        page.navigate(console.url() + "/overview");
        assertThat(page.locator("main")).containsText("Task 0 of connector " + name + " has failed");
        page.navigate(console.url() + "/connectors");
        assertThat(page.locator("#list tbody tr", new Page.LocatorOptions().setHasText(name))).containsText("NoSuchFileException");
        console.assertAccessible(page);
        aViewerGetsNoControls(console, name);
        assertThat(page.request().get(console.url() + "/metrics").text()).contains(metricsOfTheAlertRules());

        Files.createDirectories(file.getParent());
        page.locator("#list a", new Page.LocatorOptions().setHasText(name)).click();
        press(page, "RESTART_FAILED");
        awaitLines(file, "1", "3");
        awaitText(page, "#tasks", "Running");
        awaitText(page, "#figures", "Dead letters: 1");
        page.click("#dead-letters");
        assertThat(page.locator("main tbody tr")).containsText(topic);

        open(console, page, "connector", name);
        press(page, "PAUSE");
        awaitText(page, "#tasks", "Paused");
        rewind(console, page, name, topic);
        open(console, page, "connector", name);
        awaitText(page, "#commands", "Resume");
        press(page, "RESUME");
        awaitLines(file, "1", "3", "3");

        page.click("#config-tab");
        Path moved = directory.resolve("moved.txt");
        field(page, "file").fill(moved.toString());
        assertThat(page.content()).doesNotContain(SECRET);
        press(page, "save");
        assertThat(page.locator(".notice")).containsText("is saved");
        Wait.until("the new file", () -> Files.exists(moved));

        page.click("#delete-tab");
        page.click("[id='deletion:delete']");
        assertThat(page.locator("[role=alert]")).containsText("Nothing was deleted");
        page.fill("[id='deletion:confirmation']", name);
        page.click("[id='deletion:delete']");
        assertThat(page.locator(".notice")).containsText("is deleted");
        Wait.until("the deletion", () -> open(console, page, "connector", name) == 404);
        page.context().close();
    }

    /** Through the generated form, its validation and its JSON view, none of which may lose a value or show the secret. */
    private static void create(Console console, Page page, String name, String topic, Path file) {
        page.navigate(console.url() + "/connectors");
        page.click("#new");
        assertThat(page.locator("p.warning")).containsText("broken.jar");
        page.click("#plugins a:text-is('FileStreamSinkConnector')");
        assertThat(field(page, "tasks.max")).hasAttribute("placeholder", "1");
        console.assertAccessible(page);
        page.fill("#connector-name", name);
        field(page, "topics").fill(topic);
        field(page, "file").fill(file.toString());
        field(page, "tasks.max").fill("many");
        page.fill("#find", "headers.enable");
        field(page, "errors.deadletterqueue.context.headers.enable").selectOption("true");
        page.fill("#lines", """
                value.converter=org.apache.kafka.connect.json.JsonConverter
                value.converter.schemas.enable=false
                errors.tolerance=all
                errors.deadletterqueue.topic.name=%s.dlq
                errors.deadletterqueue.topic.replication.factor=1
                archive.password=%s""".formatted(topic, SECRET));
        press(page, "save");
        assertThat(page.locator("#invalid")).containsText("tasks.max");
        assertThat(field(page, "tasks.max")).hasAttribute("aria-invalid", "true");
        assertThat(page.content()).doesNotContain(SECRET);

        press(page, "json");
        String json = page.inputValue("#json");
        assertThat(json).contains(name, "\"errors.tolerance\": \"all\"", "archive.password").doesNotContain(SECRET);
        page.fill("#json", json + "}");
        press(page, "save");
        assertThat(page.locator("[role=alert]")).containsText("JSON");
        assertThat(page.locator("#json")).hasValue(json + "}");
        page.fill("#json", json.replace("\"many\"", "1"));
        press(page, "validate");
        assertThat(page.locator(".notice")).containsText("The config is valid");
        press(page, "save");
        assertThat(page.locator(".notice")).containsText("is created");
    }

    private static void rewind(Console console, Page page, String connector, String topic) {
        String connectorPage = page.url();
        page.navigate(console.url() + "/group-offsets?name=" + URLEncoder.encode("connect-" + connector, StandardCharsets.UTF_8));
        assertThat(page.locator("#damage")).containsText("The sink connector " + connector + " consumes with this group");
        page.navigate(connectorPage);
        page.click("#offsets-tab");
        press(page, "stop");
        try (Admin admin = console.createAdminClient()) {
            String group = "connect-" + connector;
            Wait.until("the end of the task", () -> admin.describeConsumerGroups(List.of(group)).all().get().get(group).members().isEmpty());
        }
        page.reload();
        Locator offset = page.getByLabel(topic + "-0");
        assertThat(offset).hasValue("3");
        offset.fill("two");
        press(page, "save");
        assertThat(page.locator("[role=alert]")).containsText("\"two\" is not a valid");
        offset.fill("2");
        press(page, "save");
        assertThat(page.locator(".notice")).containsText("Offsets changed: 1");
    }

    private static void aViewerGetsNoControls(Console console, String connector) throws Exception {
        String user = "viewer-" + UUID.randomUUID();
        RestClient admin = RestClient.byPassword(console, "admin", console.password());
        Page page = console.login(user, admin.createUser(user, "viewer"));
        open(console, page, "connector", connector);
        assertThat(page.locator("#tasks .badge")).hasText("Failed");
        assertThat(page.locator("main button, #config-tab, #delete-tab")).hasCount(0);
        assertThat(page.locator("#failures")).containsText("NoSuchFileException");
        assertThat(page.content()).doesNotContain(SECRET, "out.txt");
        page.context().close();
        admin.call("DELETE", "/users/" + user, null, 204);
    }

    private static List<String> metricsOfTheAlertRules() throws Exception {
        String rules = Files.readString(Path.of("../../deploy/monitoring/connect-alerts.yaml"));
        return Pattern.compile("milena_connect_\\w+").matcher(rules).results().map(metric -> "# TYPE " + metric.group() + " ").toList();
    }

    private static void produce(Console console, String topic, String... values) throws Exception {
        try (Admin admin = console.createAdminClient(); KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", console.bootstrap(), "compression.type", "gzip", "max.request.size", 3_000_000),
                new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
            for (String value : values) {
                producer.send(new ProducerRecord<>(topic, value)).get();
            }
        }
    }

    private static void awaitLines(Path file, String... lines) {
        Wait.untilAsserted("the sink's output", () -> assertThat(file).content().isEqualToIgnoringNewLines(String.join("", lines)));
    }

    /** For what the live refresh shows once the worker has acted. */
    static void awaitText(Page page, String selector, String text) {
        Wait.forValue(text + " in " + selector, () -> page.locator(selector).innerText(), shown -> shown.contains(text));
    }

    private static Locator field(Page page, String key) {
        return page.locator("[name='config:" + key + "']");
    }

    /** Presses the button with this value, and waits for the next page. */
    static void press(Page page, String value) {
        Locator button = page.locator("button[value='" + value + "']");
        button.evaluate("button => button.ownerDocument.body.dataset.left = 'true'");
        button.click(new Locator.ClickOptions().setTimeout(Wait.TIMEOUT.toMillis()));
        page.locator("body:not([data-left]) main").waitFor(new Locator.WaitForOptions().setTimeout(Wait.TIMEOUT.toMillis()));
        page.waitForLoadState();
    }

    private static int open(Console console, Page page, String view, String connector) {
        return page.navigate(console.url() + "/" + view + "?name=" + URLEncoder.encode(connector, StandardCharsets.UTF_8)).status();
    }
}
