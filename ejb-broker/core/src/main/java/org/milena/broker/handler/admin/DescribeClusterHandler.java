package org.milena.broker.handler.admin;

import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeClusterResponseData.DescribeClusterBroker;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.AdvertisedBrokers;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.Redactor;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.BrokerImage;

/** DescribeCluster (key 60, KIP-700). A registered broker that is not in the image is reported as fenced (KIP-1073). */
final class DescribeClusterHandler implements RequestHandler<DescribeClusterRequestData> {

    private static final byte BROKER = 1;
    private static final byte CONTROLLER = 2;

    private final MetadataCache cache;
    private final Supplier<List<BrokerImage>> registered;

    DescribeClusterHandler(MetadataCache cache, Supplier<List<BrokerImage>> registered) {
        this.cache = cache;
        this.registered = registered;
    }

    Api<DescribeClusterRequestData, DescribeClusterResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.DESCRIBE_CLUSTER, 0, 2),
                Routing.anyBroker(),
                AccessRule.onCluster(Operation.CONNECT),
                DescribeClusterHandler::filter,
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    private static DescribeClusterResponseData filter(DescribeClusterResponseData response, Redactor redactor) {
        return response.setClusterAuthorizedOperations(redactor.authorizedClusterOperations(response.clusterAuthorizedOperations()));
    }

    @Override
    public void handle(RequestContext context, DescribeClusterRequestData request) {
        DescribeClusterResponseData response = new DescribeClusterResponseData().setEndpointType(BROKER);
        if (request.endpointType() == BROKER) {
            describe(context, request, response);
        } else if (request.endpointType() == CONTROLLER) {
            response.setErrorCode(Errors.MISMATCHED_ENDPOINT_TYPE.code()).setErrorMessage(
                    "The request was sent to an endpoint of type BROKER, but we wanted an endpoint of type CONTROLLER");
        } else {
            response.setErrorCode(Errors.UNSUPPORTED_ENDPOINT_TYPE.code())
                    .setErrorMessage("Unsupported endpoint type " + request.endpointType());
        }
        context.reply(response);
    }

    private void describe(RequestContext context, DescribeClusterRequestData request, DescribeClusterResponseData response) {
        MetadataImage image = cache.image();
        AdvertisedBrokers advertised = new AdvertisedBrokers(context, image);
        response.setClusterId(image.clusterId()).setControllerId(advertised.controllerId()).setErrorMessage(null);
        advertised.live().forEach(broker -> response.brokers().add(describe(broker, advertised)));
        if (request.includeFencedBrokers()) {
            registered.get().stream().filter(broker -> response.brokers().find(broker.id()) == null && advertised.addressOf(broker) != null)
                    .forEach(broker -> response.brokers().add(describe(broker, advertised).setIsFenced(true)));
        }
        if (request.includeClusterAuthorizedOperations()) {
            response.setClusterAuthorizedOperations(AuthorizedOperations.CLUSTER);
        }
    }

    private static DescribeClusterBroker describe(BrokerImage broker, AdvertisedBrokers advertised) {
        MetadataImage.Address address = advertised.addressOf(broker);
        return new DescribeClusterBroker().setBrokerId(broker.id()).setHost(address.host()).setPort(address.port()).setRack(broker.rack());
    }
}
