package org.milena.sql.engine.plan;

import java.util.List;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.flink.api.dag.Transformation;
import org.apache.flink.table.api.TableEnvironment;
import org.apache.flink.table.planner.plan.nodes.exec.ExecNodeGraph;
import org.apache.flink.table.planner.plan.optimize.program.FlinkChainedProgram;
import org.apache.flink.table.planner.plan.optimize.program.StreamOptimizeContext;

/** One concern's changes to what Flink plans and runs. An instance serves one statement or stored plan, on one thread. */
public interface PlanStep {

    /** Sets options and loads functions, for a new statement and for a stored plan. */
    default void configure(TableEnvironment environment) {
    }

    /** Sees a new statement before Flink validates it, and may refuse it. */
    default void checkParsed(SqlNode statement) {
    }

    /** May refuse a new statement after its validation, which has changed the nodes of {@link #checkParsed} in place. */
    default void checkValidated(SqlValidator validator) {
    }

    /** Adds phases to Flink's optimizer. They act on new statements only, and can run several times for one. */
    default void extend(FlinkChainedProgram<StreamOptimizeContext> optimizer) {
    }

    /** Sees a stored plan before its operators are created. */
    default void restore(ExecNodeGraph plan) {
    }

    /** Changes a job before it is submitted or checked. The operators of a stored plan must keep their ids and their state. */
    default void beforeSubmit(List<Transformation<?>> job) {
    }
}
