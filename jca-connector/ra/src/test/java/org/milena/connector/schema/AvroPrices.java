package org.milena.connector.schema;

import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.specific.SpecificRecordBase;

/** What Avro generates for a record with an array of doubles. */
public class AvroPrices extends SpecificRecordBase {

    public static final Schema SCHEMA$ = SchemaBuilder.record(AvroPrices.class.getName()).fields()
            .name("prices").type().array().items().doubleType().noDefault().endRecord();

    private static final long serialVersionUID = 1;

    private transient Object prices;

    @Override
    public Schema getSchema() {
        return SCHEMA$;
    }

    @Override
    public Object get(int field) {
        return prices;
    }

    @Override
    public void put(int field, Object value) {
        prices = value;
    }
}
