package org.milena.broker.handler.admin;

import org.apache.kafka.common.feature.Features;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersionCollection;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metadata.MetadataImage;

/**
 * ApiVersions (key 18): exactly what is registered (what is private: for its client software only), and the features that work. A version that is not known never comes here: the
 * network answers it in the form of version 0 (KIP-511).
 */
final class ApiVersionsHandler implements RequestHandler<ApiVersionsRequestData> {

    private final ApiRegistry registry;
    private final MetadataCache cache;
    private final int self;

    ApiVersionsHandler(ApiRegistry registry, MetadataCache cache, int self) {
        this.self = self;
        this.registry = registry;
        this.cache = cache;
    }

    Api<ApiVersionsRequestData, ApiVersionsResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.API_VERSIONS, 0, 5),
                Routing.addressed(),
                AccessRule.onCluster(Operation.CONNECT),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    @Override
    public void handle(RequestContext context, ApiVersionsRequestData request) {
        short version = context.apiVersion();
        MetadataImage image = cache.image();
        if (!new ApiVersionsRequest(request, version).isValid()) {
            context.reply(new ApiVersionsResponseData().setErrorCode(Errors.INVALID_REQUEST.code()));
        } else if (strayed(request, image)) {
            context.reply(new ApiVersionsResponseData().setErrorCode(Errors.REBOOTSTRAP_REQUIRED.code()));
        } else {
            context.reply(answer(image, request.clientSoftwareName(), version));
        }
    }

    /**
     * KIP-1242: the client thinks it talks to another cluster or node. Not so where this broker is only missing from the metadata, as it is cut off or
     * stops: when Kafka's Java client 4.4.0 is told to bootstrap again, it may lose track of its requests to all other brokers.
     */
    private boolean strayed(ApiVersionsRequestData request, MetadataImage image) {
        return request.clusterId() != null && !request.clusterId().equals(image.clusterId())
                || request.nodeId() >= 0 && request.nodeId() != self;
    }

    private ApiVersionsResponseData answer(MetadataImage image, String clientSoftware, short version) {
        ApiVersionCollection apis = new ApiVersionCollection();
        registry.all().stream().map(Api::spec).filter(api -> api.isAdvertisedTo(clientSoftware)).forEach(api -> {
            // librdkafka needs to see produce from version 0 on to use some codecs, though 4.x speaks none below 3 (KAFKA-18659)
            short min = api.kafkaKey() == ApiKeys.PRODUCE ? ApiKeys.PRODUCE_API_VERSIONS_RESPONSE_MIN_VERSION : api.minVersion();
            apis.add(new ApiVersion().setApiKey(api.id()).setMinVersion(min).setMaxVersion(api.maxVersion()));
        });
        return new ApiVersionsResponse.Builder()
                .setError(Errors.NONE)
                .setThrottleTimeMs(0)
                .setApiVersions(apis)
                .setSupportedFeatures(Features.supportedFeatures(KafkaFeatures.SUPPORTED))
                .setFinalizedFeatures(KafkaFeatures.FINALIZED)
                .setFinalizedFeaturesEpoch(image.version())
                .setZkMigrationEnabled(false)
                .setAlterFeatureLevel0(version < 4)
                .build().data();
    }
}
