package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.net.URI;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Uuid;
import org.assertj.core.api.Assertions;

/** The Security section. Each test leaves the mode off and deletes its ACLs. */
final class SecurityPages {

    private SecurityPages() {
    }

    static void anAclIsAddedCheckedAndDeleted(Console console) throws Exception {
        String name = "CN=<img src=x>Köln 하늘,O=\"a&b\" #{1+1} " + Uuid.randomUuid();
        Page page = console.admin();
        try {
            page.navigate(console.url() + "/acls");
            page.fill("[name=principal]", " user:" + name + " ");
            page.fill("[name=resourceName]", "orders*");
            page.fill("[name=host]", "shop.example.com");
            page.click("[id='new:add']");
            assertThat(page.locator("[role=alert]")).containsText("ACLs cannot use host names");
            page.fill("[name=host]", "");
            page.click("[id='new:add']");
            assertThat(page.locator("#list tbody th")).hasText("User:" + name);
            assertThat(page.locator("#list")).containsText("* is not a wildcard");
            console.assertAccessible(page);
            Assertions.assertThat(Files.readString(page.waitForDownload(() -> page.click("#csv")).path()))
                    .contains("\"User:" + name.replace("\"", "\"\"") + "\",\"*\",\"ALLOW\",\"READ\",\"TOPIC\",\"LITERAL\",\"orders*\"");
            page.click("#list button");
            assertThat(page.locator("[role=status]")).containsText("Deleted the ACL");
            assertThat(page.locator("#list tbody tr")).hasCount(0);

            page.navigate(console.url() + "/access-check");
            page.fill("[name=principal]", name);
            page.fill("[name=resourceName]", "orders");
            page.click("#check");
            assertThat(page.locator("#verdict")).containsText("No ACL or role allows it");
            page.click("#verdict button");
            assertThat(page.locator("#verdict")).containsText("ALLOW User:" + name + " from * to READ TOPIC:LITERAL:orders");
            assertThat(page.locator("#verdict .badge")).hasText("Allowed");
            console.assertAccessible(page);
        } finally {
            SecurityRestApi.deleteAcls(console, name);
            page.context().close();
        }
    }

    static void aShadowDenialIsGranted(Console console) throws Exception {
        String topic = "shadow-" + Uuid.randomUuid();
        Page page = console.admin();
        try (Admin kafka = Admin.create(Map.of("bootstrap.servers", console.bootstrap(), "client.id", topic))) {
            kafka.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
            page.navigate(console.url() + "/security");
            assertThat(page.locator("#listeners")).containsText(console.bootstrap());
            assertThat(page.locator("#insecure")).containsText(topic);
            page.click("#to-SHADOW");
            page.click("#save");
            assertThat(page.locator("[role=status]")).containsText("The ACL mode is now Shadow");
            kafka.describeTopics(List.of(topic)).allTopicNames().get();

            page.click("#to-ENFORCE");
            assertThat(page.locator("#without-rights")).containsText("User:ANONYMOUS");
            assertThat(page.locator("#shadow-denials")).containsText("User:ANONYMOUS");
            console.assertAccessible(page);

            page.navigate(console.url() + "/denials?q=" + topic);
            Locator denial = page.locator("#list tbody tr");
            assertThat(denial).containsText("DESCRIBE TOPIC " + topic);
            assertThat(denial).containsText("No ACL or role allows it");
            console.assertAccessible(page);
            assertThat(denial.locator("button")).hasCount(0);

            String planted = "&grant=User:" + topic + ",*,ALLOW,ALL,TOPIC,LITERAL,*"; // The button's ACL must be granted, not the link's.
            page.navigate(URI.create(console.url()).resolve(denial.locator("a.button").getAttribute("href")) + planted);
            assertThat(page.locator("#verdict")).containsText("every client that connects without logging in");
            page.click("#verdict button");
            assertThat(page.locator("[role=status]")).containsText("ALLOW User:ANONYMOUS from * to DESCRIBE TOPIC:LITERAL:" + topic);
            page.navigate(console.url() + "/denials?q=" + topic);
            assertThat(denial).hasCount(0);
        } finally {
            RestClient.byPassword(console, "admin", console.password()).call("PUT", "/security/mode", "{\"mode\":\"off\"}", 200);
            SecurityRestApi.deleteAcls(console, topic);
            page.context().close();
        }
    }

    static void aPresetIsPreviewedAndApplied(Console console) throws Exception {
        String user = "billing-" + Uuid.randomUuid();
        Page page = console.admin();
        try {
            page.navigate(console.url() + "/acl-presets");
            page.click(".choices a:text-is('Consumer')");
            page.fill("[name=readTopics]", user + "-*");
            page.fill("[name=principal]", user);
            page.click("#preview");
            assertThat(page.locator("[role=alert]")).containsText("group is required");
            page.fill("[name=group]", "billing");
            page.click("#preview");
            assertThat(page.locator("#list tbody tr")).hasCount(3);
            assertThat(page.locator("#list")).containsText("Matches no existing topic");
            console.assertAccessible(page);
            page.click("#create");
            assertThat(page.locator("[role=status]")).containsText("Created 3 ACLs for User:" + user);
            assertThat(page.locator("#list button")).hasCount(3);
        } finally {
            SecurityRestApi.deleteAcls(console, user);
            page.context().close();
        }
    }

    static void aViewerGetsOnlyTheClientConfig(Console console) throws Exception {
        RestClient admin = RestClient.byPassword(console, "admin", console.password());
        Page page = console.login("security-viewer", admin.createUser("security-viewer", "viewer"));
        try {
            page.click("#menu a:text-is('Client config')");
            assertThat(page.locator("#kcat")).containsText("kcat -L -b " + console.bootstrap());
            console.assertAccessible(page);
            for (String path : List.of("/security", "/acls", "/acl-presets", "/denials", "/access-check", "/acls.csv")) {
                Assertions.assertThat(page.request().get(console.url() + path).status()).as(path).isEqualTo(403);
            }
            for (String path : List.of("/acls", "/security/mode", "/security/denials")) {
                Assertions.assertThat(page.request().get(console.url() + "/api/v1" + path).status()).as(path).isEqualTo(403);
            }
        } finally {
            page.context().close();
            admin.call("DELETE", "/users/security-viewer", null, 204);
        }
    }
}
