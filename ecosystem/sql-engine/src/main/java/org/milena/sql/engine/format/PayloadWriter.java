package org.milena.sql.engine.format;

import java.nio.ByteBuffer;
import java.util.List;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.RowType;
import org.milena.schema.InvalidPayloadException;
import org.milena.schema.SchemaType;
import org.milena.schema.format.SchemaModels;
import org.milena.schema.wire.SchemaFrame;

/** Encodes the values of columns as one record type of a registered schema. It is used by one thread. */
final class PayloadWriter {

    private final Registered schema;
    private final String name;
    private final LogicalType type;
    private final AvroUnions avro;
    private final JsonUnions json;
    private final JsonNulls nulls;

    /** @param name null for the schema's default */
    PayloadWriter(Registered schema, String name) {
        this.schema = schema;
        this.name = name == null ? schema.typeName() : name;
        this.type = TimePrecision.widest(Format.of(schema.parsed().type()), schema.sqlType(this.name));
        this.avro = schema.parsed().type() == SchemaType.AVRO ? new AvroUnions(SchemaModels.avro(schema.parsed())) : null;
        this.json = schema.parsed().type() == SchemaType.JSON ? new JsonUnions(schema) : null;
        this.nulls = json == null ? null : new JsonNulls(JsonPlace.root(schema), type);
    }

    Registered schema() {
        return schema;
    }

    /** Returns null if the type has no name. */
    String name() {
        return name;
    }

    /** Returns null if this record type has no such field. */
    LogicalType fieldType(String field) {
        return type instanceof RowType row && row.getFieldIndex(field) >= 0 ? row.getTypeAt(row.getFieldIndex(field)) : null;
    }

    /** Leaves the choice of union branches to the schema's encoder. */
    byte[] writeAsGiven(Object value) throws UnreadableException {
        try {
            return SchemaFrame.prefixed(schema.id(), json != null ? encodeJson(value)
                    : schema.parsed().encode(Json.write(value), avro == null ? name : null));
        } catch (InvalidPayloadException e) {
            throw new UnreadableException(e.getMessage()).in("schema " + schema.id());
        }
    }

    /** @param wanted the record type that the row names, or null */
    byte[] write(Object value, String wanted, Branches branches) throws UnreadableException {
        if (avro != null && name == null && wanted != null) {
            branches.byPointer().putIfAbsent("", wanted);
        }
        try {
            byte[] payload = avro != null ? schema.parsed().encode(Json.write(avro.restore(value, branches)), null, branches.byPointer())
                    : json != null ? encodeJson(json.restore(value, branches)) : schema.parsed().encode(Json.write(value), name);
            if (wanted != null) {
                String written = json != null ? json.typeName(ByteBuffer.wrap(payload)) : name != null ? name : branches.named("");
                if (!wanted.equals(written)) {
                    throw new UnreadableException("it names the record type " + Values.shorten(wanted) + ", but would be written as " + written);
                }
            }
            return SchemaFrame.prefixed(schema.id(), payload);
        } catch (InvalidPayloadException e) {
            throw new UnreadableException(e.getMessage()).in("schema " + schema.id());
        }
    }

    /** Writes as many nulls as the schema accepts. */
    private byte[] encodeJson(Object value) throws InvalidPayloadException, UnreadableException {
        try {
            return schema.parsed().encode(Json.write(nulls.keep(JsonNulls.Kept.ACCEPTED, value)), null);
        } catch (InvalidPayloadException refusal) {
            for (JsonNulls.Kept other : List.of(JsonNulls.Kept.ALL, JsonNulls.Kept.REQUIRED_OR_WITH_DEFAULT, JsonNulls.Kept.WITH_DEFAULT)) {
                try {
                    return schema.parsed().encode(Json.write(nulls.keep(other, value)), null);
                } catch (InvalidPayloadException again) {
                    refusal.addSuppressed(again);
                }
            }
            throw refusal;
        }
    }
}
