package org.milena.broker.operation.tiered;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;
import org.milena.broker.api.operation.ByBroker;
import org.milena.broker.api.operation.MissingBroker;
import org.milena.broker.api.operation.TieredStorageStatus;
import org.milena.broker.api.operation.TieredStorageStatus.Alert;
import org.milena.broker.api.operation.TieredStorageStatus.BrokerStorage;
import org.milena.broker.api.operation.TieredStorageStatus.PartitionStorage;
import org.milena.broker.api.operation.TieredStorageStatus.ProblemKind;
import org.milena.broker.api.operation.TieredStorageStatus.Usage;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.operation.tiered.BrokerShare.Leader;
import org.milena.broker.operation.tiered.BrokerShare.Problem;

/** Combines the shares of all brokers. A partition's figures count only if its current leader has reported them, so none is counted twice. */
record ClusterShares(ByBroker<BrokerShare> shares) {

    static final Comparator<TopicPartition> BY_NAME = Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    private static final Leader UNKNOWN = new Leader(-1, Usage.UNKNOWN);

    private record Reported(int broker, Problem problem) {
    }

    static boolean isEnabled(TopicImage topic) {
        return Boolean.parseBoolean(topic.configs().getOrDefault(TopicConfig.REMOTE_LOG_STORAGE_ENABLE_CONFIG, "").trim());
    }

    /** A topic may have remote records without the config: until they are deleted, or after a restore of the metadata. */
    private boolean isTiered(TopicImage topic) {
        return isEnabled(topic) || topic.partitions().stream().anyMatch(partition -> leader(topic, partition).usage().remoteBytes() > 0);
    }

    private Leader leader(TopicImage topic, PartitionImage partition) {
        return shares.values().getOrDefault(partition.leader(), BrokerShare.UNUSED).leaders()
                .getOrDefault(new TopicPartition(topic.name(), partition.index()), UNKNOWN);
    }

    /** Null unless the topic is tiered. */
    Usage usage(TopicImage topic) {
        return !isTiered(topic) ? null
                : topic.partitions().stream().map(partition -> leader(topic, partition).usage()).reduce(Usage.ZERO, Usage::plus);
    }

    /** @param visible the topics whose figures and problems are included */
    TieredStorageStatus status(MetadataImage image, Predicate<String> visible) {
        List<Reported> reported = shares.rows((broker, share) -> share.problems().stream().map(problem -> new Reported(broker, problem)));
        List<Reported> ofPartitions = reported.stream()
                .filter(each -> each.problem().partition() != null && visible.test(each.problem().partition().topic()))
                .sorted(Comparator.comparing(each -> each.problem().partition(), BY_NAME)).toList();
        Map<TopicPartition, List<ProblemKind>> kinds = ofPartitions.stream().map(Reported::problem)
                .collect(Collectors.groupingBy(Problem::partition, Collectors.mapping(Problem::kind, Collectors.toList())));
        List<PartitionStorage> partitions = new ArrayList<>();
        Map<Integer, Usage> byLeader = new HashMap<>();
        List<TopicImage> topics = image.topicsByName().values().stream().filter(topic -> visible.test(topic.name()) && isTiered(topic))
                .sorted(Comparator.comparing(TopicImage::name)).toList();
        for (TopicImage topic : topics) {
            for (PartitionImage partition : topic.partitions()) {
                Leader leader = leader(topic, partition);
                byLeader.merge(partition.leader(), leader.usage(), Usage::plus);
                partitions.add(new PartitionStorage(topic.name(), partition.index(), leader.localStartOffset(), leader.usage(),
                        kinds.getOrDefault(new TopicPartition(topic.name(), partition.index()), List.of()).stream().distinct().sorted().toList()));
            }
        }
        List<BrokerStorage> brokers = shares.rows((id, share) -> Stream.of(new BrokerStorage(id, share.isEnabled(),
                byLeader.getOrDefault(id, Usage.ZERO),
                share.problems().stream().filter(problem -> problem.partition() == null).map(Problem::kind).findFirst().orElse(null))));
        // A broker of an earlier release has nothing to report.
        return new TieredStorageStatus(brokers, partitions, Stream.concat(brokerAlerts(reported), partitionAlerts(ofPartitions)).toList(),
                shares.missing().stream().filter(broker -> broker.reason() != MissingBroker.Reason.EARLIER_RELEASE).toList());
    }

    private static Stream<Alert> brokerAlerts(List<Reported> reported) {
        return reported.stream().filter(each -> each.problem().partition() == null)
                .collect(Collectors.groupingBy(Reported::problem, LinkedHashMap::new, Collectors.mapping(Reported::broker, Collectors.toList())))
                .entrySet().stream().map(each -> new Alert(each.getKey().kind(), each.getValue(), 0, List.of(), each.getKey().message()));
    }

    private static Stream<Alert> partitionAlerts(List<Reported> reported) {
        return reported.stream().collect(Collectors.groupingBy(each -> each.problem().kind(), TreeMap::new, Collectors.toList()))
                .entrySet().stream().map(each -> partitionAlert(each.getKey(), each.getValue()));
    }

    private static Alert partitionAlert(ProblemKind kind, List<Reported> reported) {
        List<TopicPartition> partitions = reported.stream().map(each -> each.problem().partition()).distinct().toList();
        return new Alert(kind, reported.stream().map(Reported::broker).distinct().sorted().toList(), partitions.size(),
                partitions.stream().limit(Alert.MAX_EXAMPLES).map(TopicPartition::toString).toList(),
                reported.stream().map(each -> each.problem().message()).filter(message -> !message.isEmpty()).findFirst().orElse(""));
    }
}
