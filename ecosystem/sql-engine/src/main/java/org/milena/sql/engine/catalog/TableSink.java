package org.milena.sql.engine.catalog;

import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.table.connector.ChangelogMode;
import org.apache.flink.table.connector.sink.DynamicTableSink;
import org.apache.flink.table.connector.sink.SinkV2Provider;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.types.RowKind;

/** The planner's view of a topic that a query writes. */
record TableSink(Layout layout, RowType type, Connection connection, JobSettings.Sinks sinks) implements DynamicTableSink {

    @Override
    public ChangelogMode getChangelogMode(ChangelogMode requested) {
        if (requested.containsOnly(RowKind.INSERT)) {
            return requested;
        }
        if (!layout.upsert()) {
            throw new TableProblem("The query updates earlier rows, but the topic " + layout.topic() + " is not compacted, so it can only be "
                    + "appended to. Write to a compacted topic, or use CREATE TABLE ... AS SELECT.");
        }
        return ChangelogMode.upsert(false);
    }

    @Override
    public SinkRuntimeProvider getSinkRuntimeProvider(Context context) {
        if (sinks == null) {
            throw new TableProblem("Only a persistent query can write to a topic.");
        }
        return SinkV2Provider.of(sinks.build(layout.topic(), KafkaSink.<RowData>builder().setKafkaProducerConfig(connection.relocatedProperties())
                .setRecordSerializer(new RowEncoder(layout, type, connection))));
    }

    @Override
    public DynamicTableSink copy() {
        return this;
    }

    @Override
    public String asSummaryString() {
        return "Topic " + layout.topic();
    }
}
