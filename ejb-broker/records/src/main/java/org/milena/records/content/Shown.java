package org.milena.records.content;

/**
 * The result of decoding a key, value or header value.
 *
 * @param format  the format in which the content was decoded; never {@link Format#AUTO}
 * @param text    null for null content, and for {@link Format#HEX} unless the content was decoded for display
 * @param schema  a description of the schema that was used, such as "Avro, schema 12"; null if none was used
 * @param problem why it could not be decoded in the requested format; null if it could
 */
public record Shown(Format format, String text, String schema, String problem) {

    static Shown as(Format format, String text) {
        return new Shown(format, text, null, null);
    }

    Shown with(String newProblem) {
        return new Shown(format, text, schema, newProblem);
    }
}
