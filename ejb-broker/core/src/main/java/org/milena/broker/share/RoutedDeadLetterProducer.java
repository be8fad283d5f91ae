package org.milena.broker.share;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.LeaderNotAvailableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.log.LogAppendInfo;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.SchemaTopic;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.replication.TopicMetrics;

/**
 * Appends dead letters at this broker if it leads their partition, and otherwise sends them to the leader. The broker writes with its own rights:
 * WRITE on the topic was checked when the group's config was set.
 */
public record RoutedDeadLetterProducer(ReplicaManager replicas, InterBrokerSender peers, TopicMetrics metrics) implements DeadLetterProducer {

    /** The last version that identifies topics by name. */
    private static final short PRODUCE_VERSION = 12;
    private static final short ALL_IN_SYNC = -1;
    private static final int TIMEOUT_MS = 10_000;

    @Override
    public CompletableFuture<Void> produce(String name, int sourcePartition, MemoryRecords records) {
        MetadataImage image = replicas.metadata();
        TopicImage topic = image.topic(name);
        if (topic == null) {
            throw new UnknownTopicOrPartitionException("The dead-letter topic " + name + " does not exist");
        }
        if (topic.internal()) {
            throw new InvalidTopicException("The internal topic " + name + " cannot be a dead-letter topic");
        }
        SchemaTopic.requireNotOwned(name, image, "write to");
        int index = sourcePartition % topic.partitions().size();
        Partition local = replicas.led(name, index);
        if (local != null) {
            return append(replicas.unlessRestoring(local), records);
        }
        int leader = topic.partitions().get(index).leader();
        if (leader < 0 || replicas.broker() < 0 || leader == replicas.broker()) {
            throw new LeaderNotAvailableException("Partition " + name + "-" + index + " has no leader");
        }
        return send(leader, name, index, records);
    }

    private CompletableFuture<Void> append(Partition partition, MemoryRecords records) {
        CompletableFuture<Void> committed = new CompletableFuture<>();
        return CompletableFuture.runAsync(() -> {
            LogAppendInfo info = partition.append(records.buffer(), AppendOrigin.CLIENT, ALL_IN_SYNC, error -> {
                if (error == null) {
                    committed.complete(null);
                } else {
                    committed.completeExceptionally(error);
                }
            });
            metrics.appended(partition.counters(), records.sizeInBytes(), info);
        }, partition::execute).thenCompose(appended -> committed);
    }

    private CompletableFuture<Void> send(int leader, String topic, int index, MemoryRecords records) {
        ProduceRequestData request = new ProduceRequestData().setAcks(ALL_IN_SYNC).setTimeoutMs(TIMEOUT_MS);
        request.topicData().add(new TopicProduceData().setName(topic)
                .setPartitionData(List.of(new PartitionProduceData().setIndex(index).setRecords(records))));
        return peers.send(leader, ApiKeys.PRODUCE, PRODUCE_VERSION, request).thenAccept(response -> {
            var result = ((ProduceResponseData) response).responses().iterator().next().partitionResponses().get(0);
            if (result.errorCode() != Errors.NONE.code()) {
                throw Errors.forCode(result.errorCode()).exception(result.errorMessage());
            }
        });
    }
}
