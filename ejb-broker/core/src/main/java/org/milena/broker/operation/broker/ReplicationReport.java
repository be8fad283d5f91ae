package org.milena.broker.operation.broker;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.ReplicationStatus;
import org.milena.broker.api.operation.ReplicationStatus.Partition;
import org.milena.broker.api.operation.ReplicationStatus.StalledFollower;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.LogConfigs;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.PartitionHealth;
import org.milena.broker.operation.routing.Failures;
import org.milena.broker.operation.routing.RequestRouter;
import org.milena.broker.operation.statistics.PeerStatistics;
import org.milena.broker.operation.statistics.StalledMessages;
import org.milena.broker.operation.statistics.StatisticsSources;

/** Builds the {@link ReplicationStatus} from the metadata image and the brokers' stalled followers, for callers who may describe the cluster. */
public record ReplicationReport(RequestRouter addresses, Supplier<BrokerConfig> config, StatisticsSources here, PeerStatistics others) {

    private static final Comparator<Partition> BY_NAME = Comparator.comparing(Partition::topic).thenComparingInt(Partition::index);

    CompletableFuture<ReplicationStatus> status(Caller caller) {
        return addresses.send(caller, new DescribeClusterRequestData(), DescribeClusterResponseData.class).thenCompose(allowed -> {
            Failures.check(allowed.errorCode(), allowed.errorMessage());
            return others.stalledFollowers();
        }).thenApply(elsewhere -> status(addresses.limits(caller).topics(), elsewhere));
    }

    private ReplicationStatus status(Predicate<String> visible, List<StalledFollower> elsewhere) {
        MetadataImage image = addresses.image();
        List<Partition> offline = new ArrayList<>();
        List<Partition> underMinIsr = new ArrayList<>();
        List<Partition> underReplicated = new ArrayList<>();
        List<TopicImage> degraded = image.topicsByName().values().stream().filter(topic -> isDegraded(topic) && visible.test(topic.name()))
                .sorted(Comparator.comparing(TopicImage::name)).toList();
        for (TopicImage topic : degraded) {
            int minIsr = LogConfigs.of(config.get(), topic.configs(), topic.configsHeld()).minInsyncReplicas();
            for (PartitionImage state : topic.partitions()) {
                Partition partition = new Partition(topic.name(), state.index());
                PartitionHealth health = new PartitionHealth(state, minIsr);
                if (state.leader() < 0) {
                    offline.add(partition);
                    continue;
                }
                if (health.isUnderMinIsr()) {
                    underMinIsr.add(partition);
                }
                if (health.isUnderReplicated()) {
                    underReplicated.add(partition);
                }
            }
        }
        List<StalledFollower> stalled = Stream.concat(StalledMessages.local(here.replicas()).stream(), elsewhere.stream())
                .filter(follower -> visible.test(follower.partition().topic()))
                .sorted(Comparator.comparing(StalledFollower::partition, BY_NAME).thenComparingInt(StalledFollower::broker)).toList();
        return new ReplicationStatus(offlineBrokers(image), offline, underMinIsr, underReplicated, stalled);
    }

    private static boolean isDegraded(TopicImage topic) {
        return topic.partitions().stream().anyMatch(state -> state.leader() < 0 || state.isr().size() < state.replicas().size());
    }

    private List<Integer> offlineBrokers(MetadataImage image) {
        return here.members().get().stream().map(seen -> seen.member().id())
                .filter(id -> image.brokers().stream().noneMatch(active -> active.id() == id)).sorted().toList();
    }
}
