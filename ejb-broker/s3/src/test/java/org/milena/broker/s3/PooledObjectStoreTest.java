package org.milena.broker.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.s3.Stores.failure;

import java.io.FilterInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.objects.DirectoryStore;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.objects.PooledObjectStore;
import org.milena.testing.Wait;

/** The lanes and timeouts that all stores share, with one upload thread and a disk that hangs. */
class PooledObjectStoreTest {

    private static final int STEP = 256 << 10;

    private final ManualTimer timer = new ManualTimer();
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final Semaphore reading = new Semaphore(0);
    private final Semaphore disk = new Semaphore(0);
    private ObjectStore store;

    @BeforeEach
    void open(@TempDir Path root) {
        store = new PooledObjectStore(new DirectoryStore(root), 1, 1, name -> task -> {
            Thread thread = new Thread(task, name);
            threads.add(thread);
            return thread;
        }, timer);
        assertThat(threads).isEmpty();
    }

    @AfterEach
    void close() {
        disk.release(100);
        store.close();
        Wait.until("the end of all threads", () -> threads.stream().noneMatch(Thread::isAlive));
        assertThat(timer.isIdle()).isTrue();
    }

    /** Each read of {@link #STEP} bytes needs a permit of {@link #disk}. Returns when the first one waits. */
    private CompletableFuture<Boolean> slowUpload(String key) {
        CompletableFuture<Boolean> upload = store.create(key, Stores.segment(4 * STEP, () -> new FilterInputStream(Stores.repeated(4 * STEP, false)) {
            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                reading.release();
                disk.acquireUninterruptibly();
                return super.read(into, offset, length);
            }
        }));
        reading.acquireUninterruptibly();
        return upload;
    }

    @Test
    void anUploadMayTakeAnyTimeWhileItProgresses() {
        CompletableFuture<Boolean> upload = slowUpload("a/slow");
        for (int period = 0; period < 3; period++) {
            disk.release();
            reading.acquireUninterruptibly();
            timer.expire();
        }
        disk.release();
        assertThat(upload.join()).isTrue();
    }

    @Test
    void aHungUploadFailsWithThoseBehindItAndDelaysNoOtherLane() {
        CompletableFuture<Boolean> hung = slowUpload("a/hung");
        CompletableFuture<Boolean> queued = store.create("a/queued", Stores.segment(1));
        assertThat(store.create("a/small", ObjectStoreContract.SMALL).join()).isTrue();
        assertThat(store.read("a/small", 1, 1).join()).containsExactly(2);

        timer.expire();

        assertThat(failure(hung)).hasMessageContainingAll("a/hung", "timed out");
        assertThat(failure(queued)).hasMessageContaining("occupied all threads");
        disk.release(100);
        assertThat(store.create("a/next", Stores.segment(1)).join()).isTrue();
        assertThat(store.list("a/", 10).join()).containsExactlyInAnyOrder("a/small", "a/next");
    }

    @Test
    void closingFailsTheCallsInProgress() {
        CompletableFuture<Boolean> hung = slowUpload("a/hung");
        CompletableFuture<Boolean> queued = store.create("a/queued", Stores.segment(1));
        CompletableFuture<Void> closed = CompletableFuture.runAsync(store::close);
        assertThat(List.of(hung, queued)).allSatisfy(call -> assertThat(failure(call)).hasMessageContaining("closed"));
        disk.release(100);
        closed.join();
    }
}
