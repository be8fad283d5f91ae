package org.milena.web.messages.page;

import org.milena.records.content.Content;
import org.milena.records.content.ContentReader;
import org.milena.records.content.DecodedContent;
import org.milena.records.content.Format;

/**
 * A key, a value or a header value in one line.
 *
 * @param text  empty for null and for empty content
 * @param label the bundle key of a badge that tells these two apart, or names a binary format; null if there is no badge
 */
public record Preview(String text, String label) {

    /** @param nullLabel the label of null content */
    static Preview of(Content content, DecodedContent decoded, int length, String nullLabel) {
        if (content.isNull() || content.size() == 0) {
            return new Preview("", content.isNull() ? nullLabel : "content.empty");
        }
        boolean text = decoded.format() == Format.TEXT || decoded.format().isJson() || decoded.format() == Format.UUID;
        String label = content.isTruncated() ? "content.truncated" : text ? null : "format." + SearchParameters.formatName(decoded.format());
        return new Preview(ContentReader.preview(content, decoded, length), label);
    }
}
