package org.milena.sql.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.milena.csv.SpreadsheetCells;
import org.milena.service.Caller;
import org.milena.sql.common.Json;
import org.milena.sql.common.SqlException;
import org.milena.sql.common.SqlException.Code;
import org.milena.sql.query.Access;
import org.milena.sql.query.Results;
import org.milena.sql.query.SqlRight;

/**
 * All rows of an interactive query in one response, after which the result is deleted.
 *
 * @param started the response that names the result and its columns
 */
record WholeResult(Results results, Caller caller, ObjectNode started) {

    static final String NDJSON = "application/x-ndjson";
    static final String CSV = "text/csv";

    private static final int OK = 200;
    private static final int WAIT_MS = 1000;
    private static final Pattern NEEDS_QUOTES = Pattern.compile("[\",\r\n]|^$");

    /**
     * A live stream has no end, so the caller's right is checked for each page of rows, as it is for a client that fetches pages.
     *
     * @param errors gives the message for the last line, because the status has been sent by then
     */
    Response asStream(Access access, Function<RuntimeException, SqlException> errors) {
        return new Response(OK, NDJSON, out -> {
            try {
                line(out, started);
                ObjectNode page = Json.object();
                while (!page.path("done").asBoolean()) {
                    out.flush();
                    page = after(page);
                    if (!page.path("rows").isEmpty()) {
                        access.requireStill(caller, SqlRight.QUERY);
                    }
                    for (JsonNode row : page.path("rows")) {
                        line(out, row);
                    }
                    if (page.path("rows").isEmpty() && !page.path("done").asBoolean()) {
                        out.write('\n'); // only a write reveals that the client has gone
                    }
                }
                line(out, page.retain("state", "message"));
            } catch (RuntimeException e) {
                line(out, Json.object().put("state", "failed").put("message", errors.apply(e).getMessage()));
            } finally {
                delete();
            }
        });
    }

    /** CSV cannot report a failure after its first row, so this waits for the query's end. */
    Response asCsv(boolean escapeFormulas) {
        try {
            ObjectNode page = Json.object();
            while (!page.path("done").asBoolean()) {
                page = after(page);
            }
            String state = page.get("state").asText();
            if (!state.equals("finished")) {
                throw new SqlException(state.equals("limited") ? Code.LIMIT : Code.QUERY_FAILED, page.path("message").asText());
            }
        } catch (RuntimeException e) {
            delete();
            throw e;
        }
        return new Response(OK, CSV + ";charset=UTF-8", out -> writeCsv(out, escapeFormulas ? SpreadsheetCells::of : WholeResult::exactCell));
    }

    private void writeCsv(OutputStream out, UnaryOperator<String> cell) throws IOException {
        try {
            csvLine(out, started.get("columns").findValues("name"), cell);
            for (ObjectNode page = Json.object(); !page.path("done").asBoolean();) {
                page = after(page);
                for (JsonNode row : page.path("rows")) {
                    csvLine(out, row.get("values"), cell);
                }
            }
        } finally {
            delete();
        }
    }

    private ObjectNode after(ObjectNode page) {
        return results.page(caller, started.get("id").asText(), page.path("next").asInt(), WAIT_MS);
    }

    private void delete() {
        results.delete(started.get("id").asText());
    }

    private static void line(OutputStream out, JsonNode content) throws IOException {
        out.write(Json.bytes(content));
        out.write('\n');
    }

    /** RFC 4180. An empty string is quoted, so that it differs from NULL. */
    private static String exactCell(String text) {
        return NEEDS_QUOTES.matcher(text).find() ? '"' + text.replace("\"", "\"\"") + '"' : text;
    }

    private static void csvLine(OutputStream out, Iterable<JsonNode> values, UnaryOperator<String> cell) throws IOException {
        StringJoiner line = new StringJoiner(",", "", "\r\n");
        for (JsonNode value : values) {
            String text = value.isTextual() ? value.textValue() : new String(Json.bytes(value), StandardCharsets.UTF_8);
            line.add(value.isNull() ? "" : cell.apply(text));
        }
        out.write(line.toString().getBytes(StandardCharsets.UTF_8));
    }
}
