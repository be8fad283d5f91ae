package org.milena.broker.handler.jms;

import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.authorizer.Authorizer;
import org.milena.broker.handler.DelegatingContext;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.RequestProcessor;
import org.milena.broker.jms.JmsCaller;
import org.milena.broker.jms.JmsEnvironment;
import org.milena.protocol.jms.DestinationDefaults;

/** Passes the broker's requests for a JMS client through the {@link RequestProcessor}, so that the audit and the client's quota apply to them. */
record RequestCaller(RequestContext context, RequestProcessor processor, JmsEnvironment environment, DestinationDefaults defaults)
        implements JmsCaller {

    @Override
    public Authorization authorization() {
        return context.authorization();
    }

    @Override
    public CompletableFuture<CreateTopicsResponseData> createTopics(CreateTopicsRequestData request) {
        return process(request, (audited, same) -> audited.quota().admitMutations(audited, request,
                (charged, admitted) -> reply(charged, environment.topics().createAtController(() -> admitted))))
                .thenApply(CreateTopicsResponseData.class::cast);
    }

    @Override
    public CompletableFuture<IncrementalAlterConfigsResponseData> alterConfigs(IncrementalAlterConfigsRequestData request) {
        return process(request, (audited, same) -> reply(audited, environment.alterConfigs(request)))
                .thenApply(IncrementalAlterConfigsResponseData.class::cast);
    }

    private CompletableFuture<ApiMessage> process(ApiMessage request, RequestHandler<ApiMessage> handler) {
        NestedContext nested = new NestedContext(context, ApiKeys.forId(request.apiKey()));
        context.executor().execute(() -> processor.process(nested, request, handler));
        return nested.response;
    }

    private static void reply(RequestContext nested, CompletableFuture<? extends ApiMessage> result) {
        result.whenComplete((response, error) -> {
            if (error == null) {
                nested.reply(response);
            } else {
                nested.fail(Errors.maybeUnwrapException(error));
            }
        });
    }

    /** Has the client's identity and the broker's rights, and keeps the response from the client. */
    private static final class NestedContext extends DelegatingContext {

        private final CompletableFuture<ApiMessage> response = new CompletableFuture<>();
        private final ApiKeys api;
        private final Authorization authorization;

        NestedContext(RequestContext context, ApiKeys api) {
            super(context);
            this.api = api;
            this.authorization = new Authorization(Authorizer.ALLOW_ALL, context.authorization().principal());
        }

        @Override
        public Authorization authorization() {
            return authorization;
        }

        @Override
        public ApiKeys apiKey() {
            return api;
        }

        @Override
        public short apiVersion() {
            return api.latestVersion();
        }

        @Override
        public void reply(ApiMessage message) {
            response.complete(message);
        }

        @Override
        public void fail(Throwable error) {
            response.completeExceptionally(error);
        }
    }
}
