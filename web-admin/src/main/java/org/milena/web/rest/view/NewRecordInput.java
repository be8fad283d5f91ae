package org.milena.web.rest.view;

import jakarta.json.JsonValue;
import jakarta.json.JsonValue.ValueType;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.schema.wire.RecordPart;
import org.milena.web.rest.json.InvalidFieldException;

/**
 * A record to produce. A missing key or value is the same as a null one.
 *
 * @param partition   null to partition by the key as Kafka's producer does, or to use any partition if there is no key
 * @param timestamp   null for the current time
 * @param key         in the format given by the query parameter {@code keyFormat}
 * @param keyBase64   the raw key, as an alternative to {@code key}
 * @param value       in the format given by the query parameter {@code format}
 * @param valueBase64 the raw value, as an alternative to {@code value}
 * @param keySchema   the key's schema if {@code keyFormat=schema}; null for the latest version of the topic's subject in the schema registry
 * @param valueSchema the value's schema, with the same rules
 */
public record NewRecordInput(Integer partition, Instant timestamp, JsonValue key, String keyBase64, JsonValue value, String valueBase64,
                             List<HeaderInput> headers, NewRecordSchemaInput keySchema, NewRecordSchemaInput valueSchema) {

    /** A record header, whose value is either text or bytes in Base64. */
    public record HeaderInput(String name, String value, String valueBase64) {

        public HeaderInput {
            if (name == null) {
                throw new InvalidFieldException("name", "is missing");
            }
            if (value != null && valueBase64 != null) {
                throw new InvalidFieldException("valueBase64", "cannot be combined with value");
            }
        }

        /** Converts this header for producing. {@code field} is its path in the request body, for error messages. */
        Header toHeader(String field) {
            return new Header(name, value == null ? NewRecordInput.bytes(field, null, valueBase64, ContentFormat.TEXT)
                    : ContentFormat.TEXT.toBytes(field, ContentFormat.string(value)));
        }
    }

    public NewRecordInput {
        if (partition != null && partition < 0) {
            throw new InvalidFieldException("partition", "must be 0 or more");
        }
        if (isGiven(key) && keyBase64 != null) {
            throw new InvalidFieldException("keyBase64", "cannot be combined with key");
        }
        if (isGiven(value) && valueBase64 != null) {
            throw new InvalidFieldException("valueBase64", "cannot be combined with value");
        }
        if (keySchema != null && keyBase64 != null) {
            throw new InvalidFieldException("keyBase64", "cannot be combined with keySchema");
        }
        if (valueSchema != null && valueBase64 != null) {
            throw new InvalidFieldException("valueBase64", "cannot be combined with valueSchema");
        }
        headers = headers == null ? List.of() : headers;
    }

    private static boolean isGiven(JsonValue content) {
        return content != null && content.getValueType() != ValueType.NULL;
    }

    /**
     * Encodes the key, the value and the headers to the bytes that are produced.
     *
     * @param field  this record's path in the request body, for error messages
     * @param keys   the format of {@code key}
     * @param values the format of {@code value}
     */
    public NewRecord toNewRecord(String field, ContentFormat keys, ContentFormat values, SchemaEncoder encoder) {
        byte[] keyBytes = bytes(field + ".key", key, keyBase64, keys);
        byte[] valueBytes = bytes(field + ".value", value, valueBase64, values);
        List<Header> sentHeaders = new ArrayList<>(headers.stream().map(header -> header.toHeader(field + ".headers")).toList());
        if (usesSchema(field + ".keySchema", key, keys, keySchema)) {
            keyBytes = encoder.encode(field, RecordPart.KEY, new String(keyBytes, StandardCharsets.UTF_8), keySchema);
            removeSchemaHeader(sentHeaders, RecordPart.KEY);
        }
        if (usesSchema(field + ".valueSchema", value, values, valueSchema)) {
            valueBytes = encoder.encode(field, RecordPart.VALUE, new String(valueBytes, StandardCharsets.UTF_8), valueSchema);
            removeSchemaHeader(sentHeaders, RecordPart.VALUE);
        }
        return new NewRecord(partition == null ? -1 : partition, timestamp, keyBytes, valueBytes, sentHeaders);
    }

    /** Removes the header that identifies a schema. A header copied from a fetched record would override the newly encoded schema id. */
    private static void removeSchemaHeader(List<Header> headers, RecordPart part) {
        headers.removeIf(header -> header.name().equals(part.headerName()));
    }

    private static boolean usesSchema(String field, JsonValue content, ContentFormat format, NewRecordSchemaInput schema) {
        if (schema != null && format != ContentFormat.SCHEMA) {
            throw new InvalidFieldException(field, "needs format=schema or keyFormat=schema in the URL");
        }
        return format == ContentFormat.SCHEMA && isGiven(content);
    }

    /** Encodes {@code content} in the format if it is given, and otherwise decodes {@code base64}. Returns null if both are missing. */
    private static byte[] bytes(String field, JsonValue content, String base64, ContentFormat format) {
        return isGiven(content) ? format.toBytes(field, content) : base64 == null ? null : ContentFormat.decodeBase64(field + "Base64", base64);
    }
}
