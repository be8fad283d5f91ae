package org.milena.web.rest.view;

import java.util.List;
import org.milena.web.rest.json.InvalidFieldException;

/** The records to produce, in order. */
public record RecordsInput(List<NewRecordInput> records) {

    static final int MAX_RECORDS = 1000;

    public RecordsInput {
        if (records == null || records.isEmpty() || records.size() > MAX_RECORDS) {
            throw new InvalidFieldException("records", "must contain 1 to " + MAX_RECORDS + " records");
        }
    }
}
