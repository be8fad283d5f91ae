package org.milena.tests.console;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.LoadState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * Takes the manual's screenshots. It starts with an empty cluster and first generates traffic for the period that the charts show. Arguments: the
 * URL of the context root, the bootstrap address, the password of {@code admin}, and the target directory.
 */
public final class Pictures {

    private static final Duration TRAFFIC_DURATION = Duration.ofMinutes(Long.getLong("minutes", 30));
    private static final Map<String, String> PAGES = Map.of("overview", "overview", "topics", "topics?sort=-lag", "group", "group?name=analytics",
            "queues", "queues", "messages", "messages?topic=orders&columns=status,amount");

    private Pictures() {
    }

    public static void main(String[] arguments) throws Exception {
        Path directory = Files.createDirectories(Path.of(arguments[3]));
        try (Shop shop = new Shop(arguments[1])) {
            shop.open(TRAFFIC_DURATION);
            try (Console console = new Console(arguments[0], arguments[1], arguments[2])) {
                Page page = console.admin();
                page.setViewportSize(1280, 860);
                for (var picture : PAGES.entrySet()) {
                    page.navigate(console.url() + "/" + picture.getValue());
                    if (picture.getKey().equals("messages")) {
                        page.locator("table.list tbody a").first().click();
                    }
                    page.waitForLoadState(LoadState.NETWORKIDLE);
                    page.screenshot(new Page.ScreenshotOptions().setPath(directory.resolve(picture.getKey() + ".png")));
                }
            }
        }
    }
}
