package org.milena.sql.engine.logictest;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.milena.sql.engine.TestEngine;
import org.milena.sql.engine.TestTopics;
import org.milena.sql.message.Correction;
import org.milena.sql.message.Correction.Column;
import org.milena.sql.protocol.Json;
import org.milena.sql.protocol.Session;

/** The tables of one script as topics. H2 runs the script's statements, and a table is copied to its topic when a query first names it. */
final class ScriptTables implements AutoCloseable {
    private static final Pattern TABLE = Pattern.compile("\\b(?:tab|t)\\d+\\b");

    private final TestTopics topics;
    private final String suffix;
    private final Connection database = DriverManager.getConnection("jdbc:h2:mem:;DATABASE_TO_LOWER=TRUE");
    private final Map<String, Correction> copied = new HashMap<>();

    /** @param suffix distinguishes the topics from those of other scripts */
    ScriptTables(TestTopics topics, Script script, String suffix) throws SQLException {
        this.topics = topics;
        this.suffix = suffix;
        try (Statement statement = database.createStatement()) {
            for (String text : script.statements()) {
                statement.execute(text);
            }
        }
    }

    /** Creates the query's topics, and returns it with a WITH clause that gives each its table's name and hides its column {@code _key}. */
    String onTopics(String query) throws Exception {
        List<String> views = new ArrayList<>();
        for (String table : TABLE.matcher(query).results().map(MatchResult::group).distinct().toList()) {
            if (!copied.containsKey(table)) {
                copied.put(table, new Correction(copy(table), null, null, null));
            }
            List<String> columns = copied.get(table).columns().stream().map(Column::name).toList();
            views.add(table + " AS (SELECT " + String.join(", ", columns) + " FROM " + table + suffix + ")");
        }
        return views.isEmpty() ? query : "WITH " + String.join(", ", views) + " " + query;
    }

    /** Returns a session that knows the types of the topics so far. */
    Session session() {
        Session session = topics.session();
        for (Map.Entry<String, Correction> table : copied.entrySet()) {
            session = TestEngine.corrected(session, table.getKey() + suffix, table.getValue());
        }
        return session;
    }

    private List<Column> copy(String table) throws Exception {
        topics.create(table + suffix, 1);
        try (Statement statement = database.createStatement(); ResultSet rows = statement.executeQuery("SELECT * FROM " + table)) {
            List<Column> columns = new ArrayList<>();
            for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                columns.add(new Column(rows.getMetaData().getColumnName(i), type(rows.getMetaData().getColumnType(i))));
            }
            while (rows.next()) {
                Map<String, Object> row = new LinkedHashMap<>();
                for (Column column : columns) {
                    row.put(column.name(), column.type().equals("STRING") ? rows.getString(column.name()) : rows.getObject(column.name()));
                }
                topics.send(table + suffix, System.currentTimeMillis(), Json.MAPPER.writeValueAsString(row));
            }
            return columns;
        }
    }

    /** SQLite's numbers have 64 bits. */
    private static String type(int jdbcType) {
        return switch (jdbcType) {
            case Types.INTEGER -> "BIGINT";
            case Types.FLOAT, Types.REAL, Types.DOUBLE -> "DOUBLE";
            default -> "STRING";
        };
    }

    @Override
    public void close() throws SQLException {
        database.close();
    }
}
