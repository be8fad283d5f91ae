package org.milena.broker.share;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.milena.broker.config.JmsKeys;
import org.milena.broker.group.share.state.ShareKey;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReplicaManager;

/**
 * Has the share-partitions of JMS queues and subscriptions read the expiration times of new records, so that these expire without a consumer. A
 * share-partition is loaded only if it has a backlog. Thread-safe; no method blocks.
 */
public final class ExpirySweep {

    private static final Logger LOG = System.getLogger(ExpirySweep.class.getName());

    /** The group of a queue or subscription, and a partition of its topic. */
    private record Target(String group, String topic, int partition) {
    }

    /** A sweep that has reached the high watermark. */
    private record Swept(Partition partition, long highWatermark, SharePartition share) {
    }

    private final ShareEnvironment environment;
    private final SharePartitions partitions;
    private final ReplicaManager replicas;
    private final Map<Target, Swept> swept = new ConcurrentHashMap<>();
    private final Set<Target> running = ConcurrentHashMap.newKeySet();
    private MetadataImage scanned;
    private Set<Target> targets = Set.of();

    public ExpirySweep(SharePartitions partitions, ReplicaManager replicas) {
        this.environment = partitions.environment();
        this.partitions = partitions;
        this.replicas = replicas;
    }

    /** Called once a second. */
    public synchronized void tick() {
        MetadataImage image = environment.metadata().get();
        if (image != scanned) {
            targets = targetsOf(image);
            scanned = image;
        }
        swept.keySet().retainAll(targets);
        for (Target target : targets) {
            Partition partition = replicas.led(target.topic, target.partition);
            if (partition == null || !partition.knowsCommitted() || replicas.isRestoring(partition.topicId())) {
                swept.remove(target);
            } else if (isDue(swept.get(target), partition) && running.add(target)) {
                sweep(target, partition);
            }
        }
    }

    private static Set<Target> targetsOf(MetadataImage image) {
        return image.groupConfigs().entrySet().stream().<Target>mapMulti((group, targets) -> {
            String name = JmsKeys.topicOfGroup(group.getKey(), group.getValue());
            TopicImage topic = name == null ? null : image.topic(name);
            if (topic != null) {
                topic.partitions().forEach(partition -> targets.accept(new Target(group.getKey(), name, partition.index())));
            }
        }).collect(Collectors.toSet());
    }

    /** A share-partition that was closed may have had records that expire later. */
    private static boolean isDue(Swept last, Partition partition) {
        return last == null || last.partition != partition || last.highWatermark != partition.highWatermark()
                || last.share != null && last.share.isClosed();
    }

    private void sweep(Target target, Partition partition) {
        long highWatermark = partition.highWatermark();
        CompletableFuture.completedFuture(target.group).thenCompose(group -> withBacklog(group, partition, highWatermark)).thenCompose(share -> {
            CompletableFuture<Boolean> complete = share == null ? CompletableFuture.completedFuture(true) : share.reader.readExpirations();
            return complete.thenAccept(reachedEnd -> {
                if (reachedEnd) {
                    swept.put(target, new Swept(partition, highWatermark, share));
                }
            });
        }).whenComplete((done, error) -> {
            running.remove(target);
            if (error != null) {
                LOG.log(Level.DEBUG, () -> "The search for expired records of " + target + " failed and will be repeated", error);
            }
        });
    }

    /** Completes with null if the group has no unfinished record. Loading a share-partition without a start offset would store one. */
    private CompletableFuture<SharePartition> withBacklog(String group, Partition partition, long highWatermark) {
        SharePartition loaded = partitions.find(group, partition);
        if (loaded != null || highWatermark <= partition.log().logStartOffset()) {
            return CompletableFuture.completedFuture(loaded);
        }
        ShareKey key = new ShareKey(group, partition.topicId(), partition.topicPartition().partition());
        return environment.store().read(key, partition.leaderEpoch(), List.of())
                .thenApply(state -> state.isInitialized() && state.startOffset() < highWatermark ? partitions.open(group, partition) : null);
    }
}
