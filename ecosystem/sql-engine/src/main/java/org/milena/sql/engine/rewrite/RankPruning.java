package org.milena.sql.engine.rewrite;

import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelRule;
import org.apache.flink.table.planner.plan.nodes.calcite.Rank;
import org.apache.flink.table.planner.plan.rules.logical.CalcRankTransposeRule;
import org.apache.flink.table.runtime.operators.rank.VariableRankRange;

/**
 * Flink's rule that removes the unused columns before a top-N, except where a column is the size. The original keeps that column's old position, so
 * the top-N would take its size from another one.
 */
final class RankPruning extends RelRule<RelRule.Config> {

    RankPruning() {
        super(CalcRankTransposeRule.INSTANCE.config);
    }

    @Override
    public boolean matches(RelOptRuleCall call) {
        return !(call.<Rank>rel(1).rankRange() instanceof VariableRankRange) && CalcRankTransposeRule.INSTANCE.matches(call);
    }

    @Override
    public void onMatch(RelOptRuleCall call) {
        CalcRankTransposeRule.INSTANCE.onMatch(call);
    }
}
