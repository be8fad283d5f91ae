package org.milena.sql.rest;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.milena.common.text.TextFiles;
import org.milena.sql.common.Names;
import org.milena.sql.common.SqlException;
import org.milena.sql.message.Correction;
import org.milena.sql.message.rest.StateTtl;
import org.milena.sql.message.rest.StatementRequest;
import org.milena.sql.protocol.ErrorCode;
import org.milena.sql.query.Statement;
import org.milena.sql.rest.Bodies.Range;

/** Reads the bodies and parameters of requests. Unknown members and values of the wrong type are refused, not ignored or converted. */
final class Input {

    private static final String NULL_COLUMN = "_null";
    private static final Range CLOSE_WINDOWS_AFTER = Range.of(1, Duration.ofDays(365).toMillis(), "a year");
    private static final Range STATE_TTL = Range.of(0, Duration.ofDays(36_500).toMillis(), "100 years; 0 is forever");

    private Input() {
    }

    private static String text(Request request) {
        return TextFiles.decodeExactly(request.body()).orElseThrow(() -> invalid("The body is not valid UTF-8."));
    }

    static Statement statement(Request request, int defaultLimit, int maxRows) {
        StatementRequest body = request.sqlBody() ? StatementRequest.of(text(request)) : Bodies.read(request, StatementRequest.class,
                Map.of("limit", Range.of(1, maxRows, "milena.sql.max.result.rows"), "closeWindowsAfterMs", CLOSE_WINDOWS_AFTER));
        if (body.sql() == null || body.sql().isBlank()) {
            throw invalid("sql must be a statement.");
        }
        return new Statement(body.sql(), Boolean.TRUE.equals(body.live()), body.from() == StatementRequest.From.LATEST,
                Objects.requireNonNullElse(body.limit(), defaultLimit), name(body.name(), "name"),
                Objects.requireNonNullElse(body.onError(), StatementRequest.OnError.FAIL), name(body.deadLetterTopic(), "deadLetterTopic"),
                body.closeWindowsAfterMs(), Boolean.TRUE.equals(body.dryRun()));
    }

    /** The engine checks the names and types. */
    static Correction correction(Request request) {
        Correction body = Bodies.read(request, Correction.class, Map.of());
        if (Stream.of(body.columns(), body.decimals()).filter(Objects::nonNull).flatMap(List::stream)
                .anyMatch(column -> column.name() == null || column.type() == null)) {
            throw invalid("A column needs a name and a type.");
        }
        return body;
    }

    static long stateTtlMs(Request request) {
        Long ttl = Bodies.read(request, StateTtl.class, Map.of("stateTtlMs", STATE_TTL)).stateTtlMs();
        if (ttl == null) {
            throw invalid("The body needs the member stateTtlMs. 0 keeps state forever.");
        }
        return ttl;
    }

    /** The value may be null. */
    static String name(String value, String what) {
        if (value != null && !Names.isValid(value)) {
            throw invalid(what + " must have " + Names.RULE + ".");
        }
        return value;
    }

    /** The key of a look-up by column. A column that a parameter {@code _null} names has the value null. */
    static Map<String, String> key(Request request) {
        Map<String, List<String>> values = new LinkedHashMap<>(request.parameters());
        List<String> nulls = Objects.requireNonNullElse(values.remove(NULL_COLUMN), List.of());
        Map<String, String> key = once(values);
        for (String column : nulls) {
            if (key.put(column, null) != null) {
                throw invalid("The key column " + column + " has a value, so " + NULL_COLUMN + " must not name it.");
            }
        }
        return key;
    }

    private static Map<String, String> once(Map<String, List<String>> all) {
        Map<String, String> parameters = new LinkedHashMap<>();
        all.forEach((name, values) -> {
            if (values.size() != 1) {
                throw invalid("The parameter " + name + " occurs more than once.");
            }
            parameters.put(name, values.get(0));
        });
        return parameters;
    }

    static Map<String, String> parameters(Request request, String... names) {
        Map<String, String> parameters = once(request.parameters());
        for (String name : parameters.keySet()) {
            if (!List.of(names).contains(name)) {
                throw invalid("This route has no parameter " + name + ".");
            }
        }
        return parameters;
    }

    static int number(Map<String, String> parameters, String name, int otherwise, int max) {
        String text = parameters.getOrDefault(name, String.valueOf(otherwise));
        if (!text.matches("[0-9]{1,10}") || Long.parseLong(text) > max) {
            throw invalid(name + " must be a whole number from 0 to " + max + ".");
        }
        return Integer.parseInt(text);
    }

    static boolean flag(Map<String, String> parameters, String name) {
        String text = parameters.getOrDefault(name, "false");
        if (!text.equals("true") && !text.equals("false")) {
            throw invalid(name + " must be true or false.");
        }
        return text.equals("true");
    }

    private static SqlException invalid(String message) {
        return new SqlException(ErrorCode.BAD_REQUEST, message);
    }
}
