package org.milena.broker.handler.admin;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.AlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.ResourceType;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.cluster.Feature;
import org.milena.broker.config.BrokerKeys;
import org.milena.broker.controller.TopicAdministration;
import org.milena.broker.controller.channel.ControllerRequests;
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
import org.milena.broker.handler.audit.Changes;
import org.milena.broker.handler.audit.Results;

/** AlterConfigs (key 33): sets all keys of a resource; those not named go back to their default. */
final class AlterConfigsHandler implements RequestHandler<AlterConfigsRequestData> {

    private final TopicAdministration administration;

    AlterConfigsHandler(TopicAdministration administration) {
        this.administration = administration;
    }

    Api<AlterConfigsRequestData, AlterConfigsResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.ALTER_CONFIGS, 0, 2),
                Routing.controller(administration.controller(), request -> ControllerRequests.MAX_WAIT_MS, this::requireSecurityLevel),
                AccessRule.of(AlterConfigsHandler::authorize),
                ResponseFilter.none(),
                Audit.always(AlterConfigsHandler::changes, AlterConfigsHandler::results),
                Throttling.REQUEST,
                this);
    }

    private void requireSecurityLevel(AlterConfigsRequestData request) {
        request.resources().stream().filter(resource -> resource.resourceType() == ConfigResource.Type.BROKER.id())
                .flatMap(resource -> resource.configs().stream()).map(config -> config.name()).filter(BrokerKeys.KEYS::isSecurity).findFirst()
                .ifPresent(key -> administration.features().require(Feature.SECURITY, "Changing " + key));
    }

    private static void authorize(AlterConfigsRequestData request, AccessCheck<AlterConfigsResponseData> check) {
        check.retain(Operation.ALTER_CONFIGS, ResourceType.TOPIC, request.resources(),
                entry -> check.authorize(Operation.ALTER_CONFIGS, Resource.ofConfig(entry.resourceType(), entry.resourceName())),
                (response, entry, denial) -> response.responses().add(new AlterConfigsResourceResponse().setResourceType(entry.resourceType())
                        .setResourceName(entry.resourceName()).setErrorCode(denial.error().code()).setErrorMessage(denial.reason())));
    }

    private static void changes(AlterConfigsRequestData request, Changes changes) {
        if (request.validateOnly()) {
            return;
        }
        for (AlterConfigsResource resource : request.resources()) {
            Map<String, String> values = new HashMap<>();
            resource.configs().forEach(config -> values.put(config.name(), config.value()));
            changes.addConfigs(resource.resourceType(), resource.resourceName(), values);
        }
    }

    private static void results(AlterConfigsResponseData response, Results results) {
        response.responses().forEach(resource -> results.addConfigs(resource.resourceType(), resource.resourceName(), resource.errorCode()));
    }

    @Override
    public void handle(RequestContext context, AlterConfigsRequestData request) {
        Replies.reply(context, administration.alterConfigs(request, context.authorization()));
    }
}
