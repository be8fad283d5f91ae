package org.milena.broker.health;

import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.MetadataResponseData;
import org.milena.broker.cluster.InterBrokerSender;

/** Lets a broker without the metadata database learn from another one that the cluster goes on without it. It asks as a client does. */
public record OutOfService(int self, InterBrokerSender peers) {

    /** Fails unless the other broker lists this one neither as live nor in the ISR of a partition that has a leader. */
    public CompletableFuture<Void> confirmWith(int other) {
        return peers.metadata(other, null).thenAccept(response -> {
            if (isInService(response)) {
                throw new IllegalStateException("Broker " + other + " still counts on broker " + self);
            }
        });
    }

    private boolean isInService(MetadataResponseData metadata) {
        return metadata.brokers().find(self) != null || metadata.topics().stream().flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> partition.leaderId() >= 0 && partition.isrNodes().contains(self));
    }
}
