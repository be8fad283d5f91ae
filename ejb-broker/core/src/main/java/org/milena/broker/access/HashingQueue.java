package org.milena.broker.access;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.milena.broker.authentication.Step;

/**
 * The logins that wait for a password hash. Client networks take turns, and a full queue drops from the network with the most entries, so one that
 * sends many passwords delays only itself. Thread-safe.
 */
final class HashingQueue {

    static final int CAPACITY = 4096;

    private final Executor pool;
    private final int capacity;
    /** In the order of their turns; no queue is empty. */
    private final Map<String, Deque<Entry>> networks = new LinkedHashMap<>();
    private int size;

    private record Entry(Supplier<Step> work, CompletableFuture<Step> result) {
    }

    HashingQueue(Executor pool, int capacity) {
        this.pool = pool;
        this.capacity = capacity;
    }

    /** A dropped login fails without a refusal, which closes the connection and makes the client retry. */
    CompletionStage<Step> submit(String address, Supplier<Step> work) {
        Entry entry = new Entry(work, new CompletableFuture<>());
        Entry dropped = add(LoginThrottle.network(address), entry);
        if (dropped == null) {
            pool.execute(this::runNext);
        } else {
            dropped.result().completeExceptionally(new RejectedExecutionException("too many passwords are waiting to be verified"));
        }
        return entry.result();
    }

    /** Returns the entry that had to give way, or null. */
    private synchronized Entry add(String network, Entry entry) {
        networks.computeIfAbsent(network, key -> new ArrayDeque<>()).add(entry);
        if (size < capacity) {
            size++;
            return null;
        }
        String longest = Collections.max(networks.keySet(), Comparator.comparingInt(key -> networks.get(key).size()));
        Entry dropped = networks.get(longest).removeLast();
        networks.values().removeIf(Deque::isEmpty);
        return dropped;
    }

    private synchronized Entry take() {
        String network = networks.keySet().iterator().next();
        Deque<Entry> queue = networks.remove(network);
        Entry entry = queue.removeFirst();
        if (!queue.isEmpty()) {
            networks.put(network, queue);
        }
        size--;
        return entry;
    }

    private void runNext() {
        Entry entry = take();
        try {
            entry.result().complete(entry.work().get());
        } catch (RuntimeException | Error e) {
            entry.result().completeExceptionally(e);
        }
    }
}
