package org.milena.broker;

import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.group.GroupSummary.Readable;
import org.milena.broker.handler.group.ShareGroupApis;
import org.milena.broker.metrics.LeaderOffsets;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReplicaManager;

/** Reads the bounds of the partitions that this broker leads from memory, and requests the others from their leaders. */
record PartitionBounds(ReplicaManager replicas, LeaderOffsets leaders) implements ShareGroupApis.LogBounds {

    @Override
    public CompletableFuture<Map<TopicPartition, Readable>> of(Collection<TopicPartition> partitions) {
        Map<TopicPartition, Readable> bounds = new ConcurrentHashMap<>();
        for (TopicPartition wanted : partitions) {
            Partition led = replicas.led(wanted.topic(), wanted.partition());
            if (led != null && led.online()) {
                bounds.put(wanted, new Readable(led.log().logStartOffset(), led.highWatermark()));
            }
        }
        return CompletableFuture.allOf(leaders.request(partitions).stream().map(response -> response.thenAccept(bounds::putAll))
                .toArray(CompletableFuture[]::new)).handle((done, unreachable) -> bounds);
    }
}
