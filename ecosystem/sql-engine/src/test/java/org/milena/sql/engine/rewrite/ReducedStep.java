package org.milena.sql.engine.rewrite;

import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelRule;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.flink.api.dag.Transformation;
import org.apache.flink.table.api.TableEnvironment;
import org.apache.flink.table.api.TableException;
import org.apache.flink.table.planner.plan.nodes.exec.ExecNodeGraph;
import org.apache.flink.table.planner.plan.optimize.program.FlinkChainedProgram;
import org.apache.flink.table.planner.plan.optimize.program.StreamOptimizeContext;
import org.milena.sql.engine.plan.PlanStep;

/** A step without some corrections, each named by its phase, by its rule in {@link Rules}, or by the class that checks the syntax. */
record ReducedStep(PlanStep step, Set<String> switchedOff) implements PlanStep {

    @Override
    public void configure(TableEnvironment environment) {
        step.configure(environment);
    }

    @Override
    public void checkParsed(SqlNode statement) {
        if (!switchedOff.contains(step.getClass().getSimpleName())) {
            step.checkParsed(statement);
        }
    }

    @Override
    public void checkValidated(SqlValidator validator) {
        if (!switchedOff.contains(step.getClass().getSimpleName())) {
            step.checkValidated(validator);
        }
    }

    @Override
    public void extend(FlinkChainedProgram<StreamOptimizeContext> optimizer) {
        step.extend(optimizer);
        switchedOff.forEach(optimizer::remove);
        Rules.REPLACEMENTS.stream().filter(rule -> switchedOff.contains(rule.name()))
                .forEach(rule -> Rules.replaceEverywhere(optimizer, rule.corrected(), new LimitedRule(rule.original())));
    }

    @Override
    public void restore(ExecNodeGraph plan) {
        step.restore(plan);
    }

    @Override
    public void beforeSubmit(List<Transformation<?>> job) {
        if (!(step instanceof RewriteStep && switchedOff.contains("top_sizes"))) {
            step.beforeSubmit(job);
        }
    }

    /** Ends a rule that feeds itself long before the planner's limit on CPU time does. */
    private static final class LimitedRule extends RelRule<RelRule.Config> {
        private static final int MAX_APPLICATIONS = 100;

        private final RelOptRule original;
        private int applications;

        LimitedRule(RelOptRule original) {
            super(((RelRule<?>) original).config);
            this.original = original;
        }

        @Override
        public boolean matches(RelOptRuleCall call) {
            return original.matches(call);
        }

        @Override
        public void onMatch(RelOptRuleCall call) {
            if (++applications > MAX_APPLICATIONS) {
                throw new TableException(original + " is applied without end");
            }
            original.onMatch(call);
        }
    }
}
