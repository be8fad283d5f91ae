package org.milena.sql.engine.expression;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.flink.table.catalog.ContextResolvedFunction;
import org.apache.flink.table.functions.FunctionDefinition;
import org.apache.flink.table.functions.FunctionIdentifier;
import org.apache.flink.table.module.Module;
import org.apache.flink.table.planner.functions.bridging.BridgingSqlFunction;
import org.milena.sql.engine.expression.function.Replacement;
import org.milena.sql.engine.expression.function.ReplacementDefinition;

/** Creates calls of the replacement functions, and resolves their names when a stored plan is loaded. */
final class ReplacementModule implements Module {

    private static final Map<String, FunctionDefinition> FUNCTIONS = Stream.of(Replacement.values())
            .flatMap(function -> (function.isCallable() ? Stream.of(function.storedName(), function.name()) : Stream.of(function.storedName()))
                    .map(name -> Map.entry(name, new ReplacementDefinition(function))))
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

    static ContextResolvedFunction resolve(Replacement function) {
        return ContextResolvedFunction.permanent(FunctionIdentifier.of(function.storedName()), FUNCTIONS.get(function.storedName()));
    }

    static RexNode call(RelOptCluster cluster, Replacement function, RelDataType type, List<RexNode> operands) {
        return cluster.getRexBuilder().makeCall(type, BridgingSqlFunction.of(cluster, resolve(function)), operands);
    }

    /** Passes one operand of a call through a function that keeps its type. */
    static RexCall onOperand(RelOptCluster cluster, Replacement function, RexCall call, int position) {
        List<RexNode> operands = new ArrayList<>(call.getOperands());
        operands.set(position, call(cluster, function, operands.get(position).getType(), List.of(operands.get(position))));
        return call.clone(call.getType(), operands);
    }

    @Override
    public Set<String> listFunctions(boolean includeHidden) {
        return includeHidden ? FUNCTIONS.keySet() : Set.of();
    }

    @Override
    public Optional<FunctionDefinition> getFunctionDefinition(String name) {
        return Optional.ofNullable(FUNCTIONS.get(name.toUpperCase(Locale.ROOT)));
    }
}
