package org.milena.records.content;

import org.apache.avro.Schema;

/**
 * A schema as the registry has it.
 *
 * @param type AVRO, JSON, PROTOBUF, or what else the registry may know
 * @param avro null for another type
 */
record RegisteredSchema(int id, String type, Schema avro) {

    String description() {
        return (avro != null ? "Avro" : type.equals("JSON") ? "JSON Schema" : type.equals("PROTOBUF") ? "Protobuf" : type) + ", schema " + id;
    }
}
