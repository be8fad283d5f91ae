package org.milena.broker.handler.transaction;

import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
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

/** ListTransactions v0-2: by state and producer id, by duration from version 1 (KIP-994), by pattern from version 2 on (KIP-1152). */
public final class ListTransactionsHandler implements RequestHandler<ListTransactionsRequestData> {

    private final TransactionCoordinator coordinator;

    public ListTransactionsHandler(TransactionCoordinator coordinator) {
        this.coordinator = coordinator;
    }

    Api<ListTransactionsRequestData, ListTransactionsResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.LIST_TRANSACTIONS, 0, 2),
                Routing.addressed(),
                AccessRule.onCluster(Operation.CONNECT),
                ListTransactionsHandler::filter,
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    private static ListTransactionsResponseData filter(ListTransactionsResponseData response, Redactor redactor) {
        return response.setTransactionStates(
                redactor.describable(response.transactionStates(), transaction -> Resource.transactionalId(transaction.transactionalId())));
    }

    @Override
    public void handle(RequestContext context, ListTransactionsRequestData request) {
        Replies.reply(context, coordinator.list(request), answer -> answer);
    }
}
