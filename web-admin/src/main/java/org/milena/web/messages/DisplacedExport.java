package org.milena.web.messages;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.milena.broker.api.operation.RecordCursor;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;

/** Streams displaced records as a file, for the console and the REST API. */
public record DisplacedExport(String topic, int partition, ExportFormat format, RecordCursor records) {

    /** Begins the last line of a file that lacks records. */
    static final String FAILED = "EXPORT FAILED, THIS FILE IS INCOMPLETE: ";

    private static final Logger LOG = System.getLogger(DisplacedExport.class.getName());

    public String contentDisposition() {
        return "attachment; filename=\"" + format.fileName(topic + "-" + partition + "-displaced", Instant.now(), false) + "\"";
    }

    /**
     * Writes all records and closes the cursor. The response's status has long been sent when a later read fails, and a servlet cannot abort its
     * connection. So the file then ends with a line that names the cause and is not valid in its format, because it leaves a quote open.
     *
     * @throws IOException also after that line; the stream is not closed
     */
    public void writeTo(OutputStream stream) throws IOException {
        Writer out = new BufferedWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8));
        try (records) {
            out.write(format.heading());
            for (StoredRecord stored = records.next(); stored != null; stored = records.next()) {
                out.write(format.exactLine(partition, stored));
            }
            out.flush();
        } catch (RuntimeException e) {
            String event = "An export of displaced records of " + topic + "-" + partition + " is incomplete";
            LOG.log(Level.WARNING, event + ". Export them again before you discard them. " + e.getMessage());
            out.write('"' + FAILED + String.valueOf(e.getMessage()).replaceAll("[\\s\",;]+", " "));
            out.flush();
            throw new IOException(event, e);
        }
    }
}
