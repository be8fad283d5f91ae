package org.milena.sql.engine.rewrite;

import java.util.List;
import org.apache.flink.table.catalog.ContextResolvedTable;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.planner.calcite.FlinkTypeFactory;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalSink;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.RowType;
import org.milena.schema.wire.RecordPart;
import org.milena.sql.engine.catalog.Connection;
import org.milena.sql.engine.catalog.Layout;
import org.milena.sql.engine.format.ContentEncoder;
import org.milena.sql.engine.format.UnreadableException;
import org.milena.sql.engine.format.Values;

/** Finds out whether a result topic accepts the NULLs that a query can produce. */
final class NullFields {

    private NullFields() {
    }

    /** A new topic does, because all its fields are optional. For an existing one, this encodes a row that is NULL wherever the query allows it. */
    static boolean areAccepted(StreamPhysicalSink sink, Connection connection) {
        ContextResolvedTable table = sink.contextResolvedTable();
        if (table.getCatalog().filter(catalog -> catalog.tableExists(table.getIdentifier().toObjectPath())).isEmpty()) {
            return true;
        }
        Layout layout = Layout.of(table.getTable().getOptions());
        RowType columns = (RowType) table.getResolvedSchema().toPhysicalRowDataType().getLogicalType();
        List<LogicalType> selected = FlinkTypeFactory.toLogicalRowType(sink.getInput().getRowType()).getChildren();
        try {
            GenericRowData row = new GenericRowData(columns.getFieldCount());
            for (int i = 0; i < columns.getFieldCount(); i++) {
                row.setField(i, selected.get(i).isNullable() ? null : anyValue(columns.getTypeAt(i)));
            }
            for (RecordPart part : RecordPart.values()) {
                new ContentEncoder(layout.encoding(part), columns, connection.subject(layout.topic(), part), part, true).encode(row);
            }
            return true;
        } catch (UnreadableException e) {
            return false;
        }
    }

    private static Object anyValue(LogicalType type) throws UnreadableException {
        return Values.toInternal(type.is(LogicalTypeFamily.NUMERIC) ? (Object) 0L : type.is(LogicalTypeFamily.CHARACTER_STRING) ? "" : null, type);
    }
}
