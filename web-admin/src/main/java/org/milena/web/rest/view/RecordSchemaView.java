package org.milena.web.rest.view;

import java.util.Optional;
import org.milena.records.content.SchemaContent;

/**
 * The schema with which a key or value was decoded.
 *
 * @param id      absent if the record names its schema by GUID and the registry did not report an id
 * @param message the Protobuf message
 */
public record RecordSchemaView(Optional<Integer> id, Optional<String> message) {

    static RecordSchemaView of(SchemaContent decoded) {
        return new RecordSchemaView(Optional.of(decoded.schema().id()).filter(id -> id > 0), Optional.ofNullable(decoded.messageName()));
    }
}
