package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.microsoft.playwright.Page;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.assertj.core.api.Assertions;
import org.milena.testing.Wait;

/** The backup in the console and the REST API. The instance methods need a server whose backup is on, and run in their order. */
public final class BackupPages {

    private final Console console;
    private final Path bucket;
    private final RestClient rest;
    private final Page page;

    /** @param bucket the directory of the server's bucket */
    public BackupPages(Console console, Path bucket) {
        this.console = console;
        this.bucket = bucket;
        this.rest = RestClient.byPassword(console, "admin", console.password());
        this.page = console.admin();
    }

    static void thePageExplainsHowToTurnItOn(Console console) throws Exception {
        Page page = console.admin();
        page.navigate(console.url() + "/backup");
        assertThat(page.locator("#backup")).containsText("milena.backup.interval.ms");
        console.assertAccessible(page);
        page.navigate(console.url() + "/topic-restore");
        assertThat(page.locator("[role=alert]")).containsText("The backup is off");
        page.context().close();
        RestClient rest = RestClient.byPassword(console, "admin", console.password());
        Assertions.assertThat(rest.call("GET", "/backup", null, 200)).hasToString("{\"state\":\"off\",\"standbys\":[]}");
    }

    private JsonObject awaitPoint(String description, String topics) {
        String body = Wait.forValue(description, () -> rest.send("GET", "/backup/topics", null).body(), found -> found.contains(topics));
        return JsonParser.parseString(body).getAsJsonObject();
    }

    public void aDeletedTopicIsRestored() throws Exception {
        rest.call("POST", "/topics", "{\"name\": \"orders\", \"partitions\": 1}", 201);
        rest.call("POST", "/topics/orders/records", "{\"records\": [{\"value\": \"first\"}, {\"value\": \"second\"}]}", 200);
        JsonObject before = awaitPoint("a point with the records", "\"records\":2");
        rest.call("DELETE", "/topics/orders", null, 204);
        awaitPoint("a point without the topic", "\"topics\":[]");

        page.navigate(console.url() + "/backup");
        assertThat(page.locator("#backup")).containsText("Up to date");
        console.assertAccessible(page);
        page.click("text=Restore a topic");
        page.fill("#find [name=at]", "<b>noon</b>");
        page.click("#find button");
        assertThat(page.locator("[role=alert]")).containsText("\"<b>noon</b>\" is not a time");
        page.navigate(console.url() + page.getAttribute("#deletions a", "href").replaceFirst("^/[^/]+", ""));
        if (page.locator("#list tbody").count() == 0) { // The audit log has the time after the deletion.
            page.click("#previous");
        }
        assertThat(page.locator("#list tbody")).containsText("Deleted");
        console.assertAccessible(page);
        page.click("#list tbody a");
        assertThat(page.locator("[id='restore:name']")).hasValue("orders");
        console.assertAccessible(page);
        page.fill("[id='restore:name']", "<b>orders</b>");
        page.click("[id='restore:start']");
        assertThat(page.locator("[role=alert]")).containsText("<b>orders</b>");
        page.fill("[id='restore:name']", "orders");
        page.click("[id='restore:start']");
        assertThat(page.locator(".notice")).containsText("The restore of topic orders has started");
        assertThat(page.locator("#jobs")).hasCount(0);
        assertRestored("orders");

        JsonObject point = rest.call("GET", "/backup/topics?time=" + before.get("time").getAsString(), null, 200);
        Assertions.assertThat(point.get("point")).isEqualTo(before.get("point"));
        String request = "{\"point\": " + point.get("point") + ", \"topic\": \"orders\"%s}";
        rest.call("POST", "/backup/restores", request.formatted(""), 409);
        rest.call("POST", "/backup/restores", request.formatted(", \"name\": \"copy\""), 204);
        assertRestored("copy");
        rest.call("GET", "/backup/topics?time=2001-01-01T00:00:00Z", null, 400);

        RestClient operator = RestClient.byPassword(console, "otto", rest.createUser("otto", "operator"));
        operator.call("GET", "/backup", null, 200);
        operator.call("GET", "/backup/restores", null, 200);
        operator.call("GET", "/backup/topics", null, 403);
        operator.call("POST", "/backup/restores", request.formatted(", \"name\": \"denied\""), 403);
    }

    private void assertRestored(String topic) throws Exception {
        Wait.until("the restore is complete", () -> rest.call("GET", "/backup/restores", null, 200).get("total").getAsInt() == 0);
        Wait.untilAsserted("the records", () -> Assertions.assertThat(rest.send("GET", "/topics/" + topic + "/records?last=10", null).body())
                .contains("first", "second"));
    }

    public void aFailedRestoreIsShownAndCancelled() throws Exception {
        JsonObject point = awaitPoint("a point with the copy", "\"name\":\"copy\",\"partitions\":1,\"records\":2");
        try (Stream<Path> files = Files.walk(bucket)) {
            for (Path pack : files.filter(file -> Files.isRegularFile(file) && bucket.relativize(file).toString().contains("/pack")).toList()) {
                Files.delete(pack);
            }
        }
        rest.call("POST", "/backup/restores", "{\"point\": " + point.get("point") + ", \"topic\": \"copy\", \"name\": \"broken\"}", 204);
        page.navigate(console.url() + "/backup");
        assertThat(page.locator("#jobs")).containsText("Failed");
        console.assertAccessible(page);
        page.navigate(console.url() + "/overview");
        assertThat(page.locator("#attention")).containsText("The restore of topic broken has failed");

        page.navigate(console.url() + "/backup");
        page.click("#jobs a");
        page.fill("[id='topic:confirmation']", "broken");
        page.click("[id='topic:delete']");
        Wait.until("the restore is gone", () -> rest.call("GET", "/backup/restores", null, 200).get("total").getAsInt() == 0);
    }

    public void heldTopicsAreReleased() throws Exception {
        for (String topic : List.of("held-a", "held-b")) {
            rest.call("POST", "/topics", "{\"name\": \"" + topic + "\", \"settings\": {\"milena.cleanup.held\": \"true\"}}", 201);
        }
        Assertions.assertThat(rest.call("GET", "/backup/held", null, 200).get("total").getAsInt()).isEqualTo(2);
        Assertions.assertThat(rest.call("POST", "/backup/release", "{\"topics\": [\"held-a\"]}", 200).toString()).contains("\"done\"");

        page.navigate(console.url() + "/backup");
        assertThat(page.locator("#verified")).isVisible();
        console.assertAccessible(page);
        page.click("[id='held:release']");
        assertThat(page.locator("#items")).containsText("No message is older than 7 d");
        page.fill("[id='confirm:confirmation']", "1");
        page.click("[id='confirm:run']");
        assertThat(page.locator("[role=status].notice")).containsText("1 done");
        Assertions.assertThat(rest.call("GET", "/backup/held", null, 200).get("total").getAsInt()).isZero();
    }

    public void aFenceIsShownOnEveryPage() throws Exception {
        try (Admin admin = console.createAdminClient()) {
            Path generation = bucket.resolve(admin.describeCluster().clusterId().get()).resolve("backup/generation/1");
            Files.writeString(Files.createDirectories(generation).resolve("fence"), "\n");
        }
        Wait.until("the fence", () -> rest.call("GET", "/backup", null, 200).get("state").getAsString().equals("fenced"));
        Assertions.assertThat(page.request().get(console.url() + "/health/ready").status()).isEqualTo(503);
        page.navigate(console.url() + "/groups");
        assertThat(page.locator("#fenced")).containsText("refuses writes");
        page.navigate(console.url() + "/overview");
        assertThat(page.locator("text=This cluster is fenced")).hasCount(1);
    }
}
