package org.milena.broker.cluster;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;
import org.milena.broker.metadata.InMemoryMetadataStore;

/** A simulated broker's connection to the metadata store, which can delay a statement or its result. */
final class SlowStore {

    /** The names of the store methods that a running broker sends to the database. */
    private static final Set<String> STATEMENTS = Set.of("heartbeat", "takeControl", "changesSince", "updatePartitions");

    /** Longer than the session timeout, so that other brokers may consider the broker dead during a delay. */
    private static final int MAX_DELAY_MS = 5_000;

    private final InMemoryMetadataStore store;
    private final SimCluster cluster;
    private final Queue<Integer> readDelaysMs = new ArrayDeque<>();
    private int delaysLeft;

    SlowStore(InMemoryMetadataStore store, SimCluster cluster) {
        this.store = store;
        this.cluster = cluster;
    }

    /** Delays this many of the upcoming statements and results, chosen at random. */
    void delay(int times) {
        delaysLeft = times;
    }

    /** How long the next reads of the metadata take. Each read removes its entry. */
    Queue<Integer> readDelaysMs() {
        return readDelaysMs;
    }

    /** Returns a proxy of the store whose delays block the given simulated thread. */
    <T> T proxyFor(SimExecutor thread, Class<T> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
            maybeDelay(thread, method.getName());
            if (method.getName().equals("changesSince") && !readDelaysMs.isEmpty()) {
                thread.block(readDelaysMs.remove());
            }
            try {
                return method.invoke(store, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            } finally {
                maybeDelay(thread, method.getName());
            }
        }));
    }

    private void maybeDelay(SimExecutor thread, String call) {
        // Heartbeats are by far the most frequent statement, and would otherwise get all the delays.
        if (delaysLeft > 0 && STATEMENTS.contains(call) && cluster.random.nextInt(call.equals("heartbeat") ? 20 : 3) == 0) {
            delaysLeft--;
            int ms = cluster.random.nextInt(MAX_DELAY_MS);
            cluster.trace(() -> call + " is late by " + ms + " ms");
            thread.block(ms);
        }
    }
}
