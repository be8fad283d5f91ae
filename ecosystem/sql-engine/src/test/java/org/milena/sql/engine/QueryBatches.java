package org.milena.sql.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.apache.flink.api.connector.sink2.Sink;
import org.apache.flink.api.connector.sink2.SinkWriter;
import org.apache.flink.api.connector.sink2.WriterInitContext;
import org.apache.flink.core.execution.JobClient;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.types.Row;
import org.apache.flink.types.RowKind;
import org.milena.sql.engine.drop.DropAccumulators;
import org.milena.sql.engine.flink.FlinkCluster;
import org.milena.sql.engine.flink.JobOptions;
import org.milena.sql.engine.statement.Errors;
import org.milena.sql.engine.statement.Select;
import org.milena.sql.engine.statement.SortKey;
import org.milena.sql.protocol.EngineException;
import org.milena.sql.protocol.Settings;
import org.milena.testing.Wait;

/**
 * Runs many queries that are not live in few jobs, on a Flink of its own. Each query is planned alone and keeps its own sources and operators, so
 * only the job is shared. If a job fails, each query that has not finished runs again in a job of its own.
 */
public final class QueryBatches implements AutoCloseable {
    /** What became of a query. */
    public sealed interface Outcome {
    }

    /** The final rows, sorted if the query has ORDER BY. */
    public record Rows(List<List<Object>> rows) implements Outcome {
    }

    /** Check would refuse the query. */
    public record Refused(String message) implements Outcome {
    }

    /** The query has passed Check, and its job has failed or has not ended in time. */
    public record Failed(Throwable cause) implements Outcome {
    }

    private static final int QUERIES_PER_JOB = 20;
    /** The final rows of each finished sink, with the number of copies. Static because Flink serializes a sink on its way to the task. */
    private static final Map<UUID, Map<List<Object>, Integer>> FINISHED = new ConcurrentHashMap<>();

    private final Settings settings;
    private final FlinkCluster cluster;

    /** The state is in {@code rocksdb}, as by default, or in the cheaper {@code hashmap}. */
    public QueryBatches(Path directory, String stateBackend) throws IOException {
        settings = TestEngine.settings(directory, Map.of("checkpointIntervalMs", 60_000, "flink", Map.of("state.backend.type", stateBackend)));
        Files.createDirectories(settings.runDirectory());
        cluster = FlinkCluster.of(settings);
    }

    /** The settings with which to plan the queries. */
    public Settings settings() {
        return settings;
    }

    /** Returns the outcomes in the order of the queries. Each supplier plans one query, and may be called twice. */
    public List<Outcome> run(List<? extends Supplier<Select>> queries) {
        List<Outcome> outcomes = new ArrayList<>();
        for (int from = 0; from < queries.size(); from += QUERIES_PER_JOB) {
            outcomes.addAll(runJob(queries.subList(from, Math.min(queries.size(), from + QUERIES_PER_JOB))));
        }
        return outcomes;
    }

    private List<Outcome> runJob(List<? extends Supplier<Select>> queries) {
        Outcome[] outcomes = new Outcome[queries.size()];
        Map<Integer, FinalRowsSink> sinks = new LinkedHashMap<>();
        Map<Integer, Select> planned = new HashMap<>();
        StreamExecutionEnvironment job = null;
        for (int i = 0; i < queries.size(); i++) {
            try {
                Select select = queries.get(i).get();
                planned.put(i, select);
                sinks.put(i, new FinalRowsSink(UUID.randomUUID()));
                job = job == null ? select.rows().getExecutionEnvironment() : job;
                job.addOperator(select.rows().sinkTo(sinks.get(i)).setParallelism(1).getTransformation());
            } catch (EngineException e) {
                outcomes[i] = new Refused(e.getMessage());
            }
        }
        Outcome failure = job == null ? null : execute(job);
        sinks.forEach((i, sink) -> {
            Map<List<Object>, Integer> copies = FINISHED.remove(sink.id());
            if (copies != null) {
                outcomes[i] = result(planned.get(i), copies);
            } else {
                outcomes[i] = sinks.size() == 1 ? failure : runJob(List.of(queries.get(i))).get(0);
            }
        });
        return List.of(outcomes);
    }

    /** Returns null if the job has finished. */
    private Outcome execute(StreamExecutionEnvironment job) {
        job.configure(DropAccumulators.addTo(JobOptions.interactive(settings, cluster, cluster.scratchDirectory().resolve("batch"))));
        JobClient client;
        try {
            client = job.executeAsync();
        } catch (Exception e) {
            return new Refused(Errors.translate(e).getMessage());
        }
        try {
            client.getJobExecutionResult().get(Wait.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            return null;
        } catch (ExecutionException e) {
            return new Failed(ExceptionUtils.getRootCause(e));
        } catch (Exception e) {
            client.cancel().join();
            return new Failed(e);
        }
    }

    /** Does what the engine does with the final rows of a job. */
    private static Outcome result(Select select, Map<List<Object>, Integer> copies) {
        if (copies.values().stream().anyMatch(count -> count < 0)) {
            return new Failed(new AssertionError("Rows were retracted that were never added: " + copies));
        }
        Comparator<List<Object>> order = select.order().stream().map(QueryBatches::order).reduce((a, b) -> 0, Comparator::thenComparing);
        return new Rows(copies.entrySet().stream().flatMap(row -> Collections.nCopies(row.getValue(), row.getKey()).stream()).sorted(order)
                .skip(select.offset()).limit(select.limit() < 0 ? Long.MAX_VALUE : select.limit())
                .map(row -> select.projection().stream().map(row::get).toList()).toList());
    }

    @SuppressWarnings("unchecked")
    private static Comparator<List<Object>> order(SortKey key) {
        Comparator<Comparable<Object>> values = key.descending() ? Comparator.reverseOrder() : Comparator.naturalOrder();
        return Comparator.comparing(row -> (Comparable<Object>) row.get(key.column()),
                key.nullsFirst() ? Comparator.nullsFirst(values) : Comparator.nullsLast(values));
    }

    @Override
    public void close() {
        cluster.close();
    }

    /** Arrays become lists, so that equal rows are equal. */
    private static List<Object> values(Row row) {
        return IntStream.range(0, row.getArity()).mapToObj(row::getField)
                .map(value -> value instanceof Object[] array ? Arrays.asList(array.clone()) : value).toList();
    }

    /** Applies a changelog, and publishes its rows at the end of the input. */
    private record FinalRowsSink(UUID id) implements Sink<Row> {
        @Override
        public SinkWriter<Row> createWriter(WriterInitContext context) {
            Map<List<Object>, Integer> copies = new LinkedHashMap<>();
            return new SinkWriter<>() {
                @Override
                public void write(Row row, Context rowContext) {
                    boolean added = row.getKind() == RowKind.INSERT || row.getKind() == RowKind.UPDATE_AFTER;
                    copies.merge(values(row), added ? 1 : -1, Integer::sum);
                }

                @Override
                public void flush(boolean endOfInput) {
                    if (endOfInput) {
                        FINISHED.put(id, copies);
                    }
                }

                @Override
                public void close() {
                    // The writer holds only memory.
                }
            };
        }
    }
}
