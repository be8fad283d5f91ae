package org.milena.sql.engine.flink;

import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.flink.api.connector.sink2.Sink;
import org.apache.flink.api.connector.sink2.SinkWriter;
import org.apache.flink.api.connector.sink2.WriterInitContext;
import org.apache.flink.types.Row;

/** Passes rows to a consumer in the same JVM. It replaces Flink's collect sink, which serves results on a port without TLS or a login. */
final class LocalSink implements Sink<Row> {
    private static final long serialVersionUID = 1;
    /** Static because Flink serializes the sink on its way to the task. */
    private static final Map<UUID, Consumer<Row>> CONSUMERS = new ConcurrentHashMap<>();

    private final UUID id = UUID.randomUUID();

    private LocalSink() {
    }

    static LocalSink open(Consumer<Row> consumer) {
        LocalSink sink = new LocalSink();
        CONSUMERS.put(sink.id, consumer);
        return sink;
    }

    void disconnect() {
        CONSUMERS.remove(id);
    }

    @Override
    public SinkWriter<Row> createWriter(WriterInitContext context) {
        Consumer<Row> consumer = CONSUMERS.getOrDefault(id, row -> { });
        return new SinkWriter<>() {
            @Override
            public void write(Row row, Context rowContext) {
                consumer.accept(row);
            }

            @Override
            public void flush(boolean endOfInput) {
                // Nothing is buffered.
            }

            @Override
            public void close() {
                // The consumer belongs to the query.
            }
        };
    }
}
