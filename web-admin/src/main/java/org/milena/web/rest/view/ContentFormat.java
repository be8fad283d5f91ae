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

/** How keys and values of records, which are bytes, stand in JSON. Nothing is lost on either way: what a format can't express, it refuses. */
public enum ContentFormat {

    /** A string of the bytes' characters in UTF-8. */
    TEXT {
        @Override
        Optional<JsonValue> show(byte[] content) {
            try {
                return Optional.of(string(StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(content)).toString()));
            } catch (CharacterCodingException e) {
                return Optional.empty();
            }
        }

        @Override
        byte[] read(String field, JsonValue content) {
            return utf8(field, text(field, content));
        }
    },

    /** The JSON value that the bytes are. */
    JSON {
        @Override
        Optional<JsonValue> show(byte[] content) {
            try {
                JsonValue value = JsonInput.parse(content);
                encode(value.toString());
                return value.getValueType() == ValueType.NULL ? Optional.empty() : Optional.of(value); // null would say that there is nothing
            } catch (InvalidBodyException | CharacterCodingException e) {
                return Optional.empty();
            }
        }

        @Override
        byte[] read(String field, JsonValue content) {
            return utf8(field, content.toString());
        }
    },

    /** The bytes in Base64. */
    BASE64 {
        @Override
        Optional<JsonValue> show(byte[] content) {
            return Optional.of(string(Base64.getEncoder().encodeToString(content)));
        }

        @Override
        byte[] read(String field, JsonValue content) {
            return decoded(field, text(field, content));
        }
    },

    /** The number in eight bytes, as Kafka's LongSerializer writes it. */
    LONG {
        @Override
        Optional<JsonValue> show(byte[] content) {
            return content.length == Long.BYTES ? Optional.of(PROVIDER.createValue(ByteBuffer.wrap(content).getLong())) : Optional.empty();
        }

        @Override
        byte[] read(String field, JsonValue content) {
            return number(field, content, Format.LONG);
        }
    },

    /** The number in four bytes, as Kafka's IntegerSerializer writes it. */
    INTEGER {
        @Override
        Optional<JsonValue> show(byte[] content) {
            return content.length == Integer.BYTES ? Optional.of(PROVIDER.createValue(ByteBuffer.wrap(content).getInt())) : Optional.empty();
        }

        @Override
        byte[] read(String field, JsonValue content) {
            return number(field, content, Format.INTEGER);
        }
    },

    /** JSON that {@link SchemaDecoder} and {@link SchemaEncoder} convert from and to the schema registry's wire format. */
    SCHEMA {
        @Override
        Optional<JsonValue> show(byte[] content) {
            return JSON.show(content);
        }

        @Override
        byte[] read(String field, JsonValue content) {
            return JSON.read(field, content);
        }
    };

    private static final JsonProvider PROVIDER = JsonProvider.provider();

    /** Empty when it is not of this format. */
    abstract Optional<JsonValue> show(byte[] content);

    /** @param content not null, in Java as in JSON */
    abstract byte[] read(String field, JsonValue content);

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

    static byte[] decoded(String field, String base64) {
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

    /** Fails for half a character, which {@link String#getBytes} would replace. */
    private static byte[] encode(String text) throws CharacterCodingException {
        ByteBuffer bytes = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text));
        byte[] exact = new byte[bytes.remaining()];
        bytes.get(exact);
        return exact;
    }
}
