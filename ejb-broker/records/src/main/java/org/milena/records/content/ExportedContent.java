package org.milena.records.content;

import java.util.Map;

/**
 * A key, value or header value as it is written to an export file.
 *
 * @param format   {@code text}, {@code base64}, {@code schema} for JSON that was decoded with a schema, or the string {@code null} for null content
 * @param text     the content in that format; null for null content
 * @param branches which branch of each Avro union the content uses, so that it can be encoded the same way again; see {@link
 *     SchemaContent#branches}
 */
public record ExportedContent(String format, String text, Map<String, String> branches) {

    public ExportedContent(String format, String text) {
        this(format, text, Map.of());
    }
}
