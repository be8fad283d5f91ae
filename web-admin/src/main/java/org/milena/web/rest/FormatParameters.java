package org.milena.web.rest;

import jakarta.ws.rs.QueryParam;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.web.rest.RecordSelection.Records;
import org.milena.web.rest.view.ContentFormat;
import org.milena.web.rest.view.NewRecordInput;
import org.milena.web.rest.view.RecordPageView;
import org.milena.web.rest.view.RecordView;
import org.milena.web.rest.view.SchemaDecoder;
import org.milena.web.rest.view.SchemaEncoder;

/** The query parameters {@code keyFormat} and {@code format}, which select how record keys and values are represented in JSON. */
public class FormatParameters {

    @QueryParam("format")
    private String format;

    @QueryParam("keyFormat")
    private String keyFormat;

    private ContentFormat parseKeyFormat() {
        return Parameters.enumValue("keyFormat", keyFormat, ContentFormat.class, ContentFormat.TEXT);
    }

    private ContentFormat parseValueFormat() {
        return Parameters.enumValue("format", format, ContentFormat.class, ContentFormat.TEXT);
    }

    /**
     * Returns a function that builds the response. This method parses the query parameters immediately, so the function is safe to call after the
     * request thread has returned.
     */
    Function<Records, RecordPageView> toPageView(SchemaDecoder decoder) {
        ContentFormat keys = parseKeyFormat();
        ContentFormat values = parseValueFormat();
        return found -> new RecordPageView(found.items().stream()
                .map(record -> RecordView.of(record.partition(), record.stored(), keys, values, decoder)).toList(),
                found.end(), found.next(), found.previous(), found.truncated() ? Optional.of(true) : Optional.empty());
    }

    /** Like {@link #toPageView}, for a single record and its partition. */
    BiFunction<Integer, StoredRecord, RecordView> toRecordView(SchemaDecoder decoder) {
        ContentFormat keys = parseKeyFormat();
        ContentFormat values = parseValueFormat();
        return (partition, record) -> RecordView.of(partition, record, keys, values, decoder);
    }

    /** @param field the record's path in the request body, for error messages */
    NewRecord toNewRecord(String field, NewRecordInput record, SchemaEncoder encoder) {
        return record.toNewRecord(field, parseKeyFormat(), parseValueFormat(), encoder);
    }
}
