package org.milena.sql.engine.expression.guard;

import java.util.List;
import org.apache.flink.api.dag.Transformation;
import org.apache.flink.table.runtime.generated.GeneratedClass;
import org.apache.flink.util.FlinkRuntimeException;
import org.milena.sql.protocol.EngineException;
import org.milena.sql.protocol.ErrorCode;

/** Flink validates some calls for which it generates invalid Java, and compiles that only when the job runs. */
public final class GeneratedCode {

    private GeneratedCode() {
    }

    /** Refuses a job whose code does not compile. Its operators must not be guarded yet. */
    public static void requireValid(List<Transformation<?>> sinks) {
        sinks.stream().flatMap(sink -> sink.getTransitivePredecessors().stream()).distinct()
                .flatMap(operator -> OperatorFields.of(operator).stream()).map(OperatorFields.Slot::get)
                .filter(GeneratedClass.class::isInstance).forEach(code -> compile((GeneratedClass<?>) code));
    }

    private static void compile(GeneratedClass<?> code) {
        try {
            if (!code.getCode().isEmpty()) {
                code.compile(GeneratedCode.class.getClassLoader());
            }
        } catch (FlinkRuntimeException e) {
            throw new EngineException(ErrorCode.INVALID_STATEMENT, "A function or operator is not available for the types of its operands. Convert "
                    + "them with CAST, such as a SMALLINT to INT, or the key in a[b] to the type of the map's keys.", e);
        }
    }
}
