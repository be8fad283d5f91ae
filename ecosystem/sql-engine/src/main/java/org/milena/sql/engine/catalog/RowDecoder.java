package org.milena.sql.engine.catalog;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.apache.flink.metrics.MetricGroup;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.types.logical.RowType;
import org.milena.schema.wire.RecordPart;
import org.milena.sql.engine.format.ContentDecoder;
import org.milena.sql.engine.format.Outcome;
import org.milena.sql.engine.format.RecordWarnings;
import org.milena.sql.engine.format.UnreadableException;
import org.milena.sql.engine.format.Values;

/**
 * Decodes a record's key and value into one row. For a column that both have, an upsert table takes the key's, which identifies the row, and
 * refuses a value that contradicts it. Any other table takes the value's.
 */
public final class RowDecoder {

    private final Layout layout;
    private final ContentDecoder keys;
    private final ContentDecoder values;
    private final RowType stored;
    /** The positions of the columns that both the key and the value have. */
    private final int[] shared;

    /** @param metadata the keys of the columns that follow the stored ones */
    public RowDecoder(Layout layout, RowType stored, List<String> metadata, Connection connection) {
        this.layout = layout;
        this.keys = decoder(layout, RecordPart.KEY, stored, metadata, connection);
        this.values = decoder(layout, RecordPart.VALUE, stored, metadata, connection);
        this.stored = stored;
        this.shared = layout.key().columns().stream().filter(layout.value().columns()::contains).mapToInt(stored::getFieldIndex).toArray();
    }

    static ContentDecoder decoder(Layout layout, RecordPart part, RowType stored, List<String> metadata, Connection connection) {
        return new ContentDecoder(layout.encoding(part), new ContentDecoder.Target(stored, metadata, layout.timeColumn(), layout.upsert()),
                connection.subject(layout.topic(), part), part);
    }

    public void reportWarnings(MetricGroup metrics) {
        RecordWarnings warnings = new RecordWarnings(layout.topic(), metrics);
        keys.reportTo(warnings);
        values.reportTo(warnings);
    }

    /** The headers are those that identify the schemas, or null. */
    public Outcome decode(byte[] key, byte[] keyHeader, byte[] value, byte[] valueHeader, GenericRowData row) throws UnreadableException {
        if (!layout.upsert()) {
            decode("key", keys, key, keyHeader, row);
        }
        Outcome outcome = decode("value", values, value, valueHeader, row);
        if (layout.upsert() && outcome != Outcome.HEADER) {
            if (key == null) {
                throw new UnreadableException("it has no key, but the table has one row for each key");
            }
            Object[] ofValue = new Object[shared.length];
            Arrays.setAll(ofValue, i -> row.getField(shared[i]));
            decode("key", keys, key, keyHeader, row);
            for (int i = 0; i < shared.length; i++) {
                requireAgreement(shared[i], row.getField(shared[i]), ofValue[i]);
            }
        }
        return outcome;
    }

    private void requireAgreement(int position, Object ofKey, Object ofValue) throws UnreadableException {
        if (ofValue == null || Objects.deepEquals(ofKey, ofValue)) {
            return;
        }
        RowType.RowField column = stored.getFields().get(position);
        Object inValue = Values.toJson(ofValue, column.getType());
        if (!values.mayBeUnset(column.getName(), inValue)) {
            throw new UnreadableException("the column " + column.getName() + " is " + Values.describe(Values.toJson(ofKey, column.getType()))
                    + " in the key, but " + Values.describe(inValue) + " in the value. To read both, correct the table's keyType to STRING or BYTES");
        }
    }

    private static Outcome decode(String part, ContentDecoder decoder, byte[] content, byte[] header, GenericRowData row)
            throws UnreadableException {
        try {
            return decoder.decode(content, header, row);
        } catch (UnreadableException e) {
            throw e.in(part);
        }
    }
}
