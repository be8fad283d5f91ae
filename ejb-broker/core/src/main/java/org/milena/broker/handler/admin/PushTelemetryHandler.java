package org.milena.broker.handler.admin;

import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.message.PushTelemetryResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;

/** PushTelemetry (key 72, KIP-714): checked as Kafka checks it; there is no subscription to keep any of it for. */
final class PushTelemetryHandler implements RequestHandler<PushTelemetryRequestData> {

    private final Supplier<BrokerConfig> config;

    PushTelemetryHandler(Supplier<BrokerConfig> config) {
        this.config = config;
    }

    Api<PushTelemetryRequestData, PushTelemetryResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.PUSH_TELEMETRY, 0, 0),
                Routing.anyBroker(),
                AccessRule.onCluster(Operation.ACT_AS_CLIENT),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    @Override
    public void handle(RequestContext context, PushTelemetryRequestData request) {
        context.reply(new PushTelemetryResponseData().setErrorCode(check(request).code()));
    }

    private Errors check(PushTelemetryRequestData request) {
        Uuid client = request.clientInstanceId();
        if (client == null || Uuid.RESERVED.contains(client)) {
            return Errors.INVALID_REQUEST;
        }
        if (request.subscriptionId() != GetTelemetrySubscriptionsHandler.subscriptionId(client)) {
            return Errors.UNKNOWN_SUBSCRIPTION_ID;
        }
        boolean accepted = request.compressionType() == 0 || GetTelemetrySubscriptionsHandler.ACCEPTED.stream()
                .anyMatch(type -> type.id == request.compressionType());
        if (!accepted) {
            return Errors.UNSUPPORTED_COMPRESSION_TYPE;
        }
        return request.metrics() != null && request.metrics().remaining() > config.get().intValue("telemetry.max.bytes")
                ? Errors.TELEMETRY_TOO_LARGE : Errors.NONE;
    }
}
