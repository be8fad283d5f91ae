package org.milena.sql.message;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.sql.message.StoredPlan.Field;
import org.milena.sql.message.StoredPlan.Node;

/**
 * Finds the lossy conversions and the floating-point keys in a plan of release 0.3 or 0.4. A later plan has the same shapes around values that
 * are corrected, so it must not be passed here.
 */
public final class ValueAudit {

    private static final Pattern COMPARISON = Pattern.compile("\\$([<>=]+|SEARCH)\\$1");
    private static final Pattern CAST = Pattern.compile("CHECKED_CAST|\\$CAST\\$1");
    private static final Pattern FLOATING_POINT = Pattern.compile("\\b(DOUBLE|FLOAT)\\b");
    private static final Pattern LIST = Pattern.compile("(?i)\\bIN\\s*+\\(([-+\\d.,\\s]++)\\)");
    private static final Pattern FRACTION = Pattern.compile("(?<!\\d)\\d*+\\.\\d++");
    private static final Set<String> EXTREMES = Set.of("$MIN$1", "$MAX$1");
    private static final String FRACTIONAL = "VARCHAR|DOUBLE|FLOAT|DECIMAL";

    /**
     * A cast that can lose a part of its operand.
     *
     * @param sources   the types that it can lose a part of
     * @param spellings how a statement names the target type
     */
    private record Narrowing(String sources, String spellings) {
    }

    private static final Map<String, Narrowing> NARROWINGS = Map.of(
            "TINYINT", new Narrowing(FRACTIONAL, "TINYINT"),
            "SMALLINT", new Narrowing(FRACTIONAL, "SMALLINT"),
            "INT", new Narrowing(FRACTIONAL, "INT|INTEGER"),
            "BIGINT", new Narrowing(FRACTIONAL, "BIGINT"),
            "DECIMAL", new Narrowing("VARCHAR|DOUBLE|FLOAT", "DECIMAL|DEC|NUMERIC"),
            "DATE", new Narrowing("VARCHAR|TIMESTAMP", "DATE"));

    private ValueAudit() {
    }

    /** Returns a warning for each kind of fault, as {@link PlanAudit#warnings} does. */
    public static List<Warning> warnings(String plan, String statement) {
        List<Node> nodes;
        try {
            nodes = StoredPlan.nodes(plan);
        } catch (JsonProcessingException e) {
            return List.of();
        }
        List<Warning> warnings = new ArrayList<>();
        if (nodes.stream().anyMatch(node -> narrows(node.at(""), statement)) || lacksListedFraction(nodes, statement)) {
            warnings.add(PlanAudit.warning("Its comparison or IN cuts an operand to the type of another, such as '100.50' to 100."));
        }
        if (nodes.stream().anyMatch(node -> hasFloatingPointKey(node) || hasFloatingPointExtreme(node))) {
            warnings.add(PlanAudit.warning("Its groups, join, top-N, MIN or MAX are wrong if a floating-point value is NaN or -0.0."));
        }
        return warnings;
    }

    /** An implicit cast looks like any other in a plan, so one counts only if the statement has none to that type. */
    private static boolean narrows(JsonNode json, String statement) {
        return COMPARISON.matcher(functionOf(json)).matches()
                && json.path("operands").valueStream().anyMatch(operand -> isImplicitNarrowing(operand, statement))
                || json.valueStream().anyMatch(part -> narrows(part, statement));
    }

    private static boolean isImplicitNarrowing(JsonNode call, String statement) {
        Narrowing narrowing = CAST.matcher(functionOf(call)).matches() ? NARROWINGS.get(typeName(call)) : null;
        return narrowing != null && typeName(call.at("/operands/0")).matches(narrowing.sources())
                && !Pattern.compile("(?i)\\bAS\\s++(" + narrowing.spellings() + ")\\b").matcher(statement).find();
    }

    private static String functionOf(JsonNode call) {
        return call.path(call.has("systemName") ? "systemName" : "internalName").asText();
    }

    private static String typeName(JsonNode expression) {
        return PlanAudit.typeOf(expression).split("[^A-Z]", 2)[0];
    }

    /** Flink cuts the literals of a list while it plans. */
    private static boolean lacksListedFraction(List<Node> nodes, String statement) {
        Set<Float> planned = nodes.stream().flatMap(node -> node.at("").findValues("value").stream())
                .map(literal -> (float) Math.abs(literal.asDouble())).collect(Collectors.toSet());
        return LIST.matcher(statement).results().flatMap(list -> FRACTION.matcher(list.group(1)).results())
                .map(fraction -> (float) Double.parseDouble(fraction.group())).anyMatch(number -> number % 1 != 0 && !planned.contains(number));
    }

    /** The arguments of a global aggregate are columns of the local one's input. */
    private static boolean hasFloatingPointKey(Node node) {
        if (node.inputs().isEmpty() || node.type().startsWith("global-")) {
            return false;
        }
        List<Field> columns = node.inputs().get(0).columns();
        Stream<JsonNode> distinct = calls(node).filter(call -> call.path("distinct").asBoolean()).map(call -> call.path("argList"));
        Stream<JsonNode> keys = Stream.of("/grouping", "/joinSpec/leftKeys", "/partition/fields", "/overSpec/partition/fields").map(node::at);
        return Stream.concat(Stream.concat(keys, distinct).flatMap(JsonNode::valueStream), node.at("/orderBy").findValues("index").stream())
                .map(JsonNode::asInt).anyMatch(column -> column < columns.size() && isFloatingPoint(columns.get(column).type()));
    }

    private static boolean hasFloatingPointExtreme(Node node) {
        return calls(node).anyMatch(call -> EXTREMES.contains(functionOf(call)) && isFloatingPoint(call.path("type").asText()));
    }

    private static Stream<JsonNode> calls(Node node) {
        return node.at("").findValues("aggCalls").stream().flatMap(JsonNode::valueStream);
    }

    private static boolean isFloatingPoint(String type) {
        return FLOATING_POINT.matcher(type).find();
    }
}
