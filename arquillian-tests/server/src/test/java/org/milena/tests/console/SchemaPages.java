package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.microsoft.playwright.Page;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** The schema pages, and messages with schemas. */
final class SchemaPages {

    private static final String MONEY = """
            {"type":"record","name":"Money","namespace":"shop","doc":"<b>돈</b>","fields":[{"name":"cents","type":"long"}]}""";
    private static final String ORDER = """
            {"type":"record","name":"Order","namespace":"shop","fields":[{"name":"price","type":"shop.Money"}%s]}""";

    private SchemaPages() {
    }

    static void aSchemaIsCheckedRegisteredComparedAndDeleted(Console console) {
        String money = "돈/<i>&" + UUID.randomUUID();
        String order = "order-" + UUID.randomUUID();
        Page page = console.admin();
        register(console, page, money, "AVRO", MONEY, "");
        assertThat(page.locator("h1")).hasText(money);
        assertThat(page.locator("#text")).containsText("<b>돈</b>");
        register(console, page, order, "AVRO", ORDER.formatted(""), "shop.Money = " + money + ":1");

        page.click("#new");
        page.click("[id='editor:save']");
        assertThat(page.locator("#verdict")).containsText("already has this schema");
        page.fill("[id='editor:text']", "{\"type\":");
        page.click("[id='editor:check']");
        assertThat(page.locator("p[role=alert]")).isVisible();
        page.fill("[id='editor:text']", ORDER.formatted(",{\"name\":\"city\",\"type\":\"string\"}"));
        page.click("[id='editor:save']");
        assertThat(page.locator("#verdict li")).containsText("city");
        page.fill("[id='editor:text']", ORDER.formatted(",{\"name\":\"city\",\"type\":\"string\",\"default\":\"부산\"}"));
        page.click("[id='editor:check']");
        assertThat(page.locator("#verdict")).containsText("meets the compatibility level");
        page.click("[id='editor:save']");
        assertThat(page.locator(".notice")).containsText("Version 2 is registered");
        page.click("#changes");
        assertThat(page.locator("#difference .added", new Page.LocatorOptions().setHasText("부산"))).hasCount(1);
        console.assertAccessible(page);

        open(console, page, "schema-config", order);
        page.selectOption("[id='mode:value']", "READONLY");
        page.click("[id='mode:save']");
        assertThat(page.locator(".notice")).containsText("The mode is saved");
        open(console, page, "schema", order);
        assertThat(page.locator(".warning")).containsText("The mode is READONLY");
        open(console, page, "schema-config", order);
        page.selectOption("[id='mode:value']", "INHERITED");
        page.click("[id='mode:save']");
        assertThat(page.locator(".notice")).containsText("The mode is saved");

        open(console, page, "schema-delete", money);
        assertThat(page.locator("#referrers tbody tr")).hasCount(2);
        assertThat(page.locator("main input[type=submit]")).hasCount(0);
        open(console, page, "schema-delete", order);
        page.click("[id='soft:delete']");
        assertThat(page.locator(".notice")).containsText("is soft-deleted");
        open(console, page, "schema-delete", order);
        page.click("[id='permanent:delete']");
        assertThat(page.locator("[role=alert]")).containsText("Nothing was deleted");
        page.fill("[id='permanent:confirmation']", order);
        page.click("[id='permanent:delete']");
        assertThat(page.locator(".notice")).containsText("is permanently deleted");
        assertThat(page.navigate(console.url() + "/schema?subject=" + order).status()).isEqualTo(404);
        page.context().close();
    }

    static void aMessageIsProducedAndFoundWithItsSchema(Console console) throws Exception {
        String topic = "schemas-" + UUID.randomUUID();
        RestClient rest = RestClient.byPassword(console, "admin", console.password());
        rest.call("POST", "/topics", "{\"name\":\"" + topic + "\",\"partitions\":1}", 201);
        Page page = console.admin();
        register(console, page, topic + "-value", "PROTOBUF", "syntax = \"proto3\"; message Order { int64 id = 1; string city = 2; }", "");
        page.navigate(console.url() + "/topic?name=" + topic);
        assertThat(page.locator("#schemas")).containsText("string city = 2;");

        page.navigate(console.url() + "/new-message?topic=" + topic);
        assertThat(page.locator("#valueFormat")).hasValue("SCHEMA");
        page.fill("#value", "{\"id\": 7, \"town\": \"부산\"}");
        page.click("#send");
        assertThat(page.locator("[role=alert]")).containsText("town");
        page.fill("#value", "{\"id\": 7, \"city\": \"부산\"}");
        page.click("#send");
        assertThat(page.locator(".notice")).containsText("offset 0");
        page.click("#resend");
        assertThat(page.locator("#value")).hasValue("{\n  \"id\": 7,\n  \"city\": \"부산\"\n}");

        String records = "/topics/" + topic + "/records?format=schema";
        rest.call("POST", records, "{\"records\":[{\"value\":{\"id\":8,\"city\":\"Köln\"}}]}", 200);
        JsonObject first = rest.call("GET", records, null, 200).getAsJsonArray("items").get(0).getAsJsonObject();
        assertThat(first.get("value")).hasToString("{\"id\":7,\"city\":\"부산\"}");
        page.navigate(console.url() + "/messages?topic=" + topic + "&expression=value.id+%3D%3D+8");
        assertThat(page.locator("#found tbody tr")).containsText("Köln");
        page.navigate(console.url() + "/schemas?q=" + first.getAsJsonObject("valueSchema").get("id"));
        assertThat(page.locator("#with-id")).containsText(topic + "-value");
        anEditedMessageKeepsItsUnionBranch(console, page, topic);
        page.context().close();
    }

    private static void anEditedMessageKeepsItsUnionBranch(Console console, Page page, String topic) {
        register(console, page, topic + "-count", "AVRO", "[\"int\",\"long\"]", "");
        page.navigate(console.url() + "/new-message?topic=" + topic);
        page.fill("#valueSubject", topic + "-count");
        page.fill("#value", "7");
        page.fill("#valueBranches", "long");
        page.click("#send");
        assertThat(page.locator("[role=alert]")).containsText("as a JSON object");
        page.fill("#valueBranches", "{\"\": \"long\"}");
        page.click("#send");
        page.click("#resend");
        page.fill("textarea#value", "8");
        page.click("#send");
        assertThat(page.locator("pre#value")).hasText("8");
        assertThat(page.locator("#valueBranches")).hasText("long");
    }

    private static void register(Console console, Page page, String subject, String type, String text, String references) {
        page.navigate(console.url() + "/new-schema");
        page.fill("[id='editor:subject']", subject);
        page.selectOption("[id='editor:type']", type);
        page.fill("[id='editor:text']", text);
        page.fill("[id='editor:references']", references);
        page.click("[id='editor:save']");
        assertThat(page.locator(".notice")).containsText("Version 1 is registered");
    }

    private static void open(Console console, Page page, String name, String subject) {
        page.navigate(console.url() + "/" + name + "?subject=" + URLEncoder.encode(subject, StandardCharsets.UTF_8));
    }
}
