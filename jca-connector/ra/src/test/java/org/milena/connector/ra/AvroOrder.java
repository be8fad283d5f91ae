package org.milena.connector.ra;

import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.specific.SpecificRecordBase;

/** What Avro generates for the second version of an order, which adds the field {@code count}. */
public class AvroOrder extends SpecificRecordBase {

    public static final Schema SCHEMA$ = SchemaBuilder.record(AvroOrder.class.getName()).fields()
            .requiredString("item").name("count").type().intType().intDefault(1).endRecord();

    private final Object[] fields = new Object[2];

    @Override
    public Schema getSchema() {
        return SCHEMA$;
    }

    @Override
    public Object get(int field) {
        return fields[field];
    }

    @Override
    public void put(int field, Object value) {
        fields[field] = value;
    }
}
