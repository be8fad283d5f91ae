package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Page;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import org.apache.kafka.common.Uuid;

/** Browser tests of user management, roles and the audit log. */
final class UserPages {

    private UserPages() {
    }

    /** A user is created, changes the password, uses a token and is deleted. The audit log must list each change. */
    static void aUserLifecycleIsAudited(Console console) throws Exception {
        String name = "김-Jürgen-" + Uuid.randomUuid();
        Page admin = console.admin();
        createUser(console, admin, name);

        Page kim = console.login(name, "Jürgens erstes 암호");
        assertThat(kim.locator("#menu")).containsText("Topics");
        assertThat(kim.locator("#menu")).not().containsText("Users");
        kim.navigate(console.url() + "/users");
        assertThat(kim.locator("[role=alert]")).containsText("This operation requires the role administrator, but " + name + " has the role viewer");
        changePassword(console, kim);
        createAndRevokeToken(console, kim);
        console.assertAccessible(kim);

        admin.navigate(console.url() + "/user?name=" + name);
        admin.click("[id='gone:delete']");
        assertThat(admin.locator("[role=alert]")).containsText("The user was not deleted.");
        assertThat(admin.locator("[id='rights:topics']")).hasValue("orders.\nbills.");
        admin.fill("[id='gone:confirmation']", name);
        admin.click("[id='gone:delete']");
        assertThat(admin.locator("[role=status]")).containsText("User " + name + " was deleted.");
        kim.navigate(console.url() + "/topics");
        assertThat(kim.locator("#password")).isVisible();
        kim.context().close();

        assertAudited(console, admin, name);
        manageApplicationUser(console, admin, "app-" + name);
        admin.context().close();
    }

    private static void createUser(Console console, Page admin, String name) {
        admin.navigate(console.url() + "/users");
        assertThat(admin.locator("main")).containsText("They apply to Kafka clients only while ACLs are enforced");
        console.assertAccessible(admin);
        admin.click("text=Create user");
        admin.fill("[id='user:name']", name);
        admin.fill("[id='user:password']", "Jürgens erstes 암호");
        admin.fill("[id='user:topics']", "orders*x");
        admin.click("[id='user:create']");
        assertThat(admin.locator("[role=alert]")).containsText("\"orders*x\" is not a prefix");
        admin.fill("[id='user:password']", "Jürgens erstes 암호");
        admin.fill("[id='user:topics']", "orders.*\nbills.");
        admin.click("[id='user:create']");
        assertThat(admin.locator("[role=status]")).containsText("topics that start with \"orders.\", \"bills.\"");
        assertThat(admin.locator("[role=status]")).containsText("User " + name + " was created.");
        assertThat(admin.locator("[id='rights:topics']")).hasValue("orders.\nbills.");
        console.assertAccessible(admin);
    }

    private static void manageApplicationUser(Console console, Page admin, String name) {
        admin.navigate(console.url() + "/new-application-user");
        admin.fill("[id='application:name']", name);
        admin.click("[id='application:create']");
        assertThat(admin.locator("#generated-password")).isVisible();
        admin.navigate(console.url() + "/user?name=" + name);
        assertThat(admin.locator("#generated-password")).hasCount(0);
        assertThat(admin.locator("#mechanisms")).hasText("PLAIN, SCRAM-SHA-256, SCRAM-SHA-512");
        admin.click("[id='link:add']");
        assertThat(admin.locator("#linked")).hasText("Linked");
        assertThat(admin.locator("[id='link:add']")).hasCount(0);
        admin.click("[id='link:remove']");
        assertThat(admin.locator("#linked")).hasText("Not linked");
        admin.click("[id='secret:generate']");
        assertThat(admin.locator("#generated-password")).isVisible();
        assertThat(admin.locator("[id='rights:role']")).hasValue("NONE");
        assertThat(admin.locator("[id='rights:topics']")).isHidden();
        console.assertAccessible(admin);
    }

    private static void changePassword(Console console, Page page) {
        page.navigate(console.url() + "/account");
        page.fill("[id='secret:old']", "a guess");
        page.fill("[id='secret:wanted']", "Jürgens zweites 암호");
        page.fill("[id='secret:again']", "Jürgens zweites 암호");
        page.click("[id='secret:set']");
        assertThat(page.locator("[role=alert]")).containsText("The current password is incorrect.");
        page.fill("[id='secret:old']", "Jürgens erstes 암호");
        page.fill("[id='secret:wanted']", "Jürgens zweites 암호");
        page.fill("[id='secret:again']", "Jürgens zweites 암호");
        page.click("[id='secret:set']");
        assertThat(page.locator("[role=status]")).containsText("Your password was changed.");
    }

    private static void createAndRevokeToken(Console console, Page page) throws Exception {
        page.fill("[id='token:name']", "=1+1");
        page.click("[id='token:create']");
        String token = page.locator("#token-secret").textContent();
        assertThat(statusWithToken(console, token)).isEqualTo(200);
        page.navigate(console.url() + "/account?revoke=%3D1%2B1"); // only the button revokes, never a link
        assertThat(page.locator("#token-secret")).hasCount(0);
        page.click("[name=revoke]");
        assertThat(page.locator("[role=status]")).containsText("Token =1+1 was revoked.");
        assertThat(statusWithToken(console, token)).isEqualTo(401);
    }

    private static int statusWithToken(Console console, String token) throws Exception {
        return HttpClient.newHttpClient().send(HttpRequest.newBuilder(URI.create(console.url() + "/api/v1/topics"))
                .header("Authorization", "Bearer " + token).build(), HttpResponse.BodyHandlers.discarding()).statusCode();
    }

    private static void assertAudited(Console console, Page page, String name) throws Exception {
        page.navigate(console.url() + "/audit?q=" + name);
        assertThat(page.locator("#list tbody tr"))
                .containsText(new String[] {"DeleteUser", "RevokeToken", "CreateToken", "SetPassword", "SetPassword",
                "CreateUser"});
        assertThat(page.locator("#list tbody tr").last()).containsText("role=viewer, topics=[orders., bills.]");
        console.assertAccessible(page);
        Download file = page.waitForDownload(() -> page.click("text=Download CSV"));
        assertThat(Files.readString(file.path())).startsWith("\ufeff\"time\",\"user\"").contains("\"'=1+1 of " + name + "\"").doesNotContain("\"=");
    }
}
