package org.milena.broker.handler.admin;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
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
import org.milena.broker.handler.DelegatingContext;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;
import org.milena.broker.handler.audit.Changes;
import org.milena.broker.handler.audit.Results;

/**
 * IncrementalAlterConfigs (key 44, KIP-339). The broker that receives a request changes its own loggers, even without a controller or the metadata
 * database. All other resources go to the controller.
 */
final class IncrementalAlterConfigsHandler implements RequestHandler<IncrementalAlterConfigsRequestData> {

    private final TopicAdministration administration;
    private final LoggerAlteration loggers;
    private final Routing<IncrementalAlterConfigsRequestData> toController;

    IncrementalAlterConfigsHandler(TopicAdministration administration, LoggerAlteration loggers) {
        this.administration = administration;
        this.loggers = loggers;
        this.toController = Routing.controller(administration.controller(), request -> ControllerRequests.MAX_WAIT_MS, this::requireSecurityLevel);
    }

    Api<IncrementalAlterConfigsRequestData, IncrementalAlterConfigsResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.INCREMENTAL_ALTER_CONFIGS, 0, 1),
                Routing.anyBroker(), // handle() routes what is not a logger to the controller
                AccessRule.of(IncrementalAlterConfigsHandler::authorize),
                ResponseFilter.none(),
                Audit.always(this::changes, IncrementalAlterConfigsHandler::results),
                Throttling.REQUEST,
                this);
    }

    private void requireSecurityLevel(IncrementalAlterConfigsRequestData request) {
        request.resources().stream().filter(resource -> resource.resourceType() == ConfigResource.Type.BROKER.id())
                .flatMap(resource -> resource.configs().stream()).map(config -> config.name()).filter(BrokerKeys.KEYS::isSecurity).findFirst()
                .ifPresent(key -> administration.features().require(Feature.SECURITY, "Changing " + key));
    }

    private static void authorize(IncrementalAlterConfigsRequestData request, AccessCheck<IncrementalAlterConfigsResponseData> check) {
        check.retain(Operation.ALTER_CONFIGS, ResourceType.TOPIC, request.resources(),
                entry -> check.authorize(Operation.ALTER_CONFIGS, Resource.ofConfig(entry.resourceType(), entry.resourceName())),
                (response, entry, denial) -> response.responses().add(new AlterConfigsResourceResponse().setResourceType(entry.resourceType())
                        .setResourceName(entry.resourceName()).setErrorCode(denial.error().code()).setErrorMessage(denial.reason())));
    }

    private void changes(IncrementalAlterConfigsRequestData request, Changes changes) {
        if (request.validateOnly()) {
            return;
        }
        for (AlterConfigsResource resource : request.resources()) {
            Map<String, String> values = new HashMap<>();
            resource.configs().forEach(config -> values.put(config.name(), auditedValue(config)));
            if (isLoggers(resource)) {
                changes.addLogLevels(resource.resourceName(), values, () -> loggers.levels(resource));
            } else {
                changes.addConfigs(resource.resourceType(), resource.resourceName(), values);
            }
        }
    }

    private static void results(IncrementalAlterConfigsResponseData response, Results results) {
        response.responses().forEach(resource -> results.addConfigs(resource.resourceType(), resource.resourceName(), resource.errorCode()));
    }

    /** With a plus or minus if the value is added to a list or removed from it. */
    private static String auditedValue(AlterableConfig config) {
        AlterConfigOp.OpType operation = AlterConfigOp.OpType.forId(config.configOperation());
        return operation == null ? config.value() : switch (operation) {
            case APPEND -> "+" + config.value();
            case SUBTRACT -> "-" + config.value();
            case DELETE -> null;
            case SET -> config.value();
        };
    }

    @Override
    public void handle(RequestContext context, IncrementalAlterConfigsRequestData request) {
        if (request.resources().stream().noneMatch(IncrementalAlterConfigsHandler::isLoggers)) {
            toController.dispatch(context, request, this::handleAsController);
            return;
        }
        List<AlterConfigsResourceResponse> loggerResults = new ArrayList<>();
        IncrementalAlterConfigsRequestData others = new IncrementalAlterConfigsRequestData().setValidateOnly(request.validateOnly());
        Map<String, Long> occurrences = request.resources().stream().filter(IncrementalAlterConfigsHandler::isLoggers)
                .collect(Collectors.groupingBy(AlterConfigsResource::resourceName, Collectors.counting()));
        for (AlterConfigsResource resource : request.resources()) {
            if (!isLoggers(resource)) {
                others.resources().add(resource.duplicate());
            } else if (occurrences.get(resource.resourceName()) > 1) {
                loggerResults.add(result(resource, new ApiError(Errors.INVALID_REQUEST, "Each resource must appear at most once.")));
            } else {
                loggerResults.add(result(resource, loggers.alter(resource, request.validateOnly())));
            }
        }
        RequestContext merging = new MergingContext(context, others, loggerResults);
        if (others.resources().isEmpty()) {
            merging.reply(new IncrementalAlterConfigsResponseData());
            return;
        }
        try {
            toController.dispatch(merging, others, this::handleAsController);
        } catch (ApiException e) {
            merging.fail(e);
        }
    }

    private void handleAsController(RequestContext context, IncrementalAlterConfigsRequestData request) {
        Replies.reply(context, administration.incrementalAlterConfigs(request, context.authorization()));
    }

    private static boolean isLoggers(AlterConfigsResource resource) {
        return resource.resourceType() == ConfigResource.Type.BROKER_LOGGER.id();
    }

    private static AlterConfigsResourceResponse result(AlterConfigsResource resource, ApiError error) {
        return new AlterConfigsResourceResponse().setResourceType(resource.resourceType()).setResourceName(resource.resourceName())
                .setErrorCode(error.error().code()).setErrorMessage(error.message());
    }

    /** Adds the loggers' results to the controller's response. They are reported even if the controller fails. */
    private static final class MergingContext extends DelegatingContext {

        private final IncrementalAlterConfigsRequestData others;
        private final List<AlterConfigsResourceResponse> loggerResults;

        MergingContext(RequestContext context, IncrementalAlterConfigsRequestData others, List<AlterConfigsResourceResponse> loggerResults) {
            super(context);
            this.others = others;
            this.loggerResults = loggerResults;
        }

        @Override
        public void reply(ApiMessage response) {
            replyWith(((IncrementalAlterConfigsResponseData) response).responses().stream());
        }

        @Override
        public void fail(Throwable error) {
            replyWith(others.resources().stream().map(resource -> result(resource, ApiError.fromThrowable(error))));
        }

        private void replyWith(Stream<AlterConfigsResourceResponse> otherResults) {
            super.reply(new IncrementalAlterConfigsResponseData().setResponses(Stream.concat(loggerResults.stream(), otherResults).toList()));
        }
    }
}
