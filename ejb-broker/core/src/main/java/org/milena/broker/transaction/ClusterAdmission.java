package org.milena.broker.transaction;

import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * Before a transactional write, asks the transaction coordinator to add the partitions to the transaction, or to verify that they are in it
 * (KIP-890). The coordinator may be on this broker or on another one.
 */
final class ClusterAdmission implements TransactionAdmission {

    private final TransactionCoordinator local;
    private final RemoteCoordinators remote;

    ClusterAdmission(TransactionCoordinator local, RemoteCoordinators remote) {
        this.local = local;
        this.remote = remote;
    }

    @Override
    public CompletableFuture<Map<TopicPartition, Errors>> admit(String transactionalId, long producerId, short producerEpoch,
                                                                Collection<TopicPartition> partitions, boolean add) {
        int broker = transactionalId == null ? -1 : remote.remoteCoordinator(local.partitionFor(transactionalId));
        return broker < 0 ? local.admit(transactionalId, producerId, producerEpoch, partitions, add)
                : remote.admit(broker, transactionalId, producerId, producerEpoch, partitions, add).exceptionally(e ->
                        partitions.stream().collect(Collectors.toMap(partition -> partition, partition -> Errors.NETWORK_EXCEPTION)));
    }
}
