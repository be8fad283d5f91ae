package org.milena.client;

/**
 * The status of one listener method on one application server. Within a group, it is identified by application, server and listener.
 *
 * @param listener         the listener's name
 * @param state            CONNECTING, RUNNING, RETRYING, OUTAGE, STUCK, PAUSED, SUSPENDED or STOPPED. A broker also accepts other states
 * @param lastError        null if there is none
 * @param lastErrorTimeMs  in milliseconds since the epoch; -1 if there is no error
 * @param processedRecords since the listener was deployed, like the following counters
 * @param processingTimeMs the total time spent processing records
 */
public record ListenerReport(String application, String server, String listener, String method, String state, String lastError,
                             long lastErrorTimeMs, long processedRecords, long failedDeliveries, long deadLetters, long processingTimeMs) {
}
