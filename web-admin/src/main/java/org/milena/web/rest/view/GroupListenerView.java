package org.milena.web.rest.view;

import java.time.Instant;
import org.milena.broker.api.operation.GroupListener;

/**
 * The status that an application last reported for one of its listener methods.
 *
 * @param lastError     null if there is none, or if the user may not read the group's records
 * @param lastErrorTime null if there is no error
 */
public record GroupListenerView(String application, String server, String name, String method, String state, String lastError, Instant lastErrorTime,
                                long processedRecords, long failedDeliveries, long deadLetters, long processingTimeMs) {

    public static GroupListenerView of(GroupListener listener) {
        return new GroupListenerView(listener.application(), listener.server(), listener.name(), listener.method(), listener.state(),
                listener.lastError(), listener.lastErrorTime(), listener.processedRecords(), listener.failedDeliveries(), listener.deadLetters(),
                listener.processingTime().toMillis());
    }
}
