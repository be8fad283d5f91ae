package org.milena.sql.engine.expression;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.utils.LogicalTypeParser;
import org.milena.sql.engine.TestEngine;
import org.milena.sql.engine.TestTopics;
import org.milena.sql.message.Correction;
import org.milena.sql.protocol.EngineException;
import org.milena.sql.protocol.ErrorCode;

/** Evaluates many generated expressions in one job of the engine. Each example is a record, which only its own expression reads. */
final class EngineValues {

    /** What the engine has made of one expression. */
    sealed interface Result {
    }

    /** @param byExample lacks the examples whose row has failed */
    record Values(LogicalType type, Map<Integer, JsonNode> byExample) implements Result {
    }

    /** Check does not pass the expression. */
    record Refused(String reason) implements Result {
    }

    /** The expression has passed Check, and ended the query in spite of {@code onError}. */
    record Broken(String reason) implements Result {
    }

    private static final int EXPRESSIONS_PER_JOB = 100;

    private final List<Correction.Column> columns = Stream.concat(
            Stream.of(new Correction.Column("e", "INT"), new Correction.Column("example", "INT")),
            Operand.all().stream().flatMap(operand -> Stream.of('a', 'b', 'c')
                    .map(slot -> new Correction.Column(operand.column(slot), operand.type()))))
            .distinct().toList();
    private final QuickCheck quickCheck = new QuickCheck(columns);
    private final TestEngine engine = TestEngine.shared();
    private final TestTopics topics;
    private int jobs;

    EngineValues(TestTopics topics) {
        this.topics = topics;
    }

    Map<GeneratedExpression, Result> evaluate(List<GeneratedExpression> expressions) throws Exception {
        Map<GeneratedExpression, Result> results = new HashMap<>();
        for (GeneratedExpression expression : expressions) {
            String refusal = quickCheck.refusal(expression);
            if (refusal != null) {
                results.put(expression, new Refused(refusal));
            }
        }
        for (List<GeneratedExpression> alike : expressions.stream().filter(expression -> !results.containsKey(expression))
                .collect(Collectors.partitioningBy(expression -> expression.signature().isAggregate())).values()) {
            for (int from = 0; from < alike.size(); from += EXPRESSIONS_PER_JOB) {
                List<GeneratedExpression> batch = alike.subList(from, Math.min(alike.size(), from + EXPRESSIONS_PER_JOB));
                evaluate(write(batch), batch, 0, batch.size(), results);
            }
        }
        return results;
    }

    private String write(List<GeneratedExpression> batch) throws Exception {
        List<String> records = new ArrayList<>();
        for (int e = 0; e < batch.size(); e++) {
            GeneratedExpression expression = batch.get(e);
            for (int example = 0; example < expression.examples().size(); example++) {
                for (List<JsonNode> row : expression.examples().get(example).rows()) {
                    ObjectNode record = JsonNodeFactory.instance.objectNode().put("e", e).put("example", example);
                    expression.columns().forEach(i -> record.set(expression.column(i), row.get(i)));
                    records.add(record.toString());
                }
            }
        }
        String topic = "operands_" + jobs++;
        topics.create(topic, 1);
        topics.send(topic, records);
        return topic;
    }

    /** Halves a range of expressions until the one that ends its job is alone. */
    private void evaluate(String topic, List<GeneratedExpression> batch, int from, int to, Map<GeneratedExpression, Result> results) {
        JsonNode started = null;
        try {
            started = engine.call("query", Map.of("statement", statement(topic, batch, from, to), "options", Map.of("skipUnreadable", true),
                    "session", TestEngine.corrected(topics.session(), topic, new Correction(columns, null, null, null))));
            List<List<JsonNode>> rows = engine.rows(started);
            for (int e = from; e < to; e++) {
                int expression = e;
                int column = 2 + e - from;
                results.put(batch.get(e), new Values(type(started.get("columns").get(column).get("type").asText()),
                        rows.stream().filter(row -> row.get(0).asInt() == expression)
                                .collect(Collectors.toMap(row -> row.get(1).asInt(), row -> row.get(column)))));
            }
        } catch (EngineException e) {
            if (to - from > 1) {
                System.out.println("A job of " + (to - from) + " expressions has failed: " + e.getMessage());
                evaluate(topic, batch, from, (from + to) / 2, results);
                evaluate(topic, batch, (from + to) / 2, to, results);
            } else {
                boolean isRefused = started == null && e.code() == ErrorCode.INVALID_STATEMENT;
                results.put(batch.get(from), isRefused ? new Refused("late: " + e.getMessage()) : new Broken(e.getMessage()));
            }
        }
    }

    /** The parser refuses the type of an empty literal. */
    private static LogicalType type(String name) {
        return LogicalTypeParser.parse(name.replace("CHAR(0)", "CHAR(1)").replace("BINARY(0)", "BINARY(1)"), EngineValues.class.getClassLoader());
    }

    /** An aggregate also sees the groups of other expressions, whose values it could not sum. */
    private static String statement(String topic, List<GeneratedExpression> batch, int from, int to) {
        boolean isAggregate = batch.get(from).signature().isAggregate();
        return IntStream.range(from, to).mapToObj(e -> isAggregate ? onlyOwnRows(batch.get(e), e)
                        : "CASE WHEN e = " + e + " THEN " + batch.get(e).sql() + " END")
                .collect(Collectors.joining(",\n", "SELECT e, example,\n", "\nFROM " + topic + " WHERE e >= " + from + " AND e < " + to))
                + (isAggregate ? " GROUP BY e, example" : "");
    }

    private static String onlyOwnRows(GeneratedExpression aggregate, int e) {
        return aggregate.sql().replace(aggregate.column(0), "CASE WHEN e = " + e + " THEN " + aggregate.column(0) + " END");
    }
}
