package org.milena.web.rest;

import jakarta.ws.rs.QueryParam;
import java.util.Optional;
import java.util.function.Function;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.web.rest.Place.Records;
import org.milena.web.rest.view.ContentFormat;
import org.milena.web.rest.view.NewRecordInput;
import org.milena.web.rest.view.RecordPageView;
import org.milena.web.rest.view.RecordView;
import org.milena.web.rest.view.SchemaDecoder;
import org.milena.web.rest.view.SchemaEncoder;

/** How keys and values of records stand in JSON, as the caller says. */
public class Formats {

    @QueryParam("format")
    private String format;

    @QueryParam("keyFormat")
    private String keyFormat;

    private ContentFormat keys() {
        return Parameters.word("keyFormat", keyFormat, ContentFormat.class, ContentFormat.TEXT);
    }

    private ContentFormat values() {
        return Parameters.word("format", format, ContentFormat.class, ContentFormat.TEXT);
    }

    /** May be used when the request's own thread has gone on. */
    Function<Records, RecordPageView> records(SchemaDecoder decoder) {
        ContentFormat keys = keys();
        ContentFormat values = values();
        return found -> new RecordPageView(found.items().stream()
                .map(record -> RecordView.of(record.partition(), record.stored(), keys, values, decoder)).toList(),
                found.end(), found.next(), found.previous(), found.truncated() ? Optional.of(true) : Optional.empty());
    }

    /** @param field where it stands in the request's body */
    NewRecord content(String field, NewRecordInput record, SchemaEncoder encoder) {
        return record.record(field, keys(), values(), encoder);
    }
}
