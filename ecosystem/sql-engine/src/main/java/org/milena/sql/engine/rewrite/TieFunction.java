package org.milena.sql.engine.rewrite;

import java.util.Objects;
import java.util.Optional;
import org.apache.flink.table.api.DataTypes;
import org.apache.flink.table.catalog.DataTypeFactory;
import org.apache.flink.table.functions.AggregateFunction;
import org.apache.flink.table.types.inference.TypeInference;
import org.apache.flink.table.types.inference.TypeStrategies;
import org.apache.flink.table.types.utils.DataTypeUtils;
import org.apache.flink.types.Row;
import org.milena.sql.protocol.EngineException;
import org.milena.sql.protocol.ErrorCode;

/**
 * A window function that compares each row's ORDER BY value with the previous row's. On a stream, Flink does not pass that value to its own RANK and
 * DENSE_RANK. Stored plans have the names of the kinds, and checkpoints have the accumulator.
 */
public final class TieFunction extends AggregateFunction<Long, Row> {
    /** What a tie means. */
    enum Kind {
        RANK, DENSE_RANK,
        /** Fails the query, because all tied rows would get the value of the last. */
        NO_TIES;

        String storedName() {
            return "MILENA_" + name() + "_1";
        }
    }

    private static final long serialVersionUID = 1;
    private static final int ROWS = 0;
    private static final int RANK = 1;
    private static final int PREVIOUS = 2;

    private final Kind kind;

    TieFunction(Kind kind) {
        this.kind = kind;
    }

    @Override
    public Row createAccumulator() {
        return Row.of(0L, 0L, null);
    }

    public void accumulate(Row state, Object value) {
        long rows = state.<Long>getFieldAs(ROWS) + 1;
        state.setField(ROWS, rows);
        if (rows == 1 || !Objects.deepEquals(value, state.getField(PREVIOUS))) {
            state.setField(RANK, kind == Kind.DENSE_RANK ? getValue(state) + 1 : rows);
            state.setField(PREVIOUS, value);
        } else if (kind == Kind.NO_TIES) {
            throw new EngineException(ErrorCode.QUERY_FAILED, "Two rows are equal in the ORDER BY of an OVER clause with LAG or ROWS. Order by a "
                    + "unique column, or order by the time column and compute LAG in a subquery of its own.");
        }
    }

    @Override
    public Long getValue(Row state) {
        return state.getFieldAs(RANK);
    }

    @Override
    public TypeInference getTypeInference(DataTypeFactory types) {
        return TypeInference.newBuilder().outputTypeStrategy(TypeStrategies.explicit(DataTypes.BIGINT().notNull()))
                .accumulatorTypeStrategy(call -> Optional.of(DataTypes.ROW(DataTypes.BIGINT(), DataTypes.BIGINT(),
                        DataTypeUtils.removeTimeAttribute(call.getArgumentDataTypes().get(0)).nullable()))).build();
    }
}
