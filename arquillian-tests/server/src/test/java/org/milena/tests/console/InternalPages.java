package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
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
        try (Admin admin = console.createAdminClient()) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
            for (String group : List.of(topic, own)) {
                admin.alterConsumerGroupOffsets(group, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(0))).all().get();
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
            String reset = "{\"topics\":[\"" + topic + "\"],\"to\":\"latest\"}";
            Assertions.assertThat(rest.call("PATCH", "/groups/" + own + "/offsets?dryRun=true", reset, 200).get("warning").getAsString())
                    .contains("damages the query");
            Wait.untilAsserted("REST lists both groups", () -> Assertions.assertThat(rest.call("GET", "/groups?q=" + topic, null, 200).toString())
                    .contains("\"owner\":\"sql\"", "\"owner\":\"application\""));

            page.navigate(console.url() + "/groups?q=" + topic);
            page.click("[data-cookie=milena-language]");
            assertThat(page.locator("#list tbody td .badge")).hasText(new String[] {"비어 있음", "비어 있음"});
            admin.deleteConsumerGroups(List.of(topic, own)).all().get();
            admin.deleteTopics(List.of(topic)).all().get();
        } finally {
            page.context().close();
        }
    }

    private static List<String> groups(Page page) {
        return page.locator("main tbody th a.name").allTextContents();
    }
}
