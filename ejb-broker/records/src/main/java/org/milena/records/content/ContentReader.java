package org.milena.records.content;

import jakarta.json.JsonException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.UUID;
import java.util.regex.Pattern;
import org.milena.schema.InvalidPayloadException;
import org.milena.schema.client.RegistryClientException;
import org.milena.schema.client.RegistryClientException.Kind;
import org.milena.schema.wire.SchemaFrame;
import org.milena.schema.wire.SchemaId;

/**
 * Decodes record keys and values. Content that does not fit the requested format is returned in another format, together with the reason. Only
 * {@link #decodeWithSchema(Content)} throws an exception instead.
 */
public final class ContentReader {

    private static final int BYTES_PER_LINE = 16;
    private static final int UUID_BYTES = 16;
    private static final Pattern WHITESPACE = Pattern.compile("\\s+");

    private final SchemaRegistry registry;
    private final String topic;

    /** @param registry null if no schema registry is available */
    public ContentReader(SchemaRegistry registry) {
        this(registry, null);
    }

    private ContentReader(SchemaRegistry registry, String topic) {
        this.registry = registry;
        this.topic = topic;
    }

    /** Returns a reader for the records of one topic. It resolves schema ids in the schema registry context that holds the topic's subjects. */
    public ContentReader forTopic(String name) {
        return new ContentReader(registry, name);
    }

    /** Decodes content without changing its text. The text is null for null content and for {@link Format#HEX}, which needs only the bytes. */
    public DecodedContent decode(Content content, Format format) {
        if (content.isNull()) {
            return DecodedContent.of(format == Format.AUTO ? Format.TEXT : format, null);
        }
        ByteBuffer bytes = ByteBuffer.wrap(content.bytes());
        return switch (format) {
            case AUTO -> detect(content);
            case TEXT -> text(content);
            case JSON -> json(content);
            case HEX -> binary(null);
            case BASE64 -> DecodedContent.of(format, Base64.getEncoder().encodeToString(content.bytes()));
            case LONG -> content.size() == Long.BYTES ? DecodedContent.of(format, Long.toString(bytes.getLong()))
                    : detect(content).withProblem("A Long has 8 bytes, not " + content.size());
            case INTEGER -> content.size() == Integer.BYTES ? DecodedContent.of(format, Integer.toString(bytes.getInt()))
                    : detect(content).withProblem("An Integer has 4 bytes, not " + content.size());
            case UUID -> uuid(content);
            case SCHEMA -> decodeWithSchemaOrHex(content);
        };
    }

    /** Decodes content for display: JSON is indented, and invisible characters are replaced by visible ones. */
    public DecodedContent decodeForDisplay(Content content, Format format) {
        DecodedContent decoded = decode(content, format);
        if (content.isNull()) {
            return decoded;
        }
        String text = decoded.format() == Format.HEX ? hexDump(content.bytes())
                : PlainText.escapeInvisible(decoded.format().isJson() ? JsonEscapes.decodeLetters(JsonText.indent(decoded.text())) : decoded.text());
        return new DecodedContent(decoded.format(), text, decoded.schema(), decoded.problem());
    }

    /**
     * Returns the beginning of the content as one line, or null for null content.
     *
     * @param decoded the result of {@link #decode} for this content
     * @param length the maximum number of characters before the ellipsis; binary content is shown as its first 16 bytes instead
     */
    public static String preview(Content content, DecodedContent decoded, int length) {
        if (content.isNull()) {
            return null;
        }
        if (decoded.format() == Format.HEX) {
            return hexDump(Arrays.copyOf(content.bytes(), Math.min(content.size(), BYTES_PER_LINE)))
                    + (content.size() > BYTES_PER_LINE ? " …" : "");
        }
        // Only a prefix is processed. It is several times the requested length, because collapsing whitespace and decoding escapes shorten it.
        String text = decoded.text().substring(0, Math.min(decoded.text().length(), 8 * length));
        String line = WHITESPACE.matcher(JsonText.looksLikeJson(text) ? JsonEscapes.decodeLetters(text) : text).replaceAll(" ");
        return PlainText.abbreviate(PlainText.escapeInvisible(line), length, text.length() < decoded.text().length());
    }

    /** Decodes content for {@link Format#AUTO}: with its schema if it names one, and otherwise in the format that its bytes suggest. */
    private DecodedContent detect(Content content) {
        SchemaFrame frame = findSchemaFrame(content);
        if (frame == null) {
            return detectWithoutSchema(content);
        }
        try {
            return decodeWithSchema(content, false).shown();
        } catch (RegistryClientException | InvalidPayloadException e) {
            DecodedContent plain = detectWithoutSchema(content);
            if (frame.inHeader()) {
                return plain.format() == Format.JSON ? plain.withProblem(e.getMessage()) : binary(e.getMessage());
            }
            // A Long between 2^24 and 2^56 also begins with a zero byte and a positive number, which look like the magic byte and a schema id.
            boolean falsePositive = e instanceof RegistryClientException failure ? failure.kind() == Kind.NOT_FOUND : plain.format() == Format.LONG;
            return falsePositive ? plain : binary(e.getMessage());
        }
    }

    private DecodedContent detectWithoutSchema(Content content) {
        String text = PlainText.decode(content);
        if (text != null && PlainText.isReadable(text)) {
            return DecodedContent.of(JsonText.looksLikeJson(text) && JsonText.findError(text) == null ? Format.JSON : Format.TEXT, text);
        }
        return switch (content.size()) {
            case Integer.BYTES -> decode(content, Format.INTEGER);
            case Long.BYTES -> decode(content, Format.LONG);
            case UUID_BYTES -> isStandard(binaryUuid(content)) ? uuid(content) : binary(null);
            default -> binary(null);
        };
    }

    /** Returns the result for content that is shown as hex digits. {@code problem} is the reason why decoding failed, or null. */
    private static DecodedContent binary(String problem) {
        return DecodedContent.of(Format.HEX, null).withProblem(problem);
    }

    private static DecodedContent text(Content content) {
        String text = PlainText.decode(content);
        return text != null ? DecodedContent.of(Format.TEXT, text) : binary("The bytes are not valid UTF-8");
    }

    private static DecodedContent json(Content content) {
        DecodedContent text = text(content);
        if (text.problem() != null) {
            return text;
        }
        String problem = content.isTruncated() ? "it is truncated" : JsonText.findError(text.text());
        return problem == null ? DecodedContent.of(Format.JSON, text.text()) : text.withProblem("Invalid JSON: " + problem);
    }

    private DecodedContent uuid(Content content) {
        if (content.size() == UUID_BYTES) {
            return DecodedContent.of(Format.UUID, binaryUuid(content).toString());
        }
        String text = PlainText.decode(content);
        return text != null && ContentWriter.UUID.matcher(text).matches() ? DecodedContent.of(Format.UUID, text)
                : detect(content).withProblem("A UUID has 36 characters or 16 bytes");
    }

    private static UUID binaryUuid(Content content) {
        ByteBuffer bytes = ByteBuffer.wrap(content.bytes());
        return new UUID(bytes.getLong(), bytes.getLong());
    }

    /** Whether the UUID has the variant and one of the versions of RFC 9562. */
    private static boolean isStandard(UUID uuid) {
        return uuid.variant() == 2 && uuid.version() >= 1 && uuid.version() <= 8;
    }

    /** Splits the content into its schema id and payload. Returns null if it names no schema, or if there is no registry. */
    private SchemaFrame findSchemaFrame(Content content) {
        return registry == null ? null : SchemaFrame.of(content.schemaHeader(), content.bytes());
    }

    private RegisteredSchema schema(Content content, SchemaId id) {
        if (id.guid() == null && id.number() <= 0) { // Every small Long looks like a magic byte followed by schema id 0.
            throw new RegistryClientException(Kind.NOT_FOUND, "The schema registry has no schema " + id, null);
        }
        return registry.schema(id, topic == null || content.part() == null ? null : content.part().subject(topic));
    }

    /**
     * Decodes content with the schema that it names. The content must not be null. The message of either exception can be shown to a user.
     *
     * @throws RegistryClientException if the schema cannot be obtained
     */
    public SchemaContent decodeWithSchema(Content content) throws InvalidPayloadException {
        return decodeWithSchema(content, true);
    }

    /** @param withBranches whether to also record which branch of each Avro union a value uses; only needed to encode the value again */
    private SchemaContent decodeWithSchema(Content content, boolean withBranches) throws InvalidPayloadException {
        if (registry == null) {
            throw new RegistryClientException(Kind.UNAVAILABLE, "No schema registry is available", null);
        }
        SchemaFrame frame = findSchemaFrame(content);
        if (frame == null) {
            throw new InvalidPayloadException("The bytes do not begin with a schema id");
        }
        return SchemaContent.decode(content, frame, schema(content, frame.id()), withBranches);
    }

    private DecodedContent decodeWithSchemaOrHex(Content content) {
        try {
            return decodeWithSchema(content, false).shown();
        } catch (RegistryClientException | InvalidPayloadException e) {
            return binary(e.getMessage());
        }
    }

    /** Returns the text for a user to copy: the decoded text without changes for display, or hex digits for binary content. */
    public String originalText(Content content, Format format) {
        DecodedContent decoded = decode(content, format);
        return decoded.format() == Format.HEX && !content.isNull() ? HexFormat.of().formatHex(content.bytes()) : decoded.text();
    }

    /** Converts content for an export file: to JSON if a schema decodes it, to unchanged text if it is readable, and otherwise to base64. */
    public ExportedContent export(Content content) {
        if (content.isNull()) {
            return new ExportedContent("null", null);
        }
        if (findSchemaFrame(content) == null) {
            return exportWithoutSchema(content);
        }
        try {
            SchemaContent decoded = decodeWithSchema(content);
            return new ExportedContent("schema", decoded.json(), decoded.branches());
        } catch (RegistryClientException | InvalidPayloadException e) {
            return exportWithoutSchema(content);
        }
    }

    private static ExportedContent exportWithoutSchema(Content content) {
        String text = PlainText.decode(content);
        return text != null && PlainText.isReadable(text) ? new ExportedContent("text", text)
                : new ExportedContent("base64", Base64.getEncoder().encodeToString(content.bytes()));
    }

    /**
     * Returns the value that a filter expression sees: a {@code Long} or a UUID string if {@code format} requests one and the content fits it, and
     * otherwise the same as {@link #filterValue(Content)}.
     */
    public Object filterValue(Content content, Format format) {
        DecodedContent decoded = format == Format.LONG || format == Format.INTEGER || format == Format.UUID ? decode(content, format) : null;
        if (decoded == null || decoded.text() == null || decoded.problem() != null) {
            return filterValue(content);
        }
        return format == Format.UUID ? decoded.text() : (Object) Long.valueOf(decoded.text());
    }

    /**
     * Returns the value that a filter expression sees: a map for an object, a list for an array, a string for other text, and bytes for binary
     * content. Text that is a JSON number or literal remains a string, so that the key 42 equals "42".
     */
    public Object filterValue(Content content) {
        if (content.isNull()) {
            return null;
        }
        SchemaFrame frame = findSchemaFrame(content);
        if (frame != null) {
            try {
                return SchemaContent.value(content, frame, schema(content, frame.id()));
            } catch (RegistryClientException | InvalidPayloadException e) {
                return detectWithoutSchema(content).format() == Format.JSON ? valueWithoutSchema(content) : content.bytes();
            }
        }
        return valueWithoutSchema(content);
    }

    private static Object valueWithoutSchema(Content content) {
        String text = PlainText.decode(content);
        if (text == null || !PlainText.isReadable(text)) {
            return content.bytes();
        }
        try {
            return JsonText.looksLikeJson(text) ? JsonText.parse(text) : text;
        } catch (JsonException e) {
            return text;
        }
    }

    /** Formats up to 16 bytes as one line of hex digits, and more as a dump with positions and ASCII characters. */
    private static String hexDump(byte[] bytes) {
        StringBuilder out = new StringBuilder(bytes.length * 5);
        boolean dump = bytes.length > BYTES_PER_LINE;
        for (int from = 0; from < bytes.length; from += BYTES_PER_LINE) {
            if (dump) {
                out.append(from == 0 ? "" : "\n").append(String.format("%08x  ", from));
            }
            StringBuilder ascii = new StringBuilder(BYTES_PER_LINE);
            for (int i = from; i < from + BYTES_PER_LINE; i++) {
                if (i < bytes.length) {
                    out.append(i == from ? "" : " ").append(Character.forDigit(bytes[i] >> 4 & 15, 16)).append(Character.forDigit(bytes[i] & 15, 16));
                    ascii.append(bytes[i] >= ' ' && bytes[i] < 0x7f ? (char) bytes[i] : '.');
                } else if (dump) {
                    out.append("   ");
                }
            }
            if (dump) {
                out.append("  ").append(ascii);
            }
        }
        return out.toString();
    }
}
