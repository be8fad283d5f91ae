package org.milena.broker.health;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.cluster.Membership.MemberStatus;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.LogConfigs;
import org.milena.broker.health.UnwritablePartition.Reason;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.PartitionHealth;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.PartitionNames;
import org.milena.broker.replication.ReplicaManager;

/**
 * Finds the cluster's partitions that cannot take writes while the metadata cannot change. It then still lists a failed broker as a leader and in
 * its ISRs, and Kafka's gauges of offline and under-replicated partitions stay at 0.
 *
 * <p>That is the case while this broker's heartbeats fail, and while a failover is overdue. Heartbeats do not wait for a synchronous standby, so
 * they succeed on a primary that has none and commits nothing else.
 *
 * <p>Each broker judges all partitions by its last metadata and its own pings. Only the leader knows of a follower that responds but lags. A broker
 * that alone has lost the database may report partitions that the others have taken over. A healthy cluster gets no pings.
 *
 * <p>{@link #review} is called by one thread at a time; the other methods by any.
 */
public final class UnwritablePartitions {

    private static final System.Logger LOG = System.getLogger(UnwritablePartitions.class.getName());

    /** A failover that is still pending after this many reviews is overdue. */
    private static final int FAILOVER_REVIEWS = 5;

    private final ReplicaManager replicas;
    private final HeartbeatStatus heartbeats;
    private final Supplier<List<MemberStatus>> members;
    private final Supplier<BrokerConfig> config;
    private final UnreachableBrokers unreachable;
    private volatile List<UnwritablePartition> found = List.of();
    private volatile Set<Integer> silentBrokers = Set.of();
    /** The number of consecutive reviews that have found a failover pending. */
    private long pendingReviews;

    public UnwritablePartitions(ReplicaManager replicas, HeartbeatStatus heartbeats, Supplier<List<MemberStatus>> members,
                                Supplier<BrokerConfig> config, IntFunction<CompletableFuture<?>> ping) {
        this.replicas = replicas;
        this.heartbeats = heartbeats;
        this.members = members;
        this.config = config;
        this.unreachable = new UnreachableBrokers(ping, replicas.clock(), config.get().brokerSessionTimeoutMs());
    }

    /** As of the last review, sorted by partition. The internal topics come last, because they have many partitions. */
    List<UnwritablePartition> all() {
        return found;
    }

    /** Whether the broker responds to no ping while this broker's heartbeats fail, so that its last known liveness is outdated. */
    public boolean isLost(int broker) {
        return silentBrokers.contains(broker) && heartbeats.failure().isPresent();
    }

    /** Called about once a second. No I/O. */
    public void review() {
        List<UnwritablePartition> before = found;
        pendingReviews = isFailoverPending() ? pendingReviews + 1 : 0;
        if (heartbeats.failure().isPresent() || pendingReviews > FAILOVER_REVIEWS) {
            found = find();
        } else {
            unreachable.reset();
            silentBrokers = Set.of();
            found = List.of();
        }
        if (!causes(before).containsAll(causes(found))) {
            LOG.log(Level.WARNING, "{0}. Restore the database or its synchronous standby, and do not restart brokers meanwhile", describe(found));
        }
    }

    /** Whether a partition that has a leader still has an offline broker in its ISR. */
    private boolean isFailoverPending() {
        Set<Integer> offline = members.get().stream().filter(status -> !status.isAlive()).map(status -> status.member().id())
                .collect(Collectors.toSet());
        return !offline.isEmpty() && replicas.metadata().topicsById().values().stream().flatMap(topic -> topic.partitions().stream())
                .anyMatch(state -> state.leader() >= 0 && !Collections.disjoint(offline, state.isr()));
    }

    private static Set<String> causes(List<UnwritablePartition> partitions) {
        return partitions.stream().map(UnwritablePartition::cause).collect(Collectors.toSet());
    }

    /** Names the first partitions of each cause. */
    static String describe(List<UnwritablePartition> partitions) {
        return partitions.stream()
                .collect(Collectors.groupingBy(UnwritablePartition::cause, TreeMap::new,
                        Collectors.mapping(UnwritablePartition::partition, Collectors.toList())))
                .entrySet().stream().map(cause -> PartitionNames.of(cause.getValue()) + ": " + cause.getKey())
                .collect(Collectors.joining(". ", "Without the metadata database, these partitions cannot take writes with acks=all. ", ""));
    }

    private List<UnwritablePartition> find() {
        MetadataImage image = replicas.metadata();
        Set<Integer> silent = unreachable.among(members.get().stream().map(status -> status.member().id())
                .filter(id -> id != replicas.broker()).toList());
        silentBrokers = silent;
        List<TopicImage> topics = image.topicsByName().values().stream()
                .sorted(Comparator.comparing((TopicImage topic) -> topic.name().startsWith("_")).thenComparing(TopicImage::name)).toList();
        List<UnwritablePartition> unwritable = new ArrayList<>();
        for (TopicImage topic : topics) {
            boolean hasFullIsrs = topic.partitions().stream().allMatch(state -> state.isr().size() == state.replicas().size());
            int minIsr = hasFullIsrs ? 1 : LogConfigs.of(config.get(), topic.configs(), topic.configsHeld()).minInsyncReplicas();
            for (PartitionImage state : topic.partitions()) {
                check(new TopicPartition(topic.name(), state.index()), new PartitionHealth(state, minIsr), silent).ifPresent(unwritable::add);
            }
        }
        return List.copyOf(unwritable);
    }

    private Optional<UnwritablePartition> check(TopicPartition partition, PartitionHealth health, Set<Integer> silent) {
        PartitionImage state = health.state();
        if (state.leader() < 0) {
            return Optional.of(new UnwritablePartition(partition, Reason.NO_LEADER, -1));
        }
        if (silent.contains(state.leader())) {
            return Optional.of(new UnwritablePartition(partition, Reason.LEADER_UNREACHABLE, state.leader()));
        }
        if (health.isUnderMinIsr()) {
            return Optional.of(new UnwritablePartition(partition, Reason.UNDER_MIN_ISR, -1));
        }
        return state.isr().stream().filter(silent::contains).findFirst()
                .map(follower -> new UnwritablePartition(partition, Reason.FOLLOWER_UNREACHABLE, follower))
                .or(() -> laggingFollower(partition).map(follower -> new UnwritablePartition(partition, Reason.FOLLOWER_LAGGING, follower)));
    }

    private Optional<Integer> laggingFollower(TopicPartition partition) {
        Partition led = replicas.led(partition.topic(), partition.partition());
        return led == null ? Optional.empty() : led.laggingFollower();
    }
}
