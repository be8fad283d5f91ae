package org.milena.records.content;

/**
 * Content for a file.
 *
 * @param format text, base64, schema for JSON that was made by a schema, or null when there is no content
 * @param text   null when there is none
 */
public record Exported(String format, String text) {
}
