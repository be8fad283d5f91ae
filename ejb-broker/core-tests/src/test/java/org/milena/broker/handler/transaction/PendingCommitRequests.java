package org.milena.broker.handler.transaction;

import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.RequestProcessor;
import org.milena.broker.handler.TestRequest;
import org.milena.broker.testing.TestAuthorizers;
import org.milena.protocol.message.ReportPendingCommitsRequestData;
import org.milena.protocol.message.ReportPendingCommitsRequestData.ReportedCommit;
import org.milena.protocol.message.ReportPendingCommitsResponseData;

/** A sample of ReportPendingCommits, for tests that do not have the client. */
public final class PendingCommitRequests {

    public static final String CAUSE = "card 4711";

    private PendingCommitRequests() {
    }

    public static ReportPendingCommitsRequestData request(String resourceManager) {
        ReportedCommit commit = new ReportedCommit()
                .setXid("1:0a:0b")
                .setDatabase("db-1/orders")
                .setAgeMs(1_000L)
                .setCause(CAUSE);
        return new ReportPendingCommitsRequestData()
                .setResourceManager(resourceManager)
                .setCommits(List.of(commit))
                .setTotal(1);
    }

    public static Errors send(ApiRegistry apis, String resourceManager) {
        ReportPendingCommitsRequestData request = request(resourceManager);
        TestRequest context = new TestRequest(apis.of(request).spec(), 0, TestAuthorizers.UNRESTRICTED, -1);
        new RequestProcessor(apis).process(context, request);
        return error((ReportPendingCommitsResponseData) context.await());
    }

    public static Errors error(ReportPendingCommitsResponseData response) {
        return Errors.forCode(response.errorCode());
    }
}
