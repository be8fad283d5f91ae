package org.milena.tests.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Assumptions;
import org.milena.testing.Wait;

/** A browser before the console of one server, and Kafka's own client beside it. */
public final class Console implements AutoCloseable {

    /** The headless shell comes first, because the full browser builds a window with its controls for each context. */
    private static final List<String> NAMES = List.of("chromium-headless-shell",
            "chromium", "chromium-browser", "google-chrome", "google-chrome-stable", "chrome");
    /** One login can hash a password several times, which takes minutes on an overloaded machine. */
    private static final double PATIENCE_MS = Wait.TIMEOUT.multipliedBy(2).toMillis();

    private final String url;
    private final String bootstrap;
    private final String password;
    private final Playwright playwright;
    private final Browser browser;

    /**
     * @param url      of the context root, without a slash at its end
     * @param password of the user admin
     */
    public Console(String url, String bootstrap, String password) {
        this.url = url;
        this.bootstrap = bootstrap;
        this.password = password;
        PlaywrightAssertions.setDefaultAssertionTimeout(PATIENCE_MS); // its own five seconds are short on a busy machine
        this.playwright = Playwright.create(new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
        this.browser = playwright.chromium().launch(new BrowserType.LaunchOptions().setArgs(List.of("--disable-gpu", "--disable-software-rasterizer"))
                .setExecutablePath(chromium().orElseThrow(() -> new IllegalStateException("no Chromium on the PATH"))));
    }

    /** The browser of this machine: {@code MILENA_CHROMIUM}, or the first on the PATH. */
    public static Optional<Path> chromium() {
        String named = System.getenv("MILENA_CHROMIUM");
        if (named != null) {
            return Optional.of(Path.of(named));
        }
        return NAMES.stream().flatMap(name -> Arrays.stream(System.getenv("PATH").split(":")).map(directory -> Path.of(directory, name)))
                .filter(Files::isExecutable).findFirst();
    }

    /** Skips the test on a machine without Chromium, or fails it if {@code milena.clients.required} is set. */
    public static void requireChromium() {
        if (chromium().isEmpty()) {
            assertThat(Boolean.getBoolean("milena.clients.required")).as("Chromium is missing, and milena.clients.required is set").isFalse();
            Assumptions.abort("no Chromium on the PATH");
        }
    }

    public String url() {
        return url;
    }

    public String password() {
        return password;
    }

    /** To be closed by the caller. */
    public Admin kafka() {
        return Admin.create(Map.of("bootstrap.servers", bootstrap));
    }

    public String bootstrap() {
        return bootstrap;
    }

    /** A browser of somebody who has not logged in: with cookies of its own. Close its context after use, or leave it to the console. */
    public Page stranger() {
        BrowserContext context = browser.newContext(new Browser.NewContextOptions().setLocale("en").setBypassCSP(false));
        context.setDefaultTimeout(PATIENCE_MS);
        return context.newPage();
    }

    /** The administrator, who sees the overview. */
    public Page admin() {
        return login("admin", password);
    }

    public Page login(String user, String secret) {
        Page page = stranger();
        page.navigate(url + "/");
        page.fill("#name", user);
        page.fill("#password", secret);
        page.click("#enter");
        page.waitForURL(url + "/overview");
        return page;
    }

    /** Fails on what axe calls serious, in light and in dark, and on a page that scrolls sideways on a phone. The page is loaded anew for it. */
    public void looksRight(Page page) {
        SoftAssertions softly = new SoftAssertions();
        page.reload();
        softly.assertThat(Accessibility.violations(page)).as(page.url()).isEmpty();
        page.setViewportSize(390, 844);
        softly.assertThat(page.evaluate("document.documentElement.scrollWidth - innerWidth")).as("scrolls sideways: " + page.url()).isEqualTo(0);
        page.setViewportSize(1280, 720);
        softly.assertAll();
    }

    @Override
    public void close() {
        playwright.close();
    }
}
