package org.milena.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import org.milena.broker.cache.MapStore;
import org.milena.broker.cache.SegmentCache;

/** A log with a segment cache, on a disk that counts reads of segment files. The cache's worker runs only when the test triggers it. */
final class CachedReplica {

    final MapStore store = new MapStore();
    final LogFixture fixture;
    final SegmentCache cache;
    long maxCacheBytes = 64 << 20;
    boolean alwaysCache;
    long deviceBytes;
    long fileReads;
    /** If true, submitting a task to the worker fails as if no thread could be started. */
    boolean lacksThread;
    private final Queue<Runnable> pendingTasks = new ArrayDeque<>();

    /** Creates a replica in a cluster, whose readers always use the cache. */
    CachedReplica(int segmentBytes) {
        this(segmentBytes, true);
    }

    CachedReplica(int segmentBytes, boolean replicated) {
        alwaysCache = replicated;
        cache = new SegmentCache(() -> maxCacheBytes, () -> alwaysCache, store, this::submit, () -> deviceBytes);
        if (replicated) {
            cache.setStoreSelector((topicId, partition) -> store);
        }
        fixture = new LogFixture(new DelegatingDisk(new SimulatedDisk()) {
            @Override
            public Handle open(Path file, Mode mode) throws IOException {
                return file.toString().endsWith(LogSegment.LOG) ? countingReads(super.open(file, mode)) : super.open(file, mode);
            }
        }, Path.of("/logs"));
        fixture.config = LogFixture.config(segmentBytes);
        fixture.cache = cache;
        fixture.open();
    }

    private void submit(Runnable task) {
        if (lacksThread) {
            throw new OutOfMemoryError("unable to create native thread");
        }
        pendingTasks.add(task);
    }

    private Disk.Handle countingReads(Disk.Handle handle) {
        return new DelegatingDisk.DelegatingHandle(handle) {
            @Override
            public int read(ByteBuffer into, long position) throws IOException {
                fileReads++;
                return super.read(into, position);
            }

            @Override
            public long transferTo(long position, long length, WritableByteChannel target) throws IOException {
                fileReads++;
                return super.transferTo(position, length, target);
            }
        };
    }

    SegmentedLog log() {
        return fixture.log();
    }

    /** Appends batches that each hold one record of about a kilobyte, with timestamps one millisecond apart. */
    void append(int batches, String word, int epoch) {
        for (int i = 0; i < batches; i++) {
            fixture.now.incrementAndGet();
            log().append(fixture.batch(word.repeat(1000 / word.length())), AppendOrigin.CLIENT, epoch);
        }
    }

    /** Replicates from the leader one batch at a time, so that segments are filled completely. */
    void follow(CachedReplica leader, long end) {
        while (log().logEndOffset() < end) {
            log().append(LogFixture.fetch(leader.log(), log().logEndOffset(), 1, end).buffer(), AppendOrigin.REPLICATION,
                    leader.log().latestEpoch().orElseThrow());
        }
    }

    /** Simulates two seconds of cache ticks, after which all cached appends are in the store. */
    void flushCache() {
        cache.tick();
        cache.tick();
        runWorker();
    }

    /** Replaces this replica's chunks with those of the other, like Infinispan's state transfer to a broker that has joined. */
    void receiveFrom(CachedReplica other) {
        flushCache();
        other.flushCache();
        store.chunks().clear();
        store.chunks().putAll(other.store.chunks());
        reconcile();
    }

    void reconcile() {
        cache.reconcile(store, (topicId, partition) -> Optional.<PartitionLog>of(log()).filter(log -> log.topicId().equals(topicId)));
        runWorker();
    }

    void runWorker() {
        while (!pendingTasks.isEmpty()) {
            pendingTasks.poll().run();
        }
    }

    /** Runs the action and returns how many reads of segment files it caused. */
    long fileReads(Runnable action) {
        long before = fileReads;
        action.run();
        return fileReads - before;
    }
}
