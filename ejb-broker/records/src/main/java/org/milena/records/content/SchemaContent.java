package org.milena.records.content;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.milena.schema.InvalidPayloadException;
import org.milena.schema.SchemaType;
import org.milena.schema.format.DecodedValue;
import org.milena.schema.format.SchemaMemory;
import org.milena.schema.wire.SchemaFrame;

/** A key or value that was decoded with its registered schema. For one thread. */
public final class SchemaContent {

    /** JSON repeats the schema's names for every value, so its length is limited in proportion to the payload. */
    private static final int BASE_LENGTH = 2_000_000;
    private static final int LENGTH_PER_BYTE = 200;
    private static final int MAX_LENGTH = 32_000_000;

    private final RegisteredSchema schema;
    private final String messageName;
    /** The payload of a JSON Schema is shown as it was written. */
    private final String text;
    private final Map<String, String> branches;

    private SchemaContent(RegisteredSchema schema, String messageName, String text, Map<String, String> branches) {
        this.schema = schema;
        this.messageName = messageName;
        this.text = text;
        this.branches = branches;
    }

    /**
     * @param withBranches false saves a search the cost of listing them
     * @throws InvalidPayloadException with a message that names the schema
     */
    static SchemaContent decode(Content content, SchemaFrame frame, RegisteredSchema schema, boolean withBranches) throws InvalidPayloadException {
        requireWhole(content, schema);
        if (schema.parsed().type() == SchemaType.JSON) {
            return json(frame, schema);
        }
        long maxLength = Math.min(MAX_LENGTH, BASE_LENGTH + (long) LENGTH_PER_BYTE * frame.bytes().length);
        return SchemaMemory.DISPLAY.run(SchemaMemory.DECODING_BYTES, () -> {
            DecodedValue decoded = binary(frame, schema, withBranches);
            if (length(decoded.value()) + length(decoded.branches()) > maxLength) {
                throw new InvalidPayloadException(schema.description() + ": the content has more than " + maxLength + " characters as JSON");
            }
            return new SchemaContent(schema, schema.parsed().messageName(frame.bytes(), frame.from()), JsonText.write(decoded.value()),
                    decoded.branches());
        });
    }

    /** Decodes to maps, lists and scalars, for an expression. */
    static Object value(Content content, SchemaFrame frame, RegisteredSchema schema) throws InvalidPayloadException {
        requireWhole(content, schema);
        return schema.parsed().type() == SchemaType.JSON ? JsonText.parse(json(frame, schema).text) : binary(frame, schema, false).value();
    }

    private static void requireWhole(Content content, RegisteredSchema schema) throws InvalidPayloadException {
        if (content.isTruncated()) {
            throw new InvalidPayloadException(schema.description() + ": truncated content cannot be decoded");
        }
    }

    private static DecodedValue binary(SchemaFrame frame, RegisteredSchema schema, boolean withBranches) throws InvalidPayloadException {
        try {
            return withBranches ? schema.parsed().decodeWithBranches(frame.bytes(), frame.from())
                    : new DecodedValue(schema.parsed().decode(frame.bytes(), frame.from()), Map.of());
        } catch (InvalidPayloadException e) {
            throw new InvalidPayloadException(schema.description() + ": the bytes do not match the schema (" + e.getMessage() + ")");
        }
    }

    /** Estimates the length of a value as JSON. */
    private static long length(Object value) {
        long length = 2;
        if (value instanceof Map<?, ?> members) {
            for (Map.Entry<?, ?> member : members.entrySet()) {
                length += length(member.getKey()) + length(member.getValue());
            }
        } else if (value instanceof List<?> elements) {
            for (Object element : elements) {
                length += length(element);
            }
        }
        return length + (value instanceof String string ? string.length() : 0);
    }

    private static SchemaContent json(SchemaFrame frame, RegisteredSchema schema) throws InvalidPayloadException {
        String text;
        try {
            text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(frame.bytes(), frame.from(), frame.bytes().length - frame.from()))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new InvalidPayloadException(schema.description() + ": the bytes are not valid UTF-8");
        }
        String problem = JsonText.findError(text);
        if (problem != null) {
            throw new InvalidPayloadException(schema.description() + ": " + problem);
        }
        return new SchemaContent(schema, null, text, Map.of());
    }

    public RegisteredSchema schema() {
        return schema;
    }

    /** The full name of the Protobuf message; null for the other formats. */
    public String messageName() {
        return messageName;
    }

    public String json() {
        return text;
    }

    /** The branch of each Avro union that has several besides null, by the JSON Pointer of its value. */
    public Map<String, String> branches() {
        return branches;
    }

    DecodedContent shown() {
        return new DecodedContent(Format.SCHEMA, json(), schema.description() + (messageName == null ? "" : ", " + messageName), null);
    }
}
