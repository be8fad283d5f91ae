package org.milena.sql.engine.source;

import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.datastream.DataStreamSource;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.table.connector.ChangelogMode;
import org.apache.flink.table.connector.ProviderContext;
import org.apache.flink.table.connector.source.DataStreamScanProvider;
import org.apache.flink.table.connector.source.DynamicTableSource;
import org.apache.flink.table.connector.source.LookupTableSource;
import org.apache.flink.table.connector.source.ScanTableSource;
import org.apache.flink.table.connector.source.abilities.SupportsReadingMetadata;
import org.apache.flink.table.connector.source.abilities.SupportsWatermarkPushDown;
import org.apache.flink.table.connector.source.lookup.LookupFunctionProvider;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.DataType;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.utils.TypeConversions;
import org.apache.flink.types.RowKind;
import org.milena.sql.engine.catalog.Connection;
import org.milena.sql.engine.catalog.JobSettings;
import org.milena.sql.engine.catalog.Layout;
import org.milena.sql.engine.catalog.RecordMetadata;

/** The planner's view of a topic that a query reads. */
public final class TableSource implements ScanTableSource, LookupTableSource, SupportsReadingMetadata, SupportsWatermarkPushDown {

    /** A record does not say whether its key is new, and a tombstone has only the key's columns. */
    private static final ChangelogMode UPSERTS = ChangelogMode.newBuilder().addContainedKind(RowKind.UPDATE_AFTER).addContainedKind(RowKind.DELETE)
            .keyOnlyDeletes(true).build();

    private final Layout layout;
    private final RowType stored;
    private final Connection connection;
    private final JobSettings settings;
    private List<String> metadata = List.of();
    private DataType produced;
    private boolean watermarks;

    public TableSource(Layout layout, RowType stored, Connection connection, JobSettings settings) {
        this.layout = layout;
        this.stored = stored;
        this.connection = connection;
        this.settings = settings;
        this.produced = TypeConversions.fromLogicalToDataType(stored);
    }

    @Override
    public ChangelogMode getChangelogMode() {
        return layout.upsert() ? UPSERTS : ChangelogMode.insertOnly();
    }

    @Override
    public ScanRuntimeProvider getScanRuntimeProvider(ScanContext context) {
        RowType rowType = (RowType) produced.getLogicalType();
        TypeInformation<RowData> type = layout.upsert() ? NewestRecords.withOrigin(rowType) : context.createTypeInformation(produced);
        TopicSource source = new TopicSource(scan(), settings);
        return new DataStreamScanProvider() {
            @Override
            public DataStream<RowData> produceDataStream(ProviderContext provider, StreamExecutionEnvironment environment) {
                DataStreamSource<RowData> stream = environment.fromSource(source, WatermarkStrategy.noWatermarks(), asSummaryString(), type);
                provider.generateUid("topic").ifPresent(stream::uid);
                return layout.upsert() ? NewestRecords.after(stream, rowType, layout, settings.olderServers()) : stream;
            }

            @Override
            public boolean isBounded() {
                return settings.bounded();
            }
        };
    }

    @Override
    public LookupRuntimeProvider getLookupRuntimeProvider(LookupContext context) {
        List<Integer> arguments = Arrays.stream(context.getKeys()).map(path -> path[0]).toList();
        return LookupFunctionProvider.of(new TableLookup(scan(), (RowType) produced.getLogicalType(), arguments, settings));
    }

    private Scan scan() {
        return new Scan(layout, stored, metadata, connection, settings.unreadable(), settings.deadLetterTopic(),
                watermarks && !settings.bounded() ? settings.idleTimeout() : null,
                settings.closeWindowsAfterMs() == null ? null : Duration.ofMillis(settings.closeWindowsAfterMs()));
    }

    @Override
    public Map<String, DataType> listReadableMetadata() {
        Map<String, DataType> types = new LinkedHashMap<>();
        for (RecordMetadata each : RecordMetadata.values()) {
            types.put(each.key(), each.type());
        }
        layout.details().forEach((column, detail) -> types.put(column, TypeConversions.fromLogicalToDataType(detail.type())));
        return types;
    }

    @Override
    public void applyReadableMetadata(List<String> keys, DataType producedType) {
        metadata = List.copyOf(keys);
        produced = producedType;
    }

    @Override
    public boolean supportsMetadataProjection() {
        return false;
    }

    /** The strategy is not used: {@link PartitionClocks} needs to know each partition's lag, which a strategy cannot. */
    @Override
    public void applyWatermark(WatermarkStrategy<RowData> strategy) {
        watermarks = true;
    }

    @Override
    public DynamicTableSource copy() {
        TableSource copy = new TableSource(layout, stored, connection, settings);
        copy.metadata = metadata;
        copy.produced = produced;
        copy.watermarks = watermarks;
        return copy;
    }

    @Override
    public String asSummaryString() {
        return "Topic " + layout.topic();
    }
}
