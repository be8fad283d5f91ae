package org.milena.sql.engine.result;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.flink.kafka.shaded.org.apache.kafka.common.header.Header;
import org.apache.flink.metrics.MetricGroup;
import org.apache.flink.table.data.GenericArrayData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.logical.RowType;
import org.milena.schema.wire.RecordPart;
import org.milena.sql.engine.catalog.Layout;
import org.milena.sql.engine.delivery.Outgoing;
import org.milena.sql.engine.delivery.RecordEncoder;
import org.milena.sql.engine.delivery.Stamps;
import org.milena.sql.engine.drop.FailedRows;
import org.milena.sql.engine.format.RecordWarnings;
import org.milena.sql.engine.format.UnreadableException;

/** Turns the rows of a {@link RecordFilter} back into their records. One that does not match becomes a tombstone. */
final class RecordCopier implements RecordEncoder {

    private static final long serialVersionUID = 1L;

    private final String source;
    private final Layout layout;
    private final RowType type;
    private final FailedRows.Policy policy;
    private transient FailedRows failed;
    private transient SchemaCopy keys;
    private transient SchemaCopy values;
    private transient RecordWarnings warnings;

    RecordCopier(String source, Layout layout, RowType type, FailedRows.Policy policy) {
        this.source = source;
        this.layout = layout;
        this.type = type;
        this.policy = policy;
    }

    @Override
    public void open(MetricGroup metrics) {
        failed = policy.open(metrics);
        warnings = new RecordWarnings(source, metrics);
        keys = new SchemaCopy(policy.connection(), source, layout.topic(), RecordPart.KEY);
        values = new SchemaCopy(policy.connection(), source, layout.topic(), RecordPart.VALUE);
    }

    @Override
    public Outgoing encode(RowData row) {
        RowData record = row.getRow(0, 4);
        byte[] key = Outgoing.bytes(record, 0);
        byte[] value = Outgoing.bytes(record, 1);
        boolean excluded = value != null && !row.getBoolean(1);
        Map<String, byte[]> last = new HashMap<>();
        List<RowData> headers = new ArrayList<>();
        for (Header header : new Outgoing(key, value, record.getArray(2), Stamps.NONE).kafkaHeaders()) {
            if (!excluded || header.key().equals(RecordPart.KEY.headerName())) {
                headers.add(Outgoing.header(header.key(), header.value()));
                last.put(header.key(), header.value());
            }
        }
        Outgoing copy = new Outgoing(key, excluded ? null : value, headers.isEmpty() ? null : new GenericArrayData(headers.toArray()),
                record.getLong(3));
        keys.follow(key, last.get(RecordPart.KEY.headerName()));
        if (layout.upsert() && keys.hasSeveralVersions()) {
            warnings.report(RecordWarnings.Kind.KEY_BYTES_CHANGED, "the key");
        }
        values.follow(copy.value(), last.get(RecordPart.VALUE.headerName()));
        try {
            return RowEncoder.checked(copy, layout, RowEncoder.maxBytes(policy.connection()));
        } catch (UnreadableException e) {
            failed.reject(() -> FailedRows.json(row, type), RowEncoder.problem(layout, e), "Filter such records out.");
            return null;
        }
    }
}
