package org.milena.broker.transaction;

import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/** Asks the coordinator of the transactional id, at whichever broker it is. */
final class ClusterAdmission implements TransactionAdmission {

    private final TransactionCoordinator here;
    private final RemoteCoordinators others;

    ClusterAdmission(TransactionCoordinator here, RemoteCoordinators others) {
        this.here = here;
        this.others = others;
    }

    @Override
    public CompletableFuture<Map<TopicPartition, Errors>> admit(String transactionalId, long producerId, short producerEpoch,
                                                                Collection<TopicPartition> partitions, boolean add) {
        int broker = transactionalId == null ? -1 : others.broker(here.partitionFor(transactionalId));
        return broker < 0 ? here.admit(transactionalId, producerId, producerEpoch, partitions, add)
                : others.admit(broker, transactionalId, producerId, producerEpoch, partitions, add).exceptionally(e ->
                        partitions.stream().collect(Collectors.toMap(partition -> partition, partition -> Errors.NETWORK_EXCEPTION)));
    }
}
