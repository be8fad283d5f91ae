package org.milena.broker.handler.group;

import java.time.Duration;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.api.operation.GroupListener;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.RequestProcessor;
import org.milena.broker.handler.TestRequest;
import org.milena.broker.testing.TestAuthorizers;
import org.milena.protocol.message.ReportListenerRequestData;
import org.milena.protocol.message.ReportListenerRequestData.ReportedListener;
import org.milena.protocol.message.ReportListenerResponseData;

/** ReportListener requests for tests that do not have the client, which would truncate their texts. */
public final class ListenerReports {

    public static final GroupListener RUNNING =
            new GroupListener("shop", "web-1", "paid", "Orders.paid", "RUNNING", null, null, 1, 0, 0, Duration.ZERO);

    private ListenerReports() {
    }

    public static ReportListenerRequestData request(String group, GroupListener listener) {
        ReportedListener status = new ReportedListener().setApplication(listener.application()).setServer(listener.server()).setName(listener.name())
                .setMethod(listener.method()).setState(listener.state()).setLastError(listener.lastError())
                .setLastErrorTimeMs(listener.lastErrorTime() == null ? -1 : listener.lastErrorTime().toEpochMilli())
                .setProcessedRecords(listener.processedRecords()).setFailedDeliveries(listener.failedDeliveries())
                .setDeadLetters(listener.deadLetters()).setProcessingTimeMs(listener.processingTime().toMillis());
        return new ReportListenerRequestData().setGroupId(group).setListener(status);
    }

    /** Returns the error of the response. */
    public static Errors send(ApiRegistry apis, String group, GroupListener listener) {
        ReportListenerRequestData request = request(group, listener);
        TestRequest context = new TestRequest(apis.of(request).spec(), 0, TestAuthorizers.UNRESTRICTED, -1);
        new RequestProcessor(apis).process(context, request);
        return Errors.forCode(((ReportListenerResponseData) context.await()).errorCode());
    }
}
