package org.milena.sql.engine.rewrite;

import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.rel.core.Calc;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalChangelogNormalize;
import org.apache.flink.table.planner.plan.rules.physical.stream.PushCalcPastChangelogNormalizeRule;

/**
 * Flink's rule that moves a filter into the normalization of a compacted topic, applied once. The original simplifies the moved filter again and
 * again, and never ends for one such as {@code a > 0 OR b BETWEEN 1 AND 4}.
 */
final class FilterPushdown extends PushCalcPastChangelogNormalizeRule {

    FilterPushdown() {
        super(Config.DEFAULT);
    }

    @Override
    public boolean matches(RelOptRuleCall call) {
        Calc calc = call.rel(0);
        StreamPhysicalChangelogNormalize normalize = call.rel(1);
        return (calc.getProgram().getCondition() != null || normalize.filterCondition() == null) && super.matches(call);
    }
}
