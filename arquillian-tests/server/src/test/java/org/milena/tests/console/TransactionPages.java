package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.StringSerializer;
import org.milena.client.PendingCommitReporter;
import org.milena.client.SplitTransaction;
import org.milena.testing.FakeGuard;

/** Browser tests of the pages for unfinished transactions, which block {@code read_committed} consumers. */
final class TransactionPages {

    private static final String MARKUP = "<i>&amp;Köln 하늘</i>";

    private TransactionPages() {
    }

    /** Aborts an ongoing transaction, then commits and forgets an in-doubt XA branch whose application server is gone. */
    static void blockingTransactionsAreEnded(Console console) throws Exception {
        String name = "held-" + Uuid.randomUuid();
        Page page = console.admin();
        Map<String, Object> transactional = Map.of("transactional.id", name + "-거래", "transaction.timeout.ms", 600_000);
        try (Admin admin = console.createAdminClient(); KafkaProducer<String, String> producer = producer(console, transactional)) {
            admin.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(name, "첫째")).get();
            producer.send(new ProducerRecord<>(name, "둘째")).get();
            XaBranches.leaveInDoubt(console.bootstrap(), name + "-server", name);
            admin.alterConsumerGroupOffsets(name, Map.of(new TopicPartition(name, 0), new OffsetAndMetadata(0))).all().get();

            page.navigate(console.url() + "/transactions?q=" + name);
            Locator rows = page.locator("#list tbody tr");
            assertThat(rows).hasCount(2);
            assertThat(rows.nth(0)).containsText("Ongoing");
            assertThat(rows.nth(0)).containsText(name + "-0 3");
            assertThat(rows.nth(1)).containsText("In doubt");
            console.assertAccessible(page);

            page.navigate(console.url() + "/group?name=" + name);
            page.click("#partitions a:has-text('Held by transaction')");
            assertThat(page.locator("h1")).hasText(name + "-거래");
            page.check("main [type=checkbox]");
            page.click("[id$=abort]");
            assertThat(page.locator(".notice")).containsText("was aborted");
            assertThatThrownBy(producer::commitTransaction).isInstanceOf(KafkaException.class);

            page.navigate(console.url() + "/overview");
            assertThat(page.locator("#attention p:has-text('in doubt') a")).hasAttribute("href",
                    Pattern.compile(".*(/transaction\\?.*|list=transactions-in-doubt)"));
            page.navigate(console.url() + "/transactions?q=" + name);
            assertThat(rows).hasCount(1);
            page.navigate(console.url() + "/group?name=" + name);
            page.click("#figures .warning:has-text('has been in doubt') a");
            assertThat(page.locator(".warning")).containsText("cannot be undone");
            console.assertAccessible(page);
            page.check("main [type=checkbox]");
            page.click("[id$=commit]");
            assertThat(page.locator(".notice")).containsText("was committed");
            page.navigate(console.url() + "/transactions?q=" + name);
            assertThat(rows.nth(0)).containsText("Heuristic commit");
            rows.nth(0).locator("th a").click();
            page.check("main [type=checkbox]");
            page.click("[id$=forget]");
            assertThat(page.locator(".notice")).containsText("was forgotten");
        }
        page.context().close();
    }

    /** The overview leads to a reported split transaction. Its cause stays text, and is hidden from a viewer. */
    static void aSplitTransactionIsListed(Console console) throws Exception {
        String server = "split-" + Uuid.randomUuid();
        String xid = "131077:00000000000000000000ffff7f000001a3c1b2d46a5e0f210000002b31:00000000000000000000ffff7f000001a3c1b2d46a5e0f2100000031";
        String cause = "org.postgresql.xa.PGXAException: Error committing prepared transaction. FATAL: terminating connection " + MARKUP;
        String path = "/cluster/split-transactions?q=" + server;
        RestClient admin = RestClient.byPassword(console, "admin", console.password());
        SplitTransaction split = new SplitTransaction(xid, true, "OrderListener.paid", "orders-3 at offset 17", cause, System.currentTimeMillis());
        XaBranches.reportSplit(console.bootstrap(), server, split, () -> !admin.call("GET", path, null, 200).getAsJsonArray("items").isEmpty());

        Page page = console.admin();
        page.navigate(console.url() + "/overview");
        page.click("#attention p:has-text('OrderListener.paid on " + server + "') a");
        Locator row = page.locator("#splits tbody tr:has-text('" + server + "')");
        assertThat(row.locator("td")).containsText(new String[] {xid, "Committed", "OrderListener.paid", "orders-3 at offset 17", cause});
        console.assertAccessible(page);
        page.context().close();

        RestClient viewer = RestClient.byPassword(console, server, admin.createUser(server, "viewer"));
        assertThat(admin.call("GET", path, null, 200).toString()).contains(xid, "PGXAException");
        assertThat(viewer.call("GET", path, null, 200).toString()).contains(xid).doesNotContain("PGXAException");
    }

    /** The overview leads to a pending commit and the branch that waits for it. The cause stays text, and is hidden from a viewer. */
    static void aPendingCommitIsShownWithItsBranch(Console console) throws Exception {
        String server = "pending-" + Uuid.randomUuid();
        String transaction = "7:" + HexFormat.of().formatHex(server.getBytes(StandardCharsets.US_ASCII));
        String cause = "ERROR: permission denied to finish prepared transaction " + MARKUP;
        String path = "/cluster/pending-commits?q=" + server;
        RestClient admin = RestClient.byPassword(console, "admin", console.password());
        RestClient viewer = RestClient.byPassword(console, server, admin.createUser(server, "viewer"));
        try (Admin topics = console.createAdminClient()) {
            topics.createTopics(List.of(new NewTopic(server, 1, (short) 1))).all().get();
        }
        XaBranches.leaveInDoubt(console.bootstrap(), server, server);
        Page page = console.admin();
        PendingCommitReporter reporter = XaBranches.pendingCommitReporter(console.bootstrap(), server);
        try (FakeGuard guard = new FakeGuard()) {
            guard.addPending(transaction + ":02", "db-1:5432/orders", System.currentTimeMillis() - 7_200_000, cause);
            reporter.poll();
            assertThat(admin.call("GET", path, null, 200).toString()).contains(transaction, "permission denied");
            assertThat(viewer.call("GET", path, null, 200).toString()).contains(transaction).doesNotContain("permission denied");

            reporter.poll(); // before each step, because a report expires
            page.navigate(console.url() + "/overview");
            page.click("#attention p:has-text('A commit of " + server + "') a");
            assertThat(page.locator("#pending tbody td")).containsText(new String[] {transaction, "db-1:5432/orders", cause});
            assertThat(page.locator("#list .waits-for")).containsText("db-1:5432/orders, pending for 2 h");
            assertThat(page.locator("#list .waits-for")).containsText(cause);
            console.assertAccessible(page);

            reporter.poll();
            page.click("#list tbody th a");
            assertThat(page.locator("#decided")).containsText("has decided to commit");
            page.navigate(console.url() + "/status");
            assertThat(page.locator("main")).containsText("Database commits are pending on " + server);
        } finally {
            reporter.poll();
            admin.call("POST", "/xa-branches/" + transaction + ":01/commit", null, 200);
            admin.call("DELETE", "/xa-branches/" + transaction + ":01", null, 204);
        }
        assertThat(admin.call("GET", path, null, 200).getAsJsonArray("items")).isEmpty();
        page.context().close();
    }

    private static KafkaProducer<String, String> producer(Console console, Map<String, Object> overrides) {
        Map<String, Object> config = new HashMap<>(overrides);
        config.put("bootstrap.servers", console.bootstrap());
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }
}
