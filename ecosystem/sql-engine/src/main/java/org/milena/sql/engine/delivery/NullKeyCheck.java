package org.milena.sql.engine.delivery;

import java.util.List;
import org.apache.flink.api.common.functions.RichMapFunction;
import org.apache.flink.api.common.state.ListState;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.api.common.typeutils.base.LongSerializer;
import org.apache.flink.runtime.state.FunctionInitializationContext;
import org.apache.flink.runtime.state.FunctionSnapshotContext;
import org.apache.flink.streaming.api.checkpoint.CheckpointedFunction;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.util.RowDataUtil;
import org.milena.sql.protocol.EngineException;
import org.milena.sql.protocol.ErrorCode;

/**
 * Fails a FULL JOIN if each side has an unmatched row whose key is NULL. Both result rows then have a key that is all NULL, and one would replace the
 * other in the topic. The key includes the join's, so one subtask sees all changes of such rows, in order.
 */
final class NullKeyCheck extends RichMapFunction<RowData, RowData> implements CheckpointedFunction {

    private static final long serialVersionUID = 1L;

    private final int[] key;
    private transient ListState<Long> saved;
    /** How often such a row has been added or deleted, so it is odd while one exists. After a restore, the highest of all subtasks counts. */
    private long changes;

    NullKeyCheck(List<Integer> key) {
        this.key = key.stream().mapToInt(Integer::intValue).toArray();
    }

    @Override
    public RowData map(RowData row) {
        for (int column : key) {
            if (!row.isNullAt(column)) {
                return row;
            }
        }
        boolean exists = changes % 2 == 1;
        if (exists && RowDataUtil.isAccumulateMsg(row)) {
            throw new EngineException(ErrorCode.QUERY_FAILED, "Both sides of the FULL JOIN have a row whose key is NULL. The two rows would have the "
                    + "same key in the result, and one would be lost. Replace NULL with COALESCE before the join.");
        } else if (exists || RowDataUtil.isAccumulateMsg(row)) {
            changes++;
        }
        return row;
    }

    @Override
    public void initializeState(FunctionInitializationContext context) throws Exception {
        saved = context.getOperatorStateStore().getUnionListState(new ListStateDescriptor<>("changes", LongSerializer.INSTANCE));
        for (long ofSubtask : saved.get()) {
            changes = Math.max(changes, ofSubtask);
        }
    }

    @Override
    public void snapshotState(FunctionSnapshotContext context) throws Exception {
        saved.update(List.of(changes));
    }
}
