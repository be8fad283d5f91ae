package org.milena.connector.spi;

import java.util.List;

/** The result of a send. */
public interface Receipt {

    /** Null if every record was written. */
    Throwable failure();

    /** The name of Kafka's error, or null. */
    String errorCode();

    /** Whether records of a failed send may have been written nevertheless. */
    boolean isOutcomeUnknown();

    /** In the order of the records, with null for each that was not written. Empty if the send failed as a whole. */
    List<Position> positions();
}
