package org.milena.records.content;

import jakarta.json.JsonException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import org.apache.avro.AvroRuntimeException;

/** Reads content for people, and for expressions. It never fails: what can't be read as wanted is shown otherwise, with the reason. */
public final class ContentReader {

    /** A zero, then the schema's number in four bytes. */
    private static final int SCHEMA_BYTES = 5;
    private static final int BYTES_A_LINE = 16;

    private final SchemaRegistry registry;

    /** @param registry null when there is none */
    public ContentReader(SchemaRegistry registry) {
        this.registry = registry;
    }

    public boolean hasRegistry() {
        return registry != null;
    }

    /** Content as text; nothing in it is markup, and nothing is hidden. */
    public Shown show(Content content, Format format) {
        if (content.isNull()) {
            return Shown.as(format == Format.AUTO ? Format.TEXT : format, null);
        }
        switch (format) {
            case TEXT:
                String text = PlainText.decode(content);
                return text != null ? Shown.as(Format.TEXT, PlainText.visible(text)) : hex(content).with("This is not text in UTF-8");
            case JSON:
                return json(content);
            case HEX:
                return hex(content);
            case BASE64:
                return Shown.as(Format.BASE64, Base64.getEncoder().encodeToString(content.bytes()));
            case SCHEMA:
                return bySchema(content);
            default:
                return guess(content);
        }
    }

    /** What begins with a zero may have a schema, or be a number. Only a registry that fails to answer is worth a word. */
    private Shown guess(Content content) {
        String problem = null;
        if (registry != null && hasSchema(content)) {
            try {
                Shown bySchema = bySchema(content, registry.schema(schemaId(content)));
                if (bySchema.format() == Format.SCHEMA) {
                    return bySchema;
                }
                problem = bySchema.problem();
            } catch (RegistryException e) {
                problem = e.isUnknown() ? null : e.getMessage();
            }
        }
        String text = PlainText.decode(content);
        if (text == null || !PlainText.isReadable(text)) {
            return hex(content).with(problem);
        }
        boolean json = JsonText.mayBe(text) && JsonText.problem(text) == null;
        return Shown.as(json ? Format.JSON : Format.TEXT, PlainText.visible(json ? JsonText.indent(text) : text)).with(problem);
    }

    private static Shown json(Content content) {
        String text = PlainText.decode(content);
        if (text == null) {
            return hex(content).with("This is no JSON: it is not text in UTF-8");
        }
        String problem = content.isCut() ? "only its beginning is here" : JsonText.problem(text);
        return problem == null ? Shown.as(Format.JSON, PlainText.visible(JsonText.indent(text)))
                : Shown.as(Format.TEXT, PlainText.visible(text)).with("This can't be read as JSON: " + problem);
    }

    private static boolean hasSchema(Content content) {
        return content.bytes().length >= SCHEMA_BYTES && content.bytes()[0] == 0;
    }

    private static int schemaId(Content content) {
        return ByteBuffer.wrap(content.bytes()).getInt(1);
    }

    /** Its beginning in a line, for a list; null when there is no content. */
    public String preview(Content content, int length) {
        if (content.isNull()) {
            return null;
        }
        String text = null;
        if (registry != null && hasSchema(content)) {
            Object value = value(content);
            text = value instanceof byte[] ? null : JsonText.write(value);
        }
        if (text == null) {
            Content beginning = new Content(Arrays.copyOf(content.bytes(), Math.min(content.bytes().length, 4 * length)), content.size());
            text = PlainText.decode(beginning);
            if (text == null || !PlainText.isReadable(text)) {
                text = hex(Content.of(Arrays.copyOf(beginning.bytes(), Math.min(beginning.bytes().length, BYTES_A_LINE)))).text();
                return content.size() > BYTES_A_LINE ? text + " …" : text;
            }
        }
        String line = PlainText.visible(text.strip().replaceAll("\\s+", " "));
        return line.length() > length ? line.substring(0, line.offsetByCodePoints(0, line.codePointCount(0, length))) + "…" : line;
    }

    /** In hex with the problem when it can't be read by a schema. */
    private Shown bySchema(Content content) {
        if (registry == null) {
            return hex(content).with("No schema registry is set (milena.schema.registry.url)");
        }
        if (!hasSchema(content)) {
            return hex(content).with("This does not begin with the number of a schema");
        }
        try {
            return bySchema(content, registry.schema(schemaId(content)));
        } catch (RegistryException e) {
            return hex(content).with(e.getMessage());
        }
    }

    private static Shown bySchema(Content content, RegisteredSchema schema) {
        if (content.isCut()) {
            return hex(content).with(schema.description() + ": only the beginning is here, which can't be read by itself");
        }
        try {
            if (schema.avro() != null) {
                String json = JsonText.write(AvroContent.read(schema.avro(), content.bytes(), SCHEMA_BYTES));
                return new Shown(Format.SCHEMA, PlainText.visible(JsonText.indent(json)), schema.description(), null);
            }
            if (schema.type().equals("JSON")) {
                String text = jsonBehindSchema(content);
                String problem = JsonText.problem(text);
                if (problem == null) {
                    return new Shown(Format.SCHEMA, PlainText.visible(JsonText.indent(text)), schema.description(), null);
                }
                return hex(content).with(schema.description() + ": " + problem);
            }
            return hex(content).with(schema.description() + ": only Avro and JSON Schema can be read here");
        } catch (IOException | AvroRuntimeException e) {
            return hex(content).with(schema.description() + ": the bytes don't go with it (" + e.getMessage() + ")");
        }
    }

    /** Content for a file: text as it is, JSON where a schema gives it, all else in base64. */
    public Exported export(Content content) {
        if (content.isNull()) {
            return new Exported("null", null);
        }
        Object value = registry != null && hasSchema(content) ? value(content) : null;
        if (value != null && !(value instanceof byte[])) {
            return new Exported("schema", JsonText.write(value));
        }
        String text = PlainText.decode(content);
        return text != null && PlainText.isReadable(text) ? new Exported("text", text)
                : new Exported("base64", Base64.getEncoder().encodeToString(content.bytes()));
    }

    private static String jsonBehindSchema(Content content) {
        return new String(content.bytes(), SCHEMA_BYTES, content.bytes().length - SCHEMA_BYTES, StandardCharsets.UTF_8);
    }

    /**
     * What an expression sees: objects as maps, arrays as lists, other text as a string, and bytes where it is no text. Numbers and words in text
     * stay text, so that a key 42 equals "42".
     */
    public Object value(Content content) {
        if (content.isNull()) {
            return null;
        }
        if (registry != null && hasSchema(content) && !content.isCut()) {
            try {
                RegisteredSchema schema = registry.schema(schemaId(content));
                if (schema.avro() != null) {
                    return AvroContent.read(schema.avro(), content.bytes(), SCHEMA_BYTES);
                }
                if (schema.type().equals("JSON")) {
                    return JsonText.parse(jsonBehindSchema(content));
                }
            } catch (RegistryException | IOException | JsonException e) {
                return content.bytes();
            }
        }
        String text = PlainText.decode(content);
        if (text == null || !PlainText.isReadable(text)) {
            return content.bytes();
        }
        try {
            return JsonText.mayBe(text) ? JsonText.parse(text) : text;
        } catch (JsonException e) {
            return text;
        }
    }

    /** Up to sixteen bytes in a line; more in lines with their place before and their letters behind. */
    private static Shown hex(Content content) {
        byte[] bytes = content.bytes();
        StringBuilder out = new StringBuilder(bytes.length * 5);
        boolean dump = bytes.length > BYTES_A_LINE;
        for (int from = 0; from < bytes.length; from += BYTES_A_LINE) {
            if (dump) {
                out.append(from == 0 ? "" : "\n").append(String.format("%08x  ", from));
            }
            StringBuilder letters = new StringBuilder(BYTES_A_LINE);
            for (int i = from; i < from + BYTES_A_LINE; i++) {
                if (i < bytes.length) {
                    out.append(i == from ? "" : " ").append(Character.forDigit(bytes[i] >> 4 & 15, 16)).append(Character.forDigit(bytes[i] & 15, 16));
                    letters.append(bytes[i] >= ' ' && bytes[i] < 0x7f ? (char) bytes[i] : '.');
                } else if (dump) {
                    out.append("   ");
                }
            }
            if (dump) {
                out.append("  ").append(letters);
            }
        }
        return Shown.as(Format.HEX, out.toString());
    }
}
