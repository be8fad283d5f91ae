package org.milena.sql.engine.source;

import java.io.IOException;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichFlatMapFunction;
import org.apache.flink.api.common.state.StateTtlConfig;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.common.typeutils.base.array.LongPrimitiveArraySerializer;
import org.apache.flink.api.dag.Transformation;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.datastream.DataStreamUtils;
import org.apache.flink.streaming.api.operators.StreamFlatMap;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.utils.JoinedRowData;
import org.apache.flink.table.data.utils.ProjectedRowData;
import org.apache.flink.table.planner.plan.utils.KeySelectorUtil;
import org.apache.flink.table.runtime.keyselector.RowDataKeySelector;
import org.apache.flink.table.runtime.typeutils.InternalTypeInfo;
import org.apache.flink.table.runtime.typeutils.RowDataSerializer;
import org.apache.flink.table.types.logical.BigIntType;
import org.apache.flink.table.types.logical.IntType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.types.RowKind;
import org.apache.flink.util.Collector;
import org.milena.sql.engine.catalog.Layout;
import org.milena.sql.engine.operator.Factories;

/**
 * Drops the records of an upsert table that a newer record of their key in another partition has replaced. A key moves when its topic is expanded,
 * and when a new version of its schema changes its bytes. Partitions are read in any order, so the newer record can arrive first.
 *
 * <p>The rule is that of {@link RecordOrigin}. A key's origin is kept for a day, also after a deletion. That is the default of
 * {@code delete.retention.ms}, within which any reader must get through a compacted topic. A query whose checkpoint lacks this operator starts it
 * without state. Release 0.4 cannot restore that state, so none is kept while one of its servers may resume the query.
 */
public final class NewestRecords extends RichFlatMapFunction<RowData, RowData> {

    private static final long serialVersionUID = 1L;
    private static final String NAME = "Newest";
    private static final Duration REMEMBERED = Duration.ofDays(1);

    private final RowType type;
    private final boolean versioned;
    private final boolean stateless;

    private transient ValueState<long[]> newestOrigin;
    /** Null unless a temporal join reads the table. */
    private transient ValueState<RowData> newestRow;
    private transient RowDataSerializer rows;
    private transient ProjectedRowData columns;

    private NewestRecords(RowType type, boolean versioned, boolean stateless) {
        this.type = type;
        this.versioned = versioned;
        this.stateless = stateless;
    }

    /** Returns the type of what the reader emits: a row, followed by its record's partition and timestamp. */
    static InternalTypeInfo<RowData> withOrigin(RowType type) {
        return InternalTypeInfo.ofFields(Stream.concat(type.getChildren().stream(), Stream.of(new IntType(), new BigIntType()))
                .toArray(LogicalType[]::new));
    }

    static RowData withOrigin(RowData row, int partition, long timestamp) {
        return new JoinedRowData(row.getRowKind(), row, GenericRowData.of(partition, timestamp));
    }

    /** Adds the operator to a source. */
    static DataStream<RowData> after(DataStream<RowData> source, RowType type, Layout layout, boolean stateless) {
        DataStream<RowData> input = stateless ? source : keyed(source, type, layout);
        return input.flatMap(new NewestRecords(type, layout.versioned(), stateless), InternalTypeInfo.of(type))
                .setParallelism(source.getParallelism());
    }

    /** A single subtask needs no shuffle, and stays in the reader's chain. */
    private static DataStream<RowData> keyed(DataStream<RowData> source, RowType type, Layout layout) {
        RowDataKeySelector key = KeySelectorUtil.getRowDataSelector(NewestRecords.class.getClassLoader(),
                layout.key().columns().stream().mapToInt(type::getFieldIndex).toArray(), withOrigin(type));
        return source.getParallelism() == 1 ? DataStreamUtils.reinterpretAsKeyedStream(source, key, key.getProducedType())
                : source.keyBy(key, key.getProducedType());
    }

    /** Flink gives a scan's id and name to its last operator. This returns them to the source, whose offsets are stored under that id. */
    public static void identify(Transformation<?> step) {
        boolean isNewestRecords = Factories.operator(step) instanceof StreamFlatMap<?, ?> map && map.getUserFunction() instanceof NewestRecords;
        if (!isNewestRecords || step.getName().equals(NAME)) {
            return;
        }
        Transformation<?> input = step.getInputs().get(0);
        Transformation<?> source = input.getInputs().isEmpty() ? input : input.getInputs().get(0);
        source.setName(step.getName());
        source.setDescription(step.getDescription());
        step.setName(NAME);
        step.setDescription(NAME);
        if (step.getUid() != null) {
            source.setUid(step.getUid());
            step.setUid(step.getUid() + "-newest");
        }
    }

    @Override
    public void open(OpenContext context) {
        columns = ProjectedRowData.from(IntStream.range(0, type.getFieldCount()).toArray());
        rows = new RowDataSerializer(type.getChildren().stream().map(column -> column.copy(true)).toArray(LogicalType[]::new));
        if (!stateless) {
            newestOrigin = state("origin", LongPrimitiveArraySerializer.INSTANCE);
            newestRow = versioned ? state("row", rows) : null;
        }
    }

    private <T> ValueState<T> state(String name, TypeSerializer<T> serializer) {
        ValueStateDescriptor<T> descriptor = new ValueStateDescriptor<>(name, serializer);
        descriptor.enableTimeToLive(StateTtlConfig.newBuilder(REMEMBERED).returnExpiredIfNotCleanedUp().build());
        return getRuntimeContext().getState(descriptor);
    }

    @Override
    public void flatMap(RowData record, Collector<RowData> out) throws IOException {
        RowData row = columns.replaceRow(record);
        if (stateless) {
            emit(row, out);
            return;
        }
        RecordOrigin origin = new RecordOrigin(record.getInt(row.getArity()), record.getLong(row.getArity() + 1));
        long[] stored = newestOrigin.value();
        RecordOrigin known = stored == null ? null : new RecordOrigin((int) stored[0], stored[1]);
        if (known == null || origin.replaces(known)) {
            newestOrigin.update(new long[] {origin.partition(), origin.after(known).timestamp()});
            if (versioned) {
                newestRow.update(rows.copy(row));
            }
            emit(row, out);
        } else if (versioned) {
            // A temporal join needs every version. Any other operator takes the last one that it gets.
            emit(row, out);
            RowData newest = newestRow.value();
            if (newest != null) {
                emit(rows.copy(newest), out);
            }
        }
    }

    /**
     * Flink replaces a deletion with the key's previous row, including that row's time, so a temporal join would date the deletion back. An empty
     * version of the row therefore precedes the deletion, and gives it the tombstone's time.
     */
    private void emit(RowData row, Collector<RowData> out) {
        if (versioned && row.getRowKind() == RowKind.DELETE) {
            RowData lastVersion = rows.copy(row);
            lastVersion.setRowKind(RowKind.UPDATE_AFTER);
            out.collect(lastVersion);
        }
        out.collect(row);
    }
}
