package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.assertj.core.api.Assertions;

/** Browser tests of the broker pages: configs, connected clients, reassignments and health. */
final class BrokerPages {

    private static final short API_VERSIONS = 18;

    private BrokerPages() {
    }

    static void aConfigIsChangedAndReset(Console console) throws Exception {
        Page page = console.admin();
        page.navigate(console.url() + "/broker-settings?q=log.retention.m");
        page.click("#settings a[href*='setting=log.retention.ms']");
        page.fill("[id$=value]", "never");
        page.click("[id$=preview]");
        assertThat(page.locator("[role=alert]")).containsText("\"never\" is not a duration");
        page.fill("[id$=value]", "0");
        page.click("[id$=preview]");
        assertThat(page.locator("[role=alert]")).containsText("log.retention.ms");
        page.fill("[id$=value]", "1 d");
        page.click("[id$=preview]");
        assertThat(page.locator("#effect")).containsText("86400000 (1 d)");
        assertThat(page.locator("#effect")).containsText("Topics that override this config keep their value.");
        page.click("[id$=save]");
        assertThat(page.locator("[role=status]")).containsText("log.retention.ms is now 86400000 (1 d).");
        assertThat(page.locator("#settings tbody tr", new Page.LocatorOptions().setHasText("Dynamic, cluster-wide"))).containsText("1 d");
        Assertions.assertThat(logRetentionMs(console)).isEqualTo("86400000");
        console.assertAccessible(page);

        page.click("#settings a[href*='setting=log.retention.ms']");
        page.click("[id$=reset]");
        assertThat(page.locator("#reset-effect")).containsText("can delete their messages");
        Assertions.assertThat(logRetentionMs(console)).as("after the preview").isEqualTo("86400000");
        page.click("[id$=reset-confirm]");
        assertThat(page.locator(".notice")).containsText("log.retention.ms was reset");
        Assertions.assertThat(logRetentionMs(console)).isNotEqualTo("86400000");
        page.context().close();
    }

    private static String logRetentionMs(Console console) throws Exception {
        try (Admin admin = console.createAdminClient()) {
            int id = admin.describeCluster().controller().get(30, TimeUnit.SECONDS).id();
            ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(id));
            return admin.describeConfigs(Set.of(broker)).all().get(30, TimeUnit.SECONDS).get(broker).get("log.retention.ms").value();
        }
    }

    /** The page is opened before the client connects, and must show the client without a reload. */
    static void anOutdatedClientAppearsLive(Console console) throws IOException {
        Page page = console.admin();
        page.navigate(console.url() + "/brokers?q=from-before-2020");
        assertThat(page.locator("#clients")).not().containsText("from-before-2020");
        assertThat(page.locator("#cluster tbody tr")).containsText("Controller");
        assertThat(page.locator("#caches")).containsText("An empty cache is normal");
        assertThat(page.locator("#caches tbody tr")).hasCount(1);
        String[] address = console.bootstrap().split(":");
        try (Socket socket = new Socket(address[0], Integer.parseInt(address[1]))) {
            sendApiVersionsV0(socket, "from-before-2020 <b>x</b>");
            assertThat(page.locator("#clients tbody tr")).containsText("from-before-2020 <b>x</b>");
            assertThat(page.locator("#clients tbody .badge")).hasText("Outdated");
            console.assertAccessible(page);
        }
        page.context().close();
    }

    /** Sends ApiVersions version 0 and reads the response, like a client that is too old to report its software name (KIP-511). */
    private static void sendApiVersionsV0(Socket socket, String clientId) throws IOException {
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        out.writeInt(10 + clientId.length());
        out.writeShort(API_VERSIONS);
        out.writeShort(0);
        out.writeInt(1);
        out.writeUTF(clientId);
        out.flush();
        DataInputStream in = new DataInputStream(socket.getInputStream());
        in.readFully(new byte[in.readInt()]);
    }

    static void aSingleBrokerNeedsNoReassignment(Console console) throws Exception {
        String topic = "balance-" + Uuid.randomUuid();
        RestClient rest = RestClient.byPassword(console, "admin", console.password());
        rest.call("POST", "/topics", "{\"name\": \"" + topic + "\"}", 201);
        Assertions.assertThat(rest.call("POST", "/moves", "{}", 200).getAsJsonArray("moves")).isEmpty();
        Assertions.assertThat(rest.call("DELETE", "/moves", null, 200).getAsJsonArray("items")).isEmpty();

        Page page = console.admin();
        page.navigate(console.url() + "/balance");
        assertThat(page.locator("#plan")).containsText("No reassignment is needed.");
        assertThat(page.locator("#moves")).containsText("No reassignment is in progress.");
        console.assertAccessible(page);
        page.fill("#empty", page.locator("#loads tbody th").innerText());
        page.press("#empty", "Enter");
        assertThat(page.locator("#plan")).containsText("only 0 broker(s) would remain");
        page.fill("#empty", "<b>two</b>");
        page.press("#empty", "Enter");
        assertThat(page.locator("#plan")).containsText("\"<b>two</b>\" is not a broker ID");
        page.context().close();
        int id = rest.call("GET", "/members", null, 200).getAsJsonArray("items").get(0).getAsJsonObject().get("id").getAsInt();
        Assertions.assertThat(rest.call("DELETE", "/members/" + id, null, 400).toString()).contains("is running. Reassign its replicas to other "
                + "brokers, then stop it");
        rest.call("DELETE", "/topics/" + topic, null, 204);
    }

    static void healthPageShowsChecksAndRequests(Console console) {
        Page page = console.admin();
        page.navigate(console.url() + "/status");
        assertThat(page.locator("#checks")).containsText("All health checks pass");
        try (Admin admin = console.createAdminClient(); KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", console.bootstrap()), new StringSerializer(), new StringSerializer())) {
            String topic = "health-" + Uuid.randomUuid();
            producer.send(new ProducerRecord<>(topic, "a record"));
            producer.flush();
            assertThat(page.locator("#requests")).containsText("Produce");
            admin.deleteTopics(Set.of(topic));
        }
        assertThat(page.locator("#start")).containsText("Listeners");
        assertThat(page.locator("body")).containsText(Pattern.compile("\\d\\S* \\(commit \\S+\\)"));
        console.assertAccessible(page);
        page.context().close();
    }
}
