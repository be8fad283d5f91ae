package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.google.gson.JsonObject;
import com.microsoft.playwright.Page;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.assertj.core.api.Assertions;
import org.milena.testing.Wait;

/** JMS destinations in the console and the REST API. */
final class JmsPages {

    private JmsPages() {
    }

    static void destinationsHaveTheirJmsNames(Console console) throws Exception {
        String id = "jms" + Uuid.randomUuid();
        String queue = id + "/<b>주문</b>";
        RestClient rest = RestClient.byPassword(console, "admin", console.password());
        String group = subscribe(rest, id);
        Page page = console.admin();
        try {
            page.navigate(console.url() + "/new-topic?jms=queue");
            page.fill("[id='topic:name']", queue);
            page.click("[id='topic:create']");
            assertThat(page.locator("h1")).hasText(queue);
            assertThat(page.locator("main .note")).containsText("No JMS client has used this queue yet");
            String topic = first(rest, "/jms/queues?q=" + id).get("topic").getAsString();
            rest.call("POST", "/topics/" + topic + "/records",
                    "{\"records\":[{\"value\":\"a\",\"headers\":[{\"name\":\"JMS_MilenaBody\",\"value\":\"text\"}]}]}", 200);
            Wait.untilAsserted("the message is counted", () -> Assertions.assertThat(first(rest, "/jms/queues?q=" + id).get("backlog"))
                    .hasToString("{\"messages\":1,\"exact\":true,\"delayed\":null,\"inDelivery\":0}"));
            startGroup(rest, topic, topic);

            Wait.untilAsserted("the old address lists the queue with its figures", () -> {
                page.navigate(console.url() + "/jms?q=" + id);
                Assertions.assertThat(page.locator("#list tbody a.name").allTextContents()).containsExactly(queue);
                Assertions.assertThat(page.locator("#list tbody td.number").allInnerTexts()).containsExactly("1", "0", "0", "0", "1", "0");
            });
            assertThat(page.locator("#menu [aria-current=page]")).hasText("Queues");
            page.click("#kinds a:text-is('All')");
            assertThat(page.locator("#list tbody .row-note")).hasText(new String[] {"JMS subscription · " + id + "/news", "JMS queue"});
            console.assertAccessible(page);
            page.click("#list a:text-is('" + id + "')");
            assertThat(page.locator("#facts")).containsText("a <b AND b> c");
            page.navigate(console.url() + "/messages?topic=" + topic + "&show=0:0");
            assertThat(page.locator(".message .jms-text").first()).hasText("TextMessage");
            page.navigate(console.url() + "/group-cleanup?name=" + topic);
            assertThat(page.locator("h1")).hasText(queue);
            assertThat(page.locator("#menu [aria-current=page]")).hasText("Queues");
            assertThat(page.locator("#jms-delete")).containsText("are delivered again");
            for (String path : List.of("/groups/" + group, "/groups/" + topic, "/topics/" + topic, "/topics/" + id + "--u002Fnews")) {
                rest.call("DELETE", path, null, 204);
            }
        } finally {
            page.context().close();
        }
    }

    /** Creates a JMS topic with a durable subscription, and returns the subscription's group. */
    private static String subscribe(RestClient rest, String id) throws Exception {
        String topic = rest.call("POST", "/jms/topics", "{\"name\":\"" + id + "/news\"}", 200).get("topic").getAsString();
        String group = id + ":jms-durable";
        startGroup(rest, group, topic);
        rest.call("PATCH", "/share-groups/" + group + "/settings",
                "{\"settings\":{\"milena.jms.topic\":\"" + topic + "\",\"milena.jms.selector\":\"a <b AND b> c\"}}", 204);
        Assertions.assertThat(first(rest, "/jms/topics?q=" + id).getAsJsonArray("subscriptions")).hasSize(1);
        return group;
    }

    private static void startGroup(RestClient rest, String group, String topic) throws Exception {
        rest.call("POST", "/share-groups", "{\"name\":\"" + group + "\",\"offsets\":{\"topics\":[\"" + topic + "\"],\"to\":\"earliest\"}}", 200);
    }

    private static JsonObject first(RestClient rest, String path) throws Exception {
        return rest.call("GET", path, null, 200).getAsJsonArray("items").get(0).getAsJsonObject();
    }
}
