package org.milena.broker.handler.transaction;

import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.RequestProcessor;
import org.milena.broker.handler.TestRequest;
import org.milena.broker.testing.TestAuthorizers;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;
import org.milena.protocol.schema.PendingCommitSchemas;

/** A sample of ReportPendingCommits, for tests that do not have the client. */
public final class PendingCommitRequests {

    public static final String CAUSE = "card 4711";

    private PendingCommitRequests() {
    }

    public static StructMessage request(String resourceManager) {
        Struct commit = new Struct(PendingCommitSchemas.COMMIT)
                .set(PendingCommitSchemas.XID.name, "1:0a:0b")
                .set(PendingCommitSchemas.DATABASE.name, "db-1/orders")
                .set(PendingCommitSchemas.AGE.name, 1_000L)
                .set(PendingCommitSchemas.CAUSE.name, CAUSE);
        return new StructMessage(PrivateApiKey.REPORT_PENDING_COMMITS, new Struct(PendingCommitSchemas.REQUEST)
                .set(PendingCommitSchemas.RESOURCE_MANAGER.name, resourceManager)
                .set(PendingCommitSchemas.COMMITS.name, new Object[] {commit})
                .set(PendingCommitSchemas.TOTAL.name, 1));
    }

    public static Errors send(ApiRegistry apis, String resourceManager) {
        StructMessage request = request(resourceManager);
        TestRequest context = new TestRequest(apis.of(request).spec(), 0, TestAuthorizers.UNRESTRICTED, -1);
        new RequestProcessor(apis).process(context, request);
        return error((StructMessage) context.await());
    }

    public static Errors error(StructMessage response) {
        return Errors.forCode(response.struct().getShort(PendingCommitSchemas.ERROR.name));
    }
}
