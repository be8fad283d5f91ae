package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.HashMap;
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
import org.milena.client.SplitTransaction;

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

    private static KafkaProducer<String, String> producer(Console console, Map<String, Object> overrides) {
        Map<String, Object> config = new HashMap<>(overrides);
        config.put("bootstrap.servers", console.bootstrap());
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }
}
