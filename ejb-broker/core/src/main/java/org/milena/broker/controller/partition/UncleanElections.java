package org.milena.broker.controller.partition;

import java.lang.System.Logger.Level;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.internals.Topic;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.LogConfigs;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/**
 * Elects a replica outside the ISR for a partition without a leader, which may lose committed records. A replica that has the log is preferred. If
 * there is none, a live replica that has lost its log is elected and starts empty, unless the log may be in one of its offline log directories.
 *
 * <p>Called on the serial executor of the controller only.
 */
public final class UncleanElections {

    private static final System.Logger LOG = System.getLogger(UncleanElections.class.getName());

    private static final String ENABLE = TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG;

    private final AdminContext context;
    private final Failover failover;
    private final LongAdder count;

    /** @param count incremented for each election */
    public UncleanElections(AdminContext context, Failover failover, LongAdder count) {
        this.context = context;
        this.failover = failover;
        this.count = count;
    }

    /** Called once, when a broker joins a cluster. */
    public static void warnIfEnabled(BrokerConfig config) {
        if (config.flag(ENABLE)) {
            LOG.log(Level.WARNING, ENABLE + " is true, which earlier releases ignored: a partition without a live in-sync replica gets another "
                    + "leader and may lose committed records. Remove the config to wait for an in-sync replica instead");
        }
    }

    /** @return the partitions that have a leader now */
    public Set<TopicPartition> onRequest(Predicate<TopicPartition> requested) {
        return elect((topic, partition) -> requested.test(new TopicPartition(topic.name(), partition.index())), "requested by an operator");
    }

    /** Elects where {@code unclean.leader.election.enable} allows it and a clean election is not possible. */
    public void whereEnabled() {
        elect((topic, partition) -> isEnabled(topic) && isLastResort(topic, partition), ENABLE + " is true");
    }

    /** Kafka creates the transaction log with this config set to false, so the broker's default does not apply to it. */
    private boolean isEnabled(TopicImage topic) {
        return (topic.configs().containsKey(ENABLE) || !topic.name().equals(Topic.TRANSACTION_STATE_TOPIC_NAME))
                && LogConfigs.flag(context.config().get(), topic.configs(), ENABLE);
    }

    /** A live replica that has not reported its logs yet may have all records; so may any replica after a restore of the metadata. */
    private boolean isLastResort(TopicImage topic, PartitionImage partition) {
        return !failover.isOlderThanLogs(topic.id(), partition) && partition.replicas().stream().noneMatch(failover::awaitsReport);
    }

    private Set<TopicPartition> elect(BiPredicate<TopicImage, PartitionImage> allowed, String cause) {
        if (context.gate().isFenced()) { // The other replicas would be truncated.
            return Set.of();
        }
        PartitionBatch changes = new PartitionBatch(context, failover, Level.WARNING, (topic, before, after) -> "unclean election (" + cause
                + "): broker " + after.leader() + " was not in sync or has lost its log, so committed records may be lost");
        Set<TopicPartition> elected = new HashSet<>();
        for (TopicImage topic : context.image().topicsById().values()) {
            for (PartitionImage partition : topic.partitions()) {
                int leader = partition.leader() < 0 && allowed.test(topic, partition) ? candidate(topic, partition) : -1;
                if (leader >= 0) {
                    int epoch = failover.nextLeaderEpoch(topic.id(), partition);
                    changes.electIncomplete(topic, partition, leader, epoch, List.of(leader), List.of(leader));
                    failover.onUncleanElection(leader, topic.id(), partition.index());
                    elected.add(new TopicPartition(topic.name(), partition.index()));
                }
            }
        }
        changes.commit();
        count.add(elected.size());
        return elected;
    }

    private int candidate(TopicImage topic, PartitionImage partition) {
        Stream<Integer> candidates = Stream.concat(
                partition.replicas().stream().filter(replica -> failover.canLead(replica, topic.id(), partition.index())),
                partition.replicas().stream().filter(replica -> failover.canCreateLog(replica, topic.id(), partition.index())));
        return failover.longestLiveLog(topic.id(), partition)
                .or(() -> candidates.min(Comparator.comparing(replica -> failover.lacksTieredStorage(replica, topic)))).orElse(-1);
    }
}
