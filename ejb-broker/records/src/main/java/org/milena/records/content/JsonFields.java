package org.milena.records.content;

import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParser.Event;
import java.io.StringReader;
import java.util.function.BiConsumer;

/** Lists the fields of a JSON document by path, such as {@code customer.id} or {@code items[0].sku}. Numbers keep their digits. */
public final class JsonFields {

    /** The text of a field that is an object. */
    public static final String OBJECT = "{…}";
    /** The text of a field that is an array. */
    public static final String ARRAY = "[…]";
    /** Fields with a longer path are left out. This bounds the work for each field. */
    private static final int MAX_PATH_LENGTH = 200;

    private final JsonParser parser;
    private final BiConsumer<String, String> fields;

    private JsonFields(JsonParser parser, BiConsumer<String, String> fields) {
        this.parser = parser;
        this.fields = fields;
    }

    /** Passes the path and the text of each field in document order, or nothing if the content is not JSON. */
    public static void forEach(DecodedContent decoded, BiConsumer<String, String> fields) {
        if (decoded.format().isJson() && decoded.text() != null) {
            try (JsonParser parser = JsonText.PARSERS.createParser(new StringReader(decoded.text()))) {
                new JsonFields(parser, fields).visit("", parser.next());
            }
        }
    }

    /** @param path null within a field whose path is too long */
    private void visit(String path, Event event) {
        if (path != null && !path.isEmpty()) {
            fields.accept(path, text(event));
        }
        if (event == Event.START_OBJECT) {
            while (parser.next() != Event.END_OBJECT) {
                visit(child(path, path == null || path.isEmpty() ? parser.getString() : "." + parser.getString()), parser.next());
            }
        } else if (event == Event.START_ARRAY) {
            int index = 0;
            for (Event element = parser.next(); element != Event.END_ARRAY; element = parser.next()) {
                visit(child(path, "[" + index++ + "]"), element);
            }
        }
    }

    private static String child(String path, String step) {
        return path == null || path.length() + step.length() > MAX_PATH_LENGTH ? null : path + step;
    }

    private String text(Event event) {
        return switch (event) {
            case START_OBJECT -> OBJECT;
            case START_ARRAY -> ARRAY;
            case VALUE_TRUE -> "true";
            case VALUE_FALSE -> "false";
            case VALUE_NULL -> "null";
            default -> parser.getString();
        };
    }
}
