package org.milena.sql.engine.result;

import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.flink.table.api.Schema;
import org.apache.flink.table.api.internal.TableEnvironmentInternal;
import org.apache.flink.table.catalog.CatalogTable;
import org.apache.flink.table.catalog.Column;
import org.apache.flink.table.catalog.ContextResolvedTable;
import org.apache.flink.table.catalog.ObjectIdentifier;
import org.apache.flink.table.catalog.ResolvedCatalogTable;
import org.apache.flink.table.catalog.ResolvedSchema;
import org.apache.flink.table.catalog.UniqueConstraint;
import org.apache.flink.table.operations.QueryOperation;
import org.apache.flink.table.operations.SinkModifyOperation;
import org.apache.flink.table.types.DataType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.utils.LogicalTypeChecks;
import org.apache.flink.table.types.logical.utils.LogicalTypeUtils;
import org.apache.flink.table.types.utils.TypeConversions;
import org.apache.kafka.clients.admin.NewTopic;
import org.milena.schema.wire.RecordPart;
import org.milena.sql.engine.catalog.JobSettings;
import org.milena.sql.engine.catalog.Layout;
import org.milena.sql.engine.catalog.RecordMetadata;
import org.milena.sql.engine.catalog.TableBuilder;
import org.milena.sql.engine.catalog.TopicCatalog;
import org.milena.sql.engine.catalog.TopicTable;
import org.milena.sql.engine.catalog.Topics;
import org.milena.sql.engine.delivery.Delivery;
import org.milena.sql.engine.format.ColumnTypes;
import org.milena.sql.engine.format.ExactCasts;
import org.milena.sql.message.Warning;

/** Compiles a query that writes a topic, and decides its {@link Delivery}. It serves one statement. */
public record ResultPlanner(TableEnvironmentInternal environment, TopicCatalog catalog, Topics topics, JobSettings settings, List<TopicTable> sources,
        Set<Warning> warnings) {

    /**
     * The topic that a query writes.
     *
     * @param primaryKey the columns for which Flink keeps the rows of each key, unless they identify a row of the query
     * @param newTopic   null for INSERT INTO
     * @param copyOf     the topic whose records are passed on unchanged, or null
     * @param ordered    false if the author has given up the order by time
     */
    record Target(Layout layout, Map<String, LogicalType> columns, List<String> primaryKey, NewTopic newTopic, String copyOf, boolean ordered) {
    }

    int sourcePartitions() {
        return sources.stream().mapToInt(TopicTable::partitions).max().orElse(1);
    }

    public PersistentPlan insert(SinkModifyOperation insert) {
        ResolvedCatalogTable table = insert.getContextResolvedTable().getResolvedTable();
        Layout layout = Layout.of(table.getOptions());
        layout.requireWritable();
        for (RecordPart part : RecordPart.values()) {
            RowEncoder.prepare(layout, part, topics.connection());
        }
        return compile(new Target(layout, columns(table.getResolvedSchema()), layout.upsert() ? layout.key().columns() : List.of(), null, null,
                true), insert.getChild());
    }

    /** Returns the stored columns. All allow NULL. */
    static Map<String, LogicalType> columns(ResolvedSchema schema) {
        Map<String, LogicalType> columns = new LinkedHashMap<>();
        schema.getColumns().stream().filter(Column::isPhysical).forEach(column -> columns.put(column.getName(), plain(column.getDataType())));
        return columns;
    }

    private static LogicalType plain(DataType type) {
        return LogicalTypeUtils.removeTimeAttributes(type.getLogicalType()).copy(true);
    }

    PersistentPlan compile(Target target, QueryOperation query) {
        Map<String, LogicalType> columns = new LinkedHashMap<>(target.columns());
        Map<String, String> topicTypes = takeOverCasts(columns, query);
        SinkPlan plan = new SinkPlan(plan(target.layout(), columns, target.primaryKey(), query));
        if (target.copyOf() != null && !plan.forwards()) {
            throw RecordFilter.refusal("its condition has a subquery");
        }
        // A compacted table that a stream is joined with does not give the result its time.
        List<TopicTable> streams = sources.stream().filter(source -> !source.upsert()).toList();
        List<TopicTable> timed = plan.updating() || streams.isEmpty() ? sources : streams;
        if (target.copyOf() == null && !plan.combines()) {
            timed.forEach(source -> warnings.addAll(DroppedParts.of(source, target.layout(), query.getResolvedSchema().getColumnNames(), topics)));
        }
        Retention retention = new Retention(timed.stream().map(source -> Retention.configOf(topics, source.topic())).toList(),
                target.copyOf() == null && takesTimeFromField(target, query, timed), warnings);
        return new PersistentPlan(plan.with(delivery(target, plan, timed, retention, topicTypes)), target, retention, topics, settings);
    }

    /** Gives a column the query's type if Flink's cast might change a value, and returns the types that were replaced. */
    private static Map<String, String> takeOverCasts(Map<String, LogicalType> columns, QueryOperation query) {
        Map<String, String> replaced = new HashMap<>();
        Iterator<DataType> selected = query.getResolvedSchema().getColumnDataTypes().iterator();
        for (Map.Entry<String, LogicalType> column : columns.entrySet()) {
            LogicalType given = selected.hasNext() ? plain(selected.next()) : column.getValue();
            if (ExactCasts.isNeeded(given, column.getValue())) {
                replaced.put(column.getKey(), ColumnTypes.name(column.getValue()));
                column.setValue(given.copy(column.getValue().isNullable()));
            }
        }
        return replaced;
    }

    private static boolean selectsTimestamp(Target target) {
        String name = RecordMetadata.TIMESTAMP.column();
        return target.columns().containsKey(name) && !target.layout().value().columns().contains(name);
    }

    private static boolean takesTimeFromField(Target target, QueryOperation query, List<TopicTable> timed) {
        return timed.stream().anyMatch(ResultPlanner::hasTimeField) || selectsTimestamp(target)
                && query.getResolvedSchema().getColumn(RecordMetadata.TIMESTAMP.column()).map(column -> column.getDataType().getLogicalType())
                .filter(type -> type.is(LogicalTypeFamily.TIMESTAMP) && !LogicalTypeChecks.isTimeAttribute(type)).isPresent();
    }

    static boolean hasTimeField(TopicTable table) {
        return !table.timeColumn().matches("_*" + RecordMetadata.TIMESTAMP.column())
                || table.storedColumns().stream().anyMatch(column -> column.name().equals(table.timeColumn()));
    }

    private Delivery delivery(Target target, SinkPlan plan, List<TopicTable> timed, Retention retention, Map<String, String> topicTypes) {
        String topic = target.layout().topic();
        NewTopic created = target.newTopic();
        int partitions = created != null ? created.numPartitions() : topics.table(topic).orElseThrow().partitions();
        int from = timed.stream().mapToInt(TopicTable::partitions).max().orElse(1);
        boolean inOrder = plan.scans() == 0 || plan.direct() && (from == 1 || target.layout().key() == null && partitions == from);
        Delivery.TimeLimits limits = created == null ? retention.ofExisting(topic, Retention.configOf(topics, topic))
                : retention.ofNew(topic, Retention.configOf(created), target.copyOf() != null || selectsTimestamp(target));
        long delay = timed.stream().mapToLong(TopicTable::watermarkDelayMs).max().orElse(0);
        if (created != null && !plan.combines() && delay > TableBuilder.DEFAULT_WATERMARK_DELAY.toMillis()) {
            warnings.add(new Warning("RESULT_OUT_OF_ORDER",
                    "The result can be as far out of order as its source. For windows over it, correct the watermarkDelayMs of the table "
                    + topic + " to " + delay + "."));
        }
        return new Delivery(partitions, plan.changes(), target.ordered() && !inOrder, target.copyOf(), partitions <= from,
                plan.updating() || plan.combines(), limits, topicTypes, target.primaryKey().isEmpty() ? plan.fullJoinKey() : List.of());
    }

    /** The table is given as resolved, because Flink would refuse a primary key that allows NULL. */
    String plan(Layout layout, Map<String, LogicalType> columns, List<String> primaryKey, QueryOperation query) {
        ResolvedSchema schema = new ResolvedSchema(columns.entrySet().stream()
                .<Column>map(column -> Column.physical(column.getKey(), TypeConversions.fromLogicalToDataType(column.getValue()))).toList(),
                List.of(), primaryKey.isEmpty() ? null : UniqueConstraint.primaryKey("key", primaryKey), List.of());
        CatalogTable table = CatalogTable.newBuilder().schema(Schema.newBuilder().fromResolvedSchema(schema).build()).options(layout.options())
                .build();
        return environment.compilePlan(List.of(new SinkModifyOperation(ContextResolvedTable.permanent(
                ObjectIdentifier.of(TopicCatalog.NAME, TopicCatalog.DATABASE, layout.topic()), catalog, new ResolvedCatalogTable(table, schema)),
                query))).asJsonString();
    }
}
