package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.milena.broker.cache.CachedBytes;
import org.milena.broker.cache.MapStore;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.LogConfigs;
import org.milena.broker.log.LogCache.Use;
import org.milena.testing.Seeds;

/**
 * Tests the segment cache with a real log: which reads avoid the segment files, and rules 5 (the cache never delays an append) and 6 (cached records
 * are checked like records from the log) of {@code docs/internals/protocol-rules.md}.
 */
class SegmentCacheTest {

    private static final int LARGE_SEGMENTS = 64 << 20;

    private final CachedReplica replica = new CachedReplica(LARGE_SEGMENTS);

    private static long fileReadsForFullScan(CachedReplica replica) {
        return replica.fileReads(() -> assertThat(LogFixture.contents(replica.log())).isNotEmpty());
    }

    @Test
    void fetchesAndTimestampLookupsDoNotReadTheFile() {
        replica.append(500, "order", 0);
        assertThat(fileReadsForFullScan(replica)).as("immediately after the append").isZero();
        replica.flushCache();
        assertThat(fileReadsForFullScan(replica)).as("from the store").isZero();
        assertThat(replica.fileReads(() -> assertThat(replica.log().offsetForTimestamp(LogFixture.START_MS + 100, 500).orElseThrow().offset())
                .isEqualTo(99))).isZero();
        assertThat(replica.cache.storedBytes()).isBetween(replica.log().size(), replica.log().size() * 9 / 8);
        assertThat(replica.cache.counters().missedBytes(Use.COPY)).isZero();
        assertThat(replica.cache.counters().hitBytes(Use.COPY)).isEqualTo(2 * replica.log().size());
        CachedBytes.assertEqualToFiles(replica.log());
    }

    @Test
    void theCacheIsEmptiedWhenReadersStopUsingIt() {
        replica.append(1_500, "order", 0);
        replica.flushCache();
        assertThat(replica.cache.storedBytes()).isGreaterThanOrEqualTo(replica.log().size());
        replica.alwaysCache = false;
        replica.flushCache();
        assertThat(replica.store.chunks()).isEmpty();
        assertThat(fileReadsForFullScan(replica)).isPositive();
        assertThat(replica.cache.counters().missedBytes(Use.COPY)).as("bypassing the cache is not a miss").isZero();
    }

    @Test
    void aClusteredBrokerCachesNothingWhileThePageCacheIsWarm() {
        replica.alwaysCache = false;
        replica.flushCache();
        replica.append(1_500, "order", 0);
        replica.runWorker();
        assertThat(replica.cache.storedBytes()).isZero();
        assertThat(replica.cache.counters().skippedBytes()).isZero();
    }

    @Test
    void aStandaloneBrokerCanBeConfiguredToAlwaysCache() {
        CachedReplica standalone = new CachedReplica(LARGE_SEGMENTS, false);
        standalone.alwaysCache = true;
        standalone.flushCache();
        standalone.append(500, "order", 0);
        standalone.flushCache();
        assertThat(fileReadsForFullScan(standalone)).isZero();
        CachedBytes.assertEqualToFiles(standalone.log());
    }

    @Test
    void zeroCopyFetchesDoNotUseTheCache() throws IOException {
        replica.append(2_000, "order", 0);
        replica.flushCache();
        sendToSocket(0);
        long hits = replica.cache.counters().hitBytes(Use.LOOKUP);
        sendToSocket(500);
        sendToSocket(1_000);
        assertThat(replica.cache.counters().hitBytes(Use.LOOKUP)).isEqualTo(hits);
        assertThat(replica.cache.counters().missedBytes(Use.LOOKUP)).isZero();

        LogFixture.fetch(replica.log(), 0, 100_000, 2_000);
        assertThat(fileReadsForFullScan(replica)).as("a later in-VM consumer uses the cache").isZero();
    }

    @Test
    void aTimestampLookupUsesTheCacheAfterAZeroCopyFetch() throws IOException {
        replica.append(2_000, "order", 0);
        replica.flushCache();
        sendToSocket(0);
        long hits = replica.cache.counters().hitBytes(Use.LOOKUP);
        assertThat(replica.fileReads(() -> assertThat(replica.log().offsetForTimestamp(LogFixture.START_MS + 100, 500)).isPresent())).isZero();
        assertThat(replica.cache.counters().hitBytes(Use.LOOKUP)).isGreaterThan(hits);
    }

    private void sendToSocket(long offset) throws IOException {
        LogRead read = replica.log().read(offset, 100_000, 2_000, true);
        assertThat(read.startOffset()).isEqualTo(offset);
        assertThat(read.transferTo(0, read.sizeInBytes(), Channels.newChannel(OutputStream.nullOutputStream()))).isPositive();
        read.release();
    }

    @Test
    void theOldestChunksAreEvictedFirstEvenIfReadOften() {
        replica.maxCacheBytes = 512 << 10;
        for (int round = 0; round < 20; round++) {
            replica.flushCache();
            replica.append(100, "order", 0);
            LogFixture.fetch(replica.log(), 0, 100_000, 100);
        }
        replica.flushCache();
        assertThat(replica.cache.storedBytes()).isBetween(300L << 10, 512L << 10);
        assertThat(replica.fileReads(() -> LogFixture.contents(replica.log(), 1_750))).isZero();
        assertThat(replica.fileReads(() -> LogFixture.fetch(replica.log(), 0, 100_000, 100))).isPositive();
        CachedBytes.assertEqualToFiles(replica.log());
    }

    @Test
    void manyBusyPartitionsShareTheHeap() {
        replica.maxCacheBytes = 4 << 20;
        replica.flushCache();
        for (int round = 0; round < 100; round++) {
            for (int partition = 0; partition < 100; partition++) {
                replica.fixture.log(new TopicPartition("orders", partition)).append(replica.fixture.batch("x".repeat(1_000)), AppendOrigin.CLIENT, 0);
            }
            replica.runWorker();
        }
        assertThat(replica.cache.counters().skippedBytes()).isZero();
    }

    /** Rule 5. */
    @Test
    void appendsGoOnWhileTheWorkerHangsAndAreLeftOut() {
        replica.maxCacheBytes = 256 << 10;
        replica.flushCache();
        replica.append(1_000, "order", 0);
        assertThat(replica.cache.counters().skippedBytes()).isBetween(replica.log().size() - replica.maxCacheBytes, replica.log().size());
        CachedBytes.assertEqualToFiles(replica.log());
        replica.flushCache();
        replica.append(10, "offer", 0);
        assertThat(replica.fileReads(() -> LogFixture.fetch(replica.log(), 1_000, 100_000, 1_010))).isZero();
    }

    /** Rule 5. */
    @Test
    void aFailureOfTheCacheFailsNoAppend() {
        replica.lacksThread = true;
        replica.append(3_000, "order", 0);
        assertThat(replica.log().directory().online()).isTrue();
        assertThat(LogFixture.contents(replica.log())).hasSize(3_000);
        CachedBytes.assertEqualToFiles(replica.log());
    }

    /** Rule 6. */
    @Test
    void truncatedRecordsAreNeverServed() {
        replica.append(200, "order", 0);
        replica.flushCache();
        replica.log().truncateTo(90);
        replica.append(110, "offer", 1);
        assertThat(LogFixture.contents(replica.log(), 89).subList(0, 2)).extracting(each -> each.substring(0, 8))
                .containsExactly("89=order", "90=offer");
        CachedBytes.assertEqualToFiles(replica.log());
        replica.flushCache();
        assertThat(replica.cache.storedBytes()).isLessThanOrEqualTo(replica.log().size());
    }

    /** Rule 6. */
    @Test
    void nothingIsServedBeyondTheBoundsOfTheLog() {
        replica.append(10, "order", 0);
        replica.log().advanceLogStart(4);
        assertThatThrownBy(() -> replica.log().read(3, 100_000, 10, true)).isInstanceOf(OffsetOutOfRangeException.class);
        assertThat(LogFixture.fetch(replica.log(), 4, 100_000, 6).records()).extracting(each -> each.offset()).containsExactly(4L, 5L);
    }

    /** Rule 6. */
    @Test
    void aRecreatedTopicIsNotServedOldChunks() {
        replica.append(100, "order", 0);
        replica.flushCache();
        replica.fixture.manager.delete(LogFixture.TP, LogFixture.TOPIC_ID);
        replica.flushCache();
        assertThat(replica.store.chunks()).isEmpty();
        replica.append(100, "offer", 0);
        assertThat(LogFixture.contents(replica.log())).allMatch(each -> each.contains("offer"));
    }

    @Test
    void aReplicaAdoptsAnotherReplicasChunksWithFewFileReads() {
        replica.append(3_000, "order", 0);
        CachedReplica follower = new CachedReplica(1 << 20); // its segments roll at different offsets
        follower.maxCacheBytes = 0;
        follower.flushCache();
        follower.follow(replica, 3_000);
        follower.maxCacheBytes = replica.maxCacheBytes;

        assertThat(follower.fileReads(() -> follower.receiveFrom(replica))).as("only batch headers are read").isLessThan(150);
        assertThat(follower.cache.counters().adoptedBytes()).as("all but one chunk per segment boundary")
                .isBetween(follower.log().size() - 3 * (256 << 10), follower.log().size());
        assertThat(follower.fileReads(() -> LogFixture.contents(follower.log(), 1_100).size())).isLessThan(fileReadsWithoutCache(follower) / 4);
        CachedBytes.assertEqualToFiles(follower.log());
    }

    private static long fileReadsWithoutCache(CachedReplica replica) {
        replica.maxCacheBytes = 0;
        replica.flushCache();
        assertThat(replica.store.chunks()).isEmpty();
        return fileReadsForFullScan(replica);
    }

    /** Rule 6. The two logs have batches of the same sizes at the same offsets. */
    @Test
    void recordsOfAnotherLeaderEpochAreNotAdopted() {
        replica.append(400, "order", 0);
        CachedReplica other = new CachedReplica(LARGE_SEGMENTS);
        other.follow(replica, 400);
        replica.append(800, "order", 0);
        other.append(800, "offer", 1);
        other.flushCache();
        other.store.chunks().clear();
        other.reconcile();
        other.receiveFrom(replica);
        assertThat(other.cache.counters().adoptedBytes()).isPositive().isLessThan(other.log().size() / 3);
        assertThat(other.store.chunks()).hasSize(1);
        CachedBytes.assertEqualToFiles(other.log());
    }

    /** Compaction can give a batch a delete horizon without changing its size, which the headers at a chunk's ends do not show. */
    @Test
    void chunksOfACompactedTopicAreNotAdopted() {
        replica.append(30, "order", 0);
        CachedReplica other = new CachedReplica(LARGE_SEGMENTS);
        other.fixture.config = LogConfigs.of(BrokerConfig.of(Map.of("milena.data.dir", "/data")), Map.of("cleanup.policy", "compact"), false);
        other.follow(replica, 30);
        other.flushCache();
        other.store.chunks().clear();
        other.reconcile();
        other.receiveFrom(replica);
        assertThat(other.cache.counters().adoptedBytes()).isZero();
        assertThat(other.store.chunks()).isEmpty();
    }

    @Test
    void aDamagedChunkIsNotAdopted() {
        replica.append(30, "order", 0);
        CachedReplica other = new CachedReplica(LARGE_SEGMENTS);
        other.follow(replica, 30);
        other.flushCache();
        other.store.chunks().clear();
        other.reconcile();
        replica.flushCache();
        replica.store.chunks().values().forEach(value -> value[5_000]++);
        other.receiveFrom(replica);
        assertThat(other.store.chunks()).isEmpty();
        CachedBytes.assertEqualToFiles(other.log());
    }

    @Test
    void chunksFollowTheirPartitionIntoAnotherStore() {
        replica.append(200, "order", 0);
        replica.flushCache();
        MapStore next = new MapStore();
        replica.cache.setStoreSelector((topicId, partition) -> next);
        replica.cache.moveChunksToSelectedStores();
        replica.runWorker();
        assertThat(replica.store.chunks()).isEmpty();
        assertThat(fileReadsForFullScan(replica)).isZero();
    }

    @Test
    void aStandaloneBrokerCachesNothingUntilReadsMissThePageCache() {
        CachedReplica standalone = new CachedReplica(LARGE_SEGMENTS, false);
        standalone.append(1_500, "order", 0);
        fileReadsForFullScan(standalone);
        standalone.flushCache();
        standalone.deviceBytes += 1 << 20; // unrelated disk reads, such as class loading
        standalone.flushCache();
        standalone.append(1, "order", 0);
        standalone.flushCache();
        assertThat(standalone.cache.storedBytes()).isZero();

        fileReadsForFullScan(standalone);
        standalone.deviceBytes += 64 << 20;
        standalone.flushCache();
        standalone.append(500, "offer", 0);
        standalone.log().advanceLogStart(1_600);
        assertThat(standalone.fileReads(() -> CachedBytes.assertEqualToFiles(standalone.log()))).as("sockets are served from memory too").isZero();
        assertThat(standalone.cache.counters().hitBytes(Use.SEND)).isPositive();
    }

    @Test
    void aConsumerThatLagsBeyondTheCachesSizeDoesNotSwitchItOn() {
        CachedReplica standalone = new CachedReplica(LARGE_SEGMENTS, false);
        standalone.maxCacheBytes = 4 << 20;
        standalone.flushCache();
        for (int i = 0; i < 3_500; i++) { // each log alone would fit
            standalone.append(1, "order", 0);
            standalone.fixture.log(new TopicPartition("offers", 0)).append(standalone.fixture.batch("x".repeat(1_000)), AppendOrigin.CLIENT, 0);
        }
        standalone.deviceBytes += LogFixture.fetch(standalone.log(), 0, 1_500_000, 3_500).sizeInBytes();
        LogFixture.fetch(standalone.log(), 2_000, 1_500_000, 3_500);
        standalone.flushCache();
        assertThat(standalone.cache.isCachingAppends()).as("only old records came from the disk").isFalse();

        standalone.deviceBytes += LogFixture.fetch(standalone.log(), 2_000, 1_500_000, 3_500).sizeInBytes();
        standalone.flushCache();
        assertThat(standalone.cache.isCachingAppends()).as("recent records came from the disk").isTrue();
    }

    @Test
    void aStandaloneBrokerStopsFillingACacheThatServesNoReader() {
        CachedReplica standalone = new CachedReplica(LARGE_SEGMENTS, false);
        standalone.maxCacheBytes = 1 << 20;
        standalone.append(1_500, "order", 0);
        fileReadsForFullScan(standalone);
        standalone.deviceBytes += 64 << 20;
        standalone.flushCache();
        for (int round = 0; round < 6; round++) {
            standalone.append(300, "read", 0);
            standalone.flushCache();
            fileReadsForFullScan(standalone);
        }
        assertThat(standalone.cache.isCachingAppends()).as("while readers are served").isTrue();

        for (int round = 0; round < 6; round++) {
            standalone.append(300, "unread", 0);
            standalone.flushCache();
        }
        assertThat(standalone.cache.isCachingAppends()).isFalse();
    }

    @Test
    void theCacheMatchesTheFilesUnderRandomOperations() {
        Seeds.forEach(10, 200, SegmentCacheTest::runRandomOperations);
    }

    private static void runRandomOperations(Random random) {
        List<CachedReplica> both = List.of(new CachedReplica(300_000), new CachedReplica(200_000 + random.nextInt(400_000)));
        CachedReplica leader = both.get(0);
        CachedReplica follower = both.get(1);
        int epoch = 0;
        for (int step = 0; step < 100; step++) {
            CachedReplica chosen = both.get(random.nextInt(2));
            switch (random.nextInt(12)) {
                case 0 -> chosen.flushCache();
                case 1 -> chosen.maxCacheBytes = random.nextInt(4) == 0 ? 0 : random.nextInt(1 << 20);
                case 2 -> chosen.store.chunks().clear();
                case 3 -> chosen.receiveFrom(chosen == leader ? follower : leader);
                case 4 -> { // The follower is elected, and may receive the old leader's chunks before the old leader has truncated its log.
                    CachedReplica oldLeader = leader;
                    leader = follower;
                    follower = oldLeader;
                    long common = leader.log().logEndOffset();
                    leader.log().append(batch(random), AppendOrigin.CLIENT, ++epoch);
                    leader.receiveFrom(oldLeader);
                    oldLeader.log().truncateTo(common);
                }
                case 5, 6 -> follower.follow(leader, leader.log().logEndOffset());
                default -> leader.log().append(batch(random), AppendOrigin.CLIENT, epoch);
            }
            CachedBytes.assertEqualToFiles(chosen.log());
        }
    }

    private static ByteBuffer batch(Random random) {
        byte[] value = new byte[random.nextInt(random.nextBoolean() ? 100 : 100_000)];
        random.nextBytes(value);
        return MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(LogFixture.START_MS, value)).buffer();
    }
}
