package org.milena.sql.engine.rewrite;

import java.util.Collections;
import java.util.List;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rel.rules.CoreRules;
import org.apache.calcite.rel.rules.ProjectSetOpTransposeRule;
import org.apache.flink.table.planner.plan.optimize.program.FlinkChainedProgram;
import org.apache.flink.table.planner.plan.optimize.program.FlinkGroupProgram;
import org.apache.flink.table.planner.plan.optimize.program.FlinkRuleSetProgram;
import org.apache.flink.table.planner.plan.rules.logical.CalcRankTransposeRule;
import org.apache.flink.table.planner.plan.rules.logical.JoinTableFunctionScanToCorrelateRule;
import org.apache.flink.table.planner.plan.rules.physical.stream.PushCalcPastChangelogNormalizeRule;
import org.milena.sql.engine.operator.Fields;
import scala.Tuple2;

/** Replaces the optimizer's faulty rules, in every phase and at the same position. */
final class Rules {
    /** A rule of Flink's, and the one that takes its place. */
    record Replacement(String name, RelOptRule original, RelOptRule corrected) {
    }

    static final List<Replacement> REPLACEMENTS = List.of(
            new Replacement("filter_pushdown", PushCalcPastChangelogNormalizeRule.INSTANCE, new FilterPushdown()),
            new Replacement("rank_pruning", CalcRankTransposeRule.INSTANCE, new RankPruning()),
            new Replacement("union_pruning", CoreRules.PROJECT_SET_OP_TRANSPOSE, unionPruning()),
            new Replacement("unnest_conditions", JoinTableFunctionScanToCorrelateRule.INSTANCE, new UnnestConditions()));

    private Rules() {
    }

    static void correct(FlinkChainedProgram<?> optimizer) {
        REPLACEMENTS.forEach(rule -> replaceEverywhere(optimizer, rule.original(), rule.corrected()));
    }

    static void replaceEverywhere(FlinkChainedProgram<?> optimizer, RelOptRule original, RelOptRule replacement) {
        for (String name : optimizer.getProgramNames()) {
            replace(optimizer.get(name).get(), original, replacement);
        }
    }

    /** The original also removes unused columns before EXCEPT ALL and INTERSECT ALL, which then take different rows for equal. */
    private static RelOptRule unionPruning() {
        return ProjectSetOpTransposeRule.Config.DEFAULT.withOperandSupplier(project -> project.operand(LogicalProject.class)
                .oneInput(union -> union.operand(LogicalUnion.class).anyInputs())).toRule();
    }

    private static void replace(Object phase, RelOptRule original, RelOptRule replacement) {
        if (phase instanceof FlinkRuleSetProgram) {
            Collections.replaceAll(Fields.get(phase, "rules"), original, replacement);
        } else if (phase instanceof FlinkGroupProgram) {
            Fields.<List<Tuple2<?, ?>>>get(phase, "programs").forEach(part -> replace(part._1(), original, replacement));
        }
    }
}
