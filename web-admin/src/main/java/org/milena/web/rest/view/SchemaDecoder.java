package org.milena.web.rest.view;

import jakarta.json.JsonValue;
import java.nio.charset.StandardCharsets;
import org.milena.records.content.Content;
import org.milena.records.content.ContentReader;
import org.milena.records.content.SchemaContent;
import org.milena.schema.InvalidPayloadException;

/** Decodes the keys and values of one response with registered schemas, within a limit on their total length. */
public final class SchemaDecoder {

    /** A few bytes of Avro can decode to megabytes of JSON. */
    private static final long MAX_LENGTH = 16 << 20;

    private final ContentReader reader;
    private long length;

    public SchemaDecoder(ContentReader reader) {
        this.reader = reader;
    }

    /** The message of either exception is the reason to report. */
    SchemaContent decode(Content content) throws InvalidPayloadException {
        if (length > MAX_LENGTH) {
            throw new InvalidPayloadException("The decoded records of this response exceed 16 MiB. Request fewer records");
        }
        return reader.decodeWithSchema(content);
    }

    JsonValue json(SchemaContent decoded) throws InvalidPayloadException {
        byte[] json = decoded.json().getBytes(StandardCharsets.UTF_8);
        length += json.length;
        decoded.branches().forEach((pointer, branch) -> length += pointer.length() + branch.length());
        return ContentFormat.SCHEMA.toJson(json).orElseThrow(
                () -> new InvalidPayloadException("The decoded content is null, or cannot be represented in this response without loss"));
    }
}
