package org.milena.sql.engine.lookup;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.apache.flink.table.data.RowData;
import org.apache.flink.types.RowKind;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.milena.sql.engine.catalog.RecordDecoder;
import org.milena.sql.engine.catalog.TopicTable;
import org.milena.sql.engine.catalog.Topics;
import org.milena.sql.engine.format.ColumnTypes;
import org.milena.sql.engine.format.UnreadableException;
import org.milena.sql.engine.statement.Connections;
import org.milena.sql.message.Column;
import org.milena.sql.message.Correction;
import org.milena.sql.message.LookupResult;
import org.milena.sql.message.Warning;
import org.milena.sql.protocol.EngineException;
import org.milena.sql.protocol.ErrorCode;
import org.milena.sql.protocol.Session;

/** One user's connections for the look-ups in one topic. They stay open, because a login costs much more than a look-up. Thread-safe. */
final class Reader implements AutoCloseable {
    private static final Duration TABLE_REFRESH = Duration.ofSeconds(30);
    private static final int TIMEOUT_MS = 15_000;

    private final String topic;
    private final Admin admin;
    private TopicTable table;
    private RecordDecoder decoder;
    private List<Warning> warnings = List.of();
    private Uuid topicId;
    private Correction correction;
    private long readNanos;

    Reader(Session session, String topic) {
        this.topic = topic;
        Map<String, Object> config = new HashMap<>(session.kafka());
        config.putAll(Map.of("client.id", "milena-sql-lookup", "default.api.timeout.ms", TIMEOUT_MS, "request.timeout.ms", TIMEOUT_MS,
                "metric.reporters", ""));
        admin = Admin.create(config);
    }

    TopicState state() throws ExecutionException, InterruptedException {
        try {
            return TopicState.read(admin, topic);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof UnknownTopicOrPartitionException) {
                throw notFound();
            }
            throw e;
        }
    }

    /**
     * The table, which is read again when its topic or its correction has changed, and now and then for a new schema.
     *
     * @param fresh whether to read it again in any case
     */
    synchronized TopicTable table(Session session, Uuid currentId, boolean fresh) {
        Correction currentCorrection = session.corrections().get(topic);
        if (fresh || table == null || !currentId.equals(topicId) || !Objects.equals(correction, currentCorrection)
                || System.nanoTime() - readNanos > TABLE_REFRESH.toNanos()) {
            TopicTable read;
            try (Topics topics = Connections.topics(session)) {
                read = topics.table(topic).orElseThrow(this::notFound);
                warnings = read.upsert() ? topics.warnings(List.of(topic)) : List.of();
            }
            if (!read.upsert()) {
                throw new EngineException(ErrorCode.BAD_REQUEST, "The topic " + topic + " is not compacted, so it has no row per key. Use SELECT "
                        + "with WHERE, or look up in the result of a query with GROUP BY.");
            }
            closeDecoder();
            decoder = new RecordDecoder(read, Connections.of(session));
            table = read;
            topicId = currentId;
            correction = currentCorrection;
            readNanos = System.nanoTime();
        }
        return table;
    }

    /** Decodes a record with the current table. */
    synchronized LookupResult row(RecordStore.Entry entry, long unreadableKeys) {
        List<TopicTable.Column> columns = table.storedColumns();
        try {
            RowData row = entry == null ? null : decoder.row(entry.key(), entry.keyHeader(), entry.value(), entry.valueHeader());
            List<Object> values = row == null || row.getRowKind() == RowKind.DELETE ? null : Keys.values(row, columns);
            return result(columns, values, unreadableKeys);
        } catch (UnreadableException e) {
            throw new EngineException(ErrorCode.QUERY_FAILED, "The key's record at offset " + entry.offset() + " of " + topic + "-"
                    + entry.partition() + " cannot be read: " + e.getMessage() + ".");
        }
    }

    private LookupResult result(List<TopicTable.Column> columns, List<Object> values, long unreadableKeys) {
        Map<String, Object> row = values == null ? null : new LinkedHashMap<>();
        for (int i = 0; row != null && i < columns.size(); i++) {
            row.put(columns.get(i).name(), values.get(i));
        }
        return new LookupResult(values != null, columns.stream().map(column -> new Column(column.name(), ColumnTypes.name(column.type()))).toList(),
                values, row, unreadableKeys == 0 ? null : unreadableKeys, warnings.isEmpty() ? null : warnings);
    }

    private EngineException notFound() {
        return new EngineException(ErrorCode.NOT_FOUND, "There is no table " + topic + ".");
    }

    private void closeDecoder() {
        if (decoder != null) {
            decoder.close();
        }
    }

    @Override
    public synchronized void close() {
        admin.close(Duration.ZERO);
        closeDecoder();
    }
}
