package org.milena.schema.format;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.milena.schema.InvalidPayloadException;
import org.milena.schema.SchemaType;

/**
 * A schema with its references resolved. It is immutable and thread-safe, and takes some 10 to 50 times the memory of its text.
 *
 * <p>A <em>payload</em> is what follows the magic byte and the schema id in a record. For Protobuf it starts with the message indexes, which are
 * optional when reading because some clients omit them.
 */
public interface ParsedSchema {

    SchemaType type();

    /**
     * Returns the text to store and to compare. Texts that differ only in formatting have the same canonical text; referenced types stay names.
     * Parsing the canonical text gives the same canonical text again. A Protobuf schema given as a base64 descriptor becomes {@code .proto} text.
     */
    String canonicalText();

    /** Returns the canonical text with everything sorted whose order has no meaning, for {@code normalize=true}. */
    String normalizedText();

    /** Returns the text for {@code format=serialized}: a base64 {@code FileDescriptorProto} for Protobuf, otherwise the canonical text. */
    default String serializedText() {
        return canonicalText();
    }

    /** Returns the text indented over several lines, for display and for differences between versions. */
    String prettyText();

    /** Returns the full names of the Protobuf messages that a payload can hold, the default first. It is empty for the other formats. */
    default List<String> messageNames() {
        return List.of();
    }

    /** Returns the names from which Confluent's record name strategies derive a subject: Avro's type, JSON Schema's title, or the messages. */
    default List<String> recordNames() {
        return messageNames();
    }

    /** Returns the full name of the Protobuf message in the payload that starts at {@code from}. It is null for the other formats. */
    default String messageName(byte[] bytes, int from) throws InvalidPayloadException {
        return null;
    }

    /**
     * Returns why this schema cannot read all data written with another one; empty if it can. Each reason is a sentence that names the field.
     * {@link CompatibilityLevel#check} is the usual entry point.
     */
    List<String> problemsReading(ParsedSchema writer);

    /** Returns the changes from an earlier schema that pass as compatible, but make some clients misread values. Each names the field. */
    default List<String> warningsSince(ParsedSchema earlier) {
        return List.of();
    }

    /** Returns the places where clients encode different types with the same bytes. They are among the {@link #warningsSince warnings} too. */
    default List<String> ambiguities() {
        return List.of();
    }

    /** Checks the remaining bytes of the buffer, whose position is left unchanged. */
    void validate(ByteBuffer payload) throws InvalidPayloadException;

    /**
     * Decodes the payload that starts at {@code from}.
     *
     * @return null, or a {@code Map<String, Object>}, {@code List<Object>}, String, Boolean, Long, Double, BigDecimal, Instant or {@code byte[]}
     */
    Object decode(byte[] bytes, int from) throws InvalidPayloadException;

    /**
     * Encodes JSON as a payload. It accepts what {@link #decode} returns, written as JSON with bytes in base64 and instants in ISO 8601.
     *
     * @param messageName one of {@link #messageNames}, or null for the default
     */
    byte[] encode(String json, String messageName) throws InvalidPayloadException;

    /**
     * Encodes JSON with the given branches of its Avro unions.
     *
     * @param branches as in {@link DecodedValue}. A union without an entry takes the first branch that fits
     */
    default byte[] encode(String json, String messageName, Map<String, String> branches) throws InvalidPayloadException {
        return encode(json, messageName);
    }

    /** Decodes like {@link #decode}, and reports the branches of Avro unions. */
    default DecodedValue decodeWithBranches(byte[] bytes, int from) throws InvalidPayloadException {
        return new DecodedValue(decode(bytes, from), Map.of());
    }
}
