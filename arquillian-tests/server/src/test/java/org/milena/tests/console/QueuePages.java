package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.google.gson.JsonObject;
import com.microsoft.playwright.Page;
import java.util.List;
import org.assertj.core.api.Assertions;
import org.milena.testing.Wait;

/** The list of queues in the browser and in REST, and what the other lists show of queues. */
final class QueuePages {

    private QueuePages() {
    }

    static void queuesAreSortedAndChangedTogether(Console console) throws Exception {
        QueueScene scene = new QueueScene(console, 3);
        scene.create(30);
        Page page = console.admin();
        try {
            listsOmitEmptyDeadLetterTopics(console, page, scene);
            String list = console.url() + "/queues?q=" + scene.prefix();
            Wait.untilAsserted("the longest queue comes first", () -> {
                page.navigate(list + "&sort=-ready");
                Assertions.assertThat(page.locator("#list a.name").allTextContents()).containsExactly(scene.name(2), scene.name(1), scene.name(0));
            });
            page.check("#select-all");
            page.uncheck("[value='" + scene.id(0) + "']");
            page.click("[id='bulk:empty']");
            assertThat(page.locator("h1")).hasText("Empty queues");
            assertThat(page.locator("#items tbody th")).hasText(new String[] {scene.name(1), scene.name(2)});

            page.navigate(list);
            page.check("#select-all");
            page.click("[id='bulk:config']");
            page.fill("[id='change:value']", "7");
            page.click("[id='change:preview']");
            assertThat(page.locator("main .note")).containsText("share.delivery.count.limit");
            page.click("[id='confirm:run']");
            assertThat(page.locator("main .notice")).hasText("3 done, 0 failed, 0 skipped.");

            page.navigate(console.url() + "/topic-cleanup?name=" + scene.id(1));
            page.fill("[id='topic:confirmation']", scene.name(1));
            page.click("[id='topic:delete']");
            assertThat(page.locator("main .notice")).containsText(scene.name(1));
        } finally {
            page.context().close();
            scene.delete();
        }
    }

    private static void listsOmitEmptyDeadLetterTopics(Console console, Page page, QueueScene scene) {
        Wait.untilAsserted("only the topic with dead letters is listed", () -> {
            page.navigate(console.url() + "/dead-letters");
            Assertions.assertThat(listed(page, scene)).containsExactly(scene.name(0) + ".DLT");
        });
        page.click("#empty-topics");
        assertThat(page.locator("#list a.name:has-text('" + scene.prefix() + "')")).hasCount(3);

        page.fill("#other", scene.name(0) + ".DLT");
        page.press("#other", "Enter");
        assertThat(page.locator("table.letters .value").first()).hasText(QueueScene.VALUE);
        assertThat(page.locator("[id='letters:discardMatching']")).isInViewport();

        Wait.untilAsserted("the overview has the heading and the tile", () -> {
            page.navigate(console.url() + "/overview");
            Assertions.assertThat(page.locator("#attention h2").allTextContents()).contains("Topics with open dead letters");
            Assertions.assertThat(page.textContent("#figures a[href$='/queues']")).matches("[1-9][\\d,]*");
        });
    }

    private static List<String> listed(Page page, QueueScene scene) {
        return page.locator("#list a.name").allTextContents().stream().filter(name -> name.startsWith(scene.prefix())).toList();
    }

    /** Also runs on Payara. */
    static void restListsTheQueues(Console console) throws Exception {
        QueueScene scene = new QueueScene(console, 2);
        scene.create(3);
        RestClient rest = RestClient.byPassword(console, "admin", console.password());
        try {
            Wait.untilAsserted("the figures", () -> {
                JsonObject page = rest.call("GET", "/queues?type=jms&sort=-dead&size=1&q=" + scene.prefix() + "/", null, 200);
                Assertions.assertThat(page.get("total").getAsInt()).isEqualTo(2);
                JsonObject first = page.getAsJsonArray("items").get(0).getAsJsonObject();
                Assertions.assertThat(first.get("name").getAsString()).isEqualTo(scene.name(0));
                Assertions.assertThat(first.getAsJsonObject("deadLetters").get("open")).hasToString("3");
                Assertions.assertThat(rest.call("GET", "/queues/" + scene.id(1), null, 200).getAsJsonObject("messages").get("ready"))
                        .hasToString("2");
            });
            Wait.until("an unknown id is not found", () -> rest.send("GET", "/queues/" + scene.prefix(), null).statusCode() == 404);
            rest.call("GET", "/queues?type=topic", null, 400);
        } finally {
            scene.delete();
        }
    }
}
