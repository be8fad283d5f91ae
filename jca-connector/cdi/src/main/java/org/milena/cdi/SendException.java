package org.milena.cdi;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A send has failed. If it belonged to a transaction, that can only roll back, even if this exception is caught. */
public class SendException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String errorCode;
    private final boolean outcomeUnknown;
    private final ArrayList<RecordPosition> positions;

    /** For a send that wrote nothing. */
    public SendException(String message) {
        this(message, null, null, false, List.of());
    }

    public SendException(String message, Throwable cause, String errorCode, boolean outcomeUnknown, List<RecordPosition> positions) {
        super(message, cause);
        this.errorCode = errorCode;
        this.outcomeUnknown = outcomeUnknown;
        this.positions = new ArrayList<>(positions);
    }

    /** Returns the name of Kafka's error, such as {@code MESSAGE_TOO_LARGE}, or null. */
    public String errorCode() {
        return errorCode;
    }

    /** Whether a send outside a transaction may have written its records nevertheless, because no response arrived in time. */
    public boolean isOutcomeUnknown() {
        return outcomeUnknown;
    }

    /** If some records were written: their positions in the order of the send, with null for the others. Otherwise empty. */
    public List<RecordPosition> positions() {
        return Collections.unmodifiableList(positions);
    }
}
