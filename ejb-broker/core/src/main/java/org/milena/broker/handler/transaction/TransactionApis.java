package org.milena.broker.handler.transaction;

import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.transaction.TransactionCoordinator;
import org.milena.broker.transaction.TransactionMarkers;

/** Registers the APIs of transactions, in the versions that work. TxnOffsetCommit is the group coordinator's. */
public final class TransactionApis {

    private TransactionApis() {
    }

    /**
     * @param groupPartition the partition of {@code __consumer_offsets} that holds a group
     * @param markers        of the partitions that this broker leads
     */
    public static void register(ApiRegistry registry, TransactionCoordinator coordinator, Supplier<MetadataImage> metadata,
                                ToIntFunction<String> groupPartition, TransactionMarkers markers, NameClaims names,
                                BrokerClock clock, BranchListener metrics) {
        registry.register(new InitProducerIdHandler(coordinator).api())
                .register(new AddPartitionsToTxnHandler(coordinator, metadata).api())
                .register(new AddOffsetsToTxnHandler(coordinator, groupPartition).api())
                .register(new EndTxnHandler(coordinator).api())
                .register(new WriteTxnMarkersHandler(coordinator, markers).api())
                .register(new DescribeTransactionsHandler(coordinator).api())
                .register(new ListTransactionsHandler(coordinator).api())
                .register(new BranchHandler(coordinator.branches(), names, metadata, metrics).api())
                .register(RequestChainApi.api())
                .register(new OperatorHandler(coordinator.branches(), clock, metrics).api());
    }
}
