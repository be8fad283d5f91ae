package org.milena.sql.engine.catalog;

import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.types.logical.RowType;
import org.milena.sql.engine.format.ContentDecoder;
import org.milena.sql.engine.format.RegistryClient;
import org.milena.sql.engine.format.UnreadableException;

/**
 * Decodes a record's key and value into one row. For a column that both have, an upsert table takes the key's, which identifies the row, and any
 * other table the value's.
 */
final class RowDecoder {

    private final Layout layout;
    private final ContentDecoder keys;
    private final ContentDecoder values;

    RowDecoder(Layout layout, RowType type, RegistryClient registry) {
        this.layout = layout;
        this.keys = new ContentDecoder(layout.key(), type, registry);
        this.values = new ContentDecoder(layout.value(), type, registry);
    }

    /** The headers are those that identify the schemas, or null. */
    void decode(byte[] key, byte[] keyHeader, byte[] value, byte[] valueHeader, GenericRowData row) throws UnreadableException {
        if (!layout.upsert()) {
            decode("key", keys, key, keyHeader, row);
        }
        decode("value", values, value, valueHeader, row);
        if (layout.upsert()) {
            decode("key", keys, key, keyHeader, row);
        }
    }

    private static void decode(String part, ContentDecoder decoder, byte[] content, byte[] header, GenericRowData row) throws UnreadableException {
        try {
            decoder.decode(content, header, row);
        } catch (UnreadableException e) {
            throw e.in(part);
        }
    }
}
