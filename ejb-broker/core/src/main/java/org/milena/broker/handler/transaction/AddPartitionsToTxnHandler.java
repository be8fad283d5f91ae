package org.milena.broker.handler.transaction;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnPartitionResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AddPartitionsToTxnRequest;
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
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.SchemaTopic;
import org.milena.broker.transaction.TransactionCoordinator;

/**
 * AddPartitionsToTxn v0-5: one transaction up to version 3, which is what clients send; several, and questions whether partitions
 * are part of one (VerifyOnly), from version 4 on, which is what brokers send.
 */
public final class AddPartitionsToTxnHandler implements RequestHandler<AddPartitionsToTxnRequestData> {

    private static final short KNOWS_FENCED = 2;
    private static final short BATCHED = 4;

    private final TransactionCoordinator coordinator;
    private final Supplier<MetadataImage> metadata;

    public AddPartitionsToTxnHandler(TransactionCoordinator coordinator, Supplier<MetadataImage> metadata) {
        this.coordinator = coordinator;
        this.metadata = metadata;
    }

    Api<AddPartitionsToTxnRequestData, AddPartitionsToTxnResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.ADD_PARTITIONS_TO_TXN, 0, 5),
                Routing.transactionCoordinator(request -> request.transactions().iterator().next().transactionalId()),
                AccessRule.forClients(AddPartitionsToTxnHandler::authorize),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    /** {@link #errors} authorizes WRITE on each topic, because one refused topic keeps the others from being added. */
    private static void authorize(AddPartitionsToTxnRequestData request, AccessCheck<AddPartitionsToTxnResponseData> check) {
        if (check.version() >= BATCHED) {
            check.require(Operation.CLUSTER_ACTION, Resource.CLUSTER);
        } else {
            check.require(Operation.WRITE, Resource.transactionalId(request.v3AndBelowTransactionalId()));
        }
    }

    @Override
    public void handle(RequestContext context, AddPartitionsToTxnRequestData data) {
        short version = context.apiVersion();
        AddPartitionsToTxnRequest request = new AddPartitionsToTxnRequest(data, version);
        AddPartitionsToTxnRequest normal = version < BATCHED ? request.normalizeRequest() : request;
        List<CompletableFuture<AddPartitionsToTxnResult>> results = new ArrayList<>();
        for (AddPartitionsToTxnTransaction transaction : normal.data().transactions()) {
            List<TopicPartition> partitions = AddPartitionsToTxnRequest.getPartitions(transaction.topics());
            results.add((context.member() < 0 ? errors(context, transaction, partitions) : admit(transaction, partitions))
                    .thenApply(errors -> result(transaction, errors)));
        }
        Replies.reply(context, CompletableFuture.allOf(results.toArray(CompletableFuture[]::new)),
                done -> response(results.stream().map(CompletableFuture::join).toList(), version));
    }

    /** In the order of the request: there are clients that go by it. */
    private static AddPartitionsToTxnResult result(AddPartitionsToTxnTransaction transaction, Map<TopicPartition, Errors> errors) {
        AddPartitionsToTxnResult result = new AddPartitionsToTxnResult().setTransactionalId(transaction.transactionalId());
        for (AddPartitionsToTxnTopic topic : transaction.topics()) {
            AddPartitionsToTxnTopicResult answered = new AddPartitionsToTxnTopicResult().setName(topic.name());
            topic.partitions().forEach(index -> answered.resultsByPartition().add(new AddPartitionsToTxnPartitionResult().setPartitionIndex(index)
                    .setPartitionErrorCode(errors.get(new TopicPartition(topic.name(), index)).code())));
            result.topicResults().add(answered);
        }
        return result;
    }

    private static ApiMessage response(List<AddPartitionsToTxnResult> results, short version) {
        AddPartitionsToTxnResponseData response = new AddPartitionsToTxnResponseData();
        if (version < BATCHED) {
            results.forEach(result -> response.setResultsByTopicV3AndBelow(result.topicResults()));
        } else {
            results.forEach(response.resultsByTransaction()::add);
        }
        return response;
    }

    private CompletableFuture<Map<TopicPartition, Errors>> errors(RequestContext context, AddPartitionsToTxnTransaction transaction,
                                                                  List<TopicPartition> partitions) {
        short version = context.apiVersion();
        Map<TopicPartition, Errors> refused = new HashMap<>();
        partitions.stream().filter(partition -> !exists(partition)).forEach(p -> refused.put(p, Errors.UNKNOWN_TOPIC_OR_PARTITION));
        if (version < BATCHED) { // a client, which may not write there
            Predicate<String> denied = AccessCheck.deniedTopics(context, Operation.WRITE);
            partitions.stream().filter(p -> Topic.isInternal(p.topic()) || SchemaTopic.isOwned(p.topic(), metadata.get()) || denied.test(p.topic()))
                    .forEach(p -> refused.put(p, Errors.TOPIC_AUTHORIZATION_FAILED));
        }
        if (!refused.isEmpty()) {
            // All or none.
            partitions.forEach(partition -> refused.putIfAbsent(partition, Errors.OPERATION_NOT_ATTEMPTED));
            return CompletableFuture.completedFuture(refused);
        }
        if (transaction.verifyOnly()) {
            return coordinator.verify(transaction.transactionalId(), transaction.producerId(), transaction.producerEpoch(), partitions);
        }
        return coordinator.addPartitions(transaction.transactionalId(), transaction.producerId(), transaction.producerEpoch(), partitions,
                (short) (version >= BATCHED ? 2 : 0)).thenApply(error -> {
                    Map<TopicPartition, Errors> all = new HashMap<>();
                    partitions.forEach(p -> all.put(p, Errors.forCode(Replies.code(error, version >= KNOWS_FENCED))));
                    return all;
                });
    }

    /** The leader of the partitions asks, before it takes records. What exists there may not be known here yet: then it is to ask again. */
    private CompletableFuture<Map<TopicPartition, Errors>> admit(AddPartitionsToTxnTransaction transaction, List<TopicPartition> partitions) {
        if (partitions.stream().allMatch(this::exists)) {
            return coordinator.admit(transaction.transactionalId(), transaction.producerId(), transaction.producerEpoch(), partitions,
                    !transaction.verifyOnly());
        }
        Map<TopicPartition, Errors> later = new HashMap<>();
        partitions.forEach(partition -> later.put(partition, Errors.COORDINATOR_LOAD_IN_PROGRESS));
        return CompletableFuture.completedFuture(later);
    }

    private boolean exists(TopicPartition partition) {
        TopicImage topic = metadata.get().topic(partition.topic());
        return topic != null && partition.partition() >= 0 && partition.partition() < topic.partitions().size();
    }
}
