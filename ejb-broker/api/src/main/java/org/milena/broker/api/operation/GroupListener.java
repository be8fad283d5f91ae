package org.milena.broker.api.operation;

import java.time.Duration;
import java.time.Instant;

/**
 * The status that an application last reported for one of its listener methods. The application chooses all texts. The counters restart at zero when
 * it is deployed.
 *
 * @param server        the application server on which the listener runs
 * @param state         CONNECTING, RUNNING, RETRYING, OUTAGE, STUCK, PAUSED, SUSPENDED or STOPPED. A later connector may report other states
 * @param lastError     null if there is none, or if the caller may not read the group's records
 * @param lastErrorTime by the application server's clock; null if there is no error
 */
public record GroupListener(String application, String server, String name, String method, String state, String lastError, Instant lastErrorTime,
                            long processedRecords, long failedDeliveries, long deadLetters, Duration processingTime) {

    /** Returns this status without the text of the last error. Its time remains. */
    public GroupListener withoutErrorText() {
        return new GroupListener(application, server, name, method, state, null, lastErrorTime, processedRecords, failedDeliveries, deadLetters,
                processingTime);
    }
}
