package org.milena.sql.engine.rewrite;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Calc;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexProgram;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.util.ImmutableBitSet;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalChangelogNormalize;
import org.apache.flink.table.planner.plan.trait.UpdateKindTrait;
import org.milena.sql.engine.plan.Plans;

/**
 * Makes a projection repeat its clock and random values when it retracts a row. They are computed first, and kept in state with the row, by the
 * operator that Flink uses for the rows of a compacted topic.
 */
final class RememberedValues {

    private RememberedValues() {
    }

    /** Returns a key of the projection's input by which its rows can be kept, and that leaves the keys of its result as they are. */
    static Optional<ImmutableBitSet> key(Calc calc) {
        if (Plans.nodes(calc).anyMatch(node -> node instanceof Join join && join.getJoinType() == JoinRelType.FULL)) {
            return Optional.empty(); // Two of its rows can have a key that is all NULL.
        }
        return Plans.upsertKeys(calc.getInput()).stream().sorted(Comparator.comparingInt(ImmutableBitSet::cardinality))
                .filter(key -> Plans.upsertKeys(rewrite(calc, calc.getInput(), key)).equals(Plans.upsertKeys(calc))).findFirst();
    }

    static RelNode rewrite(Calc calc, RelNode input, ImmutableBitSet key) {
        RexBuilder rex = calc.getCluster().getRexBuilder();
        List<RexNode> stored = new ArrayList<>(rex.identityProjects(input.getRowType()));
        RexShuttle extraction = new RexShuttle() {
            @Override
            public RexNode visitCall(RexCall call) {
                if (!VolatileValues.changes(call)) {
                    return super.visitCall(call);
                }
                stored.add(call);
                return new RexInputRef(stored.size() - 1, call.getType());
            }
        };
        List<RexNode> columns = extraction.apply(Plans.projects(calc));
        RexNode condition = extraction.apply(Plans.condition(calc));
        List<String> names = new ArrayList<>(input.getRowType().getFieldNames());
        names.addAll(IntStream.range(names.size(), stored.size()).mapToObj(i -> "$remembered" + i).toList());
        // A retraction would become a deletion, which is a tombstone where a table's changes are only passed on.
        RelNode upserts = input instanceof StreamPhysicalChangelogNormalize
                ? input.copy(input.getTraitSet().replace(UpdateKindTrait.ONLY_UPDATE_AFTER()), input.getInputs()) : input;
        RelNode rows = new StreamPhysicalChangelogNormalize(calc.getCluster(), calc.getTraitSet(),
                Plans.shuffle(Plans.project(upserts, stored, names), key.toArray()), key.toArray(), condition.isAlwaysTrue() ? null : condition,
                false, new RexNode[0]);
        RexProgram program = RexProgram.create(rows.getRowType(), columns, null, calc.getRowType(), rex);
        return program.isTrivial() ? rows : calc.copy(calc.getTraitSet(), rows, program);
    }
}
