package org.milena.broker.handler.transaction;

import java.util.stream.Stream;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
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
import org.milena.broker.handler.audit.RequestedChange;
import org.milena.broker.transaction.TransactionCoordinator;

/** InitProducerId v0-5, of idempotent and transactional producers. */
public final class InitProducerIdHandler implements RequestHandler<InitProducerIdRequestData> {

    private static final short KNOWS_FENCED = 4;

    private final TransactionCoordinator coordinator;

    public InitProducerIdHandler(TransactionCoordinator coordinator) {
        this.coordinator = coordinator;
    }

    Api<InitProducerIdRequestData, InitProducerIdResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.INIT_PRODUCER_ID, 0, 5),
                Routing.transactionCoordinator(InitProducerIdRequestData::transactionalId),
                AccessRule.of(InitProducerIdHandler::authorize,
                        request -> Stream.ofNullable(request.transactionalId()).map(Resource::transactionalId).toList()),
                ResponseFilter.none(),
                Audit.ofOperators((request, changes) -> changes.add(String.valueOf(request.transactionalId()), RequestedChange.other("")),
                        (response, results) -> results.others(response.errorCode())),
                Throttling.REQUEST,
                this);
    }

    private static void authorize(InitProducerIdRequestData request, AccessCheck<InitProducerIdResponseData> check) {
        if (request.transactionalId() != null) {
            check.require(Operation.WRITE, Resource.transactionalId(request.transactionalId()));
        } else if (!check.allows(Operation.WRITE, Resource.any(ResourceType.TOPIC))) { // KIP-679
            check.require(Operation.IDEMPOTENT_WRITE, Resource.CLUSTER);
        }
    }

    @Override
    public void handle(RequestContext context, InitProducerIdRequestData request) {
        Replies.reply(context, coordinator.initProducerId(request), answer ->
                answer.setErrorCode(Replies.code(Errors.forCode(answer.errorCode()), context.apiVersion() >= KNOWS_FENCED)));
    }
}
