package org.milena.broker.handler.transaction;

import java.time.Instant;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.api.access.AuditTrail.Entry;
import org.milena.broker.api.access.SplitTransactions.Split;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.handler.AccessCheck;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;
import org.milena.broker.handler.audit.Requester;
import org.milena.broker.handler.audit.SplitEntries;
import org.milena.broker.time.BrokerClock;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.ReportSplitTransactionRequestData;
import org.milena.protocol.message.ReportSplitTransactionResponseData;

/**
 * ReportSplitTransaction, which any broker accepts. The connection also carries XA requests. So the handler responds at once on the event loop, and
 * reports a refusal as an error code instead of closing the connection.
 */
public final class ReportSplitHandler implements RequestHandler<ReportSplitTransactionRequestData> {

    /** Records a report without blocking. */
    @FunctionalInterface
    public interface Recorder {

        /**
         * @param repeated whether this or another broker may have recorded the report already
         * @return false if the client must repeat the report
         */
        boolean record(Entry report, boolean repeated);
    }

    private final Recorder recorder;
    private final BrokerClock clock;

    public ReportSplitHandler(Recorder recorder, BrokerClock clock) {
        this.recorder = recorder;
        this.clock = clock;
    }

    public Api<ReportSplitTransactionRequestData, ReportSplitTransactionResponseData> api() {
        return new Api<>(ApiSpec.of(PrivateApiKey.REPORT_SPLIT_TRANSACTION),
                Routing.anyBroker(),
                AccessRule.of(ReportSplitHandler::authorize),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    /** Requires the same rights as every other XA request. */
    private static void authorize(ReportSplitTransactionRequestData request, AccessCheck<ReportSplitTransactionResponseData> check) {
        check.refuseWith(refusal -> response(Errors.forException(refusal)));
        check.require(Operation.ACT_AS_CLIENT, Resource.CLUSTER);
        check.require(Operation.WRITE, Resource.transactionalId(request.resourceManager()));
    }

    @Override
    public void handle(RequestContext context, ReportSplitTransactionRequestData request) {
        Requester requester = new Requester(context.principal(), context.clientAddress(), context.listenerName(), context.clientId());
        Entry report = SplitEntries.toEntry(requester, split(request));
        boolean recorded = recorder.record(report, request.repeated());
        context.reply(response(recorded ? Errors.NONE : Errors.COORDINATOR_LOAD_IN_PROGRESS));
    }

    private Split split(ReportSplitTransactionRequestData request) {
        return new Split(Instant.ofEpochMilli(request.timeMs()),
                Instant.ofEpochMilli(clock.millis()),
                request.resourceManager(),
                request.xid(),
                request.committed(),
                request.source(),
                request.records(),
                request.cause());
    }

    private static ReportSplitTransactionResponseData response(Errors error) {
        return new ReportSplitTransactionResponseData().setErrorCode(error.code());
    }
}
