package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.RemotePendingException;
import org.milena.broker.remote.RemoteProblem.Kind;
import org.milena.broker.replication.Partition;
import org.milena.broker.testing.Logged;
import org.milena.testing.Seeds;

/**
 * A tiered partition under faults that lose committed records: unclean elections, and any number of lost disks. What remains must still be one log,
 * in which every record has its original offset, and which is the same through every replica. Uploaded records leave it only by a logged cut.
 */
class UncleanTieredSimulationTest {

    private static final int RUNS = 6;
    private static final int STEPS = 120;

    @Test
    void whatSurvivesUncleanElectionsIsOneReadableLog() {
        Map<String, Long> counts = new TreeMap<>();
        Seeds.forEach(RUNS, 300, random -> new Run(random, counts).run());
        System.out.println("UncleanTieredSimulationTest: " + counts);
        if (counts.get("runs") >= RUNS) {
            assertThat(counts.get("skips to the remote end")).isPositive();
        }
    }

    private static final class Run {
        private final Random random;
        private final Map<String, Long> counts;
        private final SimCluster cluster;
        private final SimTieredTopic topic;
        private final BucketCheck objects;
        private final SimBucketFaults bucketFaults;
        /** The offset at which each value was appended. */
        private final Map<String, Long> offsets = new HashMap<>();
        private final Set<String> uploaded = new HashSet<>();

        Run(Random random, Map<String, Long> counts) {
            this.random = random;
            this.counts = counts;
            Map<String, String> configs = new HashMap<>(SimTiering.BROKER_CONFIG);
            configs.put("unclean.leader.election.enable", "true");
            cluster = new SimCluster(random, 3, configs);
            topic = new SimTieredTopic(cluster, "t").create(Map.of("segment.ms", "300", "local.retention.ms", "500"), List.of(1, 2, 3));
            objects = topic.objects();
            bucketFaults = new SimBucketFaults(cluster);
            cluster.bucket.onChange = call -> {
                objects.assertIntact();
                objects.manifest().segments().forEach(segment -> LogEntry.of(objects.records(segment)).forEach(entry -> uploaded.add(entry.value())));
            };
        }

        void run() {
            try (Logged log = new Logged("org.milena.broker.remote.HistoryCheck")) {
                for (int step = 0; step < STEPS; step++) {
                    injectOrRepair(cluster.randomNode());
                    bucketFaults.step();
                    cluster.nodes.stream().filter(SimNode::isResponsive).forEach(this::produceAndFetch);
                    topic.advance(random.nextInt(random.nextInt(4) == 0 ? 4_000 : 300));
                }
                cluster.nodes.forEach(this::repair);
                bucketFaults.repair();
                topic.await("the late calls", () -> cluster.bucket.hasNoLateCalls() && cluster.isInSync());
                topic.advance(5_000);
                long cuts = log.messages().stream().filter(message -> message.contains("are removed from the log")).count();
                count("runs", 1);
                count("cuts", cuts);
                count("skips to the remote end", log.messages().stream().filter(message -> message.contains("continues at their end")).count());
                finish(cuts > 0);
            }
        }

        private void count(String event, long times) {
            counts.merge(event, times, Long::sum);
        }

        private void injectOrRepair(SimNode node) {
            int draw = random.nextInt(20);
            if (!node.isResponsive() || !node.canReachStore()) {
                if (draw < 6) {
                    repair(node);
                }
                return;
            }
            node.trace(() -> "fault " + draw);
            switch (draw) {
                case 0, 1 -> node.kill();
                case 2 -> node.powerCut(random);
                case 3 -> node.loseDisk();
                case 4 -> node.hang();
                case 5 -> node.setStoreUnreachable(true);
                case 6, 7 -> cluster.isolate(node.id);
                case 8 -> cluster.heal();
                default -> { }
            }
        }

        private void repair(SimNode node) {
            node.setStoreUnreachable(false);
            cluster.heal();
            if (!node.running()) {
                node.start();
            } else if (!node.isResponsive()) {
                node.resume();
            }
        }

        /** Writes to a broker that takes itself for the leader, whether or not it still is, and reads from a random offset. */
        private void produceAndFetch(SimNode node) {
            String value = "r" + offsets.size();
            try {
                Partition leader = node.replicas.partition("t", 0);
                offsets.put(value, leader.log().logEndOffset());
                leader.append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(Utils.utf8(value))).buffer(), AppendOrigin.CLIENT, -1,
                        error -> { });
                LogEntry.read(leader.log(), random.nextLong(leader.log().logEndOffset()), leader.highWatermark()).forEach(this::assertAtItsOffset);
            } catch (ApiException retriable) {
                assertThat(retriable).isInstanceOf(RetriableException.class);
            }
        }

        private void assertAtItsOffset(LogEntry entry) {
            assertThat(entry.offset()).as(entry.value()).isEqualTo(offsets.get(entry.value()));
        }

        private void finish(boolean wasCut) {
            // A leader whose remote records were cut by another one reports that, and an operator gives them up.
            if (wasCut && topic.problem(topic.leaderNode().id).filter(problem -> problem.kind() == Kind.DAMAGE).isPresent()) {
                count("operator's deletions", 1);
                topic.deleteRecords(topic.log().localStartOffset());
            }
            topic.await("the last upload", () -> topic.logs().stream().allMatch(log -> log.size() == 0) && cluster.isInSync());
            List<String> values = topic.consume();
            long start = topic.log().logStartOffset();
            assertThat(values.stream().map(offsets::get))
                    .containsExactlyElementsOf(LongStream.range(start, topic.log().logEndOffset()).boxed().toList());
            if (!wasCut) {
                assertThat(values).containsAll(uploaded);
            }
            for (SimNode node : cluster.nodes) {
                PartitionLog log = topic.log(node.id);
                CompletableFuture<List<LogEntry>> read =
                        RemotePendingException.retry(() -> LogEntry.read(log, start, log.logEndOffset()), node.threads(), () -> true);
                topic.await("a read of broker " + node.id, read::isDone);
                assertThat(read.join()).as("the log of broker %d", node.id).extracting(LogEntry::value).isEqualTo(values);
            }
        }
    }
}
