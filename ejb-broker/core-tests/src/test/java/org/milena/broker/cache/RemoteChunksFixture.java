package org.milena.broker.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;
import org.apache.kafka.common.Uuid;
import org.milena.broker.cache.RemoteChunks.Key;

/** A segment cache whose worker runs only when the test triggers it, and remote chunks whose bytes follow from their keys. */
public final class RemoteChunksFixture {

    public static final int KIB = 1 << 10;
    public static final int MIB = 1 << 20;
    public static final Uuid TOPIC = new Uuid(7, 7);

    public final SegmentCache cache;
    public final RemoteChunks chunks;
    long limit;
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private int downloads;

    /** @param cachesTails whether appends are cached too */
    public RemoteChunksFixture(long limit, boolean cachesTails, ChunkStore store) {
        this.limit = limit;
        cache = new SegmentCache(() -> this.limit, () -> cachesTails, store, tasks::add, () -> 0);
        chunks = cache.remoteChunks();
    }

    public static Key key(long objectId, int length) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes(objectId, 0, length));
        return new Key(TOPIC, 0, objectId, 0, length, (int) checksum.getValue());
    }

    public static byte[] bytes(Key key) {
        return bytes(key.objectId(), 0, key.length());
    }

    static byte[] bytes(long objectId, int from, int length) {
        byte[] bytes = new byte[length];
        for (int i = 0; i < length; i++) {
            bytes[i] = (byte) ((from + i + 1 + objectId * 1_000_003) * 0x9E3779B97F4A7C15L >>> 56);
        }
        return bytes;
    }

    /** Starts a load whose download, if there is one, completes at once. */
    public CompletableFuture<Void> startLoad(Key key) {
        return chunks.load(key, () -> {
            downloads++;
            return CompletableFuture.completedFuture(bytes(key));
        });
    }

    /** Loads a chunk, and has the worker store it. */
    public Key load(Key key) {
        assertThat(startLoad(key)).isCompleted();
        runWorker();
        return key;
    }

    public void assertReadable(Key key) {
        assertThat(Arrays.equals(chunks.read(key, 0, key.length()), bytes(key))).as("the bytes of %s are read", key).isTrue();
    }

    public int downloads() {
        return downloads;
    }

    void tick(int seconds) {
        for (int i = 0; i < seconds; i++) {
            cache.tick();
            runWorker();
        }
    }

    void runWorker() {
        while (!tasks.isEmpty()) {
            runOneTask();
        }
    }

    void runOneTask() {
        if (!tasks.isEmpty()) {
            tasks.poll().run();
        }
    }
}
