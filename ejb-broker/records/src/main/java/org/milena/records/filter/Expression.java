package org.milena.records.filter;

import dev.cel.checker.CelStandardDeclarations;
import dev.cel.checker.CelStandardDeclarations.StandardFunction.Overload;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelIssue;
import dev.cel.common.CelOptions;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.CelType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.values.CelByteString;
import dev.cel.common.values.NullValue;
import dev.cel.compiler.CelCompiler;
import dev.cel.compiler.CelCompilerFactory;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import dev.cel.runtime.CelRuntimeFactory;
import dev.cel.runtime.CelStandardFunctions;
import dev.cel.runtime.CelVariableResolver;
import dev.cel.runtime.standard.AddOperator.AddOverload;
import dev.cel.runtime.standard.BytesFunction.BytesOverload;
import dev.cel.runtime.standard.MatchesFunction.MatchesOverload;
import dev.cel.runtime.standard.StringFunction.StringOverload;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.records.content.Content;
import org.milena.records.content.ContentReader;

/**
 * A compiled filter expression in CEL, the Common Expression Language, that is evaluated against a record. Not thread-safe.
 *
 * <p>CEL has no infinite loops, but nested loops can run for long, and concatenation can double a string at each step. To bound time and memory, the
 * functions that build new strings or lists are disabled, iterations are limited, and regular expressions are matched in linear time.
 */
final class Expression {

    private static final int MAX_LENGTH = 4000;
    private static final int MAX_ITERATIONS = 10_000;
    private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final CelOptions OPTIONS = CelOptions.current().maxExpressionCodePointSize(MAX_LENGTH).maxParseRecursionDepth(50)
            .comprehensionMaxIterations(MAX_ITERATIONS).enableHeterogeneousNumericComparisons(true).build();

    /** The functions that build strings, bytes or lists. The compiler rejects them. */
    private static final Set<?> DISABLED_OVERLOADS = Set.of(Overload.Arithmetic.ADD_STRING, Overload.Arithmetic.ADD_BYTES,
            Overload.Arithmetic.ADD_LIST, Overload.Conversions.STRING_TO_BYTES, Overload.Conversions.BYTES_TO_STRING);
    /** The same functions for the runtime, and CEL's own {@code matches}, which {@link RegexMatches} replaces. */
    private static final Set<?> DISABLED_AT_RUNTIME = Set.of(AddOverload.ADD_STRING, AddOverload.ADD_BYTES, AddOverload.ADD_LIST,
            BytesOverload.STRING_TO_BYTES, StringOverload.BYTES_TO_STRING, MatchesOverload.MATCHES, MatchesOverload.MATCHES_STRING);

    private static final CelCompiler COMPILER = CelCompilerFactory.standardCelCompilerBuilder().setOptions(OPTIONS)
            .setStandardDeclarations(CelStandardDeclarations.newBuilder()
                    .filterFunctions((function, overload) -> !DISABLED_OVERLOADS.contains(overload)).build())
            .setStandardMacros(CelStandardMacro.HAS, CelStandardMacro.ALL, CelStandardMacro.EXISTS, CelStandardMacro.EXISTS_ONE)
            .addVar("key", SimpleType.DYN).addVar("value", SimpleType.DYN).addVar("headers", MapType.create(SimpleType.STRING, SimpleType.DYN))
            .addVar("offset", SimpleType.INT).addVar("partition", SimpleType.INT).addVar("timestamp", SimpleType.TIMESTAMP).build();

    private static final CelStandardFunctions FUNCTIONS = CelStandardFunctions.newBuilder()
            .filterFunctions((function, overload) -> !DISABLED_AT_RUNTIME.contains(overload)).build();

    private final CelRuntime.Program program;
    private final Filter filter;
    private final ContentReader reader;
    private final BooleanSupplier cancelled;
    private final LongSupplier nanoTime;
    /** The deadline of the evaluation in progress, on the clock of {@link #nanoTime}. */
    private long deadline;

    /** @param cancelled checked during an evaluation, which is aborted if it returns true */
    Expression(Filter filter, ContentReader reader, BooleanSupplier cancelled, LongSupplier nanoTime) throws ExpressionException {
        this.nanoTime = nanoTime;
        this.reader = reader;
        this.cancelled = cancelled;
        this.filter = filter;
        this.program = compile(filter.expression());
    }

    private CelRuntime.Program compile(String text) throws ExpressionException {
        try {
            CelAbstractSyntaxTree tree = COMPILER.compile(text).getAst();
            CelType result = tree.getResultType();
            if (!result.equals(SimpleType.BOOL) && !result.equals(SimpleType.DYN)) {
                throw new ExpressionException(1, 1, "The result must be true or false, but has type " + result.name());
            }
            return CelRuntimeFactory.plannerRuntimeBuilder().setOptions(OPTIONS).setStandardFunctions(FUNCTIONS)
                    .addFunctionBindings(new RegexMatches(tree, this::checkDeadline).bindings()).build().createProgram(tree);
        } catch (CelValidationException e) {
            CelIssue issue = e.getErrors().get(0);
            throw new ExpressionException(Math.max(1, issue.getSourceLocation().getLine()), Math.max(0, issue.getSourceLocation().getColumn()) + 1,
                    issue.getMessage().replace(" (in container '')", ""));
        } catch (CelEvaluationException e) {
            throw new ExpressionException(1, 1, e.getMessage());
        }
    }

    /** @throws ExpressionException if the expression cannot be evaluated for this record, for example because the record lacks a field */
    boolean matches(int partition, StoredRecord stored) throws ExpressionException {
        deadline = nanoTime.getAsLong() + MAX_NANOS;
        try {
            Map<String, Optional<Object>> variables = new HashMap<>();
            CelVariableResolver resolver = name ->
                    variables.computeIfAbsent(name, variableName -> Optional.ofNullable(variable(variableName, partition, stored)));
            // Tracing calls the listener after each subexpression, which allows a long evaluation to be aborted.
            Object result = program.trace(resolver, (part, value) -> checkDeadline());
            if (result instanceof Boolean matched) {
                return matched;
            }
            throw new ExpressionException(1, 1, "the result is not true or false");
        } catch (CelEvaluationException e) {
            throw new ExpressionException(1, 1, e.getCause() == null ? e.getMessage() : e.getCause().getMessage());
        } catch (CancellationException e) {
            throw new ExpressionException(1, 1, e.getMessage());
        }
    }

    private void checkDeadline() {
        if (cancelled.getAsBoolean()) {
            throw new CancellationException("the search was cancelled");
        }
        if (nanoTime.getAsLong() - deadline > 0) {
            throw new CancellationException("the evaluation exceeded the limit of 1 s");
        }
    }

    private Object variable(String name, int partition, StoredRecord stored) {
        switch (name) {
            case "key":
                return celValue(reader.filterValue(Content.ofKey(stored), filter.keyFormat()));
            case "value":
                return celValue(reader.filterValue(Content.ofValue(stored), filter.valueFormat()));
            case "headers":
                Map<String, Object> headers = new HashMap<>();
                for (Header header : stored.headers()) {
                    headers.put(header.name(), celValue(reader.filterValue(Content.of(header))));
                }
                return headers;
            case "offset":
                return stored.offset();
            case "partition":
                return (long) partition;
            case "timestamp":
                return stored.timestamp();
            default:
                return null;
        }
    }

    /** Converts nulls, byte arrays and decimals to the types that CEL uses for them. Maps and lists are modified in place. */
    private static Object celValue(Object value) {
        if (value == null) {
            return NullValue.NULL_VALUE;
        }
        if (value instanceof Map<?, ?>) {
            @SuppressWarnings("unchecked")
            Map<String, Object> map = (Map<String, Object>) value;
            map.replaceAll((name, member) -> celValue(member));
        } else if (value instanceof List<?>) {
            @SuppressWarnings("unchecked")
            List<Object> list = (List<Object>) value;
            list.replaceAll(Expression::celValue);
        } else if (value instanceof byte[] bytes) {
            return CelByteString.of(bytes);
        } else if (value instanceof BigDecimal decimal) {
            return decimal.doubleValue();
        }
        return value;
    }
}
