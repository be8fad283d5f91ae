package org.milena.sql.engine.delivery;

import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.connector.sink2.Sink;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.datastream.DataStreamSink;
import org.apache.flink.streaming.api.datastream.DataStreamUtils;
import org.apache.flink.table.connector.ProviderContext;
import org.apache.flink.table.connector.sink.DataStreamSinkProvider;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.runtime.typeutils.InternalTypeInfo;

/**
 * Adds the operators between a query's rows and its sink. Checkpoints refer to their ids.
 *
 * @param sink writes with an {@link OutgoingSerializer}
 */
public record DeliveryPipeline(Delivery delivery, boolean compacted, RecordEncoder encoder, Sink<RowData> sink) implements DataStreamSinkProvider {

    @Override
    public DataStreamSink<?> consumeDataStream(ProviderContext context, DataStream<RowData> rows) {
        // After a shuffle, Flink leaves the parallelism open.
        int parallelism = rows.getParallelism() > 0 ? rows.getParallelism() : rows.getExecutionEnvironment().getParallelism();
        TypeInformation<RowData> type = InternalTypeInfo.of(Outgoing.TYPE.getLogicalType());
        DataStream<RowData> checked = delivery.fullJoinKey().isEmpty() ? rows : rows.map(new NullKeyCheck(delivery.fullJoinKey()), rows.getType())
                .name("NullKeys").uid("result-null-keys").setParallelism(parallelism);
        DataStream<RowData> records = checked.transform("Encode", type, new EncodeOperator(delivery, encoder)).uid("result-encode")
                .setParallelism(parallelism);
        boolean merged = delivery.ordered() || delivery.changes() != Delivery.Changes.APPENDED;
        if (merged) {
            records = byPartition(records, parallelism > 1).transform("Merge", type, new MergeOperator(delivery, compacted, Upstream.of(rows)))
                    .uid("result-merge").setParallelism(parallelism);
        }
        if (delivery.copyOf() != null && compacted) {
            records = byPartition(records, parallelism > 1 && !merged).filter(new WrittenKeys()).name("Keys").uid("result-keys")
                    .setParallelism(parallelism);
        }
        return records.sinkTo(sink).name("Result").uid("result-sink").setParallelism(parallelism);
    }

    /** Without a shuffle, the operators stay in one chain and the records are not serialized. */
    private static DataStream<RowData> byPartition(DataStream<RowData> records, boolean shuffle) {
        return shuffle ? records.keyBy(Outgoing::partitionOf, Types.INT)
                : DataStreamUtils.reinterpretAsKeyedStream(records, Outgoing::partitionOf, Types.INT);
    }
}
