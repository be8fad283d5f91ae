package org.milena.broker.handler.group;

import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.group.listener.ListenerRegistry;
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
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.MessageLimits;
import org.milena.protocol.message.ReportListenerRequestData;
import org.milena.protocol.message.ReportListenerResponseData;

/**
 * ReportListener. The connection also carries the group's heartbeats and commits. So the handler responds at once on the event loop, and reports a
 * refusal as an error code instead of closing the connection.
 */
public final class ReportListenerHandler implements RequestHandler<ReportListenerRequestData> {

    private final ListenerRegistry listeners;

    public ReportListenerHandler(ListenerRegistry listeners) {
        this.listeners = listeners;
    }

    public Api<ReportListenerRequestData, ReportListenerResponseData> api() {
        return new Api<>(ApiSpec.of(PrivateApiKey.REPORT_LISTENER),
                Routing.groupCoordinator(ReportListenerRequestData::groupId),
                AccessRule.of(ReportListenerHandler::authorize),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    private static void authorize(ReportListenerRequestData request, AccessCheck<ReportListenerResponseData> check) {
        check.refuseWith(e -> response(Errors.forException(e), e.getMessage()));
        check.require(Operation.ACT_AS_CLIENT, Resource.CLUSTER);
        check.require(Operation.READ, Resource.group(request.groupId()));
    }

    @Override
    public void handle(RequestContext context, ReportListenerRequestData request) {
        context.reply(store(request));
    }

    private ReportListenerResponseData store(ReportListenerRequestData request) {
        try {
            if (request.withdrawn()) {
                listeners.withdraw(request.groupId(), ListenerMessages.reported(request.listener()));
            } else {
                listeners.report(request.groupId(), ListenerMessages.reported(request.listener()));
            }
            return response(Errors.NONE, null);
        } catch (ApiException e) {
            return response(Errors.forException(e), e.getMessage());
        }
    }

    private static ReportListenerResponseData response(Errors error, String message) {
        return new ReportListenerResponseData().setErrorCode(error.code()).setErrorMessage(MessageLimits.truncate(message, MessageLimits.TEXT_CHARS));
    }
}
