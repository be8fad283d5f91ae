package org.milena.tests.shop;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.testing.LongRun;
import org.milena.testing.Wait;
import org.milena.testing.server.AppServer;

/** What the deployed shop observes on every application server: its database and its topic agree, and its bean gets the types that it declares. */
abstract class ShopContract {

    abstract String bootstrap();

    /** The body of the response to a GET. */
    abstract String get(String path) throws Exception;

    abstract List<String> log() throws Exception;

    static void createTopics(String bootstrap) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            admin.createTopics(Stream.of(ShopServlet.TOPIC, ReceiptBean.TOPIC).map(name -> new NewTopic(name, 1, (short) 1)).toList()).all().get();
        }
    }

    final String buy(String way, String factory, String end, String id) throws Exception {
        return get("/shop/buy?way=" + way + "&factory=" + factory + "&end=" + end + "&id=" + id);
    }

    /** Reads up to a record that is sent now, so every earlier transaction has ended. */
    final List<String> committed() throws Exception {
        String last = "last-" + System.nanoTime();
        assertThat(buy("plain", "xa", "commit", last)).isEqualTo("row=true");
        List<String> values = new ArrayList<>();
        Map<String, Object> config = Map.of("bootstrap.servers", bootstrap(), "isolation.level", "read_committed", "fetch.max.wait.ms", 10);
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(ShopServlet.TOPIC, 0)));
            consumer.seekToBeginning(consumer.assignment());
            Wait.until("the last record", () -> {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> values.add(record.value()));
                return values.contains(last);
            });
        }
        return values;
    }

    final void assertReceiptArrives(String id) throws Exception {
        assertThat(buy("avro", "xa", "commit", id)).isEqualTo("row=true");
        Wait.forValue("the receipt", () -> get("/shop/buy"), received -> received.contains(id + " PAID at till 7"));
    }

    @ParameterizedTest
    @CsvSource({"early, xa", "early, local", "nested, xa"})
    void aConnectionThatWasOpenedBeforeTheTransactionSendsInIt(String way, String factory) throws Exception {
        String kept = way + "-" + factory + "-kept";
        String undone = way + "-" + factory + "-undone";

        assertThat(buy(way, factory, "commit", kept)).isEqualTo("row=true");
        assertThat(buy(way, factory, "rollback", undone)).isEqualTo("row=false");

        assertThat(committed()).containsOnlyOnce(kept, kept + "-afterwards", undone + "-afterwards").doesNotContain(undone);
    }

    @ParameterizedTest
    @ValueSource(strings = {"xa", "local"})
    void aTransactionThatIsMarkedForRollbackLeavesNoRecord(String factory) throws Exception {
        assertThat(buy("marked", factory, "commit", "marked-" + factory)).endsWith("row=false");
        assertThat(committed()).doesNotContain("marked-" + factory);
    }

    /** The nested transaction has the opposite outcome. */
    @ParameterizedTest
    @CsvSource({"xa, commit", "xa, rollback", "local, commit", "local, rollback"})
    void aNestedTransactionDoesNotDecideTheRecordsOfTheEnclosingOne(String factory, String end) throws Exception {
        String id = "around-" + factory + "-" + end;
        String response = buy("around", factory, end, id);

        assertThat(response).endsWith("row=" + committed().contains(id));
        if (end.equals("commit")) {
            assertThat(response).as("a commit succeeds or throws").isNotEqualTo("row=false");
        }
    }

    /** Payara does not always enlist these. */
    @ParameterizedTest
    @CsvSource({"proxy, xa", "nested, local"})
    void aSendIsEnlistedOrRefused(String way, String factory) throws Exception {
        String response = buy(way, factory, "commit", way + "-kept");
        assertThat(buy(way, factory, "rollback", way + "-undone")).endsWith("row=false");

        List<String> committed = committed();
        assertThat(committed).doesNotContain(way + "-undone");
        if (committed.contains(way + "-kept")) {
            assertThat(response).isEqualTo("row=true");
        } else {
            assertThat(response).containsAnyOf("did not enlist the connection", "a nested transaction has ended").endsWith("row=false");
        }
    }

    @ParameterizedTest
    @CsvSource({"xa, commit, -success", "xa, rollback, -failure", "local, commit, -success", "local, rollback, -failure"})
    void callbacksSendAfterTheirTransactionHasCompleted(String factory, String end, String observer) throws Exception {
        String observed = "observed-" + factory + "-" + end;
        String open = "open-" + factory + "-" + end;
        boolean commit = end.equals("commit");

        assertThat(List.of(buy("observed", factory, end, observed), buy("observed-open", factory, end, open))).containsOnly("row=" + commit);

        List<String> committed = committed();
        assertThat(committed).containsOnlyOnce(observed + observer, observed + "-completed", open + "-completed");
        assertThat(List.of(committed.contains(observed), committed.contains(open))).containsOnly(commit);
    }

    @ParameterizedTest
    @CsvSource({"xa, commit, -success", "xa, rollback, -failure", "local, commit, -success", "local, rollback, -failure"})
    void observersSendAfterAUserTransaction(String factory, String end, String observer) throws Exception {
        String id = "user-" + factory + "-" + end;
        boolean commit = end.equals("commit");

        assertThat(buy("observed-user", factory, end, id)).isEqualTo("row=" + commit);

        List<String> committed = committed();
        assertThat(committed).containsOnlyOnce(id + observer, id + "-completed");
        assertThat(committed.contains(id)).isEqualTo(commit);
    }

    @Test
    void anEventInATransactionThatIsMarkedForRollbackLetsItsObserversOfFailureSend() throws Exception {
        assertThat(buy("doomed", "xa", "rollback", "doomed")).endsWith("row=false");
        assertThat(committed()).containsOnlyOnce("doomed-failure", "doomed-completed").doesNotContain("doomed-success");
    }

    /** Payara only marks the transaction for rollback, so its enlisted connection still sends in it. */
    @Test
    void aMethodWhoseTransactionHasTimedOutLeavesNoRecord() throws Exception {
        String response = buy("late", "xa", "rollback", "late");

        assertThat(response).endsWith("row=false");
        if (AppServer.isWildFly()) {
            assertThat(response).containsAnyOf("has timed out", "The transaction has ended", "This connection is closed");
        }
        assertThat(committed()).doesNotContain("late");
    }

    @Test
    void aRepeatedSendAndOneFromAThreadOfTheApplicationAreLogged() throws Exception {
        assertThat(buy("twice", "xa", "commit", "twice")).isEqualTo("row=true");
        assertThat(buy("thread", "xa", "rollback", "thread")).endsWith("row=false");

        for (String warning : List.of("sent twice to topic " + ShopServlet.TOPIC, ShopServlet.TOPIC + " runs without a transaction")) {
            Wait.until("the warning " + warning, () -> log().stream().anyMatch(line -> line.contains(warning)));
        }
    }

    @Test
    void aFailureToConnectRollsBackOnlyWithATransactionalFactory() throws Exception {
        assertThat(buy("plain", "broken", "commit", "unconnected")).contains("No connection to Milena").endsWith("row=false");
        assertThat(buy("plain", "broken-none", "commit", "independent")).contains("No connection to Milena").endsWith("row=true");
    }

    @Test
    @LongRun // a pool waits up to a minute for a free connection
    void anExhaustedPoolRollsTheRowBack() throws Exception {
        assertThat(buy("exhausted", "xa", "commit", "exhausted")).contains("No connection to Milena").endsWith("row=false");
    }

    @Test
    void aFactoryWithoutTransactionsWarnsOnce() throws Exception {
        assertThat(buy("plain", "none", "rollback", "none-1")).isEqualTo("row=false");
        assertThat(buy("plain", "none", "rollback", "none-2")).isEqualTo("row=false");

        assertThat(committed()).contains("none-1", "none-2");
        List<String> warnings = Wait.forValue("the warning",
                () -> log().stream().filter(line -> line.matches(".*shop/\\S+ sends inside a transaction.*")).toList(), found -> !found.isEmpty());
        assertThat(warnings).singleElement().asString().contains("shop/none", "NoTransaction");
    }

    @Test
    void aBeanReceivesTheTypesThatItDeclares() throws Exception {
        assertReceiptArrives("typed");
    }
}
