package org.milena.sql.engine.statement;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.milena.schema.client.RegistryClientException;
import org.milena.schema.client.RegistryClientException.Kind;
import org.milena.sql.engine.catalog.TableProblem;
import org.milena.sql.protocol.EngineException;
import org.milena.sql.protocol.ErrorCode;
import org.milena.sql.protocol.Position;
import org.milena.sql.protocol.Tokens;
import org.milena.sql.protocol.Tokens.Token;

/** Rewrites the exceptions of Flink's parser and planner, and of the clients below them, as one sentence with a position. */
public final class Errors {
    private static final Logger LOG = System.getLogger(Errors.class.getName());
    private static final int MAX_MESSAGE_LENGTH = 1000;
    private static final Pattern RANGE = Pattern.compile("(?:From|At) line (\\d+), column (\\d+)(?: to line (\\d+), column (\\d+))?: (.*)",
            Pattern.DOTALL);
    private static final Pattern SYNTAX = Pattern.compile("at line (\\d+), column (\\d+)");
    private static final Pattern EXPECTED = Pattern.compile("(?m)^\\s+\"([^\"]+)\" \\.\\.\\.");
    private static final int MAX_ALTERNATIVES = 4;
    /** The index of the token after INSERT INTO. */
    private static final int RESULT_NAME = 2;

    private record Rewrite(Pattern pattern, String replacement) {
        Rewrite(String pattern, String replacement) {
            this(Pattern.compile(pattern, Pattern.DOTALL), replacement);
        }
    }

    private static final List<Rewrite> REWRITES = List.of(
            new Rewrite("(?:Object|Table) '(.*?)' not found.*; did you mean '(.*)'\\?", "There is no table $1. Did you mean $2?"),
            new Rewrite("Object '(.*?)' not found.*", "There is no table $1: the topic does not exist, or you may not access it."),
            new Rewrite("Cannot find table '.*`([^`]*)`'.*", "There is no table $1: the topic does not exist, or you may not access it."),
            new Rewrite("Column '(.*?)' not found.*; did you mean '(.*)'\\?", "There is no column $1. Did you mean $2?"),
            new Rewrite("Column '(.*)' not found in any table", "There is no column $1."),
            new Rewrite("Column '(.*)' not found in table '(.*)'", "There is no column $1 in $2."),
            new Rewrite("Column '(.*)' is ambiguous", "More than one table has a column $1. Put the table's name and a dot before it."),
            new Rewrite("Expression '(.*)' is not being grouped", "$1 must be in GROUP BY, or inside an aggregate function such as MAX."),
            new Rewrite("No match found for function signature (\\S+?)\\((.*)\\)", "There is no function $1 for the arguments ($2)."),
            new Rewrite("Cannot apply '[-+]' to arguments of type '(<(?:DATE|TIMESTAMP).*?)'\\. Supported form.*", "The types do not fit in $1. "
                    + "Write TIMESTAMPDIFF(DAY, earlier, later) for a difference, or TIMESTAMPADD(DAY, n, a) to add a number."),
            new Rewrite("Cannot apply '(.*?)' to arguments of type '(.*?)'\\. Supported form.*",
                    "The types do not fit in $2. Convert one with CAST."),
            new Rewrite(".*Sort on a non-time-attribute field is not supported.*", "ORDER BY needs a LIMIT here, because a stream has no end."),
            new Rewrite(".*Unsupported time travel expression.*", "FOR SYSTEM_TIME AS OF needs a time column of the left table. To join the current "
                    + "row, write FROM (SELECT *, PROCTIME() AS p FROM orders) o JOIN customers FOR SYSTEM_TIME AS OF o.p."),
            new Rewrite(".*implicit type conversion between (\\w+) and (\\w+) is not supported.*",
                    "$1 cannot be compared with $2. Write text in single quotes and numbers without, or convert one with CAST."),
            new Rewrite("Interval field value (\\S+) exceeds precision of (DAY|HOUR|MINUTE|SECOND)\\(2\\) field.*",
                    "An interval of more than two digits needs a larger unit, or a precision as in INTERVAL '120' $2(3)."),
            new Rewrite(".*requires the timecol is a time attribute type.*",
                    "A window needs the table's time column, unchanged. That is _timestamp unless the table has another one."),
            new Rewrite(".*doesn't support consuming (?:update|delete).*", "This step needs rows that never change, but its input updates or deletes "
                    + "rows. A compacted topic, a GROUP BY without a window, a top-N and an outer join all produce such input."),
            new Rewrite(".*Temporal Table Join requires primary key in versioned table.*",
                    "FOR SYSTEM_TIME AS OF needs a compacted topic, and the join condition must include its key."),
            new Rewrite(".*Invalid primary key.*Column '(.*?)' is nullable.*", "The column $1 can be NULL, so it cannot be a PRIMARY KEY. "
                    + "Use WITH ('key.columns' = '$1', 'cleanup.policy' = 'compact')."),
            new Rewrite(".*Different number of columns.*", "The query and the table have different numbers of columns. The table's key is a "
                    + "column too. Name the columns: INSERT INTO t (a, b) SELECT ..."),
            new Rewrite("(?:DENSE_)?RANK\\(\\) on streaming table is not supported.*", "A top-N can only filter ROW_NUMBER(), which does not keep "
                    + "ties. To keep them, count the better rows: FROM orders a WHERE (SELECT COUNT(*) FROM orders b WHERE b.amount > a.amount) < 3. "
                    + "For DENSE_RANK, write COUNT(DISTINCT b.amount)."),
            new Rewrite(".*All aggregates must be computed on the same window.*",
                    "The window functions of one SELECT must have the same OVER clause. Compute the others in a subquery."),
            new Rewrite("OVER must be applied to aggregate function", "OVER must directly follow an aggregate function. Instead of FILTER, write "
                    + "SUM(CASE WHEN condition THEN x END) OVER (...)."),
            new Rewrite("Cannot specify IGNORE NULLS or RESPECT NULLS following '(FIRST_VALUE|LAST_VALUE)'",
                    "$1 always skips NULL. Remove IGNORE NULLS or RESPECT NULLS."),
            new Rewrite(".*Cannot add expression of different type to set.*UNNEST_ROWS.*",
                    "An outer join needs names for the columns of UNNEST, as in LEFT JOIN UNNEST(o.lines) AS l (qty, cents) ON TRUE."),
            new Rewrite("unexpected correlate variable.*", "Flink cannot plan this subquery's reference to the outer row. Write it as a join, or "
                    + "compute the value in the outer SELECT."),
            new Rewrite("Invalid input arguments\\.", "The types of a function's arguments do not fit. Convert one with CAST, as in "
                    + "ARRAY_CONTAINS(CAST(ARRAY['a', 'b'] AS ARRAY<STRING>), tag)."),
            new Rewrite("Illegal use of 'NULL'", "Give NULL a type, such as CAST(NULL AS STRING)."),
            new Rewrite("Cannot generate a valid execution plan.*", "Flink cannot run this combination of operations on a stream."));

    private Errors() {
    }

    /** Translates a failure that has no statement, such as that of listing the tables. */
    public static EngineException translate(Throwable failure) {
        return translate(failure, new Tokens(""));
    }

    static EngineException translate(Throwable failure, Tokens tokens) {
        EngineException error = inPlainWords(failure, tokens);
        if (!error.getMessage().startsWith("There is no table")) {
            return error;
        }
        // Flink gives no position for the table that a statement writes.
        int name = error.position() == null ? RESULT_NAME : tokens.indexAt(error.position().line(), error.position().column());
        return UnquotedTopics.advice(tokens, name)
                .map(advice -> new EngineException(error.code(), "There is no table of this name. " + advice, error.position(), failure))
                .orElse(error);
    }

    private static EngineException inPlainWords(Throwable failure, Tokens tokens) {
        LOG.log(Level.DEBUG, "A statement was refused", failure);
        List<Throwable> chain = ExceptionUtils.getThrowableList(failure);
        for (Throwable cause : chain) {
            if (cause instanceof EngineException known) {
                return known;
            } else if (cause instanceof StackOverflowError || isParserOverflow(cause)) {
                return new EngineException(ErrorCode.LIMIT, "The statement is nested too deeply.");
            }
        }
        String own = chain.stream().filter(cause -> cause.getClass().getName().startsWith("org.milena.")).map(Throwable::getMessage).findFirst()
                .orElse(null);
        for (Throwable cause : chain) {
            if (cause instanceof RegistryClientException registry) {
                return new EngineException(registry.kind() == Kind.FORBIDDEN ? ErrorCode.FORBIDDEN
                        : registry.kind() == Kind.REFUSED ? ErrorCode.INVALID_STATEMENT : ErrorCode.UNAVAILABLE, own, failure);
            } else if (cause instanceof TableProblem problem && problem.isForbidden()) {
                return new EngineException(ErrorCode.FORBIDDEN, own, failure);
            } else if (isA(cause, "AuthorizationException") || isA(cause, "AuthenticationException")) {
                return new EngineException(ErrorCode.FORBIDDEN, own != null ? own : "The broker refused access: " + cause.getMessage(), failure);
            } else if (isA(cause, "RetriableException") || isA(cause, "TimeoutException") || isA(cause, "SocketException")) {
                return new EngineException(ErrorCode.UNAVAILABLE, own != null ? own : "A connection failed: " + cause + ". Try again.", failure);
            }
        }
        for (Throwable cause : chain) {
            Matcher range = RANGE.matcher(String.valueOf(cause.getMessage()));
            if (cause.getClass().getSimpleName().equals("SqlParseException")) {
                return syntaxError(cause.getMessage(), tokens);
            } else if (range.find()) {
                int line = Integer.parseInt(range.group(1));
                int column = Integer.parseInt(range.group(2));
                Position position = range.group(3) == null ? new Position(line, column, line, column)
                        : new Position(line, column, Integer.parseInt(range.group(3)), Integer.parseInt(range.group(4)));
                String message = own != null ? own : plain(range.group(5));
                return new EngineException(ErrorCode.INVALID_STATEMENT, message, line > 0 ? position : null, failure);
            }
        }
        return new EngineException(ErrorCode.INVALID_STATEMENT, own != null ? own : withoutPosition(chain), failure);
    }

    /** The parser reports a stack overflow as an error without a message, on which Flink fails in turn. */
    private static boolean isParserOverflow(Throwable failure) {
        return failure instanceof NullPointerException && String.valueOf(failure.getMessage()).contains("SqlParseException.getMessage()");
    }

    /** Compares simple names, because Kafka's exceptions exist twice: in kafka-clients and relocated in Flink's connector. */
    private static boolean isA(Throwable failure, String simpleName) {
        for (Class<?> type = failure.getClass(); type != null; type = type.getSuperclass()) {
            if (type.getSimpleName().equals(simpleName)) {
                return true;
            }
        }
        return false;
    }

    private static String withoutPosition(List<Throwable> chain) {
        for (int i = chain.size() - 1; i >= 0; i--) {
            Throwable cause = chain.get(i);
            if (cause.getMessage() != null && cause.getClass().getName().startsWith("org.apache.flink.table.")) {
                return plain(cause.getMessage());
            }
        }
        LOG.log(Level.WARNING, "Flink cannot plan a statement", chain.get(0));
        return plain("Flink cannot plan the statement: " + chain.get(chain.size() - 1))
                + " If it has a subquery, write that to a topic with a query of its own.";
    }

    private static EngineException syntaxError(String message, Tokens tokens) {
        Matcher at = SYNTAX.matcher(message);
        if (message.contains("Encountered \"<EOF>\"")) {
            return tokens.error(ErrorCode.INVALID_STATEMENT, tokens.get(tokens.size() - 1), "The statement is incomplete." + expected(message));
        }
        int index = at.find() ? tokens.indexAt(Integer.parseInt(at.group(1)), Integer.parseInt(at.group(2))) : -1;
        if (index < 0) {
            return new EngineException(ErrorCode.INVALID_STATEMENT, plain(message.lines().findFirst().orElse("The statement does not parse")));
        }
        for (int i = Math.max(0, index - 2); i <= index + 1; i++) {
            Token token = tokens.get(i);
            Token next = tokens.get(i + 1);
            if (token.is("EMIT") && (next.is("CHANGES") || next.is("FINAL"))) {
                return tokens.error(ErrorCode.INVALID_STATEMENT, token, "EMIT is ksqlDB's syntax. Remove it, and run the query live to see changes.");
            } else if (token.is("WINDOW") && (next.is("TUMBLING") || next.is("HOPPING") || next.is("SESSION"))) {
                return tokens.error(ErrorCode.INVALID_STATEMENT, token, "This WINDOW clause is ksqlDB's syntax. Write FROM TUMBLE(TABLE t, "
                        + "DESCRIPTOR(_timestamp), INTERVAL '1' MINUTE), or HOP or SESSION, and GROUP BY window_start, window_end.");
            }
        }
        Token token = tokens.get(index);
        String spelling = tokens.spelling(token);
        String advice = expected(message);
        Optional<String> quoted = UnquotedTopics.advice(tokens, index);
        if (quoted.isPresent()) {
            advice = " " + quoted.get();
        } else if (token.is("-") && tokens.get(index - 1).isIdentifier() && tokens.get(index - 1).end() == token.start()) {
            advice = " Put a name with a hyphen in backticks, such as `page-views`.";
        } else if (tokens.get(index - 2).is("WITH") && tokens.get(index - 1).is("(") || tokens.get(index - 1).is("=") && tokens.get(0).is("CREATE")
                && IntStream.range(0, index).noneMatch(i -> tokens.get(i).is("AS"))) {
            advice = " Put options and their values in single quotes, such as WITH ('value.format' = 'json', 'partitions' = '3').";
        } else if (advice.isEmpty() && token.kind() == Tokens.Kind.WORD) {
            advice = " If it is a name, put it in backticks: `" + spelling + "`.";
        }
        return tokens.error(ErrorCode.INVALID_STATEMENT, token, shorten("\"" + spelling + "\" is not expected here." + advice));
    }

    /** Names the alternatives only if there are few, and all are keywords or symbols. */
    private static String expected(String message) {
        List<String> alternatives = EXPECTED.matcher(message).results().map(result -> result.group(1)).distinct().toList();
        return alternatives.isEmpty() || alternatives.size() > MAX_ALTERNATIVES || message.toUpperCase(Locale.ROOT).contains("IDENTIFIER>") ? ""
                : " Expected: " + String.join(" or ", alternatives);
    }

    private static String plain(String message) {
        for (Rewrite rewrite : REWRITES) {
            Matcher matcher = rewrite.pattern().matcher(message.strip());
            if (matcher.matches()) {
                return shorten(matcher.replaceFirst(rewrite.replacement()));
            }
        }
        String text = message.replace("SQL validation failed. ", "").replaceAll("\\s+", " ").strip();
        return shorten(text.endsWith(".") || text.endsWith("?") ? text : text + ".");
    }

    private static String shorten(String message) {
        return message.length() <= MAX_MESSAGE_LENGTH ? message : message.substring(0, MAX_MESSAGE_LENGTH) + "...";
    }
}
