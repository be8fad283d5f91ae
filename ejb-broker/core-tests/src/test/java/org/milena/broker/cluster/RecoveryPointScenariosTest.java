package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgePartition;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgeTopic;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgementBatch;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.backup.format.BackupSizes;
import org.milena.broker.backup.format.Copy;
import org.milena.broker.backup.format.PointHeader;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.backup.restore.PointFinder;
import org.milena.broker.backup.restore.RestoreContext;
import org.milena.broker.backup.restore.Restorer;
import org.milena.broker.backup.restore.Selection;
import org.milena.broker.config.BackupKeys;
import org.milena.broker.config.QueueOptions;
import org.milena.broker.config.ShareKeys;
import org.milena.broker.group.OffsetsTopic;
import org.milena.broker.group.SimWorld;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.SimulatedDisk;
import org.milena.broker.metadata.BackupStatus;
import org.milena.protocol.DeliveryTime;

/** The cases of recovery points that random seeds meet too rarely, or do not measure. */
class RecoveryPointScenariosTest {

    private static final String TOPIC = "t";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
    private static final String GROUP = "jobs";
    private static final long HOUR_MS = 3_600_000;

    private SimCluster cluster;
    private SimBackup backup;
    private SimTopics topics;

    private void start() {
        cluster = SimBackup.start(new Random(1), 3, BackupSizes.DEFAULT,
                Map.of(BackupKeys.RETENTION_MS, String.valueOf(HOUR_MS), "offsets.topic.num.partitions", "1"));
        backup = new SimBackup(cluster, new CommitTimeline(cluster.world, false), false);
        topics = new SimTopics(cluster);
        cluster.world.advance(2_000);
    }

    private PointHeader awaitPoint() {
        return backup.awaitPoint(cluster.world::advance);
    }

    private void write(String key, String value, Header... headers) {
        topics.write(TOPIC, new SimpleRecord(cluster.world.millis(), Utils.utf8(key), value == null ? null : Utils.utf8(value), headers));
    }

    private long commitTimeMs() {
        AtomicBoolean isCommitted = new AtomicBoolean();
        long startMs = cluster.world.millis();
        topics.leader(TOPIC).append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(Utils.utf8("x"))).buffer(), AppendOrigin.CLIENT, -1,
                error -> isCommitted.set(error == null));
        while (!isCommitted.get() && cluster.world.millis() - startMs < 10_000) {
            cluster.world.advance(1);
        }
        return cluster.world.millis() - startMs;
    }

    /** Starts a second cluster on a copy of the bucket. */
    private SimCluster restore(PointHeader header) {
        SimBucket bucket = new SimBucket(cluster.world, cluster.random);
        bucket.objects.putAll(cluster.bucket.objects);
        SimCluster site = SimCluster.site(cluster.random, 2, cluster.configOverrides, bucket);
        List<Snapshot> points = site.nodes.stream().map(node -> new SimTool(site, node, backup::count).restore(Selection.of(header.id()), false))
                .toList();
        new RestoredCluster(site, points.get(0), backup.asOriginal(), backup::count).start();
        return site;
    }

    @ParameterizedTest
    @EnumSource(names = {"FAILS", "HELD"})
    void producersDoNotWaitForADeadBucket(SimBucket.Outcome outcome) {
        start();
        topics.create(TOPIC, 1, 2, 3);
        awaitPoint();
        cluster.bucket.when(call -> true, outcome);

        assertThat(LongStream.range(0, 300).map(i -> commitTimeMs()).max().orElseThrow()).as("the simulated time of a commit").isLessThan(25);

        cluster.bucket.recover();
        cluster.bucket.release();
        assertThat(new SimTopics(restore(awaitPoint())).read(TOPIC)).hasSize(300);
    }

    /** After a crash, only the other replicas can show it. Otherwise the segment's checksum does. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aValidBatchThatWasNotWrittenReachesNoPoint(boolean crashes) {
        start();
        topics.create(TOPIC, 1, 2, 3);
        awaitPoint();
        long timestamp = cluster.world.millis();
        write("key", "value");
        if (crashes) {
            cluster.nodes.forEach(SimNode::kill);
        }
        new SimDiskDamage(cluster).forgeBatch(cluster.node(1), PARTITION.toString());
        cluster.nodes.stream().filter(node -> !node.running()).forEach(SimNode::start);

        PartitionLog restored = new SimTopics(restore(awaitPoint())).leader(TOPIC).log();
        assertThat(SimPeers.copy(restored.read(0, 1 << 20, 1, true)).records()).singleElement().matches(each -> each.timestamp() == timestamp);
    }

    @Test
    void aStoreThatOverwritesGetsNoPoint() {
        cluster = SimCluster.site(new Random(1), 1, SimBackup.BROKER_CONFIG, new SimBucket(new SimWorld(), new Random(1)));
        cluster.bucket.ignoresCondition = key -> true;
        cluster.node(1).start();
        cluster.world.advance(10_000);

        assertThat(cluster.bucket.objects.keySet()).noneMatch(key -> key.contains("backup/"));
        assertThat(BackupStatus.of(cluster.node(1).image()).problem()).contains("conditional writes");
    }

    @Test
    void aStandbyReportsEachPointWithoutDeletingAnything() {
        start();
        topics.create(TOPIC, 1, 2, 3);
        awaitPoint();
        backup.standby.catchUp();
        List<String> registrations = registrations();

        long reachedMs = 0;
        for (int count = 0; count < 140; count++) {
            reachedMs = awaitPoint().timeMs();
            backup.standby.catchUp();
        }
        cluster.world.advance(70_000);

        assertThat(registrations()).isNotEmpty().isEqualTo(registrations);
        assertThat(BackupStatus.of(cluster.node(1).image()).kept().standbys().values()).containsOnly(reachedMs);
        registrations.forEach(cluster.bucket.objects::remove);
        cluster.world.advance(5_000);
        assertThat(BackupStatus.of(cluster.node(1).image()).kept().standbys()).isEmpty();
    }

    private List<String> registrations() {
        return cluster.bucket.objects.keySet().stream().filter(key -> key.contains("/backup/standby/")).toList();
    }

    @Test
    void aTimeNearAJumpOfTheClockSelectsAPointOnlyWithAWarning() {
        start();
        topics.create(TOPIC, 1, 2, 3);
        PointHeader before = awaitPoint();
        cluster.world.setClock(HOUR_MS / 2);
        cluster.world.advance(10_000);
        cluster.world.setClock(-HOUR_MS / 2);
        cluster.world.advance(2_000);

        assertThat(warningsFor(before.timeMs())).isEmpty();
        assertThat(warningsFor(before.timeMs() + 5_000)).singleElement().asString().contains("has jumped ahead");
        assertThat(warningsFor(cluster.world.millis())).singleElement().asString().contains("was set back");
    }

    private List<String> warningsFor(long atMs) {
        List<String> messages = new ArrayList<>();
        PointFinder.open(new SimToolStore(cluster.bucket), null).find(Selection.at(atMs), new RestoreContext.Listener() {
            @Override
            public void message(String text) {
                messages.add(text);
            }

            @Override
            public void progress(long bytes, long totalBytes) {
                throw new AssertionError("A search downloads no records");
            }
        });
        return messages;
    }

    @Test
    void aHoldEndsAlthoughItsControllerHangs() {
        start();
        SimNode controller = topics.controller();
        SimNode leader = cluster.node(controller.id % 3 + 1);
        topics.create(TOPIC, leader.id);
        for (int waitedMs = 0; !leader.replicas.hold().isHeld(); waitedMs++) {
            assertThat(waitedMs).as("the wait for a hold").isLessThan(10_000);
            cluster.world.advance(1);
        }
        controller.hang();

        assertThat(commitTimeMs()).as("the simulated time of a commit").isEqualTo(50);
    }

    @Test
    void requestsToTheBucketDoNotGrowWithIdlePartitions() {
        assertThat(requestsWithIdlePartitions(60)).isLessThanOrEqualTo(requestsWithIdlePartitions(3) + 5);
    }

    private int requestsWithIdlePartitions(int count) {
        start();
        topics.create(TOPIC, 1, 2, 3);
        topics.create(List.of(new CreatableTopic().setName("idle").setNumPartitions(count).setReplicationFactor((short) 1)));
        cluster.nodes.stream().flatMap(node -> node.replicas.partitions().stream()).forEach(leader -> leader.append(
                MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(Utils.utf8("x"))).buffer(), AppendOrigin.CLIENT, -1, error -> { }));
        cluster.world.advance(1_000);
        int before = cluster.bucket.calls.size();
        IntStream.range(0, 25).forEach(i -> write("k", "v"));
        assertThat(backup.completePoints().get(backup.completePoints().size() - 1).timeMs()).isGreaterThan(cluster.world.millis() - 1_000);
        return cluster.bucket.calls.size() - before;
    }

    @Test
    void aDeletedKeyDoesNotReturnIfTheNextLeaderHasCompactedItsTombstoneAway() {
        start();
        topics.create(TOPIC, SimChangelog.CONFIGS, 1, 2, 3);
        write("deleted", "v");
        awaitPoint();
        cluster.bucket.when(call -> true, SimBucket.Outcome.FAILS);
        write("deleted", null);
        for (int i = 0; i < 10; i++) {
            write("kept", "v" + i);
            cluster.nodes.forEach(SimNode::compact);
        }
        assertThat(keys(cluster.node(1))).as("the leader's cleaner waits for the backup").contains("deleted");
        assertThat(keys(cluster.node(2))).doesNotContain("deleted");
        new SimAdmin(cluster).reassign(TOPIC, 2, 3);
        cluster.bucket.recover();

        assertThat(CommittedTable.of(new SimTopics(restore(awaitPoint())).leader(TOPIC).log(), 0)).isEqualTo(Map.of("kept", "v9"));
    }

    private static List<String> keys(SimNode node) {
        return KeyedEntry.read(node.log(PARTITION), 0, node.log(PARTITION).logEndOffset()).stream().map(KeyedEntry::key).toList();
    }

    @Test
    void deletedRecordsStayDeletedInAnIdlePartitionAndAcrossARestart() {
        start();
        topics.create(TOPIC, 1, 2, 3);
        List.of("a", "b", "c").forEach(value -> write("k", value));
        awaitPoint();
        new SimAdmin(cluster).ask(1, SimAdmin.deleteRecords(PARTITION, 2), DeleteRecordsResponseData.class);
        assertThat(new SimTopics(restore(awaitPoint())).read(TOPIC)).containsExactly("c");

        new SimAdmin(cluster).ask(1, SimAdmin.deleteRecords(PARTITION, 3), DeleteRecordsResponseData.class);
        cluster.nodes.forEach(SimNode::kill);
        cluster.nodes.forEach(SimNode::start);

        PartitionLog log = new SimTopics(restore(awaitPoint())).leader(TOPIC).log();
        assertThat(List.of(log.logStartOffset(), log.logEndOffset())).containsExactly(3L, 3L);
    }

    @Test
    void anEarlierPointUndoesTheRecreationOfATopic() {
        start();
        topics.create(TOPIC, 1, 2, 3);
        write("k", "old");
        PointHeader before = awaitPoint();
        topics.delete(TOPIC);
        topics.create(TOPIC, 1, 2, 3);
        write("k", "new");

        assertThat(new SimTopics(restore(awaitPoint())).read(TOPIC)).containsExactly("new");
        assertThat(new SimTopics(restore(before)).read(TOPIC)).containsExactly("old");
    }

    /** Both copies find the last point that their database knows, and compete for the next. */
    @Test
    void twoCopiesOfAStoppedClusterDoNotShareAChain() {
        start();
        topics.create(TOPIC, 1, 2, 3);
        awaitPoint();
        cluster.world.advance(200);
        cluster.nodes.forEach(SimNode::kill);
        SimCluster clone = cluster.backUp();
        List<SimNode> writers = recordWritersOfPoints();
        Stream.of(cluster, clone).forEach(each -> each.nodes.forEach(SimNode::start));
        cluster.world.advance(45_000);

        assertThat(writers).hasSizeGreaterThan(50);
        assertThat(writers.stream().map(clone.nodes::contains).distinct()).as("whether the clone has written a point").hasSize(1);
        SimCluster loser = clone.nodes.contains(writers.get(0)) ? cluster : clone;
        assertThat(BackupStatus.of(loser.node(1).image()).problem()).contains("copy of a running cluster");
    }

    private List<SimNode> recordWritersOfPoints() {
        List<SimNode> writers = new ArrayList<>();
        cluster.bucket.onChange = cluster.bucket.onChange.andThen(call -> {
            if (call.key().contains("/point/")) {
                writers.add(call.caller());
            }
        });
        return writers;
    }

    @Test
    void aCloneWritesNoPointUntilTheOriginalHasStoppedAndThenBeginsANewChain() {
        start();
        topics.create(TOPIC, 1, 2, 3);
        write("k", "common");
        SimCluster clone = cluster.backUp();
        write("k", "original");
        awaitPoint();
        PointHeader last = awaitPoint();
        List<SimNode> writers = recordWritersOfPoints();
        clone.nodes.forEach(SimNode::start);
        cluster.world.advance(40_000);
        assertThat(writers).isNotEmpty().allMatch(cluster.nodes::contains);

        cluster.nodes.forEach(SimNode::kill);
        assertThat(new SimTopics(restore(last)).read(TOPIC)).containsExactly("common", "original");
        cluster = clone;
        backup = new SimBackup(clone, new CommitTimeline(clone.world, false), false);
        topics = new SimTopics(clone);
        write("k", "clone");

        PointHeader own = awaitPoint();
        assertThat(own.id().chain()).isNotEqualTo(last.id().chain());
        assertThat(new SimTopics(restore(own)).read(TOPIC)).containsExactly("common", "clone");
    }

    @Test
    void aClusterThatWasPromotedWithoutItsBucketRegistersOneGenerationAlthoughResponsesAreLost() {
        start();
        topics.create(TOPIC, 1, 2, 3);
        awaitPoint();
        cluster.nodes.forEach(SimNode::kill);
        cluster.world.advance(100);
        backup.standby.catchUp();
        SimCluster site = backup.standby.site;
        Snapshot point = backup.standby.stopWithoutBucket(backup.timeline);
        Set<String> failedOnce = new HashSet<>();
        cluster.bucket.when(call -> call.isChange() && call.key().contains("/generation/") && failedOnce.add(call.key()),
                SimBucket.Outcome.RESPONSE_LOST);
        new RestoredCluster(site, point, backup.asOriginal(), backup::count).start();

        PointHeader first = new SimBackup(site, new CommitTimeline(site.world, false), false).awaitPoint(site.world::advance);

        assertThat(failedOnce).hasSize(2);
        assertThat(first.id().chain().generation()).isEqualTo(1);
    }

    /** The second attempt finds all records in the page cache. */
    @Test
    void aRestoreResumesAfterAKillAndThenAPowerCut() {
        start();
        topics.create(TOPIC, 1, 2, 3);
        List.of("a", "b", "c").forEach(value -> write("k", value));
        Selection point = Selection.of(awaitPoint().id());
        SimCluster site = SimCluster.site(cluster.random, 1, cluster.configOverrides, cluster.bucket);
        SimulatedDisk disk = site.node(1).disk();
        List<Runnable> crashes = List.of(disk::kill, () -> disk.powerCut(new Random(4)));
        for (Runnable crash : crashes) {
            disk.fault((operation, file) -> {
                if (operation == SimulatedDisk.Operation.FORCE && file.toString().endsWith(".log")) {
                    throw new IOException("The process ends here");
                }
            });
            SimTool tool = new SimTool(site, site.node(1), backup::count);
            assertThatThrownBy(() -> new Restorer(tool.node(), tool.finder()).restore(point, true)).hasStackTraceContaining("ends here");
            crash.run();
        }

        SimTool tool = new SimTool(site, site.node(1), backup::count);
        Snapshot restored = new Restorer(tool.node(), tool.finder()).restore(point, true);

        RestoredLogs.check(site, site.node(1), restored, backup.timeline, true);
        assertThat(restored.copies().values()).extracting(Copy::endOffset).containsExactly(3L);
    }

    @Test
    void aQueueKeepsItsBacklogItsGapsAndItsDelays() {
        start();
        topics.create(OffsetsTopic.NAME, 1, 2, 3);
        topics.create(TOPIC, 1, 2, 3);
        new SimAdmin(cluster).set(ConfigResource.Type.GROUP, GROUP,
                Map.of(ShareKeys.AUTO_OFFSET_RESET, "earliest", QueueOptions.DELAYED_DELIVERY, "true"));
        write("k", "delayed", new RecordHeader(DeliveryTime.HEADER, Utils.utf8(String.valueOf(cluster.world.millis() + HOUR_MS))));
        IntStream.rangeClosed(1, 5).forEach(i -> write("k", "v" + i));
        assertThat(acquire(cluster, "first")).containsExactly(1L, 2L, 3L, 4L, 5L);
        accept("first", 1, 2);
        accept("first", 2, 4);
        write("k", "backlog");
        PointHeader point = awaitPoint();
        accept("first", 3, 5);

        SimCluster restored = restore(point);

        assertThat(acquire(restored, "second")).containsExactly(1L, 3L, 5L, 6L);
        restored.world.setClock(HOUR_MS);
        assertThat(acquire(restored, "third")).contains(0L).doesNotContain(2L, 4L);
    }

    /** Joins the group, and fetches once. The session's next epoch is 1. */
    private static List<Long> acquire(SimCluster site, String member) {
        SimTopics state = new SimTopics(site);
        SimTieredTopic requests = new SimTieredTopic(site, TOPIC);
        requests.ask(site.node(state.state(OffsetsTopic.NAME).leader()), 1, new ShareGroupHeartbeatRequestData().setGroupId(GROUP).setMemberId(member)
                .setSubscribedTopicNames(List.of(TOPIC)), ShareGroupHeartbeatResponseData.class);
        site.world.advance(2_000);
        ShareFetchRequestData.FetchTopic topic = new ShareFetchRequestData.FetchTopic().setTopicId(state.leader(TOPIC).topicId());
        topic.partitions().add(new ShareFetchRequestData.FetchPartition());
        ShareFetchRequestData request = new ShareFetchRequestData().setGroupId(GROUP).setMemberId(member).setMaxWaitMs(2_000).setMinBytes(1)
                .setMaxBytes(1 << 20).setMaxRecords(100).setBatchSize(100);
        request.topics().add(topic);
        return requests.ask(site.node(state.state(TOPIC).leader()), 1, request, ShareFetchResponseData.class).responses().stream()
                .flatMap(each -> each.partitions().stream()).flatMap(each -> each.acquiredRecords().stream())
                .flatMap(range -> LongStream.rangeClosed(range.firstOffset(), range.lastOffset()).boxed()).toList();
    }

    private void accept(String member, int sessionEpoch, long offset) {
        AcknowledgeTopic topic = new AcknowledgeTopic().setTopicId(topics.leader(TOPIC).topicId());
        topic.partitions().add(new AcknowledgePartition().setAcknowledgementBatches(List.of(
                new AcknowledgementBatch().setFirstOffset(offset).setLastOffset(offset).setAcknowledgeTypes(List.of(AcknowledgeType.ACCEPT.id)))));
        ShareAcknowledgeRequestData request = new ShareAcknowledgeRequestData().setGroupId(GROUP).setMemberId(member)
                .setShareSessionEpoch(sessionEpoch);
        request.topics().add(topic);
        ShareAcknowledgeResponseData response = new SimTieredTopic(cluster, TOPIC).ask(cluster.node(topics.state(TOPIC).leader()), 1, request,
                ShareAcknowledgeResponseData.class);
        assertThat(response.responses().iterator().next().partitions().get(0).errorCode()).isEqualTo(Errors.NONE.code());
    }
}
