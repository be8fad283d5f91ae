package org.milena.sql.engine.rewrite;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Uncollect;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.flink.table.catalog.ContextResolvedFunction;
import org.apache.flink.table.functions.FunctionDefinition;
import org.apache.flink.table.functions.FunctionIdentifier;
import org.apache.flink.table.module.Module;
import org.apache.flink.table.planner.functions.bridging.BridgingSqlFunction;
import org.milena.sql.engine.plan.Plans;

/**
 * Passes each array of rows through {@link NullRowsFunction} before UNNEST, and resolves that function when a stored plan is loaded. Flink skips an
 * element that is NULL, and WITH ORDINALITY it puts the number into the element's second column.
 */
final class NullRows implements Module {
    private static final String STORED_NAME = "MILENA_NULL_ROWS_1";

    static RelNode fill(RelNode root) {
        return Plans.rewrite(root, node -> node instanceof Uncollect && node.getInput(0) instanceof Project argument && hasRows(argument)
                ? node.copy(node.getTraitSet(), List.of(filled(argument))) : node);
    }

    private static boolean hasRows(Project argument) {
        RexNode value = argument.getProjects().get(0);
        return SqlTypeUtil.isArray(value.getType()) && value.getType().getComponentType().isStruct();
    }

    private static RelNode filled(Project argument) {
        BridgingSqlFunction function = BridgingSqlFunction.of(argument.getCluster(),
                ContextResolvedFunction.permanent(FunctionIdentifier.of(STORED_NAME), new NullRowsFunction()));
        RexNode call = argument.getCluster().getRexBuilder().makeCall(argument.getProjects().get(0).getType(), function, argument.getProjects());
        return argument.copy(argument.getTraitSet(), argument.getInput(), List.of(call), argument.getRowType());
    }

    @Override
    public Set<String> listFunctions(boolean includeHidden) {
        return includeHidden ? Set.of(STORED_NAME) : Set.of();
    }

    @Override
    public Optional<FunctionDefinition> getFunctionDefinition(String name) {
        return STORED_NAME.equalsIgnoreCase(name) ? Optional.of(new NullRowsFunction()) : Optional.empty();
    }
}
