package org.milena.broker.handler.admin;

import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsRequestData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.CompressionType;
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

/**
 * GetTelemetrySubscriptions (key 71, KIP-714). Nobody can subscribe to client metrics here, so every client gets the empty
 * subscription that Kafka gives where none is configured: it asks again after the interval and pushes nothing.
 */
final class GetTelemetrySubscriptionsHandler implements RequestHandler<GetTelemetrySubscriptionsRequestData> {

    static final int PUSH_INTERVAL_MS = 300_000;
    static final List<CompressionType> ACCEPTED = List.of(CompressionType.ZSTD, CompressionType.LZ4, CompressionType.GZIP, CompressionType.SNAPPY);

    private final Supplier<BrokerConfig> config;

    GetTelemetrySubscriptionsHandler(Supplier<BrokerConfig> config) {
        this.config = config;
    }

    /** Of the empty subscription: differs from client to client, as Kafka's does. */
    static int subscriptionId(Uuid client) {
        return client.hashCode();
    }

    Api<GetTelemetrySubscriptionsRequestData, GetTelemetrySubscriptionsResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS, 0, 0),
                Routing.anyBroker(),
                AccessRule.onCluster(Operation.ACT_AS_CLIENT),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    @Override
    public void handle(RequestContext context, GetTelemetrySubscriptionsRequestData request) {
        Uuid asked = request.clientInstanceId();
        Uuid client = asked == null || asked.equals(Uuid.ZERO_UUID) ? Uuid.randomUuid() : asked;
        context.reply(new GetTelemetrySubscriptionsResponseData().setClientInstanceId(client).setSubscriptionId(subscriptionId(client))
                .setAcceptedCompressionTypes(ACCEPTED.stream().map(type -> type.id).toList()).setPushIntervalMs(PUSH_INTERVAL_MS)
                .setTelemetryMaxBytes(config.get().intValue("telemetry.max.bytes")).setDeltaTemporality(true).setRequestedMetrics(List.of()));
    }
}
