package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions.ContainsTextOptions;
import com.microsoft.playwright.options.FormData;
import com.microsoft.playwright.options.RequestOptions;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.assertj.core.api.Assertions;
import org.milena.testing.Wait;

/** The SQL pages. Each test uses topics of its own and drops its queries. */
public final class SqlPages {

    /** The engine may have to start first, on a busy machine. */
    private static final double ENGINE_MS = 240_000;
    private static final String HOSTILE = "=<img src=x>하늘 #{1+1}";

    private SqlPages() {
    }

    /** Needs a server without {@code milena-sql.war}. */
    static void thePagesExplainHowToDeployIt(Console console) {
        Page page = console.admin();
        try {
            for (String path : List.of("sql-queries", "sql-lookup", "sql-table?name=a", "sql-query?name=a", "sql")) {
                page.navigate(console.url() + "/" + path);
                assertThat(page.locator("#not-deployed")).containsText("deploy milena-sql.war");
            }
        } finally {
            page.context().close();
        }
    }

    /** Completion, an error, a live result with updates, its export, and a correction of the columns. */
    public static void aTopicIsQueried(Console console) throws Exception {
        String topic = createOrders(console);
        Page page = console.admin();
        List<String> scriptErrors = new ArrayList<>();
        page.onPageError(scriptErrors::add);
        try {
            page.setDefaultTimeout(ENGINE_MS);
            page.navigate(console.url() + "/topic?name=" + topic);
            page.click("#query-topic");
            Locator statement = page.locator("#statement");
            assertThat(statement).hasValue("SELECT * FROM `" + topic + "`");

            page.fill("#table-filter", topic);
            page.click("#tables summary");
            eventually(page.locator("#tables details"), "customer");
            statement.fill("SELECT  FROM");
            statement.pressSequentially(" " + topic.substring(0, topic.length() - 2));
            statement.press("Enter");
            statement.evaluate("area => area.setSelectionRange(7, 7)");
            statement.pressSequentially("cus");
            assertThat(page.locator("#completions [aria-selected=true]")).containsText("customer");
            statement.press("Tab");
            assertThat(statement).hasValue("SELECT customer FROM " + topic);

            statement.fill("SELECT '하늘',\n  amout FROM " + topic);
            statement.press("Control+Enter");
            eventually(page.locator("#error"), "Line 2, column 3");
            assertThat(page.locator("#mirror mark")).hasText("amout");

            statement.fill("SELECT customer, SUM(amount) AS total FROM " + topic + " GROUP BY customer");
            page.check("#live");
            page.click("#run");
            eventually(page.locator("#rows tbody"), "9007199254740993");
            produce(console, topic, "{\"customer\":\"Ada\",\"amount\":7}");
            eventually(page.locator("#rows tbody tr").filter(new Locator.FilterOptions().setHasText("Ada")), "37");
            assertThat(page.locator("#rows tbody tr")).hasCount(2);
            assertThat(page.locator("#rows tbody")).containsText(HOSTILE);
            page.click("#stop");
            assertThat(page.locator("#result-state")).hasText("Stopped");
            Assertions.assertThat(Files.readAllLines(page.waitForDownload(() -> page.click("#csv")).path()))
                    .containsExactlyInAnyOrder("\ufeff\"customer\",\"total\"", "\"Ada\",\"37\"", "\"'" + HOSTILE + "\",\"9007199254740993\"");
            console.assertAccessible(page);
            Assertions.assertThat(page.request().post(console.url() + "/sql-editor/statement",
                    RequestOptions.create().setForm(FormData.create().set("sql", "SELECT 1"))).status()).as("without the token").isEqualTo(403);

            reportsDroppedRecords(page, topic);
            correctsAColumn(console, page, topic);
            appliesASuggestion(console, page);
            Assertions.assertThat(scriptErrors).isEmpty();
        } finally {
            page.context().close();
        }
    }

    private static void reportsDroppedRecords(Page page, String topic) {
        page.fill("#statement", "SELECT 100 / (amount - 10) FROM " + topic);
        page.uncheck("#live");
        page.selectOption("#on-error", "skip");
        page.click("#run");
        eventually(page.locator("#result-state"), "Finished");
        assertThat(page.locator("#result-dropped")).containsText("Failed: 1.");
        page.fill("#statement", "DESCRIBE " + topic);
        page.click("#run");
        eventually(page.locator("#rows tbody"), "BIGINT");
        assertThat(page.locator("#result-dropped")).isHidden();
    }

    /** The form keeps the suggested correction when the user adds to it. */
    private static void appliesASuggestion(Console console, Page page) throws Exception {
        String topic = createTopic(console);
        produce(console, topic, """
                {"schema": {"type": "struct", "fields": [
                  {"field": "price", "type": "bytes", "name": "org.apache.kafka.connect.data.Decimal", "parameters": {"scale": "2"}}]},
                 "payload": {"price": "B88="}}""");
        page.navigate(console.url() + "/sql-table?name=" + topic);
        console.assertAccessible(page);
        page.click(".suggestion[data-code=CONNECT_JSON] button");
        assertThat(page.locator("#columns")).containsText("DECIMAL(");
        page.fill("[name='correct:watermarkDelayMs']", "0");
        page.click("[id='correct:save']");
        assertThat(page.locator("[role=status]")).containsText("have been saved");
        assertThat(page.locator("#columns")).containsText("DECIMAL(");
        assertThat(page.locator(".suggestion")).hasCount(0);
        page.click("[id='correct:reset']");
        assertThat(page.locator("#columns")).containsText("payload");
    }

    private static void correctsAColumn(Console console, Page page, String topic) {
        page.navigate(console.url() + "/sql-table?name=" + topic);
        Locator type = page.locator(".column-row:has([value=amount]) [name='correct:type']");
        type.fill("MONEY");
        page.click("[id='correct:save']");
        assertThat(page.locator("[role=alert]")).containsText("MONEY");
        assertThat(type).hasValue("MONEY");
        type.fill("DECIMAL(20, 2)");
        page.fill("[name='correct:watermarkDelayMs']", "60000");
        page.click("[id='correct:save']");
        assertThat(page.locator("#columns")).containsText("DECIMAL(20, 2)");
        assertThat(page.locator("[name='correct:watermarkDelayMs']")).hasValue("60000");
        console.assertAccessible(page);
        page.click("[id='correct:reset']");
        assertThat(page.locator("#columns")).containsText("inferred from recent records");
    }

    /** A persistent query is created, serves a look-up, fails on a record, shows on the overview and in the metrics, and is dropped. */
    public static void aPersistentQueryIsOperated(Console console) throws Exception {
        String topic = createOrders(console);
        String totals = topic + "_totals";
        Page page = console.admin();
        try {
            page.setDefaultTimeout(ENGINE_MS);
            page.navigate(console.url() + "/sql");
            page.fill("#statement", "CREATE TABLE " + totals + " AS SELECT customer, SUM(amount) AS total FROM " + topic + " GROUP BY customer");
            page.click("#run");
            page.click("#outcome a");
            Locator state = page.locator("#query .badge");
            eventually(state, "Running");
            console.assertAccessible(page);

            page.click("#look-up");
            page.locator("#key input:not([type=hidden])").fill("Ada");
            page.click("#find");
            page.waitForURL(url -> url.endsWith("=Ada"));
            Locator total = page.locator("#row td:text-is('30')");
            Wait.until("the first checkpoint", () -> total.count() == 1 || page.reload() != null && total.count() == 1);
            console.assertAccessible(page);

            page.navigate(console.url() + "/sql-query?name=" + totals);
            page.click("[id='change:pause']");
            eventually(state, "Paused");
            page.fill("[name='ttl:ms']", "86400000");
            page.click("[id='ttl:save']");
            assertThat(page.locator("[role=status]")).containsText("state TTL");
            assertThat(page.locator("[name='ttl:ms']")).hasValue("86400000");
            produce(console, topic, "not JSON");
            page.click("[id='change:resume']");
            eventually(state, "Failed");
            assertThat(page.locator("#cause")).containsText(topic);

            page.navigate(console.url() + "/sql-queries");
            assertThat(page.locator("#queries tr:has([title='" + totals + "']) .cause")).containsText(topic);
            assertThat(page.locator("#failover")).containsText("shared storage");
            console.assertAccessible(page);
            Assertions.assertThat(page.request().get(console.url() + "/metrics").text()).contains("\nmilena_sql_up ");
            Locator alert = page.locator(".alerts p").filter(new Locator.FilterOptions().setHasText("SQL query " + totals + " has failed"));
            Wait.until("the failure on the overview", () -> page.navigate(console.url() + "/overview") != null && alert.count() == 1);
            alert.locator("a").click();

            page.click("[id='drop:drop']");
            assertThat(page.locator("[role=alert]")).containsText("was not dropped");
            page.fill("[id='drop:confirmation']", totals);
            page.click("[id='drop:drop']");
            assertThat(page.locator("[role=status]")).containsText("has been dropped");
        } finally {
            RestClient.byPassword(console, "admin", console.password()).send("DELETE", "/milena-sql/api/v1/queries/" + totals, null);
            page.context().close();
        }
    }

    /** Resumes a query that has failed because its checkpoint is outdated. */
    public static void duplicatesAreAccepted(Console console, String query) {
        Page page = console.admin();
        try {
            page.navigate(console.url() + "/sql-query?name=" + query);
            console.assertAccessible(page);
            page.click("[id='duplicates:resume']");
            assertThat(page.locator("[role=alert]")).isVisible();
            assertThat(page.locator("#query .badge")).hasText("Failed");
            page.check("[name='duplicates:accepted']");
            page.click("[id='duplicates:resume']");
            eventually(page.locator("#query .badge"), "Running");
        } finally {
            page.context().close();
        }
    }

    private static void eventually(Locator element, String text) {
        assertThat(element).containsText(text, new ContainsTextOptions().setTimeout(ENGINE_MS));
    }

    private static String createTopic(Console console) throws Exception {
        String topic = "orders_" + UUID.randomUUID().toString().substring(0, 8);
        try (Admin kafka = console.createAdminClient()) {
            kafka.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
        }
        return topic;
    }

    private static String createOrders(Console console) throws Exception {
        String topic = createTopic(console);
        produce(console, topic, "{\"customer\":\"Ada\",\"amount\":10}", "{\"customer\":\"Ada\",\"amount\":20}",
                "{\"customer\":\"" + HOSTILE + "\",\"amount\":9007199254740993}");
        return topic;
    }

    private static void produce(Console console, String topic, String... values) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(Map.of("bootstrap.servers", console.bootstrap()), new StringSerializer(),
                new StringSerializer())) {
            for (String value : values) {
                producer.send(new ProducerRecord<>(topic, value)).get();
            }
        }
    }
}
