package org.milena.tests.shop;

import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.specific.SpecificRecordBase;

/** What Avro generates for a record whose schema names a second class. */
public class Receipt extends SpecificRecordBase {

    public static final Schema SCHEMA$ = SchemaBuilder.record(Receipt.class.getName()).fields().requiredString("id")
            .name("state").type().enumeration(State.class.getCanonicalName()).symbols("PAID").noDefault().endRecord();

    private static final long serialVersionUID = 1L;

    /** The second class. */
    public enum State { PAID }

    private String id;
    private State state;

    public static Receipt paid(String id) {
        Receipt receipt = new Receipt();
        receipt.id = id;
        receipt.state = State.PAID;
        return receipt;
    }

    @Override
    public Schema getSchema() {
        return SCHEMA$;
    }

    @Override
    public Object get(int field) {
        return field == 0 ? id : state;
    }

    @Override
    public void put(int field, Object value) {
        if (field == 0) {
            id = value.toString();
        } else {
            state = (State) value;
        }
    }
}
