package org.milena.web.rest.view;

import org.milena.broker.api.operation.RecordOperations.SentRecord;

/** The partition and offset of a produced record. */
public record SentRecordView(int partition, long offset) {

    public static SentRecordView of(SentRecord sent) {
        return new SentRecordView(sent.partition(), sent.offset());
    }
}
