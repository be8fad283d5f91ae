package org.milena.broker.handler.cluster;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.protocol.ApiMessage;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.transaction.RemoteNameLookup;
import org.milena.broker.handler.transaction.ResourceManagerNames;
import org.milena.broker.replication.FlushRequests;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.transaction.TransactionCoordinator;
import org.milena.broker.transaction.TransactionDurability;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.FindResourceManagerRequestData;
import org.milena.protocol.message.FlushReplicaRequestData;
import org.milena.protocol.message.SecureTransactionRequestData;

/**
 * Handles the inter-broker requests that Milena adds to Kafka's protocol for transactions that span several brokers. Only brokers of this cluster may
 * send them.
 */
public final class InterBrokerTransactionApis {

    private InterBrokerTransactionApis() {
    }

    /**
     * Registers four APIs:
     *
     * <ul>
     * <li>FlushReplica flushes this broker's replica of a partition to disk.
     * <li>SecureTransaction closes a transaction to further records in one partition, and flushes the records that it has written there.
     * <li>CoordinateTransactions carries the requests of another broker's transaction coordinator to this broker's coordinator.
     * <li>FindResourceManager reports whether an XA name is in use on this broker; see {@link RemoteNameLookup}.
     * </ul>
     *
     * @param durability makes transactions durable in the partitions that this broker leads
     * @param names      tracks which application server process uses each XA resource manager name on this broker
     * @param serverName the XA node name of the application server that hosts this broker, or null
     */
    public static void register(ApiRegistry registry, ReplicaManager replicas, TransactionDurability durability,
                                TransactionCoordinator coordinator, ResourceManagerNames names, String serverName) {
        registry.register(api(PrivateApiKey.FLUSH_REPLICA, (FlushReplicaRequestData request) -> FlushRequests.handleFlush(replicas, request)))
                .register(api(PrivateApiKey.SECURE_TRANSACTION,
                        (SecureTransactionRequestData request) -> FlushRequests.handleCloseAndFlush(durability, request)))
                .register(api(PrivateApiKey.COORDINATE_TRANSACTIONS, coordinator::answer))
                .register(api(PrivateApiKey.FIND_RESOURCE_MANAGER, (FindResourceManagerRequestData request) ->
                        CompletableFuture.completedFuture(RemoteNameLookup.buildResponse(names, serverName, request))));
    }

    /** @param handler returns a future that never completes exceptionally */
    private static <Q extends ApiMessage> Api<Q, ApiMessage> api(PrivateApiKey key, Function<Q, CompletableFuture<? extends ApiMessage>> handler) {
        return Api.interBroker(key, (context, request) -> handler.apply(request).thenAccept(context::reply));
    }
}
