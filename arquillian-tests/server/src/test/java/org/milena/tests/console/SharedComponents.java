package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.MouseButton;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;
import org.assertj.core.api.Assertions;
import org.milena.testing.Wait;

/** What all pages share: the theme, clickable rows, the breadcrumb, the connection warning and chart tooltips. */
final class SharedComponents {

    private static final String LIGHT_TEXT = "rgb(230, 233, 240)";
    private static final String DARK_TEXT = "rgb(25, 30, 43)";

    private SharedComponents() {
    }

    static void theThemeFollowsTheSystemUntilOneIsChosen(Console console) {
        Page page = console.admin();
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
        assertThat(page.locator("h1")).hasCSS("color", LIGHT_TEXT);
        page.click(".themes [data-value=light]");
        assertThat(page.locator("h1")).hasCSS("color", DARK_TEXT);
        page.waitForLoadState();
        page.click(".themes [data-value=system]");
        assertThat(page.locator("h1")).hasCSS("color", LIGHT_TEXT);
        page.context().close();
    }

    /** On a screen of 768 px, the browser's bars leave a page about 660. */
    static void theMenuFitsASmallScreen(Console console) {
        Page page = console.admin();
        for (int height : new int[] {660, 768, 900}) {
            page.setViewportSize(1366, height);
            Assertions.assertThat(page.locator("#menu").evaluate("menu => menu.scrollHeight - menu.clientHeight")).as("at " + height).isEqualTo(0);
        }
        page.context().close();
    }

    static void aRowOpensItsPageAndTheBreadcrumbLeadsBack(Console console) throws Exception {
        String topic = "rows-" + Uuid.randomUuid();
        RestClient rest = RestClient.byPassword(console, "admin", console.password());
        rest.call("POST", "/topics", "{\"name\": \"" + topic + "\"}", 201);
        Page page = console.admin();
        page.navigate(console.url() + "/topics?q=" + topic);
        Locator cell = page.locator("table.list tbody td.number").first();
        Page tab = page.context().waitForPage(() -> cell.click(new Locator.ClickOptions().setButton(MouseButton.MIDDLE)));
        assertThat(tab.locator("h1")).containsText(topic);
        tab.close();
        cell.click();
        assertThat(page.locator("h1")).containsText(topic);
        page.click(".breadcrumb a");
        assertThat(page).hasURL(console.url() + "/topics");
        page.context().close();
        rest.call("DELETE", "/topics/" + topic, null, 204);
    }

    static void aPageWarnsWhileItCannotReachTheServer(Console console) {
        Page page = console.admin();
        page.context().setOffline(true);
        page.evaluate("milenaChanged()");
        assertThat(page.locator("#stale")).containsText("Connection lost");
        page.context().setOffline(false);
        Wait.until("the warning to disappear", () -> {
            page.evaluate("milenaChanged()");
            return page.locator("#stale").isHidden();
        });
        page.context().close();
    }

    static void aChartShowsItsValuesToMouseAndKeyboard(Console console) {
        Pattern values = Pattern.compile("\\d\\d:\\d\\d:\\d\\dBytes in.+B/sBytes out.+B/s");
        Page page = console.admin();
        Wait.until("the broker's first traffic sample", () -> page.reload() != null && page.locator(".plot[data-times*=':']").count() > 0);
        Locator plot = page.locator("#chart .plot").first();
        Locator tooltip = page.locator("#chart .tooltip");
        plot.hover();
        assertThat(tooltip).hasText(values);
        page.mouse().move(0, 0);
        assertThat(tooltip).hasCount(0);
        plot.press("Home");
        assertThat(tooltip).containsText(plot.getAttribute("data-times").split("\\|")[0]);
        page.context().close();
    }
}
