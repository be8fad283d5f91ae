package org.milena.connector.ra;

import java.util.List;
import org.milena.connector.RecordMetadata;
import org.milena.connector.spi.Position;
import org.milena.connector.spi.Receipt;

/** The result of a send, as the CDI layer gets it. */
record SendReceipt(Throwable failure, String errorCode, boolean isOutcomeUnknown, List<RecordMetadata> written) implements Receipt {

    private record Written(int partition, long offset, long timestampMs) implements Position {
    }

    @Override
    public List<Position> positions() {
        return written.stream().<Position>map(each -> each == null ? null : new Written(each.partition(), each.offset(), each.timestamp())).toList();
    }
}
