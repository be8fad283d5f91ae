package org.milena.registry.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.milena.registry.model.SchemaJson;

/**
 * The key of a record in {@code _schemas}.
 *
 * @param subject null for the default context's config and mode
 * @param version 0 unless the type is {@link #SCHEMA}
 */
record RecordKey(String type, String subject, int version) {

    static final String SCHEMA = "SCHEMA";
    static final String CONFIG = "CONFIG";
    static final String MODE = "MODE";
    static final String DELETE_SUBJECT = "DELETE_SUBJECT";
    static final String CLEAR_SUBJECT = "CLEAR_SUBJECT";
    static final String NOOP = "NOOP";
    static final String CONTEXT = "CONTEXT";

    /** Keeps the highest id ever assigned in a context when compaction has removed its schema. Other registries ignore NOOP records. */
    static RecordKey highestId(String context) {
        return new RecordKey(NOOP, context + "milena.highest.id", 0);
    }

    static RecordKey parse(byte[] bytes) {
        JsonNode json = SchemaJson.parse(bytes);
        return new RecordKey(json.path("keytype").asText(), json.path("subject").textValue(), json.path("version").asInt());
    }

    /** Compaction compares bytes, so the members have Confluent's order, without blanks. */
    byte[] bytes() {
        ObjectNode json = SchemaJson.object().put("keytype", type).put("subject", subject);
        return SchemaJson.bytes(type.equals(SCHEMA) ? json.put("version", version).put("magic", 1) : json.put("magic", 0));
    }
}
