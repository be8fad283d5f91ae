package org.milena.broker.health;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.api.BrokerStatus.Check;
import org.milena.broker.api.StopCheck;
import org.milena.broker.cluster.Member;
import org.milena.broker.cluster.Membership.MemberStatus;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.LogConfigs;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.replication.PartitionNames;
import org.milena.broker.replication.ReplicaManager;

/**
 * Decides whether a broker of the cluster can be stopped (decision 104). Only an in-sync replica that has just responded counts as remaining. The
 * result reserves nothing, so two callers that ask at once may both be told yes. Thread-safe; nothing blocks.
 */
public final class MemberStopCheck implements StopCheck {

    private static final int MAX_NAMED_TOPICS = 20;
    private static final Check UP = Check.up(Map.of());
    private static final Map<String, Check> ALL_UP = Map.of(FAILOVER, UP, IN_SYNC_REPLICAS, UP, REPLICATION_FACTOR, UP);
    /** The internal topics come last, because they have many partitions. */
    private static final Comparator<TopicImage> USERS_FIRST = Comparator.comparing((TopicImage topic) -> topic.name().startsWith("_"))
            .thenComparing(TopicImage::name);

    /** The partitions that need one broker. */
    private static final class Dependents {
        private final List<TopicPartition> losingLastReplica = new ArrayList<>();
        private final List<TopicPartition> fallingBelowMinIsr = new ArrayList<>();
        private final Set<String> withTooFewReplicas = new TreeSet<>();
    }

    private final ReplicaManager replicas;
    private final HeartbeatStatus heartbeats;
    private final Supplier<List<MemberStatus>> members;
    private final Supplier<BrokerConfig> config;
    private final ClusterProbe probe;
    private final ClusterProbe outOfService;

    /** @param outOfService its pings are {@link OutOfService#confirmWith} */
    public MemberStopCheck(ReplicaManager replicas, HeartbeatStatus heartbeats, Supplier<List<MemberStatus>> members, Supplier<BrokerConfig> config,
                           ClusterProbe probe, ClusterProbe outOfService) {
        this.replicas = replicas;
        this.heartbeats = heartbeats;
        this.members = members;
        this.config = config;
        this.probe = probe;
        this.outOfService = outOfService;
    }

    @Override
    public CompletionStage<Map<String, Check>> check(OptionalInt named, Set<String> accepted) {
        int broker = named.orElse(replicas.broker());
        if (named.isPresent() && members.get().stream().noneMatch(status -> status.member().id() == broker)) {
            throw new IllegalArgumentException("No broker " + broker + " is registered.");
        }
        Optional<String> known = heartbeats.isSuperseded() ? Optional.of("This broker is fenced, so ask another one") : heartbeats.failure();
        Set<Integer> others = otherActiveBrokers();
        if (known.isEmpty()) {
            return probe.probe(others).thenApply(result -> judge(broker, accepted, result));
        }
        Map<String, Check> withoutDatabase = judge(broker, accepted, new ClusterProbe.Result(known, others));
        if (broker != replicas.broker() || others.isEmpty()) {
            return CompletableFuture.completedFuture(withoutDatabase);
        }
        // If only this broker has lost the database, as with an outdated password, a restart may be its cure.
        return outOfService.probe(others).thenApply(confirmed -> confirmed.responding().containsAll(others) ? ALL_UP : withoutDatabase);
    }

    private Set<Integer> otherActiveBrokers() {
        return members.get().stream().filter(status -> status.isAlive() && status.member().state() == Member.State.ACTIVE)
                .map(status -> status.member().id()).filter(id -> id != replicas.broker()).collect(Collectors.toSet());
    }

    private Map<String, Check> judge(int broker, Set<String> accepted, ClusterProbe.Result probed) {
        MetadataImage image = replicas.metadata();
        Set<Integer> running = new HashSet<>(probed.responding());
        running.retainAll(otherActiveBrokers());
        running.add(replicas.broker());
        Dependents dependents = dependents(image, broker, running);
        dependents.withTooFewReplicas.removeIf(topic -> accepted.contains(topic) || accepted.contains(ALL_TOPICS));
        Map<String, Check> checks = new LinkedHashMap<>();
        checks.put(FAILOVER, failover(probed, isLive(image, broker) && !running.contains(image.controllerId())));
        checks.put(IN_SYNC_REPLICAS, inSyncReplicas(dependents));
        checks.put(REPLICATION_FACTOR, replicationFactor(dependents.withTooFewReplicas));
        return checks;
    }

    /** A fenced broker needs no controller to take over from it, and does not help a partition that is offline. */
    private static boolean isLive(MetadataImage image, int broker) {
        return image.brokers().stream().anyMatch(live -> live.id() == broker);
    }

    private Dependents dependents(MetadataImage image, int broker, Set<Integer> running) {
        Dependents dependents = new Dependents();
        boolean isLive = isLive(image, broker);
        for (TopicImage topic : image.topicsByName().values().stream().sorted(USERS_FIRST).toList()) {
            List<PartitionImage> inSync = topic.partitions().stream().filter(state -> state.isr().contains(broker))
                    .filter(state -> isLive || state.leader() >= 0).toList();
            int minIsr = inSync.isEmpty() ? 1 : LogConfigs.of(config.get(), topic.configs(), topic.configsHeld()).minInsyncReplicas();
            for (PartitionImage state : inSync) {
                long remaining = state.isr().stream().filter(member -> member != broker && running.contains(member)).count();
                if (state.replicas().size() <= minIsr) {
                    dependents.withTooFewReplicas.add(topic.name());
                } else if (remaining == 0) {
                    dependents.losingLastReplica.add(new TopicPartition(topic.name(), state.index()));
                } else if (remaining < minIsr) {
                    dependents.fallingBelowMinIsr.add(new TopicPartition(topic.name(), state.index()));
                }
            }
        }
        return dependents;
    }

    private static Check failover(ClusterProbe.Result probed, boolean lacksController) {
        if (probed.databaseFailure().isPresent()) {
            return Check.down("No failover can be stored now. " + probed.databaseFailure().get());
        }
        return lacksController ? Check.down("No failover can be stored now, because no controller responds.") : UP;
    }

    private static Check inSyncReplicas(Dependents dependents) {
        List<String> reasons = new ArrayList<>();
        if (!dependents.losingLastReplica.isEmpty()) {
            reasons.add("These partitions would lose their last in-sync replica: " + PartitionNames.of(dependents.losingLastReplica) + ".");
        }
        if (!dependents.fallingBelowMinIsr.isEmpty()) {
            reasons.add("These partitions would fall below min.insync.replicas: " + PartitionNames.of(dependents.fallingBelowMinIsr) + ".");
        }
        return reasons.isEmpty() ? UP : Check.down(String.join(" ", reasons));
    }

    private static Check replicationFactor(Set<String> topics) {
        if (topics.isEmpty()) {
            return UP;
        }
        String names = topics.stream().limit(MAX_NAMED_TOPICS).collect(Collectors.joining(", "));
        String others = topics.size() > MAX_NAMED_TOPICS ? " and " + (topics.size() - MAX_NAMED_TOPICS) + " more" : "";
        return Check.down("These topics have no more replicas than min.insync.replicas, so they take no writes with acks=all while this broker is "
                + "stopped: " + names + others + ". Add replicas, or accept their downtime.");
    }
}
