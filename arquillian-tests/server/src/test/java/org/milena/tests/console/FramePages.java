package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.Cookie;
import com.microsoft.playwright.options.FormData;
import com.microsoft.playwright.options.RequestOptions;
import com.microsoft.playwright.options.WaitUntilState;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.Uuid;
import org.assertj.core.api.Assertions;
import org.milena.testing.Wait;

/** What all pages share: the content security policy, form tokens, error pages, proxies and time zones. */
final class FramePages {

    private static final String POLICY = "content-security-policy";
    private static final String TOKEN = "[name='milena:token']";

    private FramePages() {
    }

    static void onlyTheConsolesScriptsRun(Console console) {
        Page page = console.admin();
        Map.of("/login", 200, "/topics", 200, "/no-such-page", 404, "/audit.csv?from=noon", 400).forEach((path, status) -> {
            APIResponse response = page.request().get(console.url() + path);
            Assertions.assertThat(response.status()).as(path).isEqualTo(status);
            Assertions.assertThat(response.text()).as(path).contains("milena.css");
            Assertions.assertThat(response.headers().get(POLICY)).as(path).contains("default-src 'self'", "frame-ancestors 'none'")
                    .containsPattern("script-src 'self'( 'nonce-[\\w-]{24}')?$");
        });
        Assertions.assertThat(page.request().get(console.url() + "/account").headers().get(POLICY))
                .isNotEqualTo(page.request().get(console.url() + "/account").headers().get(POLICY));

        page.route("**/account", route -> {
            APIResponse original = route.fetch();
            route.fulfill(new Route.FulfillOptions().setResponse(original)
                    .setBody(original.text().replace("</main>", "<script>window.injected = true</script><hr id='injected-markup'></main>")));
        });
        page.navigate(console.url() + "/account");
        assertThat(page.locator("#injected-markup")).hasCount(1);
        Assertions.assertThat(page.evaluate("'injected' in window")).isEqualTo(false);
        page.context().close();
    }

    /** The socket is opened by an inline script, which needs the nonce. */
    static void anOpenPageIsNotified(Console console) throws Exception {
        String topic = "live-" + Uuid.randomUuid();
        RestClient admin = RestClient.byPassword(console, "admin", console.password());
        Page page = console.admin();
        AtomicBoolean notified = new AtomicBoolean();
        page.onWebSocket(socket -> socket.onFrameReceived(frame -> notified.set(true)));
        page.navigate(console.url() + "/topics?q=" + topic);
        admin.call("POST", "/topics", "{\"name\": \"" + topic + "\"}", 201);
        assertThat(page.locator("#list tbody")).containsText(topic);
        page.waitForCondition(notified::get);
        page.context().close();
        admin.call("DELETE", "/topics/" + topic, null, 204);
    }

    static void aFormNeedsItsSessionsToken(Console console) throws Exception {
        String user = "token-" + Uuid.randomUuid();
        Page other = console.admin();
        String otherToken = other.inputValue("#leave " + TOKEN);
        other.context().close();
        Page page = console.admin();
        for (String change : List.of("field => field.remove()", "field => field.value = '" + otherToken + "'")) {
            page.navigate(console.url() + "/new-user");
            page.fill("[id='user:name']", user);
            page.locator("#user " + TOKEN).evaluate(change);
            page.click("[id='user:create']");
            assertThat(page.locator("[role=alert]")).containsText("Nothing was changed, because the form does not belong to your current session");
        }
        RestClient.byPassword(console, "admin", console.password()).call("GET", "/users/" + user, null, 404);
        Assertions.assertThat(page.request().post(console.url() + "/logout", RequestOptions.create().setForm(FormData.create())).status())
                .isEqualTo(403);

        page.click("#back");
        page.locator("#user [name='jakarta.faces.ViewState']").evaluate("field => field.value = '1:2'");
        page.click("[id='user:create']");
        assertThat(page.locator("h1")).hasText("Form expired");
        page.context().close();
    }

    /** Logs in as a script does, with the headers of a proxy that terminates TLS. */
    static void worksBehindATlsProxy(Console console) throws Exception {
        HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        String root = URI.create(console.url()).getPath();
        Assertions.assertThat(send(http, proxied(console, "/topics")).headers().firstValue("Location")).hasValue(root + "/?from=%2Ftopics");

        String form = "login=login&enter=x&jakarta.faces.ViewState=stateless&name=admin&password=" + URLEncoder.encode(console.password(), UTF_8);
        HttpResponse<String> login = send(http, proxied(console, "/login").header("Content-Type", "application/x-www-form-urlencoded")
                .header("Origin", "https://kafka.example.com").POST(HttpRequest.BodyPublishers.ofString(form)));
        Assertions.assertThat(login.headers().firstValue("Location")).hasValue(root + "/overview");
        String session = sessionCookie(login).split(";")[0];
        HttpResponse<String> next = send(http, proxied(console, "/api").header("Cookie", session));
        Assertions.assertThat(sessionCookie(next)).startsWith(session + ";").contains("Secure", "HttpOnly", "SameSite=Strict");
        Assertions.assertThat(next.body()).contains("https://kafka.example.com" + root + "/api/v1/topics");
    }

    /** The last one, which is the one that a browser keeps. */
    private static String sessionCookie(HttpResponse<String> response) {
        return response.headers().allValues("Set-Cookie").stream().filter(cookie -> cookie.startsWith("JSESSIONID="))
                .reduce((earlier, later) -> later).orElseThrow();
    }

    private static HttpRequest.Builder proxied(Console console, String path) {
        return HttpRequest.newBuilder(URI.create(console.url() + path)).header("X-Forwarded-Proto", "https")
                .header("X-Forwarded-Host", "kafka.example.com");
    }

    private static HttpResponse<String> send(HttpClient http, HttpRequest.Builder request) throws Exception {
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    static void timesAreInTheBrowsersZone(Console console) {
        Page login = console.admin();
        List<Cookie> session = login.context().cookies().stream().filter(cookie -> cookie.name.equals("JSESSIONID")).toList();
        BrowserContext seoul = login.context().browser().newContext(new Browser.NewContextOptions().setLocale("en").setTimezoneId("Asia/Seoul"));
        login.context().close();
        seoul.addCookies(session); // as after a login by a proxy, the first page is requested before the browser has reported its zone
        seoul.setDefaultTimeout(Wait.TIMEOUT.toMillis());
        Page page = seoul.newPage();
        page.navigate(console.url() + "/audit?from=1798092000", new Page.NavigateOptions().setWaitUntil(WaitUntilState.COMMIT));
        assertThat(page.locator(".understood")).containsText("2026-12-24 15:00:00 – … (Asia/Seoul)");
        page.waitForLoadState();

        page.click("#zone");
        page.fill("[id='choice:zone']", "europe/berlin");
        page.click("[id='choice:save']");
        assertThat(page.locator(".understood")).containsText("2026-12-24 07:00:00 – … (Europe/Berlin)");
        page.fill("[name=from]", "2026-10-25 02:30");
        page.press("[name=from]", "Enter");
        assertThat(page.locator("[role=alert]")).containsText("occurs twice in Europe/Berlin");
        assertThat(page.locator("[name=from]")).hasValue("2026-10-25 02:30");

        page.click("#zone");
        page.click("[id='choice:browser']");
        assertThat(page.locator("#zone")).hasText("Asia/Seoul");
        seoul.close();
    }
}
