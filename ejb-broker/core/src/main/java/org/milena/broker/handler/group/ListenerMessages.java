package org.milena.broker.handler.group;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.milena.broker.api.operation.GroupListener;
import org.milena.protocol.message.DescribeListenersResponseData;
import org.milena.protocol.message.DescribeListenersResponseData.DescribedListener;
import org.milena.protocol.message.MessageLimits;
import org.milena.protocol.message.ReportListenerRequestData.ReportedListener;

/** Reads and writes ReportListener and DescribeListeners. Reading a report truncates long texts and replaces negative counters with 0. */
public final class ListenerMessages {

    private ListenerMessages() {
    }

    static GroupListener reported(ReportedListener status) {
        String error = MessageLimits.truncate(status.lastError(), MessageLimits.TEXT_CHARS);
        Instant errorTime = error == null ? null : Instant.ofEpochMilli(count(status.lastErrorTimeMs()));
        return new GroupListener(name(status.application()), name(status.server()), name(status.name()), name(status.method()), name(status.state()),
                error, errorTime, count(status.processedRecords()), count(status.failedDeliveries()), count(status.deadLetters()),
                Duration.ofMillis(count(status.processingTimeMs())));
    }

    private static String name(String text) {
        return MessageLimits.truncate(text, MessageLimits.LISTENER_NAME_CHARS);
    }

    /** A negative counter would fail the whole scrape of the metrics. */
    private static long count(long reported) {
        return Math.max(0, reported);
    }

    public static DescribeListenersResponseData describeResponse(List<GroupListener> listeners) {
        return new DescribeListenersResponseData().setListeners(listeners.stream().map(listener -> new DescribedListener()
                .setApplication(listener.application()).setServer(listener.server()).setName(listener.name()).setMethod(listener.method())
                .setState(listener.state()).setLastError(listener.lastError())
                .setLastErrorTimeMs(listener.lastErrorTime() == null ? -1L : listener.lastErrorTime().toEpochMilli())
                .setProcessedRecords(listener.processedRecords()).setFailedDeliveries(listener.failedDeliveries())
                .setDeadLetters(listener.deadLetters()).setProcessingTimeMs(listener.processingTime().toMillis())).toList());
    }

    public static List<GroupListener> described(DescribeListenersResponseData response) {
        return response.listeners().stream().map(each -> new GroupListener(each.application(), each.server(), each.name(), each.method(),
                each.state(), each.lastError(), each.lastError() == null ? null : Instant.ofEpochMilli(each.lastErrorTimeMs()),
                each.processedRecords(), each.failedDeliveries(), each.deadLetters(), Duration.ofMillis(each.processingTimeMs()))).toList();
    }
}
