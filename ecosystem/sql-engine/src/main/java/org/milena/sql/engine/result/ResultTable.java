package org.milena.sql.engine.result;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.flink.table.catalog.Column;
import org.apache.flink.table.catalog.ObjectIdentifier;
import org.apache.flink.table.catalog.ResolvedCatalogTable;
import org.apache.flink.table.catalog.UniqueConstraint;
import org.apache.flink.table.operations.CreateTableASOperation;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.RowType;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.TopicConfig;
import org.milena.sql.engine.catalog.Layout;
import org.milena.sql.engine.catalog.TableProblem;
import org.milena.sql.engine.catalog.TopicCatalog;
import org.milena.sql.engine.catalog.TopicTable;
import org.milena.sql.engine.catalog.Topics;
import org.milena.sql.engine.format.ColumnTypes;
import org.milena.sql.engine.format.Encoding;
import org.milena.sql.engine.format.Format;
import org.milena.sql.engine.format.RawValues;
import org.milena.sql.engine.format.Shape;
import org.milena.sql.message.Warning;

/**
 * Defines the result of {@code CREATE TABLE AS}: its key, its formats and its schemas. The key is the one that the statement names. Otherwise it is
 * the columns by which the query updates its rows, and for a query that only appends, the column {@code _key}.
 */
public final class ResultTable {

    private final ResultPlanner planner;
    private final CreateTableASOperation statement;
    private final ObjectIdentifier identifier;
    private final String topic;
    private final ResolvedCatalogTable declared;
    private final ResultOptions options;
    private final Map<String, LogicalType> columns;

    /** @param key the columns that identify a row of an updating query; empty if the planner finds none */
    private record Changes(boolean updating, List<String> key) {
    }

    public ResultTable(ResultPlanner planner, CreateTableASOperation statement) {
        this.planner = planner;
        this.statement = statement;
        this.identifier = statement.getCreateTableOperation().getTableIdentifier();
        this.topic = identifier.getObjectName();
        this.declared = planner.environment().getCatalogManager().resolveCatalogTable(statement.getCreateTableOperation().getCatalogTable());
        this.options = new ResultOptions(declared.getOptions());
        this.columns = ResultPlanner.columns(declared.getResolvedSchema());
    }

    public PersistentPlan compile(String text) {
        Topics topics = planner.topics();
        checkName(topics);
        checkColumns();
        if (options.unchanged()) {
            return RecordFilter.compile(planner, text, topic, options);
        }
        List<String> primaryKey = declared.getResolvedSchema().getPrimaryKey().map(UniqueConstraint::getColumns).orElse(List.of());
        if (!primaryKey.isEmpty() && !options.keyColumns().isEmpty()) {
            throw new TableProblem("Name the key either with PRIMARY KEY or with the option 'key.columns', not with both.");
        }
        Changes changes = changes();
        if (changes.updating() && changes.key().isEmpty() && primaryKey.isEmpty() && options.keyColumns().isEmpty()
                && planner.catalog().requireKeys()) {
            // COALESCE(key, ...) identifies a row only if a NULL key is unreadable, as in release 0.3.
            planner.warnings().add(new Warning("NULL_KEY_UNREADABLE", "The selected columns identify a row only if no source record has NULL in "
                    + "its key, so such a record is unreadable. To accept it, name the result's key with the option 'key.columns'."));
            return new ResultTable(planner, (CreateTableASOperation) planner.environment().getParser().parse(text).get(0)).compile(text);
        }
        boolean upsert = changes.updating() || !primaryKey.isEmpty() || options.compacted().orElse(false);
        if (upsert && !options.compacted().orElse(true)) {
            throw new TableProblem("The result has one row for each key, so its cleanup.policy must include compact.");
        }
        List<String> key = key(primaryKey.isEmpty() ? options.keyColumns() : primaryKey, changes, upsert);
        Format valueFormat = options.format(ResultOptions.VALUE_FORMAT).orElse(topics.connection().hasRegistry() ? Format.AVRO : Format.JSON);
        Encoding keyEncoding = keyEncoding(key, valueFormat);
        Layout layout = new Layout(topic, upsert, keyEncoding, valueEncoding(keyEncoding, valueFormat), null, 0, false);
        // A primary key makes Flink keep state to order the changes of each key, which the query's own key does not need.
        boolean ownKey = changes.updating() && Set.copyOf(key).equals(Set.copyOf(changes.key()));
        if (!ownKey) {
            primaryKey.forEach(name -> columns.put(name, columns.get(name).copy(false)));
        }
        NewTopic created = options.topic(topic, upsert ? TopicConfig.CLEANUP_POLICY_COMPACT : TopicConfig.CLEANUP_POLICY_DELETE,
                planner.sourcePartitions());
        return planner.compile(new ResultPlanner.Target(layout, columns, upsert && !ownKey ? key : List.of(), created, null, options.ordered()),
                statement.getChild());
    }

    private void checkName(Topics topics) {
        if (!identifier.getCatalogName().equals(TopicCatalog.NAME) || !identifier.getDatabaseName().equals(TopicCatalog.DATABASE)) {
            throw new TableProblem("A result is a topic, so its name has no catalog or database. Put a name with dots in backticks.");
        }
        if (!Topics.isValidName(topic)) {
            throw new TableProblem(topic + " is not a valid topic name. Use up to 249 ASCII letters, digits, dots, underscores and hyphens.");
        }
        if (topics.describe(topic).isPresent()) {
            throw new TableProblem("The topic " + topic + " already exists. Choose another name, delete the topic, or use INSERT INTO.");
        }
    }

    private void checkColumns() {
        if (!declared.getResolvedSchema().getColumns().stream().allMatch(Column::isPhysical) || declared.isPartitioned()
                || !declared.getResolvedSchema().getWatermarkSpecs().isEmpty() || declared.getDistribution().isPresent()) {
            throw new TableProblem("A result cannot have computed or metadata columns, a WATERMARK, PARTITIONED BY or DISTRIBUTED BY. "
                    + "Use the options 'key.columns' and 'partitions' to distribute it.");
        }
        int position = 0;
        for (Map.Entry<String, LogicalType> column : columns.entrySet()) {
            position++;
            if (column.getKey().matches("EXPR\\$\\d+")) {
                throw new TableProblem("Column " + position + " of the result has no name. Give it one with AS.");
            }
            if (!ColumnTypes.isStorable(column.getValue())) {
                throw new TableProblem("The column " + column.getKey() + " is " + ColumnTypes.name(column.getValue())
                        + ", which a topic cannot hold. Convert it with CAST.");
            }
        }
    }

    /** Only a compiled plan reveals the changes of a query, so it is compiled once with a provisional table that accepts all of them. */
    private Changes changes() {
        SinkPlan plan = new SinkPlan(planner.plan(new Layout(topic, true, null, null, null, 0, false), columns, List.of(), statement.getChild()));
        return new Changes(plan.updating(), plan.upsertKey().stream().map(List.copyOf(columns.keySet())::get).toList());
    }

    private List<String> key(List<String> named, Changes changes, boolean upsert) {
        named.stream().filter(name -> !columns.containsKey(name)).findFirst().ifPresent(name -> {
            throw new TableProblem("The key column '" + name + "' is not in the result, whose columns are " + String.join(", ", columns.keySet())
                    + ".");
        });
        List<String> key = !named.isEmpty() ? named : changes.updating() ? changes.key()
                : columns.containsKey(TopicTable.KEY) ? List.of(TopicTable.KEY) : List.of();
        if (key.isEmpty() && upsert) {
            throw new TableProblem((changes.updating() ? "The query updates earlier rows" : "The result is compacted")
                    + ", so it needs a key. Select the columns that identify a row, and name them: WITH ('key.columns' = 'id')."
                    + (changes.updating() ? " For a single total, select a constant as the key. For a join that only appends, use "
                    + "FOR SYSTEM_TIME AS OF." : ""));
        }
        return key;
    }

    private Encoding keyEncoding(List<String> key, Format valueFormat) {
        if (key.isEmpty()) {
            if (options.format(ResultOptions.KEY_FORMAT).isPresent()) {
                throw new TableProblem("The result has no key, so 'key.format' has no effect. Name the key with the option 'key.columns'.");
            }
            return null;
        }
        boolean plain = key.equals(List.of(TopicTable.KEY)) || valueFormat == Format.RAW;
        return encoding(key, options.format(ResultOptions.KEY_FORMAT).orElse(plain ? Format.RAW : valueFormat), "Key");
    }

    /** The value repeats the key's columns, so that consumers need not decode the key. */
    private Encoding valueEncoding(Encoding key, Format format) {
        List<String> names = new ArrayList<>(columns.keySet());
        names.removeIf(name -> RowEncoder.isRecordPart(name, columns.get(name)));
        if (key != null && format == Format.RAW) {
            names.removeAll(key.columns());
        } else if (key != null && key.columns().equals(List.of(TopicTable.KEY))) {
            names.remove(TopicTable.KEY);
        }
        if (names.isEmpty()) {
            throw new TableProblem("The result has no column for the records' values. Select at least one besides the key and the metadata.");
        }
        return encoding(names, format, "Value");
    }

    private Encoding encoding(List<String> names, Format format, String part) {
        if (format == Format.RAW) {
            if (names.size() != 1 || !RawValues.supports(columns.get(names.get(0)))) {
                throw new TableProblem("A raw " + part.toLowerCase(Locale.ROOT) + " is one column of the type STRING, BYTES, INT, BIGINT "
                        + "or DOUBLE, but the result has " + ColumnTypes.name(rowType(names)) + ". Use CAST, or choose another format.");
            }
            return Encoding.raw(names.get(0));
        }
        try {
            return new Encoding(format, 0, Shape.schemaFor(rowType(names), format, part), null, names, names);
        } catch (IllegalArgumentException e) {
            throw new TableProblem("The result cannot be written in the format " + format.label() + ": " + e.getMessage()
                    + ". Rename or convert the column, or choose another format.");
        }
    }

    private RowType rowType(List<String> names) {
        return new RowType(names.stream().map(name -> new RowType.RowField(name, columns.get(name))).toList());
    }
}
