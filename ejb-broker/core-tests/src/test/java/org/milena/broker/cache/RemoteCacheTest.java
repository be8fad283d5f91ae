package org.milena.broker.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.cache.RemoteChunksFixture.KIB;
import static org.milena.broker.cache.RemoteChunksFixture.MIB;
import static org.milena.broker.cache.RemoteChunksFixture.TOPIC;
import static org.milena.broker.cache.RemoteChunksFixture.bytes;
import static org.milena.broker.cache.RemoteChunksFixture.key;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.cache.RemoteChunks.Key;
import org.milena.broker.cache.store.DirectStore;
import org.milena.broker.log.CachedSegment;
import org.milena.broker.testing.ModelChecker;
import org.milena.testing.LongRun;
import org.milena.testing.Seeds;

/** Tests the remote chunks of one broker's segment cache. */
class RemoteCacheTest {

    private static final int PIECE = RemoteBytes.PIECE_BYTES;

    private final MapStore store = new MapStore();
    private final RemoteChunksFixture broker = new RemoteChunksFixture(MIB, false, store);
    private int appendedBytes;

    @Test
    void concurrentLoadsShareOneDownloadThatNoneOfThemCanCancel() {
        Key key = key(1, 200 * KIB);
        CompletableFuture<byte[]> download = new CompletableFuture<>();
        broker.chunks.load(key, () -> download).cancel(true);
        List<CompletableFuture<Void>> loads = IntStream.range(0, 9).mapToObj(reader -> broker.startLoad(key)).toList();
        assertThat(broker.chunks.has(key)).isTrue();
        assertThat(broker.chunks.read(key, 0, 1)).isNull();
        assertThat(loads).noneMatch(CompletableFuture::isDone);

        download.complete(bytes(key));
        assertThat(loads).allSatisfy(load -> assertThat(load).isCompleted());
        broker.assertReadable(key);
        broker.assertReadable(broker.load(key));
        assertThat(broker.downloads()).isZero();
    }

    @Test
    void aFailedDownloadIsReportedAndNotCached() {
        Key key = key(1, KIB);
        IOException outage = new IOException("outage");
        RuntimeException closed = new IllegalStateException("closed");
        assertThatThrownBy(broker.chunks.load(key, () -> CompletableFuture.failedFuture(outage))::get).cause().isSameAs(outage);
        assertThatThrownBy(broker.chunks.load(key, () -> {
            throw closed;
        })::get).cause().isSameAs(closed);
        assertThatThrownBy(broker.chunks.load(key, () -> CompletableFuture.completedFuture(new byte[3]))::get).hasMessageContaining("3 bytes");
        assertThat(broker.chunks.has(key)).isFalse();
        broker.assertReadable(broker.load(key));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, PIECE - 1, PIECE, PIECE + 1, 2 * PIECE})
    void aChunkIsStoredInPiecesWhileThePageCacheIsWarm(int length) {
        Key key = broker.load(key(1, length));
        broker.tick(3);
        broker.assertReadable(key);
        assertThat(broker.cache.storedBytes()).isGreaterThanOrEqualTo(length);
        assertThat(store.chunks().values()).hasSize((length + PIECE - 1) / PIECE)
                .allSatisfy(piece -> assertThat(piece.length).isBetween(ChunkStore.MIN_CHUNK_BYTES, PIECE));
    }

    @Test
    void anyRangeIsLent() {
        RemoteChunksFixture large = new RemoteChunksFixture(8 * MIB, false, store);
        Key key = large.load(key(1, 5 * PIECE + 1));
        for (int from : new int[] {0, 1, PIECE - 1, PIECE}) {
            for (int length : new int[] {1, 2 * PIECE - 1, 2 * PIECE, 3 * PIECE + 1, key.length() - from}) {
                assertThat(large.chunks.lend(key, from, length).copy()).isEqualTo(ByteBuffer.wrap(bytes(key.objectId(), from, length)));
            }
        }
        store.remove(store.keys().get(0));
        assertThat(large.chunks.lend(key, 0, key.length())).isNull();
    }

    @Test
    void theArrayOfADownloadIsReusedOnlyAfterItsChunkIsStored() {
        RemoteChunksFixture large = new RemoteChunksFixture(32 * MIB, false, store);
        Key key = key(1, 3 * MIB);
        byte[] array = large.chunks.arrayForDownload(key.length());
        System.arraycopy(bytes(key), 0, array, 0, key.length());
        large.chunks.load(key, () -> CompletableFuture.completedFuture(array));
        assertThat(large.chunks.arrayForDownload(key.length()) == array).isFalse();

        large.runWorker();
        assertThat(large.chunks.arrayForDownload(key.length()) == array).isTrue();
        Arrays.fill(array, (byte) 0);
        large.assertReadable(key);
    }

    private List<Key> fill(RemoteChunksFixture fixture, int firstId, int count) {
        return IntStream.range(firstId, firstId + count).mapToObj(id -> fixture.load(key(id, 256 * KIB))).toList();
    }

    @Test
    void theLeastRecentlyUsedChunkIsEvicted() {
        List<Key> keys = fill(broker, 0, 4);
        List.of(0, 1, 2, 3, 0).forEach(index -> broker.assertReadable(keys.get(index)));
        fill(broker, 4, 1);
        assertThat(keys).filteredOn(key -> !broker.chunks.has(key)).containsExactly(keys.get(1));
    }

    @Test
    void aChunkThatWasReadAheadOutlivesFinishedOnesUntilItIsAbandoned() {
        Key ahead = fill(broker, 0, 1).get(0);
        for (int id = 1; id <= 6; id++) {
            broker.assertReadable(fill(broker, id, 1).get(0));
        }
        assertThat(broker.chunks.has(ahead)).isTrue();
        for (int id = 7; id <= 10; id++) {
            broker.assertReadable(fill(broker, id, 1).get(0));
        }
        assertThat(broker.chunks.has(ahead)).isFalse();
    }

    @Test
    void idleChunksReleaseTheirMemory() {
        List<Key> keys = List.of(broker.load(key(1, KIB)), broker.load(key(2, KIB)), broker.load(key(3, MIB)));
        broker.tick(RemoteCache.IDLE_TICKS);
        broker.chunks.read(keys.get(1), 0, 1);
        broker.tick(1);
        assertThat(keys).filteredOn(broker.chunks::has).containsExactly(keys.get(1));
        broker.tick(RemoteCache.IDLE_TICKS);
        assertThat(broker.cache.remoteBytes()).isZero();
        assertThat(store.chunks()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 64, MIB})
    void anIndexAndAChunkLargerThanTheCacheAreReadableTogether(int limit) {
        RemoteChunksFixture small = new RemoteChunksFixture(limit, false, store);
        Key index = small.load(key(1, 10 * KIB));
        small.assertReadable(index);
        Key huge = new Key(TOPIC, 0, 2, 0, RemoteCache.RESERVE_BYTES + MIB, 0);
        assertThat(small.chunks.load(huge, () -> CompletableFuture.completedFuture(new byte[huge.length()]))).isCompleted();
        small.tick(1);
        small.assertReadable(index);
        assertThat(small.chunks.read(huge, huge.length() - 5, 5)).hasSize(5);
        assertThat(small.cache.storedBytes()).isLessThanOrEqualTo(limit);
    }

    private static List<CompletableFuture<Void>> loadLargeChunks(RemoteChunksFixture fixture, int count) {
        byte[] bytes = new byte[4 * MIB];
        return IntStream.range(0, count)
                .mapToObj(id -> fixture.chunks.load(new Key(TOPIC, 0, id, 0, bytes.length, 0), () -> CompletableFuture.completedFuture(bytes)))
                .toList();
    }

    @Test
    void aDisabledCacheKeepsOnlyItsReserve() {
        RemoteChunksFixture disabled = new RemoteChunksFixture(0, false, store);
        assertThat(loadLargeChunks(disabled, 20)).allSatisfy(load -> assertThat(load).isCompleted());
        assertThat(disabled.cache.remoteBytes()).isEqualTo(RemoteCache.RESERVE_BYTES).isEqualTo(disabled.chunks.capacity());
        assertThat(store.chunks()).isEmpty();
    }

    @Test
    void loadsWaitForAWorkerThatIsBehindButNotForOneThatIsStalled() {
        RemoteChunksFixture large = new RemoteChunksFixture(1 << 30, false, store);
        List<CompletableFuture<Void>> loads = loadLargeChunks(large, 20);
        assertThat(loads).filteredOn(CompletableFuture::isDone).hasSize(16);
        assertThat(large.cache.remoteBytes()).isEqualTo(LoadWindow.MAX_BYTES);
        large.runOneTask();
        assertThat(loads).filteredOn(CompletableFuture::isDone).hasSize(17);

        large.cache.tick();
        large.cache.tick();
        assertThat(loads).allSatisfy(load -> assertThat(load).isCompleted());
        assertThat(large.cache.remoteBytes() - large.cache.storedBytes()).isEqualTo(RemoteCache.RESERVE_BYTES + 3 * 4 * MIB);
    }

    @Test
    void aLongQueueOfLoadsFailsWithoutRecursion() {
        CompletableFuture<byte[]> first = new CompletableFuture<>();
        broker.chunks.load(new Key(TOPIC, 0, -1, 0, (int) LoadWindow.MAX_BYTES, 0), () -> first);
        IOException outage = new IOException("outage");
        List<CompletableFuture<Void>> queued = IntStream.range(0, 5_000)
                .mapToObj(id -> broker.chunks.load(new Key(TOPIC, 0, id, 0, 1, 0), () -> CompletableFuture.failedFuture(outage))).toList();
        assertThat(queued).noneMatch(CompletableFuture::isDone);
        first.completeExceptionally(outage);
        assertThat(queued).allMatch(load -> load.handle((done, error) -> error.getCause() == outage).getNow(false));
    }

    private void appendTails(RemoteChunksFixture fixture, CachedSegment segment, int batches) {
        for (int i = 0; i < batches; i++) {
            ByteBuffer batch = MemoryRecords.withRecords(appendedBytes, Compression.NONE, new SimpleRecord(0, new byte[60 * KIB])).buffer();
            segment.appended(batch, appendedBytes);
            appendedBytes += batch.remaining();
            fixture.tick(2);
        }
    }

    /** The store of a standalone broker may be smaller than the cache's size limit. */
    @ParameterizedTest
    @ValueSource(ints = {4 * MIB, 100 * MIB})
    void tailsAndRemoteChunksEachUseWhatIsFreeAndCanClaimHalf(int limit) {
        RemoteChunksFixture shared = new RemoteChunksFixture(limit, true, new DirectStore(4 * MIB));
        CachedSegment segment = shared.cache.open(TOPIC, new TopicPartition("orders", 0));
        appendTails(shared, segment, 80);
        assertThat(shared.cache.storedBytes()).isBetween(3_700L * KIB, 4L * MIB);

        fill(shared, 0, 20);
        assertThat(shared.cache.remoteBytes()).isBetween(1_700L * KIB, 2L * MIB);
        assertThat(shared.cache.storedBytes() - shared.cache.remoteBytes()).isBetween(1_700L * KIB, 2_400L * KIB);

        segment.close();
        shared.tick(1);
        fill(shared, 20, 20);
        assertThat(shared.cache.remoteBytes()).isEqualTo(4 * MIB);

        appendTails(shared, shared.cache.open(TOPIC, new TopicPartition("orders", 1)), 80);
        assertThat(shared.cache.remoteBytes()).isEqualTo(2 * MIB);
        assertThat(shared.cache.storedBytes()).isBetween(3_700L * KIB, 4L * MIB);
        shared.cache.close();
        shared.runWorker();
        assertThat(shared.cache.storedBytes()).isZero();
    }

    @Test
    void aStoreThatFailsLeavesTheChunkOnTheHeap() {
        RemoteChunksFixture refusing = new RemoteChunksFixture(MIB, false, store);
        refusing.cache.setStoreSelector((topicId, partition) -> new DirectStore(PIECE));
        refusing.assertReadable(refusing.load(key(1, 2 * PIECE)));
        assertThat(refusing.cache.storedBytes()).isZero();
    }

    @Test
    void chunksMoveToTheStoreOfTheirReplicaGroup() {
        List<Key> keys = fill(broker, 0, 3);
        MapStore group = new MapStore();
        broker.cache.setStoreSelector((topicId, partition) -> group);
        broker.cache.moveChunksToSelectedStores();
        broker.runWorker();
        assertThat(store.chunks()).isEmpty();
        keys.forEach(broker::assertReadable);
    }

    @Test
    void aStateTransferKeepsOnlyThisBrokersCompleteChunks() {
        Key complete = broker.load(key(1, 2 * PIECE));
        List<ChunkKey> own = store.keys();
        Key damaged = broker.load(key(2, 2 * PIECE));
        store.remove(store.keys().get(3));
        Key foreign = new RemoteChunksFixture(MIB, false, store).load(key(3, 2 * PIECE));

        broker.cache.reconcile(store, (topicId, partition) -> Optional.empty());
        broker.runWorker();
        assertThat(store.keys()).isEqualTo(own);
        assertThat(List.of(complete, damaged, foreign)).filteredOn(broker.chunks::has).containsExactly(complete);
    }

    @Test
    void onlyTheFirstReaderOfADownloadCountsAsAMiss() {
        Key key = broker.load(key(1, 10 * KIB));
        IntStream.range(0, 10).forEach(reader -> broker.assertReadable(key));
        CacheCounters counters = broker.cache.counters();
        assertThat(counters.remoteDownloadedBytes()).isEqualTo(counters.totalMissedBytes()).isEqualTo(10 * KIB);
        assertThat(counters.remoteServedBytes()).isEqualTo(100 * KIB);
        assertThat(counters.totalHitBytes()).isEqualTo(90 * KIB);
    }

    @Test
    void readsAreCorrectAndMemoryIsBoundedWhateverHappensToTheStores() {
        Seeds.forEach(10, 500, RemoteCacheTest::runAtRandom);
    }

    private static void runAtRandom(Random random) {
        List<MapStore> stores = List.of(new MapStore(), new MapStore());
        RemoteChunksFixture fixture = new RemoteChunksFixture(2 * MIB, false, stores.get(0));
        List<Key> keys = IntStream.range(0, 20).mapToObj(id -> key(id, 1 + random.nextInt(random.nextBoolean() ? 100 : 3 * PIECE))).toList();
        List<Runnable> downloads = new ArrayList<>();
        List<CompletableFuture<Void>> loads = new ArrayList<>();
        for (int step = 0; step < 400; step++) {
            Key key = keys.get(random.nextInt(keys.size()));
            MapStore someStore = stores.get(random.nextInt(2));
            switch (random.nextInt(16)) {
                case 0, 1, 2 -> loads.add(fixture.chunks.load(key, () -> {
                    CompletableFuture<byte[]> download = new CompletableFuture<>();
                    downloads.add(() -> {
                        download.complete(bytes(key));
                        fixture.assertReadable(key);
                    });
                    return download;
                }));
                case 3, 4, 5 -> {
                    if (!downloads.isEmpty()) {
                        downloads.remove(random.nextInt(downloads.size())).run();
                    }
                }
                case 6 -> fixture.runOneTask();
                case 7 -> {
                    fixture.limit = random.nextInt(8) * MIB / 2;
                    fixture.cache.tick();
                }
                case 8 -> someStore.keys().stream().filter(piece -> random.nextInt(8) == 0).forEach(someStore::remove);
                case 9 -> {
                    fixture.cache.setStoreSelector((topicId, partition) -> someStore);
                    fixture.cache.moveChunksToSelectedStores();
                }
                case 10 -> fixture.cache.reconcile(someStore, (topicId, partition) -> Optional.empty());
                case 11 -> {
                    fixture.runWorker();
                    assertThat(stores.stream().flatMap(each -> each.chunks().values().stream()).mapToLong(piece -> piece.length).sum())
                            .isLessThanOrEqualTo(fixture.cache.limit());
                }
                default -> {
                    int from = random.nextInt(key.length());
                    int length = 1 + random.nextInt(key.length() - from);
                    byte[] part = fixture.chunks.read(key, from, length);
                    assertThat(part == null || Arrays.equals(part, bytes(key.objectId(), from, length))).as("the bytes of %s", key).isTrue();
                }
            }
        }
        downloads.forEach(Runnable::run);
        assertThat(loads).allSatisfy(load -> assertThat(load).isCompleted());
        fixture.tick(RemoteCache.IDLE_TICKS + 3);
        assertThat(fixture.cache.remoteBytes()).isZero();
        assertThat(stores).allSatisfy(each -> assertThat(each.keys()).isEmpty());
    }

    @Test
    @LongRun
    void lentPiecesOutliveAConcurrentEviction() throws Exception {
        ModelChecker.check(LentPiecesScenario.class, 1_000);
    }
}
