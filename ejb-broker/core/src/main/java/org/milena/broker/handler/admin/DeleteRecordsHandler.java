package org.milena.broker.handler.admin;

import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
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
import org.milena.broker.handler.audit.Changes;
import org.milena.broker.handler.audit.RequestedChange;
import org.milena.broker.handler.audit.Results;

/** DeleteRecords (key 21). */
final class DeleteRecordsHandler implements RequestHandler<DeleteRecordsRequestData> {

    /** Kafka Streams purges its topics with this suffix every half minute, which is not worth an audit entry. */
    private static final String PURGED_BY_STREAMS = "-repartition";

    private final TopicAdministration administration;

    DeleteRecordsHandler(TopicAdministration administration) {
        this.administration = administration;
    }

    Api<DeleteRecordsRequestData, DeleteRecordsResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.DELETE_RECORDS, 0, 2),
                Routing.leader(DeleteRecordsHandler::firstPartition),
                AccessRule.of(DeleteRecordsHandler::authorize),
                ResponseFilter.none(),
                Audit.always(DeleteRecordsHandler::changes, DeleteRecordsHandler::results),
                Throttling.REQUEST,
                this);
    }

    private static TopicPartition firstPartition(DeleteRecordsRequestData request) {
        var topic = request.topics().get(0);
        return new TopicPartition(topic.name(), topic.partitions().get(0).partitionIndex());
    }

    private static void authorize(DeleteRecordsRequestData request, AccessCheck<DeleteRecordsResponseData> check) {
        check.retainTopics(Operation.DELETE, request.topics(), DeleteRecordsTopic::name, (response, topic, denial) -> {
            DeleteRecordsTopicResult refused = new DeleteRecordsTopicResult().setName(topic.name());
            topic.partitions().forEach(partition -> refused.partitions().add(new DeleteRecordsPartitionResult()
                    .setPartitionIndex(partition.partitionIndex()).setLowWatermark(-1).setErrorCode(denial.error().code())));
            response.topics().add(refused);
        });
    }

    private static void changes(DeleteRecordsRequestData request, Changes changes) {
        request.topics().stream().filter(topic -> !topic.name().endsWith(PURGED_BY_STREAMS)).forEach(topic -> {
            for (DeleteRecordsPartition partition : topic.partitions()) {
                long offset = partition.offset();
                changes.add(topic.name() + "-" + partition.partitionIndex(),
                        RequestedChange.onTopic(topic.name(), " before " + offset, offset < 0 ? "(end)" : String.valueOf(offset)),
                        former -> former.logStartOffset(topic.name(), partition.partitionIndex()));
            }
        });
    }

    private static void results(DeleteRecordsResponseData response, Results results) {
        response.topics().forEach(topic -> topic.partitions().forEach(partition ->
                results.addPartition(topic.name(), partition.partitionIndex(), partition.errorCode())));
    }

    @Override
    public void handle(RequestContext context, DeleteRecordsRequestData request) {
        Replies.reply(context, administration.deleteRecords(request), request.timeoutMs());
    }
}
