package org.milena.client;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.schema.ListenerSchemas;

/**
 * Reports the status of listeners to their group's coordinator, for the console and the broker's metrics. The coordinator keeps a report in memory
 * for 35 seconds, so the caller repeats it periodically. Used by one thread.
 *
 * <p>Reporting is best effort. Each call makes one attempt within its timeout, throws nothing and logs only at DEBUG. No report is sent to a
 * coordinator that does not list the API, such as Apache Kafka. A coordinator responds without waiting for a disk or for the group, so a report does
 * not hold up the heartbeats and commits that share its connection.
 */
public final class ListenerReporter {

    private static final Logger LOG = System.getLogger(ListenerReporter.class.getName());

    private final GroupCoordinator coordinator;
    private final String groupId;

    public ListenerReporter(Cluster cluster, String groupId) {
        this.coordinator = new GroupCoordinator(cluster, groupId);
        this.groupId = groupId;
    }

    /** Returns whether the coordinator has stored the report. Long texts are truncated. */
    public boolean report(ListenerReport report, int timeoutMs) {
        return send(report, false, timeoutMs);
    }

    /** Removes the listener from the coordinator. If that fails, its last report expires. */
    public void withdraw(ListenerReport report, int timeoutMs) {
        send(report, true, timeoutMs);
    }

    private boolean send(ListenerReport report, boolean withdrawn, int timeoutMs) {
        try {
            Struct request = new Struct(ListenerSchemas.REPORT_REQUEST).set(ListenerSchemas.GROUP_ID.name, groupId)
                    .set(ListenerSchemas.WITHDRAWN.name, withdrawn).set(ListenerSchemas.LISTENER.name, status(report));
            Optional<Struct> response = coordinator.askIfSupported(PrivateApiKey.REPORT_LISTENER, request, Deadline.fixed(timeoutMs));
            if (response.isPresent()) {
                coordinator.check(Errors.forCode(response.get().getShort(ListenerSchemas.ERROR.name)), "The coordinator refused the report",
                        response.get().getString(ListenerSchemas.MESSAGE.name));
            }
            return response.isPresent();
        } catch (ClientException | RuntimeException e) {
            LOG.log(Level.DEBUG, () -> "The status of a listener of group " + groupId + " was not reported", e);
            return false;
        }
    }

    private static Struct status(ListenerReport report) {
        return new Struct(ListenerSchemas.STATUS)
                .set(ListenerSchemas.APPLICATION.name, name(report.application()))
                .set(ListenerSchemas.SERVER.name, name(report.server()))
                .set(ListenerSchemas.NAME.name, name(report.listener()))
                .set(ListenerSchemas.METHOD.name, name(report.method()))
                .set(ListenerSchemas.STATE.name, name(report.state()))
                .set(ListenerSchemas.LAST_ERROR.name, ListenerSchemas.truncate(report.lastError(), ListenerSchemas.MAX_ERROR_LENGTH))
                .set(ListenerSchemas.LAST_ERROR_TIME.name, report.lastErrorTimeMs())
                .set(ListenerSchemas.PROCESSED_RECORDS.name, report.processedRecords())
                .set(ListenerSchemas.FAILED_DELIVERIES.name, report.failedDeliveries())
                .set(ListenerSchemas.DEAD_LETTERS.name, report.deadLetters())
                .set(ListenerSchemas.PROCESSING_TIME.name, report.processingTimeMs());
    }

    private static String name(String text) {
        return text == null ? "" : ListenerSchemas.truncate(text, ListenerSchemas.MAX_NAME_LENGTH);
    }
}
