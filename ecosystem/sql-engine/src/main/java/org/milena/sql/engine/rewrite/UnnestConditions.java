package org.milena.sql.engine.rewrite;

import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelRule;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.flink.table.planner.plan.rules.logical.JoinTableFunctionScanToCorrelateRule;

/** Flink's rule that unnests a constant array for each row instead of joining it, except where that would drop the join's condition. */
final class UnnestConditions extends RelRule<RelRule.Config> {

    UnnestConditions() {
        super(JoinTableFunctionScanToCorrelateRule.INSTANCE.config);
    }

    @Override
    public boolean matches(RelOptRuleCall call) {
        Join join = call.rel(0);
        return join.getCondition().isAlwaysTrue() && (join.getJoinType() == JoinRelType.INNER || join.getJoinType() == JoinRelType.LEFT);
    }

    @Override
    public void onMatch(RelOptRuleCall call) {
        JoinTableFunctionScanToCorrelateRule.INSTANCE.onMatch(call);
    }
}
