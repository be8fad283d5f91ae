package org.milena.web.messages.page;

import java.util.List;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.records.content.Content;
import org.milena.records.content.ContentReader;
import org.milena.records.content.Format;
import org.milena.records.content.PlainText;

/** A header for display, with its whole value. */
public record HeaderRow(String name, Preview value) {

    static List<HeaderRow> of(List<Header> headers, ContentReader reader, Format format) {
        return headers.stream().map(header -> {
            Content value = Content.of(header);
            String label = Preview.of(value, reader.decode(value, format), 1, "content.null").label();
            String text = value.isNull() ? "" : reader.decodeForDisplay(value, format).text();
            return new HeaderRow(PlainText.escapeInvisible(header.name()), new Preview(text, label));
        }).toList();
    }
}
