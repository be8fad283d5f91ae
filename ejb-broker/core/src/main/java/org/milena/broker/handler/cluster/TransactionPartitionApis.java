package org.milena.broker.handler.cluster;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.transaction.OtherNames;
import org.milena.broker.handler.transaction.ResourceManagerNames;
import org.milena.broker.replication.PartitionRequests;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.transaction.TransactionCoordinator;
import org.milena.broker.transaction.TransactionDurability;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;

/**
 * Serves what the brokers of a cluster ask each other so that a transaction spans them, beside Kafka's own requests for that. Nobody else may ask.
 */
public final class TransactionPartitionApis {

    private TransactionPartitionApis() {
    }

    /**
     * @param durability of the partitions that this broker leads
     * @param server     the name of the server around this broker, or null
     */
    public static void register(ApiRegistry registry, ReplicaManager replicas, TransactionDurability durability,
                                TransactionCoordinator coordinator, ResourceManagerNames names, String server) {
        registry.register(api(PrivateApiKey.FLUSH_REPLICA, request -> PartitionRequests.flush(replicas, request)))
                .register(api(PrivateApiKey.SECURE_TRANSACTION, request -> PartitionRequests.secure(durability, request)))
                .register(api(PrivateApiKey.COORDINATE_TRANSACTIONS, coordinator::answer))
                .register(api(PrivateApiKey.FIND_RESOURCE_MANAGER, request ->
                        CompletableFuture.completedFuture(OtherNames.answer(names, server, request))));
    }

    /** @param answer always completes normally */
    private static Api<StructMessage, StructMessage> api(PrivateApiKey key, Function<Struct, CompletableFuture<Struct>> answer) {
        return Api.interBroker(key, Routing.addressed(), (context, message) ->
                answer.apply(message.struct()).thenAccept(struct -> context.reply(new StructMessage(key, struct))));
    }
}
