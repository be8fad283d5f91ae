package org.milena.web.rest.view;

import jakarta.json.JsonValue;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.records.content.Content;
import org.milena.records.content.SchemaContent;
import org.milena.schema.InvalidPayloadException;
import org.milena.schema.client.RegistryClientException;

/**
 * A record of a topic.
 *
 * @param key              in the requested format; null for a null key
 * @param keyBase64        replaces {@code key} if the bytes are not valid in that format
 * @param keyBytes         the full length, if {@code keyBase64} is truncated
 * @param value            in the requested format; null for a tombstone
 * @param valueBase64      replaces {@code value} if the bytes are not valid in that format
 * @param valueBytes       the full length, if {@code valueBase64} is truncated
 * @param headersTruncated present if the headers reach a limit on their number or size, and may be incomplete
 * @param keySchema        the schema with which the key was decoded
 * @param keyError         why the key could not be decoded with a schema
 * @param valueSchema      the schema with which the value was decoded
 * @param valueError       why the value could not be decoded with a schema
 */
public record RecordView(int partition, long offset, Instant timestamp, Optional<JsonValue> key, Optional<String> keyBase64,
                         Optional<Integer> keyBytes, Optional<JsonValue> value, Optional<String> valueBase64, Optional<Integer> valueBytes,
                         List<HeaderView> headers, Optional<Boolean> headersTruncated, Optional<RecordSchemaView> keySchema,
                         Optional<String> keyError, Optional<RecordSchemaView> valueSchema, Optional<String> valueError) {

    /** A record header. Its value is in {@code value} if it is complete and valid UTF-8, and otherwise in {@code valueBase64}. */
    public record HeaderView(String name, Optional<JsonValue> value, Optional<String> valueBase64) {

        static HeaderView of(Header header) {
            Field value = Field.of(Content.of(header), ContentFormat.TEXT, null);
            return new HeaderView(header.name(), value.json(), value.base64());
        }
    }

    /** A key, value or header value as it appears in the response. Exactly one of {@code json} and {@code base64} is present. */
    private record Field(Optional<JsonValue> json, Optional<String> base64, Optional<Integer> bytes, Optional<RecordSchemaView> schema,
                         Optional<String> error) {

        static Field of(Content content, ContentFormat format, SchemaDecoder decoder) {
            if (content.isNull()) {
                return new Field(Optional.of(JsonValue.NULL), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
            }
            if (format != ContentFormat.SCHEMA) {
                Optional<JsonValue> json = content.isTruncated() ? Optional.empty() : format.toJson(content.bytes());
                return json.isPresent() ? new Field(json, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty())
                        : inBase64(content, Optional.empty());
            }
            try {
                SchemaContent decoded = decoder.decode(content);
                return new Field(Optional.of(decoder.json(decoded)), Optional.empty(), Optional.empty(), Optional.of(RecordSchemaView.of(decoded)),
                        Optional.empty());
            } catch (RegistryClientException | InvalidPayloadException e) {
                return inBase64(content, Optional.of(e.getMessage()));
            }
        }

        private static Field inBase64(Content content, Optional<String> error) {
            return new Field(Optional.empty(), Optional.of(Base64.getEncoder().encodeToString(content.bytes())),
                    content.isTruncated() ? Optional.of(content.size()) : Optional.empty(), Optional.empty(), error);
        }
    }

    public static RecordView of(int partition, StoredRecord record, ContentFormat keys, ContentFormat values, SchemaDecoder decoder) {
        Field key = Field.of(Content.ofKey(record), keys, decoder);
        Field value = Field.of(Content.ofValue(record), values, decoder);
        return new RecordView(partition, record.offset(), record.timestamp(), key.json(), key.base64(), key.bytes(), value.json(), value.base64(),
                value.bytes(), record.headers().stream().map(HeaderView::of).toList(),
                Content.hasTruncatedHeaders(record) ? Optional.of(true) : Optional.empty(), key.schema(), key.error(), value.schema(), value.error());
    }
}
