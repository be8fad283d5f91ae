package org.milena.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.registry.ApiClient.avro;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.registry.SchemaStorage;
import org.milena.broker.cluster.Brokers;
import org.milena.testing.Wait;

/** Registries on three brokers, all writing, while the leader of {@code _schemas} stops. */
class ClusterTest {

    private static final List<Integer> BROKERS = List.of(1, 2, 3);
    private static final int SCHEMAS_PER_PHASE = 15;

    private final Map<Integer, ApiClient> registries = new ConcurrentHashMap<>();
    private final Map<String, Integer> acknowledged = new ConcurrentHashMap<>();

    @Test
    void everyAcknowledgedSchemaKeepsAUniqueIdAndIsVisibleOnEveryBroker(@TempDir Path dir) throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try (Brokers brokers = new Brokers(dir)) {
            BROKERS.forEach(id -> registries.put(id, ApiClient.of(brokers.broker(id))));
            for (Future<?> first : BROKERS.stream().map(id -> threads.submit(() -> register(id, "First" + id))).toList()) {
                first.get();
            }
            brokers.awaitInSync();
            int leader = brokers.awaitLeader(SchemaStorage.TOPIC, 0);
            ApiClient stopped = registries.remove(leader);
            AtomicBoolean done = new AtomicBoolean();
            List<Future<?>> writers = new ArrayList<>();
            registries.keySet().forEach(id -> writers.add(threads.submit(() -> {
                for (int i = 0; !done.get(); i++) {
                    register(id, "R" + id + "x" + i);
                }
            })));

            awaitMoreSchemas(writers);
            assertThat(stopped.ok("GET /schemas/ids/1")).contains("First");
            brokers.stop(leader);
            awaitMoreSchemas(writers);
            done.set(true);
            for (Future<?> writer : writers) {
                writer.get();
            }

            assertThat(stopped.ok("GET /schemas/ids/1")).as("a known id without access to the topic").contains("First");
            brokers.start(leader);
            ApiClient restarted = ApiClient.of(brokers.broker(leader));
            assertThat(acknowledged.values()).doesNotHaveDuplicates();
            acknowledged.forEach((name, id) -> assertThat(restarted.ok("GET /subjects/" + name + "/versions/latest"))
                    .contains("'version':1,'id':" + id + ","));
        } finally {
            threads.shutdownNow();
        }
    }

    private void register(int broker, String name) {
        int id = registries.get(broker).register(name, avro(name));
        acknowledged.put(name, id);
        registries.values().forEach(other -> assertThat(other.ok("GET /schemas/ids/" + id)).contains("'" + name + "'"));
    }

    private void awaitMoreSchemas(List<Future<?>> writers) {
        int wanted = acknowledged.size() + SCHEMAS_PER_PHASE;
        Wait.until("more schemas are registered", () -> acknowledged.size() >= wanted || writers.stream().anyMatch(Future::isDone));
    }
}
