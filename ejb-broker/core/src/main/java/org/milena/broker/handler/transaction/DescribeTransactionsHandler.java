package org.milena.broker.handler.transaction;

import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.handler.AccessCheck;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.Redactor;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;
import org.milena.broker.transaction.TransactionCoordinator;

/** DescribeTransactions v0 (KIP-664). */
public final class DescribeTransactionsHandler implements RequestHandler<DescribeTransactionsRequestData> {

    private final TransactionCoordinator coordinator;

    public DescribeTransactionsHandler(TransactionCoordinator coordinator) {
        this.coordinator = coordinator;
    }

    Api<DescribeTransactionsRequestData, DescribeTransactionsResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.DESCRIBE_TRANSACTIONS, 0, 0),
                Routing.transactionCoordinator(request -> request.transactionalIds().get(0)),
                AccessRule.of(DescribeTransactionsHandler::authorize),
                DescribeTransactionsHandler::filter,
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    private static void authorize(DescribeTransactionsRequestData request, AccessCheck<DescribeTransactionsResponseData> check) {
        check.retainTransactionalIds(Operation.DESCRIBE, request.transactionalIds(), (response, id, denial) -> response.transactionStates().add(
                new DescribeTransactionsResponseData.TransactionState().setTransactionalId(id).setErrorCode(denial.error().code())));
    }

    private static DescribeTransactionsResponseData filter(DescribeTransactionsResponseData response, Redactor redactor) {
        response.transactionStates().forEach(transaction -> transaction.topics().removeIf(topic -> !redactor.mayDescribeTopic(topic.topic())));
        return response;
    }

    @Override
    public void handle(RequestContext context, DescribeTransactionsRequestData request) {
        Replies.reply(context, coordinator.describe(request.transactionalIds()), states ->
                new DescribeTransactionsResponseData().setTransactionStates(states));
    }
}
