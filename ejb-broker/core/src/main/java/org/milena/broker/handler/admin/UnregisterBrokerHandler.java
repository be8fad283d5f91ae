package org.milena.broker.handler.admin;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UnregisterBrokerResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.cluster.Membership.MemberStatus;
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

/**
 * UnregisterBroker (key 64): the last step of removing a broker from the cluster. Unlike Apache Kafka, this handler rejects a broker that is running
 * or still has replicas, because its partitions would stay under-replicated permanently.
 */
public final class UnregisterBrokerHandler implements RequestHandler<UnregisterBrokerRequestData> {

    /** Removes a broker's registration. The incarnation identifies one run of the broker, so a broker that has just restarted is not removed. */
    @FunctionalInterface
    public interface Registrations {

        /** Blocks; returns false if the broker has replicas, or that incarnation is not registered. */
        boolean unregister(int broker, long incarnation);
    }

    private final Supplier<List<MemberStatus>> brokers;
    private final Registrations registrations;
    private final Executor databaseExecutor;

    /**
     * @param brokers          the registered brokers, including this one
     * @param databaseExecutor runs calls that block on the metadata store
     */
    public UnregisterBrokerHandler(Supplier<List<MemberStatus>> brokers, Registrations registrations, Executor databaseExecutor) {
        this.brokers = brokers;
        this.registrations = registrations;
        this.databaseExecutor = databaseExecutor;
    }

    public Api<UnregisterBrokerRequestData, UnregisterBrokerResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.UNREGISTER_BROKER, 0, 0),
                Routing.anyBroker(),
                AccessRule.onCluster(Operation.ALTER),
                ResponseFilter.none(),
                Audit.always((request, changes) -> changes.add("broker " + request.brokerId(), RequestedChange.other("")),
                        (response, results) -> results.others(response.errorCode())),
                Throttling.REQUEST,
                this);
    }

    @Override
    public void handle(RequestContext context, UnregisterBrokerRequestData request) {
        int id = request.brokerId();
        MemberStatus broker = brokers.get().stream().filter(each -> each.member().id() == id).findAny().orElse(null);
        if (broker == null) {
            context.reply(errorResponse(Errors.BROKER_ID_NOT_REGISTERED, "Broker ID " + id + " is not currently registered"));
        } else if (broker.isAlive()) {
            context.reply(errorResponse(Errors.INVALID_REQUEST,
                    "Broker " + id + " is running. Reassign its replicas to other brokers, then stop it"));
        } else {
            Replies.reply(context, CompletableFuture.supplyAsync(() -> unregister(id, broker.member().incarnation()), databaseExecutor));
        }
    }

    private UnregisterBrokerResponseData unregister(int id, long incarnation) {
        if (!registrations.unregister(id, incarnation)) {
            return errorResponse(Errors.INVALID_REQUEST, "Broker " + id + " still has replicas, or has just been started or unregistered. "
                    + "Reassign its replicas to other brokers first");
        }
        return new UnregisterBrokerResponseData().setErrorMessage(null);
    }

    private static UnregisterBrokerResponseData errorResponse(Errors error, String message) {
        return new UnregisterBrokerResponseData().setErrorCode(error.code()).setErrorMessage(message);
    }
}
