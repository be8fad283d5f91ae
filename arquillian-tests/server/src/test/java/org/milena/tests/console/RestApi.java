package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.microsoft.playwright.Page;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Uuid;

/** Tests of the REST API from the point of view of a script. */
final class RestApi {

    private static final String PASSWORD = "Kennwort für 하늘";
    private static final List<String> ROLES = List.of("viewer", "reader", "operator", "administrator");

    private RestApi() {
    }

    static void aTokenGivesAccessUntilRevoked(Console console) throws Exception {
        String topic = "job-" + Uuid.randomUuid();
        String group = topic + "-Käufer-독자";
        RestClient admin = RestClient.byPassword(console, "admin", console.password());
        RestClient job = RestClient.byToken(console,
                admin.call("POST", "/users/admin/tokens", "{\"name\": \"" + topic + "\"}", 201).get("token").getAsString());

        assertThat(job.send("POST", "/topics", "{\"name\": \"" + topic + "\", \"partitions\": 2}").headers().firstValue("Location"))
                .hasValue("/milena/api/v1/topics/" + topic);
        JsonObject sent = job.call("POST", "/topics/" + topic + "/records?format=json", """
            {"records": [{"partition": 1, "key": "하늘", "value": {"id": 9223372036854775807, "price": 1.10}}, {"partition": 1, "value": null},
             {"partition": 1, "valueBase64": "/wAB", "headers": [{"name": "Größe", "value": "5 €"}]}]}""", 200);
        assertThat(sent.getAsJsonArray("items").get(2)).hasToString("{\"partition\":1,\"offset\":2}");

        JsonObject page = job.call("GET", "/topics/" + topic + "/records?format=json&partition=1&offset=0&limit=2", null, 200);
        JsonObject first = page.getAsJsonArray("items").get(0).getAsJsonObject();
        assertThat(first.get("key").getAsString()).isEqualTo("하늘");
        assertThat(first.get("value")).hasToString("{\"id\":9223372036854775807,\"price\":1.10}");
        assertThat(page.get("end").getAsBoolean()).isFalse();
        JsonObject page2 = job.call("GET", page.get("next").getAsString(), null, 200);
        assertThat(page2.getAsJsonArray("items")).hasSize(1);
        assertThat(page2.getAsJsonArray("items").get(0).getAsJsonObject().get("valueBase64").getAsString()).isEqualTo("/wAB");
        assertThat(page2.getAsJsonArray("items").get(0).getAsJsonObject().get("headers").toString()).contains("Größe", "5 €");
        assertThat(page2.get("end").getAsBoolean()).isTrue();
        assertThat(job.call("GET", "/topics/" + topic + "/records?last=1", null, 200).getAsJsonArray("items")).hasSize(1);

        String target = "{\"topics\": [\"" + topic + "\"], \"to\": \"earliest\", \"members\": \"new-group\"}";
        assertThat(job.call("PATCH", "/groups/" + group + "/offsets?dryRun=true", target, 200).get("changed").getAsBoolean()).isFalse();
        job.call("GET", "/groups/" + group, null, 404);
        job.call("PATCH", "/groups/" + group + "/offsets", target, 200);
        assertThat(job.call("GET", "/groups/" + group, null, 200).get("lag").getAsInt()).isEqualTo(3);
        try (Admin kafka = console.createAdminClient()) {
            assertThat(kafka.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get()).as("Kafka sees the same group id").hasSize(2);
        }
        job.call("DELETE", "/groups/" + group, null, 204);

        job.call("DELETE", "/topics/" + topic, null, 204);
        assertThat(job.call("GET", "/topics/" + topic, null, 404).get("error").getAsString()).isEqualTo("UNKNOWN_TOPIC_OR_PARTITION");
        admin.call("DELETE", "/users/admin/tokens/" + topic, null, 204);
        job.call("GET", "/topics", null, 401);
    }

    static void anExpiringTokenCreatesNoLastingCredentials(Console console) throws Exception {
        String user = "/users/Jürgen-" + Uuid.randomUuid();
        Instant expiry = Instant.now().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.SECONDS);
        String token = "{\"name\": \"%s\", \"expiresAt\": \"%s\"}";
        RestClient admin = RestClient.byPassword(console, "admin", console.password());
        admin.call("PUT", user, "{\"role\": \"administrator\"}", 201);
        RestClient job = RestClient.byToken(console,
                admin.call("POST", user + "/tokens", token.formatted("täglich", expiry), 201).get("token").getAsString());

        job.call("PUT", user + "/password", "{\"password\": \"" + PASSWORD + "\"}", 403);
        job.call("PUT", user + "-neu", "{\"role\": \"viewer\", \"password\": \"" + PASSWORD + "\"}", 403);
        job.call("GET", user + "-neu", null, 404);
        job.call("POST", "/users/admin/tokens", "{\"name\": \"für immer\"}", 403);
        job.call("POST", user + "/tokens", token.formatted("länger", expiry.plusSeconds(1)), 403);
        job.call("POST", user + "/tokens", token.formatted("ebenso", expiry), 201);
        admin.call("DELETE", user, null, 204);
    }

    static void anUpdateKeepsOmittedPrefixes(Console console) throws Exception {
        String user = "/users/Jürgen-" + Uuid.randomUuid();
        RestClient admin = RestClient.byPassword(console, "admin", console.password());
        admin.call("PUT", user, "\ufeff{\"role\": \"viewer\", \"topics\": [\"orders.\"], \"groups\": [\"주문.\"]}", 201);
        assertThat(admin.call("PUT", user, "{\"role\": \"operator\"}", 200).toString()).contains("[\"orders.\"]", "[\"주문.\"]");
        assertThat(admin.call("PUT", user, "{\"role\": \"operator\", \"topics\": []}", 200).toString()).contains("주문.").doesNotContain("orders.");
        assertThat(admin.call("PUT", user, "{\"role\": \"viewer\", \"topics\": [\"shop.*\"]}", 200).toString()).contains("[\"shop.\"]");
        assertThat(admin.call("PUT", user, "{\"role\": \"viewer\", \"groups\": [\"a*b\"]}", 400).get("field").getAsString()).isEqualTo("groups");
        admin.call("DELETE", user, null, 204);
    }

    /** Some application servers generate an OpenAPI document from the deployed resources and serve it at {@code /openapi} without a login. */
    static void theServerPublishesNoApiPaths(Console console) throws Exception {
        assertThat(RestClient.anonymous(console).send("GET", "/openapi", null).body()).doesNotContain("/api/v1");
        assertThat(RestClient.anonymous(console).send("GET", "/milena/openapi.json", null).body()).contains("\"openapi\": \"3.1.0\"");
    }

    static void invalidRequestsAreRejected(Console console) throws Exception {
        RestClient admin = RestClient.byPassword(console, "admin", console.password());
        assertThat(admin.call("POST", "/topics", "{\"name\": \"a b\"}", 400).get("error").getAsString()).isEqualTo("INVALID_TOPIC_EXCEPTION");
        assertThat(admin.call("POST", "/topics", "{\"name\": \"a\", \"partition\": 3}", 400).get("field").getAsString()).isEqualTo("partition");
        assertThat(admin.call("POST", "/topics", "{\"name\": ", 400).get("detail").getAsString()).contains("not valid JSON");
        assertThat(admin.call("GET", "/topics?size=many", null, 400).get("field").getAsString()).isEqualTo("size");
        assertThat(admin.call("GET", "/topics?limit=1", null, 400).get("field").getAsString()).isEqualTo("limit");
        assertThat(admin.call("GET", "/topics/a/records?last=1&limit=2", null, 400).get("field").getAsString()).isEqualTo("limit");
        admin.call("PUT", "/users/short", "{\"role\": \"viewer\", \"password\": \"a\"}", 400);
        admin.call("GET", "/users/short", null, 404);
        admin.call("GET", "/nothing", null, 404);
        admin.call("PUT", "/topics", "{}", 405);
        admin.call("POST", "/topics", "name=a", 415, "Content-Type", "application/x-www-form-urlencoded");
        admin.call("POST", "/topics", "{\"name\": \"" + "a".repeat(5 << 20) + "\"}", 413);
        admin.call("POST", "/topics", "{\"name\": \"a\"}", 403, "Origin", "http://other.example");
        RestClient.anonymous(console).call("GET", "/topics", null, 401);
    }

    /** A user of each role sends four requests, each of which requires a different minimum role. */
    static void eachOperationRequiresItsRole(Console console) throws Exception {
        String topic = "roles-" + Uuid.randomUuid();
        RestClient admin = RestClient.byPassword(console, "admin", console.password());
        admin.call("POST", "/topics", "{\"name\": \"" + topic + "\"}", 201);
        for (String role : ROLES) {
            String user = role + "-Jürgen-김-" + topic;
            RestClient caller = RestClient.byPassword(console, user, admin.createUser(user, role));
            assertAccess(caller, role, "viewer", "GET", "/topics/" + topic, null);
            assertAccess(caller, role, "reader", "GET", "/topics/" + topic + "/records", null);
            assertAccess(caller, role, "operator", "POST", "/topics/" + topic + "/records", "{\"records\": [{\"value\": \"Köln\"}]}");
            assertAccess(caller, role, "administrator", "GET", "/audit?size=1", null);
            admin.call("DELETE", "/users/" + user, null, 204);
        }
        JsonArray changes = admin.call("GET", "/audit?q=" + topic, null, 200).getAsJsonArray("items");
        assertThat(changes).anySatisfy(change -> assertThat(change.toString()).contains("\"CreateTopics\"", "\"rest\"", "\"admin\""));
        admin.call("DELETE", "/topics/" + topic, null, 204);
    }

    private static void assertAccess(RestClient caller, String role, String requiredRole, String method, String path, String body) throws Exception {
        boolean allowed = ROLES.indexOf(role) >= ROLES.indexOf(requiredRole);
        JsonObject response = caller.call(method, path, body, allowed ? 200 : 403);
        if (!allowed) {
            assertThat(response.get("detail").getAsString()).contains("role " + requiredRole);
        }
    }

    static void theReferenceHasCommandsToCopy(Console console) {
        Page page = console.admin();
        page.navigate(console.url() + "/api");
        page.click("text=Create a topic");
        assertThat(page.locator("#call-createTopic, [id$=call-createTopic]")).containsText(console.url() + "/api/v1/topics");
        console.assertAccessible(page);
        page.context().close();
    }
}
