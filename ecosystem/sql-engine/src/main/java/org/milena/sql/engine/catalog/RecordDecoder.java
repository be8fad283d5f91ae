package org.milena.sql.engine.catalog;

import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.milena.sql.engine.format.ContentDecoder;
import org.milena.sql.engine.format.RegistryClient;
import org.milena.sql.engine.format.UnreadableException;

/** Decodes the records of a table without a Flink job. It is used by one thread at a time, and holds nothing that must be released. */
public final class RecordDecoder implements AutoCloseable {

    private final int keyArity;
    private final int arity;
    private final ContentDecoder keys;
    private final RowDecoder rows;

    public RecordDecoder(TopicTable table, Connection connection) {
        RegistryClient registry = connection.registry();
        this.keyArity = table.keyColumns().size();
        this.arity = table.storedColumns().size();
        this.keys = new ContentDecoder(table.layout().key(), TopicTable.rowType(table.keyColumns()), registry);
        this.rows = new RowDecoder(table.layout(), TopicTable.rowType(table.storedColumns()), registry);
    }

    /** Returns the {@link TopicTable#keyColumns}. */
    public RowData key(byte[] key) throws UnreadableException {
        GenericRowData row = new GenericRowData(keyArity);
        keys.decode(key, null, row);
        return row;
    }

    /** Returns the {@link TopicTable#storedColumns}. */
    public RowData row(byte[] key, byte[] value) throws UnreadableException {
        GenericRowData row = new GenericRowData(arity);
        rows.decode(key, null, value, null, row);
        return row;
    }

    @Override
    public void close() {
        // The registry client keeps no connection open.
    }
}
