package org.milena.sql.engine.rewrite;

import org.apache.flink.api.dag.Transformation;
import org.apache.flink.metrics.SimpleCounter;
import org.apache.flink.streaming.api.operators.KeyedProcessOperator;
import org.apache.flink.streaming.api.operators.SimpleOperatorFactory;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.runtime.operators.rank.AbstractTopNFunction;
import org.milena.sql.engine.operator.Factories;
import org.milena.sql.engine.operator.Fields;
import org.milena.sql.protocol.EngineException;
import org.milena.sql.protocol.ErrorCode;

/**
 * Fails a top-N whose size is a column as soon as a partition has two sizes. Flink would keep the size of the partition's first row, and only count
 * the other rows in a metric.
 */
final class TopSizes {

    private TopSizes() {
    }

    static void guard(Transformation<?> step) {
        if (Factories.operator(step) instanceof KeyedProcessOperator<?, ?, ?> operator
                && operator.getUserFunction() instanceof AbstractTopNFunction top && !Fields.<Boolean>get(top, "isConstantRankEnd")) {
            Operator guarded = new Operator(top);
            top.setKeyContext(guarded);
            Factories.replace(step, SimpleOperatorFactory.of(guarded));
        }
    }

    /** Flink's operator, with a counter that throws. */
    private static final class Operator extends KeyedProcessOperator<RowData, RowData, RowData> {
        private static final long serialVersionUID = 1;

        Operator(AbstractTopNFunction top) {
            super(top);
        }

        @Override
        public void open() throws Exception {
            super.open();
            Fields.set(getUserFunction(), "invalidCounter", new SimpleCounter() {
                @Override
                public void inc() {
                    throw new EngineException(ErrorCode.QUERY_FAILED, "The column that limits ROW_NUMBER() has different values in one partition. "
                            + "Add it to PARTITION BY, or use a constant.");
                }
            });
        }
    }
}
