package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.assertj.core.api.Assertions;

/** Browser tests of login and logout. */
final class LoginPages {

    private LoginPages() {
    }

    static void anAnonymousUserLogsInAndOut(Console console) {
        Page page = console.anonymousPage();
        page.navigate(console.url() + "/");
        assertThat(page.locator("main")).containsText("Ready.");
        assertThat(page.locator("main")).containsText(console.bootstrap());
        console.assertAccessible(page);
        page.fill("#name", "admin");
        page.fill("#password", "ungültig");
        page.click("#enter");
        assertThat(page.locator("[role=alert]")).containsText("wrong");
        page.context().close();
        Page loggedIn = console.admin();
        loggedIn.click("#leave button");
        assertThat(loggedIn.locator("#password")).isVisible();
        loggedIn.context().close();
    }

    static void loginReturnsToTheRequestedPage(Console console) {
        Page page = console.anonymousPage();
        page.navigate(console.url() + "/topics?q=K%C3%B6ln");
        page.fill("#name", "admin");
        page.fill("#password", console.password());
        page.click("#enter");
        page.waitForURL(console.url() + "/topics?q=K%C3%B6ln");
        page.context().close();
    }

    /** Each path looks like a public resource, but can resolve to a protected page once the application server has normalized it. */
    static void pathTraversalDoesNotBypassLogin(Console console) throws Exception {
        for (String path : List.of("/health/../topics", "/health/%2e%2e/topics", "/jakarta.faces.resource/../topics", "/health;x/..;/topics",
                "/topics;.css")) {
            HttpRequest request = HttpRequest.newBuilder(URI.create(console.url() + path)).build();
            HttpResponse<String> response = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
            Assertions.assertThat(response.body()).as(path).doesNotContain("id=\"menu\"", "<table");
            Assertions.assertThat(response.statusCode()).as(path).isBetween(300, 499);
        }
    }
}
