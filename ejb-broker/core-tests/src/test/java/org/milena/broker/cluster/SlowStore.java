package org.milena.broker.cluster;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Set;
import org.milena.broker.metadata.InMemoryMetadataStore;

/** The way from a simulated broker to the metadata store, on which a statement or its answer can be late. */
final class SlowStore {

    /** The calls that a running broker sends to the database. */
    private static final Set<String> STATEMENTS = Set.of("beat", "takeControl", "changesSince", "updatePartitions");

    /** More than a session, so that others may take the broker for dead meanwhile. */
    private static final int LONGEST_DELAY_MS = 5_000;

    private final InMemoryMetadataStore store;
    private final SimCluster cluster;
    private int delaysLeft;

    SlowStore(InMemoryMetadataStore store, SimCluster cluster) {
        this.store = store;
        this.cluster = cluster;
    }

    /** Makes so many of the coming statements and answers late. */
    void delay(int times) {
        delaysLeft = times;
    }

    /** The store as one thread sees it. */
    <T> T calledBy(SimExecutor thread, Class<T> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
            travel(thread, method.getName());
            try {
                return method.invoke(store, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            } finally {
                travel(thread, method.getName());
            }
        }));
    }

    private void travel(SimExecutor thread, String call) {
        // Beats are by far the most frequent statement, and would get all the delays.
        if (delaysLeft > 0 && STATEMENTS.contains(call) && cluster.random.nextInt(call.equals("beat") ? 20 : 3) == 0) {
            delaysLeft--;
            int ms = cluster.random.nextInt(LONGEST_DELAY_MS);
            cluster.trace(() -> call + " is late by " + ms + " ms");
            thread.block(ms);
        }
    }
}
