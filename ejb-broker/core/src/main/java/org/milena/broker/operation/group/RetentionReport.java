package org.milena.broker.operation.group;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.broker.api.operation.ByBroker;
import org.milena.broker.api.operation.MissingBroker;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.RetentionStatus;
import org.milena.broker.api.operation.RetentionStatus.Hold;
import org.milena.broker.api.operation.RetentionStatus.PartitionCounts;
import org.milena.broker.api.operation.RetentionStatus.Skipped;
import org.milena.broker.log.LogConfig;
import org.milena.broker.log.RetentionHold;
import org.milena.broker.log.RetentionHold.Held;
import org.milena.broker.log.RetentionHold.OffsetState;
import org.milena.broker.operation.statistics.Cached;
import org.milena.broker.operation.statistics.PeerStatistics;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.retention.RetentionMessages;
import org.milena.broker.retention.SkipCounter;
import org.milena.broker.time.BrokerClock;
import org.milena.protocol.message.DescribeRetentionRequestData;
import org.milena.protocol.message.DescribeRetentionResponseData;

/** Collects what groups hold from all partition leaders, and what they have skipped from all coordinators. Reads only memory. */
public final class RetentionReport {

    private final ReplicaManager replicas;
    private final SkipCounter skips;
    private final BrokerClock clock;
    private final Cached<ByBroker<RetentionStatus>> others;

    public RetentionReport(ReplicaManager replicas, SkipCounter skips, PeerStatistics peers, BrokerClock clock) {
        this.replicas = replicas;
        this.skips = skips;
        this.clock = clock;
        this.others = peers.query(new DescribeRetentionRequestData(), DescribeRetentionResponseData.class,
                (broker, response) -> ByBroker.of(broker, RetentionMessages.status(response)));
    }

    CompletableFuture<RetentionStatus> ofCluster(NameLimits limits) {
        return others.get().thenApply(remote -> {
            List<RetentionStatus> all = Stream.concat(Stream.of(local()), remote.values().values().stream()).toList();
            Stream<Hold> holds = all.stream().flatMap(status -> status.holds().stream())
                    .filter(hold -> limits.topics().test(hold.topic()) && limits.groups().test(hold.group()));
            List<Skipped> skipped = all.stream().flatMap(status -> status.skipped().stream())
                    .filter(each -> limits.topics().test(each.topic()) && limits.groups().test(each.group()))
                    .sorted(Comparator.comparing(Skipped::topic).thenComparing(Skipped::group)).toList();
            // A broker of an earlier release has nothing to report.
            return new RetentionStatus(sum(holds), skipped,
                    remote.missing().stream().filter(broker -> broker.reason() != MissingBroker.Reason.EARLIER_RELEASE).toList());
        });
    }

    /** The partitions that this broker leads, and the groups that it coordinates. */
    public RetentionStatus local() {
        return new RetentionStatus(sum(waiting().flatMap(partition -> RetentionHold.of(partition.log()).stream()
                .flatMap(hold -> hold.held(partition.leaderEpoch()).stream()).map(held -> hold(partition, held)))), skips.skipped(), List.of());
    }

    /** The batches that were refused at the limit in the partitions that this broker leads, by topic. */
    public Map<String, Long> refusedBatches() {
        return waiting().collect(Collectors.toMap(partition -> partition.topicPartition().topic(),
                partition -> RetentionHold.of(partition.log()).map(RetentionHold::refusedBatches).orElse(0L), Long::sum));
    }

    private Stream<Partition> waiting() {
        return replicas.partitions().stream().filter(partition -> !partition.log().config().retentionGroups().isEmpty());
    }

    private Hold hold(Partition partition, Held held) {
        LogConfig config = partition.log().config();
        long maxBytes = config.retentionGroups().maxHeldBytes();
        boolean hasOldest = held.oldestTimestamp() >= 0;
        boolean isTooOld = hasOldest && config.retentionMs() >= 0 && clock.millis() - held.oldestTimestamp() > config.retentionMs();
        boolean isTooLarge = config.retentionBytes() >= 0 && held.bytes() > config.retentionBytes();
        PartitionCounts counts = new PartitionCounts(1, count(maxBytes >= 0 && held.bytes() >= maxBytes),
                count(config.cleanupDelete() && (isTooOld || isTooLarge)), count(held.state() == OffsetState.NONE),
                count(held.state() == OffsetState.UNKNOWN));
        return new Hold(partition.topicPartition().topic(), held.group(), held.records(), held.bytes(), held.bytes(), maxBytes,
                hasOldest ? Instant.ofEpochMilli(held.oldestTimestamp()) : null, counts);
    }

    private static int count(boolean applies) {
        return applies ? 1 : 0;
    }

    private static List<Hold> sum(Stream<Hold> holds) {
        return holds.collect(Collectors.toMap(hold -> List.of(hold.topic(), hold.group()), Function.identity(), Hold::plus)).values().stream()
                .sorted(Comparator.comparing(Hold::topic).thenComparing(Hold::group)).toList();
    }
}
