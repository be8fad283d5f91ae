package org.milena.sql.engine.rewrite;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.sql.engine.TestEngine;
import org.milena.sql.engine.catalog.TestTopics;
import org.milena.sql.message.Correction;
import org.milena.sql.message.Correction.Column;
import org.milena.sql.protocol.Json;
import org.milena.sql.protocol.Session;

/** A broker with the stream {@code offers} and the tables {@code stock} and {@code minimum}, whose histories have updates and deletes. */
final class Warehouse implements AutoCloseable {
    /** The final rows, as a prefix for a query in PostgreSQL. */
    static final String ROWS = """
            WITH offers (item, id, price) AS (VALUES ('x', 0, 30), ('x', 1, 20), ('x', 2, 40), ('x', 3, 10), ('y', 4, 20), (NULL, 5, 7)),
              stock (_key, qty) AS (VALUES ('x', 9), ('y', 2), ('z', 3)), minimum (_key, low) AS (VALUES ('x', 5), ('y', 5))
            """;
    /** Creates the table of {@link #withCarts} in PostgreSQL. */
    static final String CARTS = """
            CREATE TYPE entry AS (qty INT, cents INT);
            CREATE TABLE carts (id INT, lines entry[], tags TEXT[], sizes INT[], prices JSON);
            INSERT INTO carts VALUES (1, ARRAY[(2, 150), (3, 20)]::entry[], '{a,b}', '{1,2,2}', '{"a":10,"b":20}'),
              (2, ARRAY[NULL, (NULL, 5), (4, 1)]::entry[], '{NULL,a}', '{NULL,3}', '{"c":null}'),
              (3, '{}', '{}', '{}', '{}'), (4, NULL, NULL, NULL, NULL)
            """;

    private final EmbeddedBroker broker;
    private final TestTopics topics;

    Warehouse(Path directory) {
        broker = EmbeddedBroker.start(directory);
        topics = new TestTopics(broker);
        topics.create("offers", 1, false);
        long now = System.currentTimeMillis();
        for (String offer : List.of("'x',0,30", "'x',1,20", "'x',2,40", "'x',3,10", "'y',4,20", "null,5,7")) {
            String value = "{'item':%s,'id':%s,'price':%s}".formatted((Object[]) offer.split(","));
            topics.send(new ProducerRecord<>("offers", null, now, null, TestTopics.bytes(value)));
        }
        topics.create("stock", 1, true);
        change("stock", "qty", "a=1 x=1 z=3 y=14 x=9 a y=2");
        topics.create("minimum", 1, true);
        change("minimum", "low", "x=5 y=5");
    }

    /** Writes changes such as {@code a=1 b}, where a key alone is a tombstone. */
    void change(String table, String column, String changes) {
        for (String change : changes.split(" ")) {
            String[] parts = change.split("=");
            topics.send(table, parts[0], parts.length == 1 ? null : "{'" + column + "':" + parts[1] + "}");
        }
    }

    /** Creates the stream {@code carts}, whose arrays and maps are full, empty, NULL or have NULL elements. Returns a session with its types. */
    Session withCarts() {
        topics.create("carts", 1, false);
        Stream.of("{'id':1,'lines':[{'qty':2,'cents':150},{'qty':3,'cents':20}],'tags':['a','b'],'sizes':[1,2,2],'prices':{'a':10,'b':20}}",
                "{'id':2,'lines':[null,{'cents':5},{'qty':4,'cents':1}],'tags':[null,'a'],'sizes':[null,3],'prices':{'c':null}}",
                "{'id':3,'lines':[],'tags':[],'sizes':[],'prices':{}}", "{'id':4}").forEach(cart -> topics.send("carts", null, cart));
        List<Column> columns = List.of(new Column("id", "INT"), new Column("lines", "ARRAY<ROW<qty INT, cents INT>>"),
                new Column("tags", "ARRAY<STRING>"), new Column("sizes", "ARRAY<INT>"), new Column("prices", "MAP<STRING, INT>"));
        return TestEngine.corrected(session(), "carts", new Correction(columns, null, null, null));
    }

    TestTopics topics() {
        return topics;
    }

    Session session() {
        return TestEngine.session(broker.bootstrap(), null);
    }

    /** Returns the latest value of each key, with spaces between its fields. */
    List<String> latest(String topic) throws IOException {
        Map<String, String> rows = new HashMap<>();
        for (var record : topics.read(topic)) {
            rows.put(Arrays.toString(record.key()), record.value() == null ? null : text(Json.MAPPER.readTree(record.value()).valueStream()));
        }
        return rows.values().stream().filter(Objects::nonNull).toList();
    }

    static String text(Stream<JsonNode> row) {
        return row.map(JsonNode::asText).collect(Collectors.joining(" "));
    }

    @Override
    public void close() {
        topics.close();
        broker.close();
    }
}
