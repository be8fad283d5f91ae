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
 * @param value            as {@code key}; null for a tombstone
 * @param valueBase64      as {@code keyBase64}
 * @param valueBytes       as {@code keyBytes}
 * @param headersTruncated present if the headers reach a limit on their number or size, and may be incomplete
 * @param keySchema        the schema with which the key was decoded
 * @param keyError         why the key could not be decoded with a schema
 * @param valueSchema      as {@code keySchema}
 * @param valueError       as {@code keyError}
 */
public record RecordView(int partition, long offset, Instant timestamp, Optional<JsonValue> key, Optional<String> keyBase64,
                         Optional<Integer> keyBytes, Optional<JsonValue> value, Optional<String> valueBase64, Optional<Integer> valueBytes,
                         List<HeaderView> headers, Optional<Boolean> headersTruncated, Optional<RecordSchemaView> keySchema,
                         Optional<String> keyError, Optional<RecordSchemaView> valueSchema, Optional<String> valueError) {

    /** A header. Its value is text, or else in {@code valueBase64}. */
    public record HeaderView(String name, Optional<JsonValue> value, Optional<String> valueBase64) {

        static HeaderView of(Header header) {
            Field value = Field.of(Content.of(header), ContentFormat.TEXT, null);
            return new HeaderView(header.name(), value.shown(), value.base64());
        }
    }

    /** Either {@code shown} or {@code base64} is present, never both. */
    private record Field(Optional<JsonValue> shown, Optional<String> base64, Optional<Integer> bytes, Optional<RecordSchemaView> schema,
                         Optional<String> error) {

        static Field of(Content content, ContentFormat format, SchemaDecoder decoder) {
            if (content.isNull()) {
                return new Field(Optional.of(JsonValue.NULL), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
            }
            if (format != ContentFormat.SCHEMA) {
                Optional<JsonValue> shown = content.isTruncated() ? Optional.empty() : format.toJson(content.bytes());
                return shown.isPresent() ? new Field(shown, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty())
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
        return new RecordView(partition, record.offset(), record.timestamp(), key.shown(), key.base64(), key.bytes(), value.shown(), value.base64(),
                value.bytes(), record.headers().stream().map(HeaderView::of).toList(),
                Content.hasTruncatedHeaders(record) ? Optional.of(true) : Optional.empty(), key.schema(), key.error(), value.schema(), value.error());
    }
}
