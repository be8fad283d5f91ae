package org.milena.web.rest.view;

import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.JsonValue.ValueType;
import jakarta.json.spi.JsonProvider;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import org.milena.records.content.ContentWriter;
import org.milena.records.content.Format;
import org.milena.web.rest.json.InvalidBodyException;
import org.milena.web.rest.json.InvalidFieldException;
import org.milena.web.rest.json.JsonInput;

/** The JSON representation of the bytes of a record key or value. In both directions, a format rejects content that it cannot represent. */
public enum ContentFormat {

    /** The bytes as a UTF-8 string. */
    TEXT {
        @Override
        Optional<JsonValue> toJson(byte[] content) {
            try {
                return Optional.of(string(StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(content)).toString()));
            } catch (CharacterCodingException e) {
                return Optional.empty();
            }
        }

        @Override
        byte[] toBytes(String field, JsonValue content) {
            return utf8(field, text(field, content));
        }
    },

    /** The bytes parsed as a JSON value. */
    JSON {
        @Override
        Optional<JsonValue> toJson(byte[] content) {
            try {
                JsonValue value = JsonInput.parse(content);
                encode(value.toString()); // only to reject unpaired surrogates
                // A JSON null is rejected, because in the response it would look like a record with a null key or value.
                return value.getValueType() == ValueType.NULL ? Optional.empty() : Optional.of(value);
            } catch (InvalidBodyException | CharacterCodingException e) {
                return Optional.empty();
            }
        }

        @Override
        byte[] toBytes(String field, JsonValue content) {
            return utf8(field, content.toString());
        }
    },

    /** The bytes in Base64. */
    BASE64 {
        @Override
        Optional<JsonValue> toJson(byte[] content) {
            return Optional.of(string(Base64.getEncoder().encodeToString(content)));
        }

        @Override
        byte[] toBytes(String field, JsonValue content) {
            return decodeBase64(field, text(field, content));
        }
    },

    /** An eight-byte number, as Kafka's LongSerializer writes it. */
    LONG {
        @Override
        Optional<JsonValue> toJson(byte[] content) {
            return content.length == Long.BYTES ? Optional.of(PROVIDER.createValue(ByteBuffer.wrap(content).getLong())) : Optional.empty();
        }

        @Override
        byte[] toBytes(String field, JsonValue content) {
            return number(field, content, Format.LONG);
        }
    },

    /** A four-byte number, as Kafka's IntegerSerializer writes it. */
    INTEGER {
        @Override
        Optional<JsonValue> toJson(byte[] content) {
            return content.length == Integer.BYTES ? Optional.of(PROVIDER.createValue(ByteBuffer.wrap(content).getInt())) : Optional.empty();
        }

        @Override
        byte[] toBytes(String field, JsonValue content) {
            return number(field, content, Format.INTEGER);
        }
    },

    /** JSON that {@link SchemaDecoder} and {@link SchemaEncoder} convert from and to the schema registry's wire format. */
    SCHEMA {
        @Override
        Optional<JsonValue> toJson(byte[] content) {
            return JSON.toJson(content);
        }

        @Override
        byte[] toBytes(String field, JsonValue content) {
            return JSON.toBytes(field, content);
        }
    };

    private static final JsonProvider PROVIDER = JsonProvider.provider();

    /** Converts bytes to JSON. Returns empty if they are not valid in this format. */
    abstract Optional<JsonValue> toJson(byte[] content);

    /**
     * Converts JSON to bytes.
     *
     * @param field   the path in the request body, for error messages
     * @param content neither null nor a JSON null
     */
    abstract byte[] toBytes(String field, JsonValue content);

    static JsonValue string(String text) {
        return PROVIDER.createValue(text);
    }

    private static String text(String field, JsonValue content) {
        if (content instanceof JsonString string) {
            return string.getString();
        }
        throw new InvalidFieldException(field, "must be a string. To produce other JSON values, add format=json or keyFormat=json to the URL");
    }

    /** A string of digits is accepted too, because JavaScript's numbers cannot hold every Long. */
    private static byte[] number(String field, JsonValue content, Format format) {
        try {
            return ContentWriter.write(content instanceof JsonString string ? string.getString() : content.toString(), format);
        } catch (IllegalArgumentException e) {
            throw new InvalidFieldException(field, "is invalid: " + e.getMessage());
        }
    }

    static byte[] decodeBase64(String field, String base64) {
        try {
            return Base64.getDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            throw new InvalidFieldException(field, "must be valid Base64");
        }
    }

    private static byte[] utf8(String field, String text) {
        try {
            return encode(text);
        } catch (CharacterCodingException e) {
            throw new InvalidFieldException(field, "contains an unpaired surrogate, which UTF-8 cannot encode");
        }
    }

    /** Fails for an unpaired surrogate, which {@link String#getBytes} would silently replace. */
    private static byte[] encode(String text) throws CharacterCodingException {
        ByteBuffer bytes = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text));
        byte[] exact = new byte[bytes.remaining()];
        bytes.get(exact);
        return exact;
    }
}
