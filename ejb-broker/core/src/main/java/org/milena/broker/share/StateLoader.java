package org.milena.broker.share;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.OffsetNotAvailableException;
import org.milena.broker.config.RetentionKeys;
import org.milena.broker.config.ShareGroupConfig.AutoOffsetReset;
import org.milena.broker.group.share.state.ShareKey;
import org.milena.broker.group.share.state.ShareState;
import org.milena.broker.log.PartitionLog.EpochEnd;
import org.milena.broker.log.PartitionLog.TimestampedOffset;
import org.milena.broker.log.RemotePendingException;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.replication.Partition;
import org.milena.broker.time.Timer;
import org.milena.protocol.jms.DestinationKind;
import org.milena.protocol.jms.SubscriptionId;

/**
 * Loads the durable state of a share-partition, and finds the first start offset by {@code share.auto.offset.reset}.
 *
 * <p>A client may set the group's configs just before it joins, so the broker's metadata catches up first. A first start offset is permanent and
 * requires that. Existing state is also loaded without it, so that it does not depend on the metadata database, unless it is that of
 * a subscription with a selector or noLocal.
 */
record StateLoader(ShareEnvironment environment, ShareKey key, Partition partition, GroupConfigCache config) {

    static final long CATCH_UP_WAIT_MS = 2_000;

    /** One attempt. */
    CompletableFuture<ShareState> load() {
        CompletableFuture<Void> caughtUp = environment.catchUp().get();
        return (lacksJmsConfigs() ? caughtUp : doneOrLate(caughtUp)).thenCompose(ready -> environment.store().open(key, partition.leaderEpoch(),
                () -> caughtUp.thenCompose(current -> initialOffset()), this::epochEnd))
                .thenCompose(state -> awaitDefinition().thenApply(current -> state));
    }

    /**
     * The leader finishes what a subscription does not select, so its definition must be at least as new as the state. The filter of a replaced
     * subscription would lose messages.
     */
    private CompletableFuture<Void> awaitDefinition() {
        if (SubscriptionId.ofGroup(key.groupId()) == null) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> caughtUp = environment.catchUp().get();
        return doneOrLate(caughtUp).thenCompose(ready -> SubscriptionFilter.of(key.groupId(), config.get().queue().subscription()).needsHeaders()
                ? caughtUp : CompletableFuture.completedFuture(null));
    }

    /** The group of a new JMS queue or subscription has its state at once. With the default configs, it would deliver aborted and delayed records. */
    private boolean lacksJmsConfigs() {
        MetadataImage image = environment.metadata().get();
        TopicImage queue = image.topic(key.groupId());
        return image.groupConfigs().getOrDefault(key.groupId(), Map.of()).isEmpty()
                && (SubscriptionId.ofGroup(key.groupId()) != null || queue != null && DestinationKind.of(queue.configs()) == DestinationKind.QUEUE);
    }

    private CompletableFuture<Void> doneOrLate(CompletableFuture<Void> caughtUp) {
        CompletableFuture<Void> ready = new CompletableFuture<>();
        Timer.Task late = environment.timer().schedule(CATCH_UP_WAIT_MS, () -> ready.complete(null));
        caughtUp.whenComplete((done, error) -> {
            late.cancel();
            ready.complete(null);
        });
        return ready;
    }

    private long epochEnd(int leaderEpoch) {
        EpochEnd end = partition.endOffsetForEpoch(leaderEpoch);
        return end.endOffset() < 0 ? partition.log().logEndOffset() : end.endOffset();
    }

    private CompletableFuture<Long> initialOffset() {
        AutoOffsetReset reset = config.get().autoOffsetReset();
        // A group that retention waits for must not skip what was kept for it.
        if (reset.strategy() == AutoOffsetReset.Strategy.EARLIEST
                || RetentionKeys.waitsFor(environment.metadata().get(), partition.topicPartition().topic(), key.groupId())) {
            return CompletableFuture.completedFuture(partition.log().logStartOffset());
        }
        if (!partition.knowsCommitted()) {
            throw new OffsetNotAvailableException("The high watermark of " + partition.topicPartition() + " is not known yet");
        }
        long highWatermark = partition.highWatermark();
        if (reset.strategy() == AutoOffsetReset.Strategy.LATEST) {
            return CompletableFuture.completedFuture(highWatermark);
        }
        long timestamp = Math.max(0, environment.clock().millis() - reset.durationMs());
        return RemotePendingException.retry(
                () -> partition.log().offsetForTimestamp(timestamp, highWatermark).map(TimestampedOffset::offset).orElse(highWatermark),
                partition::executeRead, partition::online);
    }
}
