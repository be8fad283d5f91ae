package org.milena.sql.engine.source;

import java.io.IOException;
import java.util.List;
import org.apache.flink.api.connector.source.SourceEvent;
import org.apache.flink.api.connector.source.SplitEnumerator;
import org.apache.flink.api.connector.source.SplitEnumeratorContext;
import org.apache.flink.connector.kafka.source.enumerator.KafkaSourceEnumState;
import org.apache.flink.connector.kafka.source.split.KafkaPartitionSplit;
import org.apache.flink.runtime.source.event.SourceEventWrapper;
import org.apache.flink.util.FlinkRuntimeException;
import org.milena.sql.engine.operator.Fields;

/** Flink's enumerator, which also reports to a reader how many partitions it has assigned. The reader gets its own partitions before that report. */
record PartitionDiscovery(SplitEnumerator<KafkaPartitionSplit, KafkaSourceEnumState> kafka, SplitEnumeratorContext<KafkaPartitionSplit> context)
        implements SplitEnumerator<KafkaPartitionSplit, KafkaSourceEnumState> {

    /** From a reader, the number that it knows, as a request for the current one. To a reader, the current number. */
    record Assigned(int partitions) implements SourceEvent {
    }

    /**
     * A report that may be lost, because a reader asks until it knows the number. When a task that has just failed refuses an ordinary event, Flink
     * records that refusal instead of the task's failure.
     */
    private static final class Report extends SourceEventWrapper {
        private static final long serialVersionUID = 1L;

        Report(int partitions) {
            super(new Assigned(partitions));
        }

        @Override
        public boolean isLossTolerant() {
            return true;
        }
    }

    @Override
    public void handleSourceEvent(int subtask, SourceEvent request) {
        try {
            Fields.call(context, "sendEventToSourceOperatorIfTaskReady", subtask, new Report(kafka.snapshotState(-1).assignedSplits().size()));
        } catch (Exception e) {
            throw new FlinkRuntimeException(e);
        }
    }

    @Override
    public void start() {
        kafka.start();
    }

    @Override
    public void handleSplitRequest(int subtask, String host) {
        kafka.handleSplitRequest(subtask, host);
    }

    @Override
    public void addSplitsBack(List<KafkaPartitionSplit> splits, int subtask) {
        kafka.addSplitsBack(splits, subtask);
    }

    @Override
    public void addReader(int subtask) {
        kafka.addReader(subtask);
    }

    @Override
    public KafkaSourceEnumState snapshotState(long checkpointId) throws Exception {
        return kafka.snapshotState(checkpointId);
    }

    @Override
    public void close() throws IOException {
        kafka.close();
    }
}
