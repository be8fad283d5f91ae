package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import java.util.List;
import java.util.UUID;
import org.assertj.core.api.Assertions;
import org.milena.testing.Wait;

/** Milena's own groups in the console and the REST API. */
final class InternalPages {

    private InternalPages() {
    }

    static void ownNamesAreHiddenAndAResetWarns(Console console) throws Exception {
        String topic = "_shop-" + UUID.randomUUID(); // names with an underscore sort before those of the other tests
        String own = "_milena-sql-job-" + topic + "-checkpoint";
        RestClient rest = RestClient.byPassword(console, "admin", console.password());
        Page page = console.admin();
        try {
            rest.call("POST", "/topics", "{\"name\":\"" + topic + "\"}", 201);
            rest.call("POST", "/topics/" + topic + "/records", "{\"records\":[{\"value\":\"a\"}]}", 200);
            String reset = "{\"topics\":[\"" + topic + "\"],\"to\":\"latest\"}";
            for (String group : List.of(topic, own)) { // only an administrator may use the reserved id
                rest.call("PATCH", "/groups/" + group + "/offsets", reset.replace("}", ",\"members\":\"new-group\"}"), 200);
            }
            for (String list : List.of("/groups", "/topic?name=" + topic)) {
                Wait.untilAsserted(list + " has both groups once it shows the internal ones", () -> {
                    page.navigate(console.url() + list);
                    Assertions.assertThat(groups(page)).contains(topic).doesNotContain(own);
                    Assertions.assertThat(page.locator(".internal-switch").count()).isOne();
                    page.navigate(console.url() + "/" + page.getAttribute(".internal-switch", "href").replaceFirst(".*/", ""));
                    Assertions.assertThat(groups(page)).contains(topic, own);
                });
            }
            assertThat(page.locator(".internal-switch")).hasText("Hide internal groups (1)");

            page.navigate(console.url() + "/group-offsets?name=" + own);
            assertThat(page.locator("#damage")).containsText("damages the query");
            Assertions.assertThat(rest.call("PATCH", "/groups/" + own + "/offsets?dryRun=true", reset, 200).get("warning").getAsString())
                    .contains("damages the query");
            Wait.untilAsserted("REST lists both groups", () -> Assertions.assertThat(rest.call("GET", "/groups?q=" + topic, null, 200).toString())
                    .contains("\"owner\":\"sql\"", "\"owner\":\"application\""));

            page.navigate(console.url() + "/groups?q=" + topic);
            page.click("[data-cookie=milena-language]");
            assertThat(page.locator("#list tbody td .badge")).hasText(new String[] {"비어 있음", "비어 있음"});
            for (String path : List.of("/groups/" + topic, "/groups/" + own, "/topics/" + topic)) {
                rest.call("DELETE", path, null, 204);
            }
        } finally {
            page.context().close();
        }
    }

    private static List<String> groups(Page page) {
        return page.locator("main tbody th a.name").allTextContents();
    }
}
