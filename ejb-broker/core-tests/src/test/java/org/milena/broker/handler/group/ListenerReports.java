package org.milena.broker.handler.group;

import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.api.operation.GroupListener;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.RequestProcessor;
import org.milena.broker.handler.TestRequest;
import org.milena.broker.testing.TestAuthorizers;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;
import org.milena.protocol.schema.ListenerSchemas;

/** ReportListener requests for tests that do not have the client, which would truncate their texts. */
public final class ListenerReports {

    public static final GroupListener RUNNING =
            new GroupListener("shop", "web-1", "paid", "Orders.paid", "RUNNING", null, null, 1, 0, 0, Duration.ZERO);

    private ListenerReports() {
    }

    public static StructMessage request(String group, GroupListener listener) {
        Object status = ListenerMessages.describeResponse(Errors.NONE, List.of(listener)).getArray(ListenerSchemas.LISTENERS.name)[0];
        return new StructMessage(PrivateApiKey.REPORT_LISTENER, new Struct(ListenerSchemas.REPORT_REQUEST).set(ListenerSchemas.GROUP_ID.name, group)
                .set(ListenerSchemas.WITHDRAWN.name, false).set(ListenerSchemas.LISTENER.name, status));
    }

    /** Returns the error of the response. */
    public static Errors send(ApiRegistry apis, String group, GroupListener listener) {
        StructMessage request = request(group, listener);
        TestRequest context = new TestRequest(apis.of(request).spec(), 0, TestAuthorizers.UNRESTRICTED, -1);
        new RequestProcessor(apis).process(context, request);
        return ListenerMessages.error(((StructMessage) context.await()).struct());
    }
}
