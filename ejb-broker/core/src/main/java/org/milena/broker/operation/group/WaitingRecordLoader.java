package org.milena.broker.operation.group;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.config.JmsKeys;
import org.milena.broker.config.QueueOptions;
import org.milena.broker.group.ShareProgress;
import org.milena.broker.group.ShareProgress.Position;
import org.milena.broker.group.share.state.ShareState;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.operation.overview.CoordinatedShareGroups;

/**
 * Has each new leader load the share-partitions in which records wait, so that their figures, warnings and dead letters do not depend on a member.
 * With delayed delivery, any new record may have to wait. Only the coordinator knows which share-partitions there are. The leader keeps them loaded.
 * Thread-safe; no method blocks.
 */
public final class WaitingRecordLoader {

    private static final Logger LOG = System.getLogger(WaitingRecordLoader.class.getName());
    private static final Caller SERVER = new Caller("(server)", Caller.Origin.APPLICATION, null);
    /** Listing from here loads the state, and reads no record. */
    private static final long BEYOND_THE_LOG = Long.MAX_VALUE - 1;
    /** Bounds the requests of one call. The others follow in the next calls. */
    private static final int MAX_REQUESTS = 500;

    /** A leader loads a share-partition again if any of this changes. */
    private record Load(String group, TopicPartition partition, int leaderEpoch, long stateEpoch, Map<String, String> groupConfigs) {
    }

    /** Who leads and who coordinates. */
    private record Leadership(MetadataImage image, List<Integer> shards) {

        boolean isSameAs(Leadership other) {
            return other != null && image == other.image && shards.equals(other.shards);
        }
    }

    private final Supplier<MetadataImage> metadata;
    private final CoordinatedShareGroups coordinated;
    private final ShareGroupOperations shares;
    private final Set<Load> requested = ConcurrentHashMap.newKeySet();
    private CompletableFuture<Void> round = CompletableFuture.completedFuture(null);
    /** What the latest round began with; null if it has left something to do. */
    private volatile Leadership handled;

    public WaitingRecordLoader(Supplier<MetadataImage> metadata, CoordinatedShareGroups coordinated, ShareGroupOperations shares) {
        this.metadata = metadata;
        this.coordinated = coordinated;
        this.shares = shares;
    }

    /** Called once a second, so that a new leader need not wait for the next sample of the lag. */
    public synchronized void tick() {
        Leadership current = new Leadership(metadata.get(), coordinated.shards());
        if (round.isDone() && !current.shards.isEmpty() && !current.isSameAs(handled)) {
            handled = current;
            round = coordinated.results().thenAccept(groups -> {
                load(groups.values());
                if (!groups.complete()) {
                    handled = null;
                }
            });
        }
    }

    /** @param groups those that this broker coordinates */
    public synchronized void load(List<ShareProgress> groups) {
        MetadataImage image = metadata.get();
        Set<Load> wanted = new HashSet<>();
        for (ShareProgress group : groups) {
            Map<String, String> configs = image.groupConfigs().get(group.groupId());
            boolean isSwept = configs != null && JmsKeys.topicOfGroup(group.groupId(), configs) != null;
            boolean readsNewRecords = QueueOptions.isDelayed(configs) && !isSwept;
            for (Position position : group.positions()) {
                TopicPartition partition = position.partition();
                TopicImage topic = image.topic(partition.topic());
                boolean exists = topic != null && partition.partition() < topic.partitions().size();
                if (exists && position.state().isInitialized() && (readsNewRecords || hasWaitingRecords(position.state()))) {
                    wanted.add(new Load(group.groupId(), partition, topic.partitions().get(partition.partition()).leaderEpoch(),
                            position.state().stateEpoch(), configs));
                }
            }
        }
        requested.retainAll(wanted);
        wanted.removeAll(requested);
        wanted.stream().limit(MAX_REQUESTS).forEach(this::request);
        if (wanted.size() > MAX_REQUESTS) {
            handled = null;
        }
    }

    private static boolean hasWaitingRecords(ShareState state) {
        return state.attempt() != null || !state.pending().isEmpty() || !state.pages().isEmpty()
                || state.ranges().stream().anyMatch(range -> !range.finished());
    }

    private void request(Load load) {
        requested.add(load);
        shares.unfinishedRecords(SERVER, load.group, new PartitionName(load.partition.topic(), load.partition.partition()), BEYOND_THE_LOG, 1)
                .whenComplete((listing, error) -> {
                    if (error != null) {
                        requested.remove(load);
                        handled = null;
                        LOG.log(Level.DEBUG, () -> "The leader has not loaded " + load + ", and will be asked again", error);
                    }
                });
    }
}
