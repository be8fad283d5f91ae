package org.milena.records.content;

/**
 * The result of decoding a key, value or header value.
 *
 * @param format  the format in which the content was decoded; never {@link Format#AUTO}
 * @param text    null for null content, and for {@link Format#HEX} unless the content was decoded for display
 * @param schema  a description of the schema that was used, such as "Avro, schema 12"; null if none was used
 * @param problem why it could not be decoded in the requested format; null if it could
 */
public record DecodedContent(Format format, String text, String schema, String problem) {

    static DecodedContent of(Format format, String text) {
        return new DecodedContent(format, text, null, null);
    }

    DecodedContent withProblem(String newProblem) {
        return new DecodedContent(format, text, schema, newProblem);
    }
}
