package org.milena.broker.handler.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerPartitionResult;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerResult;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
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
import org.milena.broker.replication.TransactionPartitionRouter;
import org.milena.broker.transaction.TransactionCoordinator;
import org.milena.broker.transaction.TransactionMarkers;

/**
 * WriteTxnMarkers v1-2. From coordinators at other brokers: their markers are written as they are. From clients: {@code kafka-transactions abort}
 * ends a transaction that hangs in a partition (KIP-664).
 */
public final class WriteTxnMarkersHandler implements RequestHandler<WriteTxnMarkersRequestData> {

    private final TransactionCoordinator coordinator;
    private final TransactionMarkers here;

    /** @param here writes into the partitions that this broker leads */
    public WriteTxnMarkersHandler(TransactionCoordinator coordinator, TransactionMarkers here) {
        this.coordinator = coordinator;
        this.here = here;
    }

    Api<WriteTxnMarkersRequestData, WriteTxnMarkersResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.WRITE_TXN_MARKERS, 1, 2),
                Routing.leader(WriteTxnMarkersHandler::firstPartition),
                AccessRule.of(WriteTxnMarkersHandler::authorize),
                ResponseFilter.none(),
                Audit.always(WriteTxnMarkersHandler::changes, WriteTxnMarkersHandler::results),
                Throttling.EXEMPT,
                this);
    }

    private static TopicPartition firstPartition(WriteTxnMarkersRequestData request) {
        var topic = request.markers().get(0).topics().get(0);
        return new TopicPartition(topic.name(), topic.partitionIndexes().get(0));
    }

    /** Refused as a whole, as in Kafka, where it is an operation on the cluster. */
    private static void authorize(WriteTxnMarkersRequestData request, AccessCheck<WriteTxnMarkersResponseData> check) {
        if (!check.allows(Operation.CLUSTER_ACTION, Resource.CLUSTER)) {
            check.requireTopics(Operation.WRITE_TXN_MARKERS,
                    request.markers().stream().flatMap(marker -> marker.topics().stream()).map(topic -> topic.name()));
        }
    }

    private static void changes(WriteTxnMarkersRequestData request, Changes changes) {
        for (WritableTxnMarker marker : request.markers()) {
            String result = marker.transactionResult() ? "committed" : "aborted";
            marker.topics().forEach(topic -> topic.partitionIndexes().forEach(partition ->
                    changes.add(auditedName(marker.producerId(), topic.name(), partition),
                            RequestedChange.onTopic(topic.name(), " " + result, result))));
        }
    }

    private static void results(WriteTxnMarkersResponseData response, Results results) {
        response.markers().forEach(marker -> marker.topics().forEach(topic -> topic.partitions().forEach(partition ->
                results.add(auditedName(marker.producerId(), topic.name(), partition.partitionIndex()), partition.errorCode()))));
    }

    private static String auditedName(long producerId, String topic, int partition) {
        return "producer " + producerId + " in " + topic + "-" + partition;
    }

    @Override
    public void handle(RequestContext context, WriteTxnMarkersRequestData request) {
        List<CompletableFuture<WritableTxnMarkerResult>> results = request.markers().stream()
                .map(marker -> write(marker, context.member() >= 0)).toList();
        Replies.reply(context, CompletableFuture.allOf(results.toArray(CompletableFuture[]::new)), done ->
                new WriteTxnMarkersResponseData().setMarkers(results.stream().map(CompletableFuture::join).toList()));
    }

    private CompletableFuture<WritableTxnMarkerResult> write(WritableTxnMarker marker, boolean isCoordinators) {
        List<TopicPartition> partitions = new ArrayList<>();
        marker.topics().forEach(topic -> topic.partitionIndexes().forEach(index -> partitions.add(new TopicPartition(topic.name(), index))));
        if (isCoordinators) {
            return writeHere(marker, partitions).thenApply(errors -> result(marker, errors));
        }
        return coordinator.writeMarkers(marker.producerId(), marker.producerEpoch(), marker.coordinatorEpoch(), marker.transactionResult(),
                marker.transactionVersion(), partitions).thenApply(errors -> result(marker, errors));
    }

    private CompletableFuture<Map<TopicPartition, Errors>> writeHere(WritableTxnMarker marker, List<TopicPartition> partitions) {
        Map<TopicPartition, Errors> errors = new ConcurrentHashMap<>();
        return CompletableFuture.allOf(partitions.stream().map(partition -> here.write(partition, marker.producerId(), marker.producerEpoch(),
                        marker.coordinatorEpoch(), marker.transactionResult(), marker.transactionVersion(),
                        TransactionPartitionRouter.requiresFlush(marker))
                .handle((done, error) ->
                        errors.put(partition, error == null ? Errors.NONE : Errors.forException(Errors.maybeUnwrapException(error)))))
                .toArray(CompletableFuture[]::new)).thenApply(done -> errors);
    }

    private static WritableTxnMarkerResult result(WritableTxnMarker marker, Map<TopicPartition, Errors> errors) {
        WritableTxnMarkerResult result = new WritableTxnMarkerResult().setProducerId(marker.producerId());
        marker.topics().forEach(topic -> result.topics().add(new WritableTxnMarkerTopicResult().setName(topic.name()).setPartitions(
                topic.partitionIndexes().stream().map(index -> new WritableTxnMarkerPartitionResult().setPartitionIndex(index)
                        .setErrorCode(errors.get(new TopicPartition(topic.name(), index)).code())).toList())));
        return result;
    }
}
