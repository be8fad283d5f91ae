package org.milena.web.messages;

import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonBuilderFactory;
import jakarta.json.JsonObjectBuilder;
import java.io.IOException;
import java.io.Writer;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.records.Message;
import org.milena.records.content.Content;
import org.milena.records.content.ContentReader;
import org.milena.records.content.Exported;
import org.milena.web.page.Csv;

/** A file of messages, one a line. */
public enum Export {

    /** For spreadsheets: it begins with a byte order mark, by which they know UTF-8, and no cell is taken for a formula. */
    CSV("csv", "text/csv") {
        @Override
        void begin(Writer out) throws IOException {
            out.write(Csv.BEGIN + "partition,offset,timestamp,key format,key,value format,value,headers\r\n");
        }

        @Override
        void write(Message message, ContentReader reader, Writer out) throws IOException {
            StoredRecord stored = message.stored();
            Exported key = reader.export(Content.ofKey(stored));
            Exported value = reader.export(Content.ofValue(stored));
            out.write(message.partition() + "," + stored.offset() + "," + stored.timestamp() + "," + key.format() + "," + Csv.cell(key.text()) + ","
                    + value.format() + "," + Csv.cell(value.text()) + ","
                    + Csv.cell(stored.headers().isEmpty() ? null : headers(stored, reader).build().toString()) + "\r\n");
        }
    },

    /** For programs: JSON objects. */
    JSON_LINES("jsonl", "application/x-ndjson") {
        @Override
        void begin(Writer out) {
            // has no header
        }

        @Override
        void write(Message message, ContentReader reader, Writer out) throws IOException {
            StoredRecord stored = message.stored();
            JsonObjectBuilder line = JSON.createObjectBuilder().add("partition", message.partition()).add("offset", stored.offset())
                    .add("timestamp", stored.timestamp().toString());
            add(line, "key", reader.export(Content.ofKey(stored)));
            add(line, "value", reader.export(Content.ofValue(stored)));
            if (stored.value() != null && stored.value().length < stored.valueBytes()) {
                line.add("valueBytes", stored.valueBytes());
            }
            out.write(line.add("headers", headers(stored, reader)).build().toString() + "\n");
        }
    };

    private static final JsonBuilderFactory JSON = Json.createBuilderFactory(Map.of());
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

    private final String ending;
    private final String contentType;

    Export(String ending, String contentType) {
        this.ending = ending;
        this.contentType = contentType;
    }

    abstract void begin(Writer out) throws IOException;

    abstract void write(Message message, ContentReader reader, Writer out) throws IOException;

    /** Writes line by line: what is written is not kept. */
    public void write(Iterable<Message> messages, ContentReader reader, Writer out) throws IOException {
        begin(out);
        for (Message message : messages) {
            write(message, reader, out);
        }
    }

    public String contentType() {
        return contentType + ";charset=UTF-8";
    }

    /** Made of letters that are safe in a header and on each file system. */
    public String fileName(String topic, Instant time) {
        return topic.replaceAll("[^A-Za-z0-9._-]", "_").replaceAll("^\\.+", "") + "-" + TIME.format(time) + "." + ending;
    }

    private static JsonArrayBuilder headers(StoredRecord stored, ContentReader reader) {
        JsonArrayBuilder headers = JSON.createArrayBuilder();
        for (Header header : stored.headers()) {
            JsonObjectBuilder entry = JSON.createObjectBuilder().add("name", header.name());
            add(entry, "value", reader.export(Content.of(header)));
            headers.add(entry);
        }
        return headers;
    }

    /** Text needs no word on its format. */
    private static void add(JsonObjectBuilder object, String name, Exported content) {
        if (content.text() == null) {
            object.addNull(name);
            return;
        }
        object.add(name, content.text());
        if (!content.format().equals("text")) {
            object.add(name + "Format", content.format());
        }
    }
}
