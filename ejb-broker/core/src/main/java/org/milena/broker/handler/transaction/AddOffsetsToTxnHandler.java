package org.milena.broker.handler.transaction;

import java.util.List;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.group.OffsetsTopic;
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
import org.milena.broker.transaction.TransactionCoordinator;

/** AddOffsetsToTxn v0-4: the offsets of a group become part of the transaction. */
public final class AddOffsetsToTxnHandler implements RequestHandler<AddOffsetsToTxnRequestData> {

    private static final short KNOWS_FENCED = 2;

    private final TransactionCoordinator coordinator;
    private final ToIntFunction<String> groupPartition;

    /** @param groupPartition the partition of {@code __consumer_offsets} that holds a group */
    public AddOffsetsToTxnHandler(TransactionCoordinator coordinator, ToIntFunction<String> groupPartition) {
        this.coordinator = coordinator;
        this.groupPartition = groupPartition;
    }

    Api<AddOffsetsToTxnRequestData, AddOffsetsToTxnResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.ADD_OFFSETS_TO_TXN, 0, 4),
                Routing.transactionCoordinator(AddOffsetsToTxnRequestData::transactionalId),
                AccessRule.forClients(AddOffsetsToTxnHandler::authorize),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    private static void authorize(AddOffsetsToTxnRequestData request, AccessCheck<AddOffsetsToTxnResponseData> check) {
        check.require(Operation.WRITE, Resource.transactionalId(request.transactionalId()));
        check.require(Operation.READ, Resource.group(request.groupId()));
    }

    @Override
    public void handle(RequestContext context, AddOffsetsToTxnRequestData request) {
        TopicPartition offsets = new TopicPartition(OffsetsTopic.NAME, groupPartition.applyAsInt(request.groupId()));
        Replies.reply(context, coordinator.addPartitions(request.transactionalId(), request.producerId(), request.producerEpoch(),
                List.of(offsets), (short) 0), error ->
                new AddOffsetsToTxnResponseData().setErrorCode(Replies.code(error, context.apiVersion() >= KNOWS_FENCED)));
    }
}
