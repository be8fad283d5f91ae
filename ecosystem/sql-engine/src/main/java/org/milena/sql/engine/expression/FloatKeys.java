package org.milena.sql.engine.expression;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.Calc;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinInfo;
import org.apache.calcite.rel.core.Match;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Snapshot;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.Window;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexFieldCollation;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexProgram;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexWindow;
import org.apache.calcite.sql.SqlKind;
import org.apache.flink.calcite.shaded.com.google.common.collect.ImmutableList;
import org.apache.flink.table.planner.plan.nodes.calcite.Rank;
import org.apache.flink.table.planner.plan.nodes.logical.FlinkLogicalCalc;
import org.apache.flink.table.planner.plan.utils.JoinUtil;
import org.milena.sql.engine.expression.function.Replacement;
import org.milena.sql.engine.plan.Plans;

/**
 * Corrects the operators that group, join or sort by floating-point numbers. Flink takes keys for equal if their bytes are, which separates the two
 * zeros and the forms of NaN. Its sorting and its MIN and MAX take NaN for equal to every number.
 */
final class FloatKeys {

    private static final Set<SqlKind> EXTREMES = Set.of(SqlKind.MIN, SqlKind.MAX);

    private final FloatCalls floats;
    private final RexBuilder builder;

    FloatKeys(RelNode plan) {
        this.floats = new FloatCalls(plan.getCluster());
        this.builder = plan.getCluster().getRexBuilder();
    }

    // ---- before the optimization, while an order is still an expression

    RelNode correctOrder(RelNode node) {
        if (node instanceof Sort sort && sort.getCollation().getKeys().stream().anyMatch(key -> isFloat(sort, key))) {
            return sortByKeys(sort);
        }
        return !(node instanceof Project project && project.containsOver()) ? node : node.accept(new RexShuttle() {
            @Override
            public RexNode visitOver(RexOver over) {
                return overKeys(over);
            }
        });
    }

    private RelNode sortByKeys(Sort sort) {
        List<RexNode> originals = List.copyOf(builder.identityProjects(sort.getRowType()));
        List<RexNode> columns = new ArrayList<>(originals);
        List<RelFieldCollation> order = new ArrayList<>();
        for (RelFieldCollation field : sort.getCollation().getFieldCollations()) {
            boolean isFloat = isFloat(sort, field.getFieldIndex());
            order.add(isFloat ? field.withFieldIndex(columns.size()) : field);
            if (isFloat) {
                columns.add(floats.key(originals.get(field.getFieldIndex())));
            }
        }
        RelNode sorted = sort.copy(sort.getTraitSet().replace(RelCollations.of(order)),
                LogicalProject.create(sort.getInput(), List.of(), columns, (List<String>) null, Set.of()), RelCollations.of(order));
        return LogicalProject.create(sorted, List.of(), originals, sort.getRowType(), Set.of());
    }

    /** A RANGE with an offset needs the numbers themselves. */
    private RexNode overKeys(RexOver over) {
        RexWindow window = over.getWindow();
        boolean hasOffset = !window.isRows()
                && Stream.of(window.getLowerBound(), window.getUpperBound()).anyMatch(bound -> bound.getOffset() != null);
        List<RexFieldCollation> order = window.orderKeys.stream()
                .map(key -> hasOffset || !isFloat(key.left) ? key : new RexFieldCollation(floats.key(key.left), key.right)).toList();
        boolean isExtreme = over.isA(EXTREMES) && isFloat(over);
        if (!isExtreme && order.equals(window.orderKeys)) {
            return over;
        }
        RexNode corrected = builder.makeOver(isExtreme ? floats.keyType(over.getType()) : over.getType(), over.getAggOperator(),
                isExtreme ? List.of(floats.key(over.getOperands().get(0))) : over.getOperands(), window.partitionKeys, ImmutableList.copyOf(order),
                window.getLowerBound(), window.getUpperBound(), window.isRows(), true, false, over.isDistinct(), over.ignoreNulls());
        return isExtreme ? floats.fromKey(corrected, over.getType()) : corrected;
    }

    // ---- after the logical optimization, when DISTINCT, IN and set operations have become aggregates and joins

    RelNode correctKeys(RelNode node) {
        if (node instanceof Aggregate aggregate) {
            Stream<Integer> distinct = aggregate.getAggCallList().stream().filter(call -> call.isDistinct() || mayReturnNegativeZero(call))
                    .flatMap(call -> call.getArgList().stream());
            return extremesOfKeys((Aggregate) withNormalized(node, Stream.concat(aggregate.getGroupSet().asList().stream(), distinct).toList()));
        } else if (node instanceof Join join) {
            JoinInfo keys = JoinUtil.createJoinInfo(join.getLeft(), join.getRight(), join.getCondition(), new ArrayList<>());
            // A temporal join has to find the key of its table.
            boolean isTemporal = Plans.nodes(join.getRight()).anyMatch(Snapshot.class::isInstance)
                    || join.getCondition().toString().contains("TEMPORAL");
            return withInputs(join, List.of(normalized(join.getLeft(), keys.leftKeys),
                    isTemporal ? join.getRight() : normalized(join.getRight(), keys.rightKeys)));
        } else if (node instanceof Rank rank) {
            return withNormalized(node, rank.partitionKey().asList());
        } else if (node instanceof Window over) {
            return withNormalized(node, over.groups.stream().flatMap(group -> group.keys.asList().stream()).toList());
        }
        return node instanceof Match match ? withNormalized(node, match.getPartitionKeys().asList()) : node;
    }

    /** Flink sends no update from one zero to the other, and would then retract a row that it has not sent. COLLECT also counts by bytes. */
    private static boolean mayReturnNegativeZero(AggregateCall call) {
        return FloatCalls.hasFloatingPoint(call.getType()) && !EXTREMES.contains(call.getAggregation().getKind());
    }

    private RelNode withNormalized(RelNode node, Collection<Integer> keys) {
        return withInputs(node, List.of(normalized(node.getInput(0), keys)));
    }

    private static RelNode withInputs(RelNode node, List<RelNode> inputs) {
        return inputs.equals(node.getInputs()) ? node : node.copy(node.getTraitSet(), inputs);
    }

    private RelNode normalized(RelNode input, Collection<Integer> keys) {
        List<Integer> changed = keys.stream().distinct().filter(key -> isFloat(input, key) && !isNormalized(input, key)).toList();
        if (changed.isEmpty()) {
            return input;
        }
        List<RexNode> columns = columnsOf(input);
        changed.forEach(key -> columns.set(key, floats.normalized(columns.get(key))));
        return project(input, columns, input.getRowType().getFieldNames());
    }

    /** Flink follows no key through a function, so the key of an earlier operator must not get one again. */
    private static boolean isNormalized(RelNode node, int column) {
        if (node instanceof Calc calc) {
            RexNode value = Plans.projects(calc).get(column);
            return value instanceof RexInputRef copied ? isNormalized(calc.getInput(), copied.getIndex())
                    : value instanceof RexCall call && call.getOperator().getName().equals(Replacement.NORMALIZED.storedName());
        } else if (node instanceof Join join) {
            int split = join.getLeft().getRowType().getFieldCount();
            return column < split ? isNormalized(join.getLeft(), column) : isNormalized(join.getRight(), column - split);
        } else if (node instanceof Rank || node instanceof Window) {
            return column < node.getInput(0).getRowType().getFieldCount() && isNormalized(node.getInput(0), column);
        }
        return node instanceof Aggregate aggregate && column < aggregate.getGroupCount();
    }

    private RelNode extremesOfKeys(Aggregate aggregate) {
        RelNode input = aggregate.getInput();
        List<RexNode> columns = columnsOf(input);
        List<AggregateCall> calls = new ArrayList<>();
        for (AggregateCall call : aggregate.getAggCallList()) {
            if (EXTREMES.contains(call.getAggregation().getKind()) && FloatCalls.hasFloatingPoint(call.getType())) {
                calls.add(AggregateCall.create(call.getAggregation(), false, false, call.ignoreNulls(), call.rexList, List.of(columns.size()),
                        call.filterArg, call.distinctKeys, call.getCollation(), floats.keyType(call.getType()), call.getName()));
                columns.add(floats.key(columns.get(call.getArgList().get(0))));
            } else {
                calls.add(call);
            }
        }
        if (columns.size() == input.getRowType().getFieldCount()) {
            return aggregate;
        }
        List<String> names = new ArrayList<>(input.getRowType().getFieldNames());
        while (names.size() < columns.size()) {
            names.add("$key" + names.size());
        }
        RelNode ofKeys = aggregate.copy(aggregate.getTraitSet(), project(input, columns, names), aggregate.getGroupSet(),
                aggregate.getGroupSets(), calls);
        List<RexNode> results = new ArrayList<>(builder.identityProjects(ofKeys.getRowType()));
        for (int i = 0; i < results.size(); i++) {
            RelDataType declared = aggregate.getRowType().getFieldList().get(i).getType();
            if (isFloat(aggregate, i) && !isFloat(ofKeys, i)) {
                results.set(i, floats.fromKey(results.get(i), declared));
            }
        }
        return FlinkLogicalCalc.create(ofKeys, RexProgram.create(ofKeys.getRowType(), results, null, aggregate.getRowType(), builder));
    }

    /** The expressions of a projection, or else the node's columns. Flink's rules for windows look through one projection only. */
    private List<RexNode> columnsOf(RelNode node) {
        return new ArrayList<>(node instanceof Calc calc ? Plans.projects(calc) : builder.identityProjects(node.getRowType()));
    }

    /** @param columns derived from {@link #columnsOf} */
    private RelNode project(RelNode node, List<RexNode> columns, List<String> names) {
        RelNode input = node instanceof Calc calc ? calc.getInput() : node;
        RexNode condition = node instanceof Calc calc && calc.getProgram().getCondition() != null ? Plans.condition(calc) : null;
        return FlinkLogicalCalc.create(input, RexProgram.create(input.getRowType(), columns, condition, names, builder));
    }

    private static boolean isFloat(RelNode node, int column) {
        return FloatCalls.hasFloatingPoint(node.getRowType().getFieldList().get(column).getType());
    }

    private static boolean isFloat(RexNode value) {
        return FloatCalls.hasFloatingPoint(value.getType());
    }
}
