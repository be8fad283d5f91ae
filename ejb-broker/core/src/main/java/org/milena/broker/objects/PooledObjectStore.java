package org.milena.broker.objects;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.milena.broker.time.Timer;

/**
 * Runs the calls of a {@link BlockingStore} in three lanes of threads, which start when needed and end when idle. A call fails if it waits too long
 * for a thread, or makes too little progress in one period of its lane's timeout. Its future fails then even if its thread cannot be unblocked, as
 * on a hung mount; the lane is short of that thread until the system call returns.
 */
public final class PooledObjectStore implements ObjectStore {

    private static final System.Logger LOG = System.getLogger(PooledObjectStore.class.getName());

    private static final int SMALL_CALL_THREADS = 8;
    private static final long TIMEOUT_MS = 30_000;
    private static final long UPLOAD_TIMEOUT_MS = 60_000;
    private static final long UPLOAD_QUEUE_TIMEOUT_MS = 600_000;
    private static final long IDLE_THREAD_MS = 60_000;
    private static final long TERMINATION_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final BlockingStore store;
    private final Timer timer;
    private final Lane uploads;
    private final Lane downloads;
    private final Lane smallCalls;
    private final Set<Job<?>> unfinished = ConcurrentHashMap.newKeySet();

    /** @param threads returns the factory for the threads of a name */
    public PooledObjectStore(BlockingStore store, int uploadThreads, int downloadThreads, Function<String, ThreadFactory> threads, Timer timer) {
        this.store = store;
        this.timer = timer;
        uploads = new Lane(pool(uploadThreads, threads.apply("remote-upload")), UPLOAD_QUEUE_TIMEOUT_MS, UPLOAD_TIMEOUT_MS);
        downloads = new Lane(pool(downloadThreads, threads.apply("remote-download")), TIMEOUT_MS, TIMEOUT_MS);
        smallCalls = new Lane(pool(SMALL_CALL_THREADS, threads.apply("remote-request")), TIMEOUT_MS, TIMEOUT_MS);
    }

    private static ThreadPoolExecutor pool(int size, ThreadFactory factory) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(size, size, IDLE_THREAD_MS, TimeUnit.MILLISECONDS, new LinkedBlockingQueue<>(), factory);
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    @Override
    public CompletableFuture<Boolean> create(String key, ObjectContent content) {
        return submit(content.isLarge() ? uploads : smallCalls, "create " + key,
                call -> store.create(ObjectKeys.check(key), new CheckedContent(content, call), call));
    }

    @Override
    public CompletableFuture<byte[]> read(String key) {
        return submit(smallCalls, "read " + key, call -> store.read(ObjectKeys.check(key), call));
    }

    @Override
    public CompletableFuture<byte[]> read(String key, long position, int length) {
        return read(key, position, length, byte[]::new);
    }

    @Override
    public CompletableFuture<byte[]> read(String key, long position, int length, IntFunction<byte[]> arrays) {
        return submit(downloads, "read " + key, call -> {
            if (position < 0 || length < 0) {
                throw new ObjectStoreException("A range cannot have " + length + " bytes at position " + position);
            }
            return store.read(ObjectKeys.check(key), position, length, arrays, call);
        });
    }

    @Override
    public CompletableFuture<List<String>> list(String prefix, int limit) {
        return submit(smallCalls, "list " + prefix, call -> limit <= 0 ? List.of() : store.list(ObjectKeys.checkPrefix(prefix), limit, call));
    }

    @Override
    public CompletableFuture<Void> delete(List<String> keys) {
        List<String> copy = keys.stream().toList();
        return submit(smallCalls, "delete " + (copy.size() == 1 ? copy.get(0) : copy.size() + " objects"), call -> {
            copy.forEach(ObjectKeys::check);
            store.delete(copy, call);
            return null;
        });
    }

    private <T> CompletableFuture<T> submit(Lane lane, String action, Work<T> work) {
        Job<T> job = new Job<>(lane, action, work);
        unfinished.add(job);
        try {
            job.enqueue();
        } catch (RejectedExecutionException | IllegalStateException e) { // A managed thread factory throws the latter when its server stops.
            job.abort("The store is closed");
        }
        return job.result;
    }

    @Override
    public void close() {
        List<Lane> lanes = List.of(uploads, downloads, smallCalls);
        lanes.forEach(lane -> lane.pool.shutdown());
        unfinished.forEach(job -> job.abort("The store is closed"));
        long deadline = System.nanoTime() + TERMINATION_NANOS;
        try {
            for (Lane lane : lanes) {
                if (!lane.pool.awaitTermination(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                    LOG.log(Level.WARNING, "A call to {0} is still blocked. Its thread ends when the call returns.", store.location());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            store.close();
        }
    }

    /** Threads, with how long a call may wait for one and how long it may then go without progress. */
    private record Lane(ThreadPoolExecutor pool, long queueTimeoutMs, long timeoutMs) {
    }

    /** The blocking part of a call. */
    private interface Work<T> {
        T run(StoreCall call) throws IOException;
    }

    /** A call from its submission to its result. */
    private final class Job<T> implements Runnable {

        private final CompletableFuture<T> result = new CompletableFuture<>();
        private final StoreCall call = new StoreCall();
        private final Lane lane;
        private final String action;
        private final Work<T> work;
        private Timer.Task timeout;

        Job(Lane lane, String action, Work<T> work) {
            this.lane = lane;
            this.action = action;
            this.work = work;
        }

        void enqueue() {
            watch(lane.queueTimeoutMs, () -> {
                if (lane.pool.remove(this)) {
                    abort("Earlier calls have occupied all threads for " + lane.queueTimeoutMs / 1000 + " s: the store is slow or does not respond");
                }
            });
            lane.pool.execute(this);
        }

        @Override
        public void run() {
            if (result.isDone()) { // aborted, or cancelled by the caller
                finish();
                return;
            }
            watch(lane.timeoutMs, this::checkProgress);
            try {
                T value = work.run(call);
                finish();
                result.complete(value);
            } catch (ObjectMissingException e) {
                fail(e);
            } catch (ObjectTooShortException e) {
                fail(new ObjectTooShortException(failure(e.getMessage(), e).getMessage()));
            } catch (IOException | RuntimeException | Error e) {
                fail(failure(e instanceof ObjectStoreException ? e.getMessage() : e.toString(), e));
            }
        }

        private void checkProgress() {
            if (call.hasProgressed()) {
                watch(lane.timeoutMs, this::checkProgress);
            } else {
                abort("The call timed out: it transferred less than " + (StoreCall.MIN_PROGRESS_BYTES >> 10) + " KiB in " + lane.timeoutMs / 1000
                        + " s");
            }
        }

        void abort(String cause) {
            fail(failure(cause, null));
            call.abort();
        }

        private ObjectStoreException failure(String reason, Throwable cause) {
            return new ObjectStoreException("Cannot " + action + " in " + store.location() + ": " + reason, cause);
        }

        private void fail(ObjectStoreException failure) {
            finish();
            result.completeExceptionally(failure);
        }

        private synchronized void watch(long delayMs, Runnable check) {
            cancelTimeout();
            if (unfinished.contains(this)) {
                timeout = timer.schedule(delayMs, check);
            }
        }

        private synchronized void finish() {
            unfinished.remove(this);
            cancelTimeout();
        }

        private void cancelTimeout() {
            if (timeout != null) {
                timeout.cancel();
            }
        }
    }
}
