package org.milena.client;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;
import org.milena.protocol.message.MessageLimits;
import org.milena.protocol.message.ReportListenerRequestData;
import org.milena.protocol.message.ReportListenerRequestData.ReportedListener;
import org.milena.protocol.message.ReportListenerResponseData;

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
            ReportListenerRequestData request = new ReportListenerRequestData().setGroupId(groupId)
                    .setWithdrawn(withdrawn).setListener(status(report));
            Optional<ReportListenerResponseData> response =
                    coordinator.askIfSupported(request, ReportListenerResponseData.class, Deadline.fixed(timeoutMs));
            if (response.isPresent()) {
                coordinator.check(Errors.forCode(response.get().errorCode()), "The coordinator refused the report",
                        response.get().errorMessage());
            }
            return response.isPresent();
        } catch (ClientException | RuntimeException e) {
            LOG.log(Level.DEBUG, () -> "The status of a listener of group " + groupId + " was not reported", e);
            return false;
        }
    }

    private static ReportedListener status(ListenerReport report) {
        return new ReportedListener()
                .setApplication(name(report.application()))
                .setServer(name(report.server()))
                .setName(name(report.listener()))
                .setMethod(name(report.method()))
                .setState(name(report.state()))
                .setLastError(MessageLimits.truncate(report.lastError(), MessageLimits.TEXT_CHARS))
                .setLastErrorTimeMs(report.lastErrorTimeMs())
                .setProcessedRecords(report.processedRecords())
                .setFailedDeliveries(report.failedDeliveries())
                .setDeadLetters(report.deadLetters())
                .setProcessingTimeMs(report.processingTimeMs());
    }

    private static String name(String text) {
        return text == null ? "" : MessageLimits.truncate(text, MessageLimits.LISTENER_NAME_CHARS);
    }
}
