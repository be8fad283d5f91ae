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

/** One log with a segment cache whose worker runs when the test says so, on a disk that counts what is read from segments. */
final class CachedReplica {

    final MapStore store = new MapStore();
    final LogFixture fixture;
    final SegmentCache cache;
    long limit = 64 << 20;
    boolean always;
    long deviceBytes;
    long fileReads;
    /** No thread can be started for the worker. */
    boolean lacksThread;
    private final Queue<Runnable> work = new ArrayDeque<>();

    /** One of a cluster, whose readers always use the cache. */
    CachedReplica(int segmentBytes) {
        this(segmentBytes, true);
    }

    CachedReplica(int segmentBytes, boolean replicated) {
        always = replicated;
        cache = new SegmentCache(() -> limit, () -> always, store, this::submit, () -> deviceBytes);
        if (replicated) {
            cache.replicate((topicId, partition) -> store);
        }
        fixture = new LogFixture(new DelegatingDisk(new SimulatedDisk()) {
            @Override
            public Handle open(Path file, Mode mode) throws IOException {
                return file.toString().endsWith(LogSegment.LOG) ? counted(super.open(file, mode)) : super.open(file, mode);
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
        work.add(task);
    }

    private Disk.Handle counted(Disk.Handle handle) {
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

    /** So many batches of one record of about a kilobyte, each a millisecond later than the one before. */
    void append(int batches, String word, int epoch) {
        for (int i = 0; i < batches; i++) {
            fixture.now.incrementAndGet();
            log().append(fixture.batch(word.repeat(1000 / word.length())), AppendOrigin.CLIENT, epoch);
        }
    }

    /** Copies batch by batch, so that segments are filled. */
    void follow(CachedReplica leader, long end) {
        while (log().logEndOffset() < end) {
            log().append(LogFixture.fetch(leader.log(), log().logEndOffset(), 1, end).buffer(), AppendOrigin.REPLICATION,
                    leader.log().latestEpoch().orElseThrow());
        }
    }

    /** Two seconds pass: all that was appended is in the store. */
    void settle() {
        cache.tick();
        cache.tick();
        work();
    }

    /** As Infinispan does for a member that has joined. */
    void receiveFrom(CachedReplica other) {
        settle();
        other.settle();
        store.chunks().clear();
        store.chunks().putAll(other.store.chunks());
        reconcile();
    }

    void reconcile() {
        cache.reconcile(store, (topicId, partition) -> Optional.<PartitionLog>of(log()).filter(log -> log.topicId().equals(topicId)));
        work();
    }

    void work() {
        while (!work.isEmpty()) {
            work.poll().run();
        }
    }

    /** How often a segment file is read for this. */
    long fileReads(Runnable reading) {
        long before = fileReads;
        reading.run();
        return fileReads - before;
    }
}
