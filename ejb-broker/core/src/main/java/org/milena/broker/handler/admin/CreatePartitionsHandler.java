package org.milena.broker.handler.admin;

import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.controller.TopicAdministration;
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
import org.milena.broker.handler.audit.AuditConfigFormat;
import org.milena.broker.handler.audit.Changes;
import org.milena.broker.handler.audit.RequestedChange;
import org.milena.broker.handler.audit.Results;

/** CreatePartitions (key 37). */
final class CreatePartitionsHandler implements RequestHandler<CreatePartitionsRequestData> {

    private final TopicAdministration administration;

    CreatePartitionsHandler(TopicAdministration administration) {
        this.administration = administration;
    }

    Api<CreatePartitionsRequestData, CreatePartitionsResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.CREATE_PARTITIONS, 0, 3),
                Routing.controller(administration.controller(), CreatePartitionsRequestData::timeoutMs),
                AccessRule.of(CreatePartitionsHandler::authorize),
                ResponseFilter.none(),
                Audit.always(CreatePartitionsHandler::changes, CreatePartitionsHandler::results),
                Throttling.CONTROLLER_MUTATION,
                this);
    }

    private static void authorize(CreatePartitionsRequestData request, AccessCheck<CreatePartitionsResponseData> check) {
        check.retainTopics(Operation.ALTER, request.topics(), CreatePartitionsTopic::name, (response, topic, denial) -> response.results().add(
                new CreatePartitionsTopicResult().setName(topic.name()).setErrorCode(denial.error().code()).setErrorMessage(denial.reason())));
    }

    private static void changes(CreatePartitionsRequestData request, Changes changes) {
        if (!request.validateOnly()) {
            request.topics().forEach(topic -> changes.add(topic.name(),
                    RequestedChange.onTopic(topic.name(), " to " + topic.count(), AuditConfigFormat.partitions(topic.count())),
                    former -> former.partitionCount(topic.name())));
        }
    }

    private static void results(CreatePartitionsResponseData response, Results results) {
        response.results().forEach(topic -> results.add(topic.name(), topic.errorCode()));
    }

    @Override
    public void handle(RequestContext context, CreatePartitionsRequestData request) {
        Replies.reply(context, administration.createPartitions(request), request.timeoutMs());
    }
}
