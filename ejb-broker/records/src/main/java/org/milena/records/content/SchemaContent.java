package org.milena.records.content;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.milena.records.schema.InvalidPayloadException;
import org.milena.records.schema.SchemaType;

/** A key or value that was decoded with its registered schema. For one thread. */
public final class SchemaContent {

    private final RegisteredSchema schema;
    private final String messageName;
    /** The payload of a JSON Schema, which is shown as it was written; null for the other formats. */
    private final String text;
    private final Object value;

    private SchemaContent(RegisteredSchema schema, String messageName, String text, Object value) {
        this.schema = schema;
        this.messageName = messageName;
        this.text = text;
        this.value = value;
    }

    /** @throws InvalidPayloadException with a message that names the schema */
    static SchemaContent decode(Content content, SchemaFrame frame, RegisteredSchema schema) throws InvalidPayloadException {
        if (content.isCut()) {
            throw new InvalidPayloadException(schema.description() + ": truncated content cannot be decoded");
        }
        if (schema.parsed().type() == SchemaType.JSON) {
            return json(frame, schema);
        }
        try {
            Object value = schema.parsed().decode(frame.bytes(), frame.from());
            return new SchemaContent(schema, schema.parsed().messageName(frame.bytes(), frame.from()), null, value);
        } catch (InvalidPayloadException e) {
            throw new InvalidPayloadException(schema.description() + ": the bytes do not match the schema (" + e.getMessage() + ")");
        }
    }

    private static SchemaContent json(SchemaFrame frame, RegisteredSchema schema) throws InvalidPayloadException {
        String text;
        try {
            text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(frame.bytes(), frame.from(), frame.bytes().length - frame.from()))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new InvalidPayloadException(schema.description() + ": the bytes are not valid UTF-8");
        }
        String problem = JsonText.problem(text);
        if (problem != null) {
            throw new InvalidPayloadException(schema.description() + ": " + problem);
        }
        return new SchemaContent(schema, null, text, null);
    }

    public RegisteredSchema schema() {
        return schema;
    }

    /** The full name of the Protobuf message; null for the other formats. */
    public String messageName() {
        return messageName;
    }

    public String json() {
        return text != null ? text : JsonText.write(value);
    }

    /** Maps, lists and scalars, for an expression. */
    Object value() {
        return text != null ? JsonText.parse(text) : value;
    }

    Shown shown() {
        return new Shown(Format.SCHEMA, json(), schema.description() + (messageName == null ? "" : ", " + messageName), null);
    }
}
