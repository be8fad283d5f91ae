package org.milena.broker.group.share.state;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.milena.broker.cluster.Feature;
import org.milena.broker.cluster.FeatureGate;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.group.OffsetsTopic;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.protocol.message.ShareStateAction;
import org.milena.protocol.message.UpdateShareStateRequestData;
import org.milena.protocol.message.UpdateShareStateResponseData;

/** Passes each call to the group's coordinator: directly if that is this broker, and otherwise as an UpdateShareState request. */
public final class RoutedShareStateStore implements ShareStateStore {

    private static final int HERE = -1;

    private final int self;
    private final Supplier<MetadataImage> metadata;
    private final InterBrokerSender peers;
    private final LocalShareStateStore local;
    private final FeatureGate features;

    public RoutedShareStateStore(int self, Supplier<MetadataImage> metadata, InterBrokerSender peers, LocalShareStateStore local,
                                 FeatureGate features) {
        this.self = self;
        this.metadata = metadata;
        this.peers = peers;
        this.local = local;
        this.features = features;
    }

    @Override
    public CompletableFuture<ShareState> read(ShareKey key, int leaderEpoch, List<StateRange> offsets) {
        int broker = coordinator(key);
        if (broker == HERE) {
            return hasQueueOptions() ? local.read(key, leaderEpoch, offsets) : local.readWithoutPages(key, leaderEpoch);
        }
        return send(broker, ShareStateMessages.request(ShareStateAction.READ, key, leaderEpoch, -1, -1, offsets));
    }

    @Override
    public CompletableFuture<StatePages.Slice> readPages(ShareKey key, int leaderEpoch, long stateEpoch, long fromOffset) {
        if (!hasQueueOptions()) {
            return CompletableFuture.completedFuture(StatePages.Slice.NONE); // otherwise the read would have been refused
        }
        int broker = coordinator(key);
        return broker == HERE ? local.readPages(key, leaderEpoch, stateEpoch, fromOffset) : exchange(broker,
                ShareStateMessages.request(ShareStateAction.READ_PAGES, key, leaderEpoch, stateEpoch, fromOffset, List.of()))
                .thenApply(ShareStateMessages::pages);
    }

    @Override
    public CompletableFuture<ShareState> initialize(ShareKey key, int leaderEpoch, long startOffset) {
        int broker = coordinator(key);
        return broker == HERE ? local.initialize(key, leaderEpoch, startOffset)
                : send(broker, ShareStateMessages.request(ShareStateAction.INITIALIZE, key, leaderEpoch, -1, startOffset, List.of()));
    }

    @Override
    public CompletableFuture<ShareState> reconcile(ShareKey key, int leaderEpoch, long stateEpoch, long epochEndOffset) {
        int broker = coordinator(key);
        return broker == HERE ? local.reconcile(key, leaderEpoch, stateEpoch, epochEndOffset)
                : send(broker, ShareStateMessages.request(ShareStateAction.RECONCILE, key, leaderEpoch, stateEpoch, epochEndOffset, List.of()));
    }

    @Override
    public CompletableFuture<Void> write(ShareKey key, int leaderEpoch, long stateEpoch, StateUpdate update) {
        int broker = coordinator(key);
        return broker == HERE ? local.write(key, leaderEpoch, stateEpoch, update)
                : send(broker, ShareStateMessages.request(key, leaderEpoch, stateEpoch, update)).thenApply(none -> null);
    }

    @Override
    public CompletableFuture<Void> acknowledge(ShareKey key, int leaderEpoch, long stateEpoch, TransactionalAck ack) {
        int broker = coordinator(key);
        return broker == HERE ? local.acknowledge(key, leaderEpoch, stateEpoch, ack)
                : send(broker, ShareStateMessages.request(key, leaderEpoch, stateEpoch, ack)).thenApply(none -> null);
    }

    /**
     * Once a group can have queue options, its due times must be stored. This can become false again only until the feature is final, and no
     * state has pages before that.
     */
    private boolean hasQueueOptions() {
        return features.isSupported(Feature.QUEUE_OPTIONS);
    }

    private int version() {
        if (features.isSupported(Feature.DEAD_LETTER_ATTEMPTS)) {
            return 2;
        }
        return hasQueueOptions() ? 1 : 0;
    }

    /** Also returns HERE for a group without a coordinator, so that the local store reports that. */
    private int coordinator(ShareKey key) {
        TopicImage topic = metadata.get().topic(OffsetsTopic.NAME);
        int partition = local.partitionFor(key);
        int leader = topic == null || partition >= topic.partitions().size() ? HERE : topic.partitions().get(partition).leader();
        return leader == self || leader < 0 ? HERE : leader;
    }

    private CompletableFuture<ShareState> send(int broker, UpdateShareStateRequestData request) {
        return exchange(broker, request).thenApply(ShareStateMessages::state);
    }

    private CompletableFuture<UpdateShareStateResponseData> exchange(int broker, UpdateShareStateRequestData request) {
        return peers.send(broker, request, version(), UpdateShareStateResponseData.class);
    }
}
