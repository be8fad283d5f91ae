package org.milena.broker.handler.queue;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.FencedLeaderEpochException;
import org.apache.kafka.common.errors.FencedStateEpochException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.InvalidGroupIdException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.OffsetNotAvailableException;
import org.apache.kafka.common.errors.ResourceNotFoundException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.cluster.Feature;
import org.milena.broker.cluster.FeatureGate;
import org.milena.broker.group.OffsetsTopic;
import org.milena.broker.group.share.state.ShareKey;
import org.milena.broker.group.share.state.ShareStateStore;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.share.QueueBrowser;
import org.milena.broker.share.SharePartition;
import org.milena.broker.share.SharePartitions;

/**
 * Opens the {@link QueueBrowser} of a partition that this broker leads. Loading a share-partition without a start offset would store one, so the
 * coordinator is asked for it first. Thread-safe; no method blocks.
 */
public record QueueBrowsers(ReplicaManager replicas, SharePartitions partitions, ShareStateStore store, FeatureGate features) {

    /** A loaded share-partition may turn out to be outdated: after a reset, a change of the queue options, or some idle minutes. */
    private static final int ATTEMPTS = 3;

    /** The future fails with one of Kafka's exceptions, possibly inside a CompletionException. */
    public <T> CompletableFuture<T> with(String group, TopicPartition partition, Function<QueueBrowser, CompletableFuture<T>> use) {
        return attempt(group, partition, use, 1);
    }

    /** Gives an existing group a start offset in a partition that has none, as its first fetch would. */
    public CompletableFuture<Void> start(String group, TopicPartition partition) {
        return partitions.open(group, led(group, partition)).confirm();
    }

    private <T> CompletableFuture<T> attempt(String group, TopicPartition partition, Function<QueueBrowser, CompletableFuture<T>> use, int attempt) {
        return open(group, partition).thenCompose(share -> use.apply(new QueueBrowser(share)).exceptionallyCompose(failure -> {
            ApiException closed = share.closeReason();
            return closed instanceof FencedStateEpochException && attempt < ATTEMPTS ? attempt(group, partition, use, attempt + 1)
                    : CompletableFuture.failedFuture(closed == null ? failure : closed);
        }));
    }

    private CompletableFuture<SharePartition> open(String group, TopicPartition name) {
        Partition partition;
        try {
            partition = led(group, name);
        } catch (ApiException e) {
            return CompletableFuture.failedFuture(e);
        }
        return store.read(new ShareKey(group, partition.topicId(), name.partition()), partition.leaderEpoch(), List.of()).thenApply(state -> {
            if (!state.isInitialized()) {
                throw new ResourceNotFoundException("Share group " + group + " has no start offset in " + name
                        + ". It gets one when a member first fetches from the partition, or when its offsets are reset.");
            }
            return partitions.open(group, partition);
        }).exceptionallyCompose(failure -> CompletableFuture.failedFuture(Errors.maybeUnwrapException(failure) instanceof FencedLeaderEpochException
                ? new NotLeaderOrFollowerException("This broker no longer leads " + name) : failure));
    }

    private Partition led(String group, TopicPartition name) {
        features.require(Feature.QUEUE_OPTIONS, "Browsing a share group");
        if (!features.isFinal(Feature.QUEUE_OPTIONS)) {
            throw new InvalidRequestException("Browsing a share group is not possible yet: the cluster has not raised its feature level to "
                    + Feature.QUEUE_OPTIONS.level() + ". It does so 30 seconds after the last broker has started or was upgraded");
        }
        if (group.isEmpty()) {
            throw new InvalidGroupIdException("The group id must not be empty");
        }
        if (name.partition() < 0) {
            throw new UnknownTopicOrPartitionException("There is no partition " + name.partition());
        }
        Partition partition = replicas.partition(name.topic(), name.partition());
        partition.ensureLeading();
        if (replicas.metadata().topic(OffsetsTopic.NAME) == null) {
            throw new GroupIdNotFoundException("Share group " + group + " not found.");
        }
        if (!partition.knowsCommitted()) {
            throw new OffsetNotAvailableException("The high watermark of " + name + " is not known yet, because its leader has just changed");
        }
        return partition;
    }
}
