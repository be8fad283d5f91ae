package org.milena.broker.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.milena.broker.objects.ObjectContent;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.objects.ObjectStoreException;
import org.milena.testing.Wait;

/** Lets a test hold back or fail the calls of one broker to its bucket. Downloads are the ranged reads: of chunks and indexes. Thread-safe. */
public final class FaultyBucket {

    /** The message of each failure. */
    public static final String FAILURE = "The test has switched the bucket off";

    private enum Fault { NONE, HOLD_DOWNLOADS, HOLD_ALL, FAIL_DOWNLOADS, FAIL_ALL }

    private final List<Runnable> held = new ArrayList<>();
    private Fault fault = Fault.NONE;
    private int failures;
    private int downloads;
    private int calls;

    public void holdDownloads() {
        change(Fault.HOLD_DOWNLOADS);
    }

    public void holdAll() {
        change(Fault.HOLD_ALL);
    }

    /** Also fails the downloads that are held. */
    public void failDownloads() {
        change(Fault.FAIL_DOWNLOADS);
    }

    public void failAll() {
        change(Fault.FAIL_ALL);
    }

    /** Ends the fault, and runs the calls that are held. */
    public void recover() {
        change(Fault.NONE);
    }

    /** Waits until a call is held. */
    public void awaitHeld() {
        Wait.until("a call to the bucket is held", () -> held() > 0);
    }

    /** Waits until a call has failed since the fault began. */
    public void awaitFailure() {
        Wait.until("a call to the bucket fails", () -> failures() > 0);
    }

    public synchronized int held() {
        return held.size();
    }

    /** The calls that have failed since the fault began. */
    public synchronized int failures() {
        return failures;
    }

    /** The downloads that have reached the bucket since the broker started. */
    public synchronized int downloads() {
        return downloads;
    }

    /** The calls of all kinds that have reached the bucket since the broker started. */
    public synchronized int calls() {
        return calls;
    }

    private void change(Fault next) {
        List<Runnable> released;
        synchronized (this) {
            fault = next;
            failures = 0;
            released = List.copyOf(held);
            held.clear();
        }
        released.forEach(Runnable::run);
    }

    private <T> CompletableFuture<T> call(boolean isDownload, Supplier<CompletableFuture<T>> call) {
        synchronized (this) {
            if (fault == Fault.FAIL_ALL || isDownload && fault == Fault.FAIL_DOWNLOADS) {
                failures++;
                return CompletableFuture.failedFuture(new ObjectStoreException(FAILURE));
            }
            if (fault == Fault.HOLD_ALL || isDownload && fault == Fault.HOLD_DOWNLOADS) {
                CompletableFuture<Void> release = new CompletableFuture<>();
                held.add(() -> release.complete(null));
                return release.thenCompose(released -> call(isDownload, call));
            }
            downloads += isDownload ? 1 : 0;
            calls++;
        }
        return call.get();
    }

    public ObjectStore wrap(ObjectStore store) {
        return new ObjectStore() {
            @Override
            public CompletableFuture<Boolean> create(String key, ObjectContent content) {
                return call(false, () -> store.create(key, content));
            }

            @Override
            public CompletableFuture<byte[]> read(String key) {
                return call(false, () -> store.read(key));
            }

            @Override
            public CompletableFuture<byte[]> read(String key, long position, int length) {
                return call(true, () -> store.read(key, position, length));
            }

            @Override
            public CompletableFuture<List<String>> list(String prefix, int limit) {
                return call(false, () -> store.list(prefix, limit));
            }

            @Override
            public CompletableFuture<Void> delete(List<String> keys) {
                return call(false, () -> store.delete(keys));
            }

            @Override
            public void close() {
                failAll();
                store.close();
                recover(); // The broker may have opened the bucket only for the import of a recovery point.
            }
        };
    }
}
