package org.milena.broker.group.share.state;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.group.OffsetsTopic;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.schema.ShareStateSchemas.Action;

/** Passes each call to the group's coordinator: directly if that is this broker, and otherwise as an UpdateShareState request. */
public final class RoutedShareStateStore implements ShareStateStore {

    private static final int HERE = -1;

    private final int self;
    private final Supplier<MetadataImage> metadata;
    private final InterBrokerSender peers;
    private final LocalShareStateStore local;

    public RoutedShareStateStore(int self, Supplier<MetadataImage> metadata, InterBrokerSender peers, LocalShareStateStore local) {
        this.self = self;
        this.metadata = metadata;
        this.peers = peers;
        this.local = local;
    }

    @Override
    public CompletableFuture<ShareState> read(ShareKey key, int leaderEpoch) {
        int broker = coordinator(key);
        return broker == HERE ? local.read(key, leaderEpoch)
                : send(broker, ShareStateMessages.request(Action.READ, key, leaderEpoch, -1, -1, List.of()));
    }

    @Override
    public CompletableFuture<ShareState> initialize(ShareKey key, int leaderEpoch, long startOffset) {
        int broker = coordinator(key);
        return broker == HERE ? local.initialize(key, leaderEpoch, startOffset)
                : send(broker, ShareStateMessages.request(Action.INITIALIZE, key, leaderEpoch, -1, startOffset, List.of()));
    }

    @Override
    public CompletableFuture<ShareState> reconcile(ShareKey key, int leaderEpoch, long stateEpoch, long epochEndOffset) {
        int broker = coordinator(key);
        return broker == HERE ? local.reconcile(key, leaderEpoch, stateEpoch, epochEndOffset)
                : send(broker, ShareStateMessages.request(Action.RECONCILE, key, leaderEpoch, stateEpoch, epochEndOffset, List.of()));
    }

    @Override
    public CompletableFuture<Void> write(ShareKey key, int leaderEpoch, long stateEpoch, long startOffset, List<StateRange> changes) {
        int broker = coordinator(key);
        return broker == HERE ? local.write(key, leaderEpoch, stateEpoch, startOffset, changes)
                : send(broker, ShareStateMessages.request(Action.WRITE, key, leaderEpoch, stateEpoch, startOffset, changes)).thenApply(none -> null);
    }

    @Override
    public CompletableFuture<Void> acknowledge(ShareKey key, int leaderEpoch, long stateEpoch, TransactionalAck ack) {
        int broker = coordinator(key);
        return broker == HERE ? local.acknowledge(key, leaderEpoch, stateEpoch, ack)
                : send(broker, ShareStateMessages.request(key, leaderEpoch, stateEpoch, ack)).thenApply(none -> null);
    }

    /** Also returns HERE for a group without a coordinator, so that the local store reports that. */
    private int coordinator(ShareKey key) {
        TopicImage topic = metadata.get().topic(OffsetsTopic.NAME);
        int partition = local.partitionFor(key);
        int leader = topic == null || partition >= topic.partitions().size() ? HERE : topic.partitions().get(partition).leader();
        return leader == self || leader < 0 ? HERE : leader;
    }

    private CompletableFuture<ShareState> send(int broker, Struct request) {
        return peers.send(broker, PrivateApiKey.UPDATE_SHARE_STATE, request).thenApply(ShareStateMessages::state);
    }
}
