package org.milena.broker.handler.admin;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.ResourceType;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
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

/** IncrementalAlterConfigs (key 44, KIP-339). */
final class IncrementalAlterConfigsHandler implements RequestHandler<IncrementalAlterConfigsRequestData> {

    private final TopicAdministration administration;

    IncrementalAlterConfigsHandler(TopicAdministration administration) {
        this.administration = administration;
    }

    Api<IncrementalAlterConfigsRequestData, IncrementalAlterConfigsResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.INCREMENTAL_ALTER_CONFIGS, 0, 1),
                Routing.controller(administration.controller(), request -> ControllerRequests.MAX_WAIT_MS, this::requireSecurityLevel),
                AccessRule.of(IncrementalAlterConfigsHandler::authorize),
                ResponseFilter.none(),
                Audit.always(IncrementalAlterConfigsHandler::changes, IncrementalAlterConfigsHandler::results),
                Throttling.REQUEST,
                this);
    }

    private void requireSecurityLevel(IncrementalAlterConfigsRequestData request) {
        request.resources().stream().filter(resource -> resource.resourceType() == ConfigResource.Type.BROKER.id())
                .flatMap(resource -> resource.configs().stream()).map(config -> config.name()).filter(BrokerKeys.KEYS::isSecurity).findFirst()
                .ifPresent(key -> administration.securityLevel().require("Changing " + key));
    }

    private static void authorize(IncrementalAlterConfigsRequestData request, AccessCheck<IncrementalAlterConfigsResponseData> check) {
        check.retain(Operation.ALTER_CONFIGS, ResourceType.TOPIC, request.resources(),
                entry -> check.authorize(Operation.ALTER_CONFIGS, Resource.ofConfig(entry.resourceType(), entry.resourceName())),
                (response, entry, denial) -> response.responses().add(new AlterConfigsResourceResponse().setResourceType(entry.resourceType())
                        .setResourceName(entry.resourceName()).setErrorCode(denial.error().code()).setErrorMessage(denial.reason())));
    }

    private static void changes(IncrementalAlterConfigsRequestData request, Changes changes) {
        if (request.validateOnly()) {
            return;
        }
        for (AlterConfigsResource resource : request.resources()) {
            Map<String, String> values = new HashMap<>();
            resource.configs().forEach(config -> values.put(config.name(), auditedValue(config)));
            changes.addConfigs(resource.resourceType(), resource.resourceName(), values);
        }
    }

    private static void results(IncrementalAlterConfigsResponseData response, Results results) {
        response.responses().forEach(resource -> results.addConfigs(resource.resourceType(), resource.resourceName(), resource.errorCode()));
    }

    /** With a plus or minus if the value is added to a list or removed from it. */
    private static String auditedValue(AlterableConfig config) {
        return switch (AlterConfigOp.OpType.forId(config.configOperation())) {
            case APPEND -> "+" + config.value();
            case SUBTRACT -> "-" + config.value();
            case DELETE -> null;
            case SET -> config.value();
        };
    }

    @Override
    public void handle(RequestContext context, IncrementalAlterConfigsRequestData request) {
        Replies.reply(context, administration.incrementalAlterConfigs(request, context.authorization()));
    }
}
