package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.google.gson.JsonObject;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.Cookie;
import com.microsoft.playwright.options.SameSiteAttribute;
import java.util.function.BiConsumer;
import org.assertj.core.api.Assertions;
import org.milena.testing.oidc.MockOidcProvider;

/** Single sign-on in a browser. The provider knows {@link #OPERATOR}, who has the realm role {@code kafka-operators}, and {@link #GUEST}. */
public final class OidcPages {

    public static final String OPERATOR = "sso-jürgen";
    public static final String GUEST = "sso-guest";

    /** Fills in the login form of {@link MockOidcProvider} for a user. */
    public static final BiConsumer<Page, String> MOCK_FORM = (page, user) -> submitClaims(page,
            "{\"preferred_username\":\"%s\",\"realm_access\":{\"roles\":[\"%s\"]}}".formatted(user, user.equals(OPERATOR) ? "kafka-operators" : "x"));

    private OidcPages() {
    }

    /** @param form fills in and submits the provider's login form for a user */
    public static void logsInAndOut(Console console, BiConsumer<Page, String> form) throws Exception {
        Page page = console.admin();
        Cookie before = sessionCookie(page, console);
        page.navigate(console.url() + "/login?from=%2Ftopics%3Fq%3DK%25C3%25B6ln");
        page.click("#oidc");
        form.accept(page, OPERATOR);
        page.waitForURL(console.url() + "/topics?q=K%C3%B6ln");
        assertThat(page.locator("header")).containsText(OPERATOR);
        Cookie after = sessionCookie(page, console);
        Assertions.assertThat(after.value).isNotEqualTo(before.value);
        Assertions.assertThat(after.sameSite).isEqualTo(SameSiteAttribute.STRICT);
        Assertions.assertThat(page.context().cookies()).noneMatch(cookie -> cookie.name.equals("milena-oidc"));
        RestClient admin = RestClient.byPassword(console, "admin", console.password());
        Assertions.assertThat(admin.call("GET", "/users/" + OPERATOR, null, 200).get("role").getAsString()).isEqualTo("operator");

        page.waitForRequest(request -> request.url().contains("id_token_hint="), () -> page.click("#leave button"));
        page.waitForURL(console.url() + "/");
        page.navigate(console.url() + "/topics");
        assertThat(page.locator("#oidc")).isVisible();
        page.context().close();
        admin.call("DELETE", "/users/" + OPERATOR, null, 204);
    }

    public static void refusesAUserWithoutARole(Console console, BiConsumer<Page, String> form) {
        Page page = start(console);
        form.accept(page, GUEST);
        assertThat(page.locator("[role=alert]")).containsText("milena.login.roles");
        page.navigate(console.url() + "/topics");
        assertThat(page.locator("#password")).isVisible();
        page.context().close();
    }

    public static void namesMissingClaims(Console console) {
        Page page = start(console);
        submitClaims(page, "{}");
        assertThat(page.locator("[role=alert]")).containsText("no user name in the claim preferred_username");
        page.click("#oidc");
        submitClaims(page, "{\"preferred_username\":\"<b>kim</b>\"}");
        assertThat(page.locator("[role=alert]")).containsText("no claim realm_access.roles");
        assertThat(page.locator("[role=alert]")).containsText("<b>kim</b>");
        page.context().close();
    }

    public static void bindsUsersToSubjects(Console console) throws Exception {
        String claims = "{\"sub\":\"%s\",\"preferred_username\":\"%s\",\"realm_access\":{\"roles\":[\"%s\"]}}";
        RestClient admin = RestClient.byPassword(console, "admin", console.password());
        Page person = console.anonymousPage();
        logIn(person, console, claims.formatted("first", "sso-sam", "kafka-operators"));
        assertThat(person.locator("header")).containsText("sso-sam");
        JsonObject first = admin.call("GET", "/users/sso-sam", null, 200).getAsJsonObject("identity");
        RestClient token = RestClient.byToken(console,
                admin.call("POST", "/users/sso-sam/tokens", "{\"name\":\"ci\"}", 201).get("token").getAsString());
        logIn(person, console, claims.formatted("second", "sso-sam", "kafka-operators"));
        assertThat(person.locator("[role=alert]")).containsText("subject=second");

        Page page = console.admin();
        page.navigate(console.url() + "/user?name=sso-sam");
        assertThat(page.locator("#bound-subject")).hasText("first");
        page.click("[id='identity:unbind']");
        assertThat(page.locator("#single-sign-on")).containsText("Not bound");
        page.fill("[id='identity:subject']", "second");
        page.click("[id='identity:bind']");
        assertThat(page.locator("#bound-subject")).hasText("second");
        page.context().close();
        logIn(person, console, claims.formatted("second", "sso-renamed", "kafka-operators"));
        assertThat(person.locator("header")).containsText("sso-sam");

        token.call("DELETE", "/users/sso-sam/identity", null, 403);
        admin.call("DELETE", "/users/sso-sam/identity", null, 204);
        admin.call("PUT", "/users/sso-sam/identity", first.toString(), 204);
        logIn(person, console, "{\"sub\":\"first\",\"preferred_username\":\"sso-sam\",\"_claim_names\":{\"realm_access.roles\":\"src1\"}}");
        assertThat(person.locator("[role=alert]")).containsText("groups overage");
        Assertions.assertThat(token.call("GET", "/users/sso-sam", null, 200).get("identity")).isEqualTo(first);
        logIn(person, console, claims.formatted("first", "sso-sam", "unmapped"));
        assertThat(person.locator("[role=alert]")).containsText("milena.login.roles");
        token.call("GET", "/users/sso-sam", null, 401);
        person.context().close();
        admin.call("DELETE", "/users/sso-sam", null, 204);
    }

    private static void logIn(Page page, Console console, String claims) {
        page.navigate(console.url() + "/login/oidc?from=%2Faccount");
        submitClaims(page, claims);
    }

    public static void passwordsWorkWhileTheProviderIsDown(Console console) {
        Page page = start(console);
        assertThat(page.locator("[role=alert]")).containsText("Single sign-on is unavailable");
        page.fill("#name", "admin");
        page.fill("#password", console.password());
        page.click("#enter");
        page.waitForURL(console.url() + "/broker-settings?q=oidc");
        assertThat(page.locator("main")).containsText("milena.login.oidc.client.secret");
        Assertions.assertThat(page.content()).doesNotContain(MockOidcProvider.CLIENT_SECRET);
        page.context().close();
    }

    private static Page start(Console console) {
        Page page = console.anonymousPage();
        page.navigate(console.url() + "/broker-settings?q=oidc");
        page.click("#oidc");
        return page;
    }

    private static void submitClaims(Page page, String claims) {
        page.fill("#claims", claims);
        page.click("#login");
    }

    private static Cookie sessionCookie(Page page, Console console) {
        return page.context().cookies(console.url() + "/").stream().filter(cookie -> cookie.name.equals("JSESSIONID")).findFirst().orElseThrow();
    }
}
