package org.milena.sql.engine.format;

import java.io.Serializable;
import java.util.List;

/**
 * How some columns of a table are stored in a key or a value. Stored plans contain it as JSON, so components can be added but not renamed.
 *
 * @param schemaId    the schema that the columns were derived from; 0 if there is none, or if it is given as {@code newSchema}
 * @param newSchema   the text of a result topic's schema, which has no id yet when the plan is compiled; otherwise null
 * @param messageName the Protobuf message; null for the first one, and for the other formats
 * @param fields      the field that holds each column; empty if a single column is the whole content
 * @param columns     the names of the columns
 */
public record Encoding(Format format, int schemaId, String newSchema, String messageName, List<String> fields, List<String> columns)
        implements Serializable {

    public Encoding {
        fields = List.copyOf(fields);
        columns = List.copyOf(columns);
    }

    /** Returns the encoding of a single column in the format {@link Format#RAW}. */
    public static Encoding raw(String column) {
        return new Encoding(Format.RAW, 0, null, null, List.of(), List.of(column));
    }

    public Encoding withColumns(List<String> names) {
        return new Encoding(format, schemaId, newSchema, messageName, fields, names);
    }
}
