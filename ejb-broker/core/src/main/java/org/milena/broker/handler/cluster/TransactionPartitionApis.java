package org.milena.broker.handler.cluster;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.PrivateApi;
import org.milena.broker.handler.member.Members;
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
    public static void register(ApiRegistry registry, Members members, ReplicaManager replicas, TransactionDurability durability,
                                TransactionCoordinator coordinator, ResourceManagerNames names, String server) {
        registry.register(api(members, PrivateApiKey.FLUSH_REPLICA, request ->
                        PartitionRequests.flush(replicas, request)))
                .register(api(members, PrivateApiKey.SECURE_TRANSACTION, request ->
                        PartitionRequests.secure(durability, request)))
                .register(api(members, PrivateApiKey.COORDINATE_TRANSACTIONS, coordinator::answer))
                .register(api(members, PrivateApiKey.FIND_RESOURCE_MANAGER, request ->
                        CompletableFuture.completedFuture(OtherNames.answer(names, server, request))));
    }

    /** @param answer always completes normally */
    private static PrivateApi api(Members members, PrivateApiKey key, Function<Struct, CompletableFuture<Struct>> answer) {
        return new PrivateApi(key, members.only((context, message) ->
                answer.apply(message.struct()).thenAccept(struct -> context.reply(new StructMessage(key, struct)))));
    }
}
