package org.milena.broker.handler.group;

import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Struct;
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
import org.milena.protocol.StructMessage;

/**
 * ReportListener. The connection also carries the group's heartbeats and commits. So the handler responds at once on the event loop, and reports a
 * refusal as an error code instead of closing the connection.
 */
public final class ReportListenerHandler implements RequestHandler<StructMessage> {

    private final ListenerRegistry listeners;

    public ReportListenerHandler(ListenerRegistry listeners) {
        this.listeners = listeners;
    }

    public Api<StructMessage, StructMessage> api() {
        return new Api<>(ApiSpec.of(PrivateApiKey.REPORT_LISTENER),
                Routing.groupCoordinator(request -> ListenerMessages.groupId(request.struct())),
                AccessRule.of(ReportListenerHandler::authorize),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    private static void authorize(StructMessage request, AccessCheck<StructMessage> check) {
        check.refuseWith(e -> response(Errors.forException(e), e.getMessage()));
        check.require(Operation.ACT_AS_CLIENT, Resource.CLUSTER);
        check.require(Operation.READ, Resource.group(ListenerMessages.groupId(request.struct())));
    }

    @Override
    public void handle(RequestContext context, StructMessage message) {
        context.reply(store(message.struct()));
    }

    private StructMessage store(Struct request) {
        try {
            if (ListenerMessages.isWithdrawn(request)) {
                listeners.withdraw(ListenerMessages.groupId(request), ListenerMessages.reported(request));
            } else {
                listeners.report(ListenerMessages.groupId(request), ListenerMessages.reported(request));
            }
            return response(Errors.NONE, null);
        } catch (ApiException e) {
            return response(Errors.forException(e), e.getMessage());
        }
    }

    private static StructMessage response(Errors error, String message) {
        return new StructMessage(PrivateApiKey.REPORT_LISTENER, ListenerMessages.reportResponse(error, message));
    }
}
