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
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.records.Message;
import org.milena.records.Search;
import org.milena.records.content.Content;
import org.milena.records.content.ContentReader;
import org.milena.records.content.ExportedContent;
import org.milena.web.page.Csv;

/**
 * The file formats in which the console exports messages, one message per line. Two kinds of columns or JSON members appear only where they are
 * needed. One kind marks a key, value or header list that was read only in part. The other kind, the "branches", names the type that each Avro union
 * in the content has.
 */
public enum ExportFormat {

    /** CSV for spreadsheets. The file begins with a byte order mark, and no cell can be interpreted as a formula. */
    CSV("csv", "text/csv") {
        @Override
        public void write(List<Message> messages, List<String> incomplete, ContentReader reader, Writer out) throws IOException {
            boolean anyTruncated = messages.stream().anyMatch(message -> Content.hasTruncatedPart(message.stored()));
            boolean branches = messages.stream().anyMatch(message -> hasBranches(message.stored(), reader));
            out.write(CSV_HEADING + (anyTruncated ? ",truncated" : "") + (branches ? ",key branches,value branches" : "") + "\r\n");
            for (Message message : messages) {
                StoredRecord stored = message.stored();
                ExportedContent key = reader.export(Content.ofKey(stored));
                ExportedContent value = reader.export(Content.ofValue(stored));
                out.write(row(message.partition(), stored, key, value, headersText(stored, reader))
                        + (anyTruncated ? "," + String.join(" ", truncatedParts(stored)) : "")
                        + (branches ? "," + branchesCell(key) + "," + branchesCell(value) : "") + "\r\n");
            }
        }

        @Override
        String heading() {
            return CSV_HEADING + "\r\n";
        }

        @Override
        String exactLine(int partition, StoredRecord stored) {
            String headers = headersText(stored, WITHOUT_SCHEMAS);
            return row(partition, stored, exactCell(Content.ofKey(stored)), exactCell(Content.ofValue(stored)),
                    isAlteredByCsv(headers) ? withoutFormulaSigns(headers) : headers) + "\r\n";
        }
    },

    /**
     * JSON Lines for programs. Every line must be a message, so an incomplete list is marked by the member {@code listTruncated} of the last line.
     */
    JSON_LINES("jsonl", "application/x-ndjson") {
        @Override
        public void write(List<Message> messages, List<String> incomplete, ContentReader reader, Writer out) throws IOException {
            for (int i = 0; i < messages.size(); i++) {
                JsonObjectBuilder line = line(messages.get(i).partition(), messages.get(i).stored(), reader);
                if (Content.hasTruncatedHeaders(messages.get(i).stored())) {
                    line.add("headersTruncated", true);
                }
                if (i == messages.size() - 1 && !incomplete.isEmpty()) {
                    line.add("listTruncated", JSON.createArrayBuilder(incomplete));
                }
                out.write(line.build() + "\n");
            }
        }

        @Override
        String heading() {
            return "";
        }

        @Override
        String exactLine(int partition, StoredRecord stored) {
            return line(partition, stored, WITHOUT_SCHEMAS).build() + "\n";
        }
    };

    private static final String CSV_HEADING = Csv.BOM + "partition,offset,timestamp,key format,key,value format,value,headers";
    private static final ContentReader WITHOUT_SCHEMAS = new ContentReader(null);
    private static final Pattern FORMULA_SIGN = Pattern.compile("[-=+@\\uff0d\\uff1d\\uff0b\\uff20]");
    private static final JsonBuilderFactory JSON = Json.createBuilderFactory(Map.of());
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

    private final String extension;
    private final String contentType;

    ExportFormat(String extension, String contentType) {
        this.extension = extension;
        this.contentType = contentType;
    }

    /**
     * Writes the messages line by line.
     *
     * @param incomplete the reasons why the list may lack messages, from {@link #whyIncomplete}; empty if it is complete
     */
    public abstract void write(List<Message> messages, List<String> incomplete, ContentReader reader, Writer out) throws IOException;

    /** What precedes the first {@link #exactLine}. */
    abstract String heading();

    /** The line of a record that is not truncated, from which its bytes can be restored. No schema is applied. */
    abstract String exactLine(int partition, StoredRecord stored);

    private static String row(int partition, StoredRecord stored, ExportedContent key, ExportedContent value, String headers) {
        return partition + "," + stored.offset() + "," + stored.timestamp() + "," + key.format() + "," + Csv.cell(key.text()) + "," + value.format()
                + "," + Csv.cell(value.text()) + "," + Csv.cell(headers);
    }

    private static String headersText(StoredRecord stored, ContentReader reader) {
        return stored.headers().isEmpty() ? null : headers(stored, reader).build().toString();
    }

    /** A cell that looks like a formula would get an apostrophe. Such text is written as base64, and base64 that begins with a plus as hex. */
    private static ExportedContent exactCell(Content content) {
        ExportedContent exported = WITHOUT_SCHEMAS.export(content);
        if (!isAlteredByCsv(exported.text())) {
            return exported;
        }
        ExportedContent encoded = new ExportedContent("base64", Base64.getEncoder().encodeToString(content.bytes()));
        return isAlteredByCsv(encoded.text()) ? new ExportedContent("hex", HexFormat.of().formatHex(content.bytes())) : encoded;
    }

    private static boolean isAlteredByCsv(String text) {
        return text != null && !Csv.cell(text).equals('"' + text.replace("\"", "\"\"") + '"');
    }

    /** The JSON of headers has no numbers, so each of these signs is within a string and may be escaped. */
    private static String withoutFormulaSigns(String json) {
        return FORMULA_SIGN.matcher(json).replaceAll(sign -> "\\\\u" + HexFormat.of().toHexDigits(sign.group().charAt(0)));
    }

    /** Returns machine-readable reasons why the results of a search may lack matching messages. The list is empty if the results are complete. */
    public static List<String> whyIncomplete(Search.Progress progress, boolean hasOtherPages) {
        List<String> reasons = new ArrayList<>();
        addIf(reasons, progress.state() != Search.State.DONE, "unfinished");
        addIf(reasons, hasOtherPages, progress.shortened() ? "size" : "limit");
        addIf(reasons, !progress.problems().isEmpty(), "unreadable-partitions");
        addIf(reasons, progress.unstableOffsets() > 0, "open-transaction");
        addIf(reasons, !progress.skipped().isEmpty(), "skipped-messages");
        return reasons;
    }

    private static List<String> truncatedParts(StoredRecord stored) {
        List<String> parts = new ArrayList<>();
        addIf(parts, Content.ofKey(stored).isTruncated(), "key");
        addIf(parts, Content.ofValue(stored).isTruncated(), "value");
        addIf(parts, Content.hasTruncatedHeaders(stored), "headers");
        return parts;
    }

    private static boolean hasBranches(StoredRecord stored, ContentReader reader) {
        return !reader.export(Content.ofKey(stored)).branches().isEmpty() || !reader.export(Content.ofValue(stored)).branches().isEmpty();
    }

    private static String branchesCell(ExportedContent content) {
        return Csv.cell(content.branches().isEmpty() ? null : branches(content).build().toString());
    }

    private static JsonObjectBuilder branches(ExportedContent content) {
        JsonObjectBuilder branches = JSON.createObjectBuilder();
        content.branches().forEach(branches::add);
        return branches;
    }

    private static void addIf(List<String> words, boolean condition, String word) {
        if (condition) {
            words.add(word);
        }
    }

    public String contentType() {
        return contentType + ";charset=UTF-8";
    }

    /** Returns a file name that contains only characters that are safe in an HTTP header and on every file system. */
    public String fileName(String topic, Instant time, boolean partial) {
        return topic.replaceAll("[^A-Za-z0-9._-]", "_").replaceAll("^\\.+", "") + "-" + TIME.format(time) + (partial ? "-partial." : ".")
                + extension;
    }

    private static JsonObjectBuilder line(int partition, StoredRecord stored, ContentReader reader) {
        JsonObjectBuilder line = JSON.createObjectBuilder().add("partition", partition).add("offset", stored.offset())
                .add("timestamp", stored.timestamp().toString());
        add(line, "key", reader.export(Content.ofKey(stored)));
        if (Content.ofKey(stored).isTruncated()) {
            line.add("keyBytes", stored.keyBytes());
        }
        add(line, "value", reader.export(Content.ofValue(stored)));
        if (Content.ofValue(stored).isTruncated()) {
            line.add("valueBytes", stored.valueBytes());
        }
        return line.add("headers", headers(stored, reader));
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

    /** Adds a key or value with its format and Avro union branches. The format is omitted for plain text. */
    private static void add(JsonObjectBuilder object, String name, ExportedContent content) {
        if (content.text() == null) {
            object.addNull(name);
            return;
        }
        object.add(name, content.text());
        if (!content.format().equals("text")) {
            object.add(name + "Format", content.format());
        }
        if (!content.branches().isEmpty()) {
            object.add(name + "Branches", branches(content));
        }
    }
}
