package org.milena.sql.engine.source;

import java.util.List;
import org.apache.flink.kafka.shaded.org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.flink.kafka.shaded.org.apache.kafka.common.header.Header;
import org.apache.flink.metrics.MetricGroup;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.TimestampData;
import org.apache.flink.types.RowKind;
import org.milena.schema.wire.RecordPart;
import org.milena.sql.engine.catalog.Layout;
import org.milena.sql.engine.catalog.RecordMetadata;
import org.milena.sql.engine.catalog.RowDecoder;
import org.milena.sql.engine.format.Outcome;
import org.milena.sql.engine.format.UnreadableException;

/** Turns a table's records into the rows of a job. In an upsert table a tombstone deletes its key, and elsewhere it is a row of NULLs. */
final class RecordRows {

    private final Scan scan;
    private final RowDecoder decoder;
    /** Null for a column that the decoder sets. */
    private final RecordMetadata[] metadata;
    private final int storedArity;
    /** The position of the time column, or -1 if it is the record's timestamp. */
    private final int time;
    private final int[] primaryKey;
    /** Whether the last row came from a tombstone or its equivalent. */
    private boolean deletion;

    RecordRows(Scan scan) {
        Layout layout = scan.layout();
        this.scan = scan;
        this.decoder = new RowDecoder(layout, scan.stored(), scan.metadata(), scan.connection());
        this.metadata = scan.metadata().stream().map(key -> layout.details().containsKey(key) ? null : RecordMetadata.ofKey(key))
                .toArray(RecordMetadata[]::new);
        this.storedArity = scan.stored().getFieldCount();
        this.time = scan.stored().getFieldIndex(layout.timeColumn());
        this.primaryKey = (layout.upsert() ? layout.key().columns() : List.<String>of()).stream().mapToInt(scan.stored()::getFieldIndex).toArray();
    }

    void reportWarnings(MetricGroup metrics) {
        decoder.reportWarnings(metrics);
    }

    /** Returns null for a record that is not meant as a row. */
    GenericRowData row(ConsumerRecord<byte[], byte[]> record) throws UnreadableException {
        GenericRowData row = new GenericRowData(storedArity + metadata.length);
        Outcome outcome = decoder.decode(record.key(), header(record, RecordPart.KEY), record.value(), header(record, RecordPart.VALUE), row);
        if (outcome == Outcome.HEADER) {
            return null;
        }
        if (scan.layout().upsert()) {
            row.setRowKind(outcome == Outcome.DELETION ? RowKind.DELETE : RowKind.UPDATE_AFTER);
        }
        deletion = outcome == Outcome.DELETION;
        for (int position : primaryKey) {
            // A plan relies on NOT NULL if release 0.3 compiled it, or if its result's key depends on that.
            if (row.isNullAt(position) && !scan.stored().getTypeAt(position).isNullable()) {
                throw new UnreadableException("the key column " + scan.stored().getFieldNames().get(position)
                        + " is NULL, which this query's plan does not allow (a new query that names its 'key.columns' does)");
            }
        }
        if (time >= 0 && row.isNullAt(time)) {
            if (!deletion) {
                throw new UnreadableException("the time column " + scan.layout().timeColumn() + " is NULL");
            }
            row.setField(time, TimestampData.fromEpochMillis(record.timestamp()));
        }
        for (int i = 0; i < metadata.length; i++) {
            if (metadata[i] != null) {
                row.setField(storedArity + i, metadata[i].read(record));
            }
        }
        return row;
    }

    /** Returns the time of the last row. A tombstone has the record's timestamp in its time column, which must not advance the watermark. */
    long eventTime(GenericRowData row, ConsumerRecord<byte[], byte[]> record) {
        if (time < 0) {
            return record.timestamp();
        }
        return deletion ? PartitionClocks.NO_TIME : ((TimestampData) row.getField(time)).getMillisecond();
    }

    private static byte[] header(ConsumerRecord<byte[], byte[]> record, RecordPart part) {
        Header header = record.headers().lastHeader(part.headerName());
        return header == null ? null : header.value();
    }
}
