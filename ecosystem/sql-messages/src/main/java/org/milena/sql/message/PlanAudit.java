package org.milena.sql.message;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.milena.sql.message.StoredPlan.Field;
import org.milena.sql.message.StoredPlan.Node;

/**
 * Finds the faults of Flink's planner in a stored plan, which an earlier release compiled without correcting them. It follows each update
 * that is sent without a retraction, together with the columns that the update leaves unchanged, to the first operator that would have
 * needed the old row.
 */
public final class PlanAudit {
    /** The code of every warning. */
    public static final String CODE = "FAULTY_PLAN";

    private enum Fault {
        TOP_N("Its top-N can keep rows that have lost their place, or miss others."),
        JOIN("Its join can keep rows that have stopped matching, or miss rows that have lost their match."),
        WINDOWS("Its join can miss the top-N rows of all windows but the latest."),
        TIES("Its RANK, DENSE_RANK or LAG is wrong for rows that are equal in ORDER BY."),
        OFFSET("Its TO_TIMESTAMP or TO_TIMESTAMP_LTZ ignores the offset or time zone in the text."),
        EXTREME("Its MIN or MAX can keep the value of a row that is gone."),
        PROJECTION("Its LATERAL subquery returns the columns of UNNEST instead of the values that it selects."),
        NULL_ROWS("Its UNNEST skips or misreads the elements that are NULL in an array of rows."),
        LAG("Its LAG ignores IGNORE NULLS, or misses rows when its offset grows.");

        private final String effect;

        Fault(String effect) {
            this.effect = effect;
        }
    }

    private static final Pattern TO_TIMESTAMP = Pattern.compile("\\$?TO_TIMESTAMP(_LTZ)?(\\$1)?");

    private final Set<Fault> faults = EnumSet.noneOf(Fault.class);

    private PlanAudit() {
    }

    /** Returns a warning for each kind of fault. A text that is not JSON has none, because starting its query fails with the reason. */
    public static List<Warning> warnings(String plan) {
        PlanAudit audit = new PlanAudit();
        try {
            StoredPlan.nodes(plan).forEach(audit::check);
        } catch (JsonProcessingException e) {
            return List.of();
        }
        return audit.faults.stream().map(fault -> warning(fault.effect)).toList();
    }

    static Warning warning(String effect) {
        return new Warning(CODE, "An earlier release planned this query, and its result may be wrong. " + effect
                + " Drop the query, and run its statement again with a new or deleted result topic.");
    }

    private void check(Node node) {
        if (ignoresOffset(node.at(""))) {
            faults.add(Fault.OFFSET);
        }
        switch (node.type()) {
            case "rank", "sort-limit" -> checkTop(node);
            case "changelog-normalize" -> followUpdates(node, columns(node.at("/uniqueKeys")), false);
            case "deduplicate" -> {
                if (node.at("/keepLastRow").asBoolean()) {
                    followUpdates(node, columns(node.at("/uniqueKeys")), false);
                }
            }
            case "group-aggregate" -> {
                followUpdates(node, range(node.at("/grouping").size(), column -> true), false);
                if (node.at("/needRetraction").asBoolean() && node.at("/aggCallNeedRetractions").valueStream().anyMatch(call -> !call.asBoolean())
                        && node.follows(PlanAudit::deletes)) {
                    faults.add(Fault.EXTREME);
                }
            }
            case "join" -> {
                if (!node.at("/leftUpsertKeys").isEmpty() && isWindowTop(node.inputs().get(0))
                        || !node.at("/rightUpsertKeys").isEmpty() && isWindowTop(node.inputs().get(1))) {
                    faults.add(Fault.WINDOWS);
                }
            }
            case "over-aggregate" -> {
                checkTies(node);
                checkLag(node);
            }
            case "correlate" -> checkUnnest(node);
            default -> { }
        }
    }

    /** Flink names a function in one of two ways. Quoted parts of a pattern are plain text. */
    private static boolean ignoresOffset(JsonNode json) {
        String function = json.path(json.has("systemName") ? "systemName" : "internalName").asText();
        return TO_TIMESTAMP.matcher(function).matches()
                && json.at("/operands/1/value").asText().replaceAll("'[^']*'", "").chars().anyMatch(letter -> "ZXxzVO".indexOf(letter) >= 0)
                || json.valueStream().anyMatch(PlanAudit::ignoresOffset);
    }

    /** Processing time has no ties. A new plan computes LAG by ROWS, or has a function that fails at a tie. */
    private void checkTies(Node over) {
        JsonNode window = over.at("/overSpec/groups/0");
        List<String> functions = window.findValuesAsText("internalName");
        boolean lag = functions.contains("$LAG$1") && !window.path("isRows").asBoolean()
                && !window.findValuesAsText("systemName").contains("MILENA_NO_TIES_1");
        JsonNode order = over.at("/outputType/fields").path(window.at("/orderBy/fields/0/index").asInt());
        if ((lag || functions.contains("$RANK$1") || functions.contains("$DENSE_RANK$1")) && !order.findValuesAsText("kind").contains("PROCTIME")) {
            faults.add(Fault.TIES);
        }
    }

    /** The constants of an OVER clause are numbered after its input's columns. */
    private void checkLag(Node over) {
        int columns = over.at("/overSpec/originalInputFields").asInt();
        for (JsonNode call : over.at("/overSpec/groups/0/aggCalls")) {
            boolean offsetIsColumn = call.path("argList").size() > 1 && call.at("/argList/1").asInt() < columns;
            if (call.path("internalName").asText().equals("$LAG$1") && (call.path("ignoreNulls").asBoolean() || offsetIsColumn)) {
                faults.add(Fault.LAG);
            }
        }
    }

    /** A new plan passes each array of rows through a function of ours, and has no projection but one that selects the first columns. */
    private void checkUnnest(Node unnest) {
        JsonNode argument = unnest.at("/functionCall/operands/0");
        if (!unnest.at("/functionCall/internalName").asText().startsWith("$UNNEST_ROWS")
                || argument.path("systemName").asText().equals("MILENA_NULL_ROWS_1")) {
            return;
        }
        String type = typeOf(argument);
        boolean ofRows = type.startsWith("ARRAY<ROW<");
        if (ofRows && !type.matches(".* NOT NULL>( NOT NULL)?")) {
            faults.add(Fault.NULL_ROWS);
        }
        List<Field> elements = StoredPlan.fields(unnest.at("/functionCall/type"));
        List<Field> selected = unnest.columns().subList(unnest.inputs().get(0).width(), unnest.width());
        if (selected.size() > elements.size() || IntStream.range(0, selected.size()).anyMatch(i -> isOtherValue(selected, elements, i, ofRows))) {
            faults.add(Fault.PROJECTION);
        }
    }

    static String typeOf(JsonNode expression) {
        if (!expression.path("kind").asText().equals("FIELD_ACCESS")) {
            return expression.path("type").asText();
        }
        JsonNode row = expression.path("expr");
        return StoredPlan.fields(row.has("type") ? row.get("type") : TextNode.valueOf(typeOf(row))).stream()
                .filter(field -> field.name().equals(expression.path("name").asText())).map(Field::type).findFirst().orElse("");
    }

    /** An alias also changes a name, so a name counts only if it belongs to another field, or if fields are left out too. */
    private static boolean isOtherValue(List<Field> selected, List<Field> elements, int position, boolean ofRows) {
        Field column = selected.get(position);
        boolean renamed = ofRows && !column.name().equals(elements.get(position).name());
        boolean misplaced = selected.size() < elements.size() || elements.stream().anyMatch(field -> field.name().equals(column.name()));
        return !column.nullableType().equals(elements.get(position).nullableType()) || renamed && misplaced;
    }

    /** Flink leaves the window out of this operator's key. */
    private static boolean isWindowTop(Node node) {
        return node.type().equals("window-rank") || Set.of("calc", "exchange").contains(node.type()) && isWindowTop(node.inputs().get(0));
    }

    private void checkTop(Node top) {
        String strategy = top.at("/rankStrategy/type").asText();
        Set<Integer> place = columns(top.at("/partition/fields"));
        boolean offset = top.at("/rankRange/start").asLong() > 1;
        boolean numbered = top.at("/outputRowNumber").asBoolean();
        if (strategy.equals("UpdateFast") && top.follows(PlanAudit::deletes) || strategy.equals("Retract") && offset && !numbered) {
            faults.add(Fault.TOP_N);
        } else if (numbered) {
            place.add(top.width() - 1);
            followUpdates(top, place, true);
        } else if (offset || top.at("/rankRange/end").asLong() == 1 && !strategy.equals("Retract")
                && !place.containsAll(columns(top.at("/orderBy").findValues("index")))) {
            followUpdates(top, place, true);
        }
    }

    /** A compacted topic has tombstones, and a filter after an outer join can drop a row that finds its match. */
    private static boolean deletes(Node node) {
        return node.type().equals("changelog-normalize") || node.at("/condition").isObject()
                && node.inputs().stream().anyMatch(input -> Set.of("LEFT", "RIGHT", "FULL").contains(input.at("/joinSpec/joinType").asText()));
    }

    private void followUpdates(Node origin, Set<Integer> unchanged, boolean top) {
        if (!origin.at("/generateUpdateBefore").asBoolean() && unchanged.size() < origin.width()) {
            follow(origin, unchanged, top);
        }
    }

    /** Only for a top-N does Flink mistake which columns are unchanged. */
    private void follow(Node input, Set<Integer> unchanged, boolean top) {
        for (Node node : input.consumers()) {
            if (top && needsOldRow(node, unchanged)) {
                faults.add(Fault.TOP_N);
            } else if (node.type().equals("calc")) {
                follow(node, range(node.width(), column -> unchanged.containsAll(references(node.at("/projection").path(column)))), top);
            } else if (node.type().equals("join")) {
                range(2, side -> node.inputs().get(side).equals(input)).forEach(side -> followJoin(node, side == 0, unchanged, top));
            } else if (Set.of("exchange", "union", "correlate").contains(node.type())) {
                follow(node, unchanged, top);
            }
        }
    }

    private void followJoin(Node join, boolean left, Set<Integer> unchanged, boolean top) {
        int split = join.inputs().get(0).width();
        IntPredicate same = column -> left != column < split || unchanged.contains(left ? column : column - split);
        boolean countsMatches = (left ? Set.of("RIGHT", "FULL") : Set.of("LEFT", "FULL", "SEMI", "ANTI"))
                .contains(join.at("/joinSpec/joinType").asText());
        boolean losesMatches = join.inputs().get(left ? 0 : 1).follows(PlanAudit::deletes);
        if (countsMatches && losesMatches || !references(join.at("/joinSpec/nonEquiCondition")).stream().allMatch(same::test)
                || top && !unchanged.containsAll(columns(join.at(left ? "/joinSpec/leftKeys" : "/joinSpec/rightKeys")))) {
            faults.add(Fault.JOIN);
        } else {
            follow(join, range(join.width(), same), top);
        }
    }

    private static boolean needsOldRow(Node node, Set<Integer> unchanged) {
        return switch (node.type()) {
            case "calc" -> !unchanged.containsAll(references(node.at("/condition")));
            case "rank", "sort-limit" -> !node.at("/rankStrategy/type").asText().equals("UpdateFast");
            case "sink" -> sinkKey(node).isEmpty() || !unchanged.containsAll(sinkKey(node));
            case "exchange", "union", "correlate", "join", "temporal-join", "lookup-join" -> false;
            default -> true;
        };
    }

    /** Returns the columns by which the result's records replace each other. */
    private static Set<Integer> sinkKey(Node sink) {
        JsonNode schema = sink.at("/dynamicTableSink/table/resolvedTable/schema");
        Set<JsonNode> names = new HashSet<>();
        schema.at("/primaryKey/columns").forEach(names::add);
        if (names.isEmpty() && sink.at("/inputChangelogMode").size() > 1) {
            return columns(sink.at("/inputUpsertKey"));
        }
        return range(schema.path("columns").size(), column -> names.contains(schema.path("columns").path(column).path("name")));
    }

    private static Set<Integer> references(JsonNode expression) {
        return columns(expression.findValues("inputIndex"));
    }

    private static Set<Integer> columns(Iterable<JsonNode> indexes) {
        Set<Integer> columns = new HashSet<>();
        indexes.forEach(index -> columns.add(index.asInt()));
        return columns;
    }

    private static Set<Integer> range(int end, IntPredicate included) {
        return IntStream.range(0, end).filter(included).boxed().collect(Collectors.toSet());
    }
}
