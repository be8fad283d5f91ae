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

/** The fixture of the browser tests: drives Chromium against the console of one server, and creates Kafka admin clients for the same broker. */
public final class Console implements AutoCloseable {

    /** The headless shell comes first, because the full browser builds a window with its controls for each context. */
    private static final List<String> BROWSER_EXECUTABLES = List.of("chromium-headless-shell",
            "chromium", "chromium-browser", "google-chrome", "google-chrome-stable", "chrome");
    /** One login can hash a password several times, which takes minutes on an overloaded machine. */
    private static final double TIMEOUT_MS = Wait.TIMEOUT.multipliedBy(2).toMillis();

    private final String url;
    private final String bootstrap;
    private final String password;
    private final Playwright playwright;
    private final Browser browser;

    /**
     * @param url      the URL of the context root, without a trailing slash
     * @param password the password of the user {@code admin}
     */
    public Console(String url, String bootstrap, String password) {
        this.url = url;
        this.bootstrap = bootstrap;
        this.password = password;
        PlaywrightAssertions.setDefaultAssertionTimeout(TIMEOUT_MS); // the default of five seconds is too short on a busy machine
        this.playwright = Playwright.create(new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
        this.browser = playwright.chromium().launch(new BrowserType.LaunchOptions().setArgs(List.of("--disable-gpu", "--disable-software-rasterizer"))
                .setExecutablePath(chromium().orElseThrow(() -> new IllegalStateException("no Chromium on the PATH"))));
    }

    /** Returns the browser executable: the value of {@code MILENA_CHROMIUM}, or else the first known executable that is on the PATH. */
    public static Optional<Path> chromium() {
        String configured = System.getenv("MILENA_CHROMIUM");
        if (configured != null) {
            return Optional.of(Path.of(configured));
        }
        return BROWSER_EXECUTABLES.stream()
                .flatMap(name -> Arrays.stream(System.getenv("PATH").split(":")).map(directory -> Path.of(directory, name)))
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

    /** Creates an admin client, which the caller must close. */
    public Admin createAdminClient() {
        int timeoutMs = Math.toIntExact(Wait.TIMEOUT.toMillis());
        return Admin.create(Map.of("bootstrap.servers", bootstrap, "request.timeout.ms", timeoutMs, "default.api.timeout.ms", timeoutMs));
    }

    public String bootstrap() {
        return bootstrap;
    }

    /**
     * Opens a page that is not logged in, in a new browser context with its own cookies. The caller may close the context; {@link #close} does
     * otherwise.
     */
    public Page anonymousPage() {
        BrowserContext context = browser.newContext(new Browser.NewContextOptions().setLocale("en").setBypassCSP(false));
        context.setDefaultTimeout(TIMEOUT_MS);
        return context.newPage();
    }

    /** Logs in as {@code admin} in a new browser context and returns the overview page. */
    public Page admin() {
        return login("admin", password);
    }

    public Page login(String user, String userPassword) {
        Page page = anonymousPage();
        page.navigate(url + "/");
        page.fill("#name", user);
        page.fill("#password", userPassword);
        page.click("#enter");
        page.waitForURL(url + "/overview");
        return page;
    }

    /**
     * Reloads the page and fails if axe reports a serious or critical violation in the light or dark theme, or if the page scrolls horizontally at
     * the width of a phone.
     */
    public void assertAccessible(Page page) {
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
