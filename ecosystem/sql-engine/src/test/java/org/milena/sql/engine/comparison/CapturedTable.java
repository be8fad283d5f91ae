package org.milena.sql.engine.comparison;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.utils.Utils;
import org.milena.persistence.testing.PostgreSql;
import org.milena.schema.SchemaType;
import org.milena.schema.wire.RecordPart;
import org.milena.sql.engine.TestEngine;
import org.milena.sql.engine.catalog.TestTopics;
import org.milena.sql.engine.catalog.Topics;
import org.milena.sql.protocol.Session;

/**
 * A table in PostgreSQL whose changes are written to a compacted topic, as a change data capture would. Each change of its definition registers new
 * schemas. The records have the rows that PostgreSQL returns, and go where Kafka's default partitioner puts them.
 */
final class CapturedTable implements AutoCloseable {

    /** The ids of changing rows are below this. */
    static final int IDS = 24;

    /** A change of the definition or of the topic. */
    enum Change {
        WIDEN_KEY,
        ADD_PARTITIONS,
        WIDEN_AMOUNT,
        ADD_COLUMN,
        /** With an Avro alias or the same Protobuf number. JSON Schema has no such means, and stays as it is. */
        RENAME_DECLARED,
        RENAME,
        REPLACE_AMOUNT,
        KEY_GAINS_FIELD;

        /** After these, every reader must have PostgreSQL's rows. */
        static final List<Change> READABLE = List.of(WIDEN_KEY, ADD_PARTITIONS, WIDEN_AMOUNT, ADD_COLUMN, RENAME_DECLARED);
        /** After these, a reader may report the problem instead. */
        static final List<Change> BREAKING = List.of(RENAME, KEY_GAINS_FIELD, REPLACE_AMOUNT);
    }

    /** The types of a column. */
    private enum Type {
        INT("int", "int32", "integer"),
        BIGINT("long", "int64", "integer"),
        TEXT("string", "string", "string");

        private final String avro;
        private final String protobuf;
        private final String json;

        Type(String avro, String protobuf, String json) {
            this.avro = avro;
            this.protobuf = protobuf;
            this.json = json;
        }
    }

    /** @param alias null for none */
    private record Field(String name, Type type, int number, String alias) {
    }

    private final String name;
    private final SchemaType format;
    private final boolean changeEvents;
    private final Random random;
    private final TestTopics kafka;
    private final Connection database;
    private final Producer<byte[], byte[]> producer;
    private final List<Field> key = new ArrayList<>(List.of(new Field("id", Type.INT, 1, null)));
    private final List<Field> others = new ArrayList<>();
    private Field amount = new Field("total", Type.INT, 2, null);
    private int lastNumber = 2;
    private int partitions;
    private int keySchema;
    private int valueSchema;
    private int nextMarker = IDS;
    private long clock = System.currentTimeMillis() - Duration.ofHours(1).toMillis();

    CapturedTable(String name, SchemaType format, Random random, TestTopics kafka, PostgreSql postgreSql) throws SQLException {
        this.name = name;
        this.format = format;
        this.random = random;
        this.kafka = kafka;
        this.changeEvents = random.nextBoolean();
        this.partitions = 2 + random.nextInt(2);
        this.database = DriverManager.getConnection(postgreSql.url(), postgreSql.user(), "");
        this.producer = kafka.producer(Map.of());
        execute("CREATE TEMP TABLE " + name + " (id int, total int, CONSTRAINT identity PRIMARY KEY (id))");
        kafka.create(name, partitions, true);
        Stream.of(RecordPart.values()).forEach(part -> kafka.configure(part.subject(name), "{'compatibility':'NONE'}"));
        registerSchemas();
    }

    /** Returns the session with the correction that the topic needs. */
    Session correct(Session session) {
        return changeEvents ? TestEngine.corrected(session, name, Map.of("changelog", "debezium")) : session;
    }

    /** Returns the present name of the column that was created as {@code total}. */
    String amount() {
        return amount.name();
    }

    /** Returns the type that SQL gives the column {@code id}. */
    String idType() {
        return format == SchemaType.JSON ? "BIGINT" : key.get(0).type().name();
    }

    /** Returns the id and the amount of PostgreSQL's rows, in the form of {@link Answers}. */
    List<String> rows(String condition) throws SQLException {
        return Answers.ofPostgreSqlOrNone(database, "SELECT id, " + amount.name() + " FROM " + name + " WHERE " + condition);
    }

    void apply(Change change) throws SQLException {
        switch (change) {
            case WIDEN_KEY -> key.set(0, widened(key.get(0)));
            case WIDEN_AMOUNT -> amount = widened(amount);
            case ADD_PARTITIONS -> Topics.await(kafka.admin().createPartitions(Map.of(name, NewPartitions.increaseTo(++partitions))).all());
            case ADD_COLUMN -> others.add(added("note" + lastNumber, Type.TEXT, ""));
            case RENAME_DECLARED -> amount = format == SchemaType.JSON ? amount : renamed(amount, "sum_due", amount.number(), amount.name());
            case RENAME -> amount = renamed(amount, "amount", ++lastNumber, null);
            case REPLACE_AMOUNT -> {
                // A migration without downtime: both columns exist for a while.
                others.add(amount);
                amount = added("cents", amount.type(), "");
                registerSchemas();
                Field former = others.get(others.size() - 1);
                capture("u", "UPDATE " + name + " SET cents = " + former.name() + " WHERE id % 2 = 0", null);
                execute("ALTER TABLE " + name + " DROP COLUMN " + former.name());
                others.remove(former);
            }
            case KEY_GAINS_FIELD -> {
                key.add(added("tenant", Type.TEXT, " NOT NULL DEFAULT 'eu'"));
                execute("ALTER TABLE " + name + " DROP CONSTRAINT identity, ADD CONSTRAINT identity PRIMARY KEY (id, tenant)");
            }
        }
        registerSchemas();
    }

    private Field widened(Field field) throws SQLException {
        execute("ALTER TABLE " + name + " ALTER " + field.name() + " TYPE bigint");
        return new Field(field.name(), Type.BIGINT, field.number(), field.alias());
    }

    private Field added(String column, Type type, String constraints) throws SQLException {
        execute("ALTER TABLE " + name + " ADD " + column + " " + type + constraints);
        return new Field(column, type, ++lastNumber, null);
    }

    private Field renamed(Field field, String to, int number, String alias) throws SQLException {
        execute("ALTER TABLE " + name + " RENAME " + field.name() + " TO " + to);
        return new Field(to, field.type(), number, alias);
    }

    /** Inserts, updates and deletes random rows. */
    void changeRows(int count) throws SQLException {
        for (int i = 0; i < count; i++) {
            String values = random.nextInt(IDS) + (key.size() == 1 ? "" : random.nextBoolean() ? ", 'eu'" : ", 'us'");
            if (random.nextInt(4) == 0) {
                capture("d", "DELETE FROM " + name + " WHERE (" + names(key) + ") = (" + values + ")", null);
            } else {
                String value = random.nextInt(8) == 0 ? "NULL" : Integer.toString(random.nextInt(1_000_000));
                capture("u", "INSERT INTO %1$s (%2$s, %3$s) VALUES (%4$s, %5$s) ON CONFLICT ON CONSTRAINT identity DO UPDATE SET %3$s = %5$s"
                        .formatted(name, names(key), amount.name(), values, value), null);
            }
        }
        producer.flush();
    }

    /** Ends each partition with a new row, and returns the ids. A result that has them has seen every record. */
    List<Integer> mark() throws SQLException {
        List<Integer> ids = new ArrayList<>();
        for (int partition = 0; partition < partitions; partition++) {
            ids.add(nextMarker);
            capture("c", "INSERT INTO " + name + " (id) VALUES (" + nextMarker++ + ")", partition);
        }
        producer.flush();
        return ids;
    }

    /** @param partition null for that of the key */
    private void capture(String operation, String change, Integer partition) throws SQLException {
        String keyMembers = key.stream().map(field -> "'" + field.name() + "', " + field.name()).collect(Collectors.joining(", "));
        try (Statement statement = database.createStatement();
             ResultSet rows = statement.executeQuery(change + " RETURNING json_build_object(" + keyMembers + "), to_json(" + name + ")")) {
            while (rows.next()) {
                byte[] keyBytes = kafka.encode(keySchema, rows.getString(1));
                int target = partition != null ? partition : Utils.toPositive(Utils.murmur2(keyBytes)) % partitions;
                boolean deleted = operation.equals("d");
                if (changeEvents) {
                    send(target, keyBytes, "{'op':'" + operation + "','" + (deleted ? "before" : "after") + "':" + rows.getString(2) + "}");
                }
                if (deleted || !changeEvents) {
                    send(target, keyBytes, deleted ? null : rows.getString(2));
                }
            }
        }
    }

    private void send(int partition, byte[] keyBytes, String value) {
        producer.send(new ProducerRecord<>(name, partition, clock++, keyBytes, value == null ? null : kafka.encode(valueSchema, value)));
    }

    private void registerSchemas() {
        List<Field> columns = Stream.of(key, List.of(amount), others).flatMap(List::stream).toList();
        String syntax = format == SchemaType.PROTOBUF ? "syntax = 'proto3'; " : "";
        String row = structure("Value", columns);
        // The name keeps the schemas of different tables apart, as a connector's namespace does.
        keySchema = kafka.register(RecordPart.KEY.subject(name), format, syntax + structure("Key_" + name, key));
        valueSchema = kafka.register(RecordPart.VALUE.subject(name), format, syntax + (changeEvents ? envelope(row) : row));
    }

    private String structure(String title, List<Field> fields) {
        Stream<String> declared = fields.stream().map(this::declaration);
        return switch (format) {
            case AVRO -> declared.collect(Collectors.joining(",", "{'type':'record','name':'" + title + "','fields':[", "]}"));
            case PROTOBUF -> declared.collect(Collectors.joining(" ", "message " + title + " { ", " }"));
            case JSON -> declared.collect(Collectors.joining(",", "{'type':'object','title':'" + title + "','properties':{", "}}"));
        };
    }

    private String declaration(Field field) {
        Type type = field.type();
        boolean optional = !key.contains(field);
        return switch (format) {
            case AVRO -> "{'name':'" + field.name() + "'," + (field.alias() == null ? "" : "'aliases':['" + field.alias() + "'],")
                    + (optional ? "'default':null,'type':['null','" + type.avro + "']}" : "'type':'" + type.avro + "'}");
            case PROTOBUF -> (optional ? "optional " : "") + type.protobuf + " " + field.name() + " = " + field.number() + ";";
            case JSON -> "'" + field.name() + "':{'connect.type':'" + type.protobuf + "','type':['" + type.json + (optional ? "','null']}" : "']}");
        };
    }

    private String envelope(String row) {
        return switch (format) {
            case AVRO -> "{'type':'record','name':'Envelope','fields':[{'name':'before','default':null,'type':['null'," + row + "]},"
                    + "{'name':'after','default':null,'type':['null','Value']},{'name':'op','type':'string'}]}";
            case PROTOBUF -> "message Envelope { Value before = 1; Value after = 2; string op = 3; " + row + " }";
            case JSON -> "{'type':'object','properties':{'before':" + row + ",'after':" + row + ",'op':{'type':'string'}}}";
        };
    }

    private static String names(List<Field> fields) {
        return fields.stream().map(Field::name).collect(Collectors.joining(", "));
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = database.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public String toString() {
        return name + " in " + format + (changeEvents ? " as change events" : "") + " with " + partitions + " partitions";
    }

    @Override
    public void close() throws SQLException {
        producer.close(Duration.ZERO);
        database.close();
    }
}
