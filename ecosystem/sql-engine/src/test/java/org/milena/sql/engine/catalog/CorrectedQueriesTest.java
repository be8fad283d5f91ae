package org.milena.sql.engine.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.sql.engine.TestEngine;
import org.milena.sql.message.LookupResult;
import org.milena.sql.protocol.EngineRequest;
import org.milena.sql.protocol.Session;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;

/** Jobs and look-ups over change events, CSV, JSON keys and keys that are NULL. */
@SecondTier
class CorrectedQueriesTest {

    private static EmbeddedBroker broker;
    private static TestTopics kafka;

    @BeforeAll
    static void start(@TempDir Path dir) {
        broker = EmbeddedBroker.start(dir);
        kafka = new TestTopics(broker);
    }

    @AfterAll
    static void stop() {
        kafka.close();
        broker.close();
    }

    /** Returns a session in which the first suggestion for each of the topics is applied. */
    private static Session session(String... corrected) {
        Session session = TestEngine.session(broker.bootstrap(), kafka.registry().url());
        try (Topics topics = new Topics(kafka.connection(), Map.of())) {
            for (String topic : corrected) {
                session = TestEngine.corrected(session, topic, topics.suggestions(topic).get(0).correction());
            }
        }
        return session;
    }

    private static List<String> select(Session session, String statement) {
        return TestEngine.shared().select(session, statement).stream().map(row -> row.stream().map(JsonNode::asText).toList().toString()).toList();
    }

    private static LookupResult lookUp(Session session, String topic, String key) {
        return TestEngine.shared().call(new EngineRequest.Lookup(session, topic, Collections.singletonMap("key", key), 4, Long.MAX_VALUE));
    }

    private static void awaitRow(Session session, String topic, String key, String start) {
        Wait.untilAsserted("the row of " + key, () -> assertThat(String.valueOf(lookUp(session, topic, key).values())).startsWith(start));
    }

    private static void change(String operation, long id, String total) {
        kafka.send(ConnectRecords.json("orders", operation.equals("t") ? null : ConnectRecords.key(id),
                ConnectRecords.event(operation, ConnectRecords.order(id, total)), Map.of()));
    }

    @Test
    void aSumFollowsUpdatesDeletesAndRedeliveries() {
        kafka.create("orders", 2, false);
        change("r", 1, "19.90");
        change("r", 2, "5.00");
        for (int delivery = 0; delivery < 2; delivery++) {
            change("c", 3, "7.51");
            change("u", 1, "24.90");
            change("d", 2, "0.00");
            change("d", 3, "0.00"); // The key changes to 4.
            kafka.send(ConnectRecords.json("orders", ConnectRecords.key(3), null, Map.of()));
            change("c", 4, "7.51");
        }
        Session session = session("orders");

        assertThat(select(session, "SELECT COUNT(*), SUM(total) FROM orders")).containsExactly("[2, 32.41]");
        awaitRow(session, "orders", "4", "[4, 7.51");
        assertThat(lookUp(session, "orders", "2").found()).isFalse();
        assertThatThrownBy(() -> TestEngine.shared().persist(session, "INSERT INTO orders (id) VALUES (9)")).hasMessageContaining("can only be read");

        TestEngine.Query query = TestEngine.shared().persist(session, "CREATE TABLE sums AS SELECT notes, SUM(total) s FROM orders GROUP BY notes");
        try {
            change("d", 1, "0.00");
            change("u", 4, "0.07");
            TestEngine.shared().awaitStatus(query, status -> !kafka.read("sums").isEmpty());
            awaitRow(session, "sums", null, "[null, 0.07]");
        } finally {
            TestEngine.shared().drop(query);
        }
        change("t", 0, "0.00");
        Wait.untilAsserted("the refusal", () -> assertThatThrownBy(() -> lookUp(session, "orders", "4")).hasMessageContaining("TRUNCATE"));
    }

    @LongRun
    @Test
    void csvIsJoinedWithQuotedKeys() {
        kafka.create("customers", 1, true);
        kafka.send("customers", "'c1'", "{'name':'Ada'}");
        kafka.create("visits", 1, false);
        kafka.send("visits", null, "customer,pages");
        kafka.send("visits", null, "c1,3");
        Session session = session("customers", "visits");

        assertThat(select(session, "SELECT name, pages + 1 FROM visits LEFT JOIN customers c ON customer = c._key")).containsExactly("[Ada, 4]");
        awaitRow(session, "customers", "c1", "[c1, Ada]");
    }

    @Test
    @LongRun
    void windowsUseANestedTimeInSeconds() {
        kafka.create("readings", 1, false);
        Stream.of("1777888800", "1777888859.999", "1777888860").forEach(time -> kafka.send("readings", null, "{'meta':{'ts':" + time + "}}"));

        assertThat(select(session("readings"), "SELECT window_start, COUNT(*) FROM TUMBLE(TABLE readings, DESCRIPTOR(_time), INTERVAL '1' MINUTE) "
                + "GROUP BY window_start, window_end")).containsExactlyInAnyOrder("[2026-05-04T10:00:00, 2]", "[2026-05-04T10:01:00, 1]");
    }

    @LongRun
    @Test
    void aResultKeepsAKeyThatDependsOnNotNull() {
        kafka.create("stock", 1, true);
        kafka.send("stock", "{'id':1}", "{'n':1}");
        TestEngine.shared().call("compile",
                Map.of("session", session(), "statement", "CREATE TABLE restocked AS SELECT COALESCE(id, 0) k, n FROM stock"));

        try (Topics topics = new Topics(kafka.connection(), Map.of())) {
            assertThat(topics.table("restocked").orElseThrow().layout().key().fields()).containsExactly("k");
        }
    }

    @Test
    @LongRun
    void aQueryNamesTheFieldsThatItsSampleLacked() {
        kafka.create("events", 1, false);
        kafka.send("events", null, "{'id':1,'labels':[{'app':'shop'}]}");
        TestEngine.Query query = TestEngine.shared().persist(session(), "CREATE TABLE copied AS SELECT * FROM events");
        try {
            kafka.send("events", null, "{'id':2,'labels':[{'team':'pay'}],'absent':null,'coupon':'X'}");
            JsonNode status = TestEngine.shared().awaitStatus(query, each -> each.path("warnings").toString().contains("coupon"));
            assertThat(status.path("warnings").toString()).contains("columns: coupon in events, labels.team in events.");
        } finally {
            TestEngine.shared().drop(query);
        }
    }

    @Test
    void aNullKeyIsARowThatEqualsNoOther() {
        kafka.create("counts", 1, true);
        kafka.send("counts", "{'k':'a'}", "{'n':1}");
        kafka.send("counts", "{'k':null}", "{'n':2}");
        kafka.send("counts", "{'k':null}", "{'n':3}");
        kafka.create("probes", 1, false);
        kafka.send("probes", null, "{'k':null}");

        assertThat(select(session(), """
                SELECT 'null', n FROM counts WHERE k IS NULL
                UNION ALL SELECT 'count', COUNT(k) FROM counts
                UNION ALL SELECT 'join', a.n FROM counts a JOIN counts b ON a.k = b.k
                UNION ALL SELECT 'temporal', n FROM probes p LEFT JOIN counts FOR SYSTEM_TIME AS OF p._timestamp c ON p.k = c.k"""))
                .containsExactlyInAnyOrder("[null, 3]", "[count, 1]", "[join, 1]", "[temporal, null]");
    }
}
