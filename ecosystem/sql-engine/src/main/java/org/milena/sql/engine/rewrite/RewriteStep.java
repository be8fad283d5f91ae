package org.milena.sql.engine.rewrite;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.apache.flink.api.dag.Transformation;
import org.apache.flink.configuration.CheckpointingOptions;
import org.apache.flink.table.api.TableConfig;
import org.apache.flink.table.api.TableEnvironment;
import org.apache.flink.table.api.config.AggregatePhaseStrategy;
import org.apache.flink.table.api.config.ExecutionConfigOptions;
import org.apache.flink.table.api.config.OptimizerConfigOptions;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalSink;
import org.apache.flink.table.planner.plan.optimize.program.FlinkChainedProgram;
import org.apache.flink.table.planner.plan.optimize.program.FlinkStreamProgram;
import org.apache.flink.table.planner.plan.optimize.program.StreamOptimizeContext;
import org.milena.sql.engine.delivery.EncodeOperator;
import org.milena.sql.engine.operator.Factories;
import org.milena.sql.engine.plan.PlanContext;
import org.milena.sql.engine.plan.PlanStep;
import org.milena.sql.engine.plan.Plans;

/** Adds this package's phases to the optimizer. Most surround {@code PHYSICAL_REWRITE}, in which Flink infers the changes of each operator. */
public record RewriteStep(PlanContext context) implements PlanStep {

    @Override
    public void configure(TableEnvironment environment) {
        environment.loadModule("ties", new TieFunctions());
        environment.loadModule("null_rows", new NullRows());
        TableConfig config = environment.getConfig();
        // A job that ends need not wait for a last checkpoint. The others must go on taking them after the VALUES of EmptyTotals have finished.
        config.set(CheckpointingOptions.ENABLE_CHECKPOINTS_AFTER_TASKS_FINISH, !context.settings().bounded());
        if (context.settings().bounded()) {
            config.set(ExecutionConfigOptions.IDLE_STATE_RETENTION, Duration.ZERO);
        }
        if (!context.stored() && config.get(ExecutionConfigOptions.TABLE_EXEC_MINIBATCH_ENABLED)) {
            // Flink would split each aggregate in two before it is corrected.
            config.set(OptimizerConfigOptions.TABLE_OPTIMIZER_AGG_PHASE_STRATEGY, AggregatePhaseStrategy.ONE_PHASE);
        }
    }

    @Override
    public void extend(FlinkChainedProgram<StreamOptimizeContext> optimizer) {
        String inference = FlinkStreamProgram.PHYSICAL_REWRITE();
        Rules.correct(optimizer);
        optimizer.addFirst("semi_joins",
                (root, flink) -> Plans.rewriteSubqueries(root, query -> CorrelatedTotals.asScalar(CorrelatedLimits.rewrite(query))));
        optimizer.addFirst("subquery_columns", (root, flink) -> SubqueryColumns.check(root));
        optimizer.addFirst("unnest_shapes", (root, flink) -> UnnestShapes.check(root));
        optimizer.addBefore(FlinkStreamProgram.DECORRELATE(), "correlated_limits", (root, flink) -> CorrelatedLimits.rewrite(root));
        optimizer.addBefore(FlinkStreamProgram.DECORRELATE(), "correlated_totals", (root, flink) -> CorrelatedTotals.leftJoin(root));
        optimizer.addBefore(FlinkStreamProgram.DECORRELATE(), "correlated_nulls", (root, flink) -> CorrelatedNulls.rewrite(root));
        optimizer.addBefore(FlinkStreamProgram.DEFAULT_REWRITE(), "null_rows", (root, flink) -> NullRows.fill(root));
        optimizer.addBefore(FlinkStreamProgram.LOGICAL_REWRITE(), "rank_bounds", (root, flink) -> OverWindows.checkBounds(root));
        if (context.settings().bounded()) {
            StatementClock clock = new StatementClock(Instant.now());
            optimizer.addBefore(FlinkStreamProgram.DEFAULT_REWRITE(), "statement_clock", (root, flink) -> clock.stop(root));
            optimizer.addBefore(inference, "processing_time", (root, flink) -> StatementClock.refuseTimers(root));
        }
        optimizer.addBefore(inference, "window_keys", (root, flink) -> FalseKeys.hideOfWindows(root));
        optimizer.addBefore(inference, "rank_keys", (root, flink) -> RankKeys.correct(root, flink, context.persistent()));
        optimizer.addBefore(inference, "disguise_top_one", UpdatingTopOne::disguise);
        optimizer.addLast("restore_top_one", (root, flink) -> UpdatingTopOne.restore(root));
        optimizer.addLast("retractions", (root, flink) -> Retractions.restore(root));
        optimizer.addLast("over_windows", (root, flink) -> OverWindows.correct(root));
        optimizer.addLast("volatile_values", (root, flink) -> VolatileValues.correct(root, context));
        optimizer.addLast("empty_totals", (root, flink) -> new EmptyTotals(context, (StreamPhysicalSink) root).add());
        optimizer.addLast("retracting_aggregates", (root, flink) -> RetractingAggregate.replace(root));
    }

    /** A plan of release 0.3, which has no {@link EncodeOperator}, goes on as it did. */
    @Override
    public void beforeSubmit(List<Transformation<?>> job) {
        if (!context.stored() || job.stream().map(Factories::operator).anyMatch(EncodeOperator.class::isInstance)) {
            job.forEach(TopSizes::guard);
        }
    }
}
