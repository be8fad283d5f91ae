package org.milena.web.messages;

import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.records.content.Content;
import org.milena.records.content.ContentReader;
import org.milena.records.content.Format;

/**
 * The key and the value of a record, decoded and each in one line, for a list.
 *
 * @param key   null if the record has none
 * @param value null if the record has none
 */
public record RecordLine(String key, String value) {

    private static final int KEY_CHARACTERS = 100;
    private static final int VALUE_CHARACTERS = 300;

    public static RecordLine of(StoredRecord record, ContentReader reader) {
        return new RecordLine(line(Content.ofKey(record), reader, KEY_CHARACTERS), line(Content.ofValue(record), reader, VALUE_CHARACTERS));
    }

    private static String line(Content content, ContentReader reader, int length) {
        return content.isNull() ? null : ContentReader.preview(content, reader.decode(content, Format.AUTO), length);
    }
}
