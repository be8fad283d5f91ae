package org.milena.web.alerts;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.milena.broker.Broker;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.SkippingClock;
import org.milena.testing.Ports;

/** One broker, for the states that need much time to pass and no second broker. */
final class Standalone implements Stage, AutoCloseable {

    static final Caller ANNA = new Caller("anna", Caller.Origin.APPLICATION, null);

    /** Members must outlast the skips of the clock. */
    private static final String WEEK_MS = "604800000";

    final InMemoryMetadataStore store = new InMemoryMetadataStore();
    final Clients clients;

    private final SkippingClock clock = new SkippingClock();
    private final Path directory;
    private final Map<String, String> configs;
    private EmbeddedBroker broker;

    /** @param more configs; the value of {@code listeners} is appended to a plaintext listener */
    Standalone(Path directory, Map<String, String> more) {
        this.directory = directory;
        configs = Clients.pairs("milena.segment.cache.bytes", "0", "offsets.topic.num.partitions", "1", "transaction.state.log.num.partitions", "1",
                "transaction.max.timeout.ms", "60000", "connections.max.idle.ms", "-1",
                "group.consumer.max.session.timeout.ms", WEEK_MS, "group.consumer.session.timeout.ms", WEEK_MS,
                "group.share.max.session.timeout.ms", WEEK_MS, "group.share.session.timeout.ms", WEEK_MS,
                "group.consumer.min.heartbeat.interval.ms", "200", "group.consumer.heartbeat.interval.ms", "200",
                "group.share.min.heartbeat.interval.ms", "200", "group.share.heartbeat.interval.ms", "200");
        configs.putAll(more);
        configs.put("listeners", "PLAINTEXT://127.0.0.1:" + Ports.reserve() + more.getOrDefault("listeners", ""));
        start();
        clients = new Clients(broker.properties());
    }

    void start() {
        broker = EmbeddedBroker.start(directory.resolve("data"), store, configs, Thread::new, clock);
    }

    EmbeddedBroker broker() {
        return broker;
    }

    Wire wire() {
        return new Wire(broker);
    }

    /** Takes the samples of the groups' lag that the broker would take in so many minutes. */
    void sampleLag(int minutes) {
        for (int i = 0; i < 4 * minutes; i++) {
            console().operations().lagSampler().sample().join();
        }
    }

    @Override
    public Broker console() {
        return broker.broker();
    }

    @Override
    public Map<Integer, Optional<Broker>> targets() {
        return Map.of(1, Optional.of(console()));
    }

    @Override
    public void skip(long milliseconds) {
        clock.skip(milliseconds);
    }

    @Override
    public Path directory() {
        return directory;
    }

    @Override
    public void close() throws Exception {
        try {
            clients.close();
        } finally {
            broker.close();
        }
    }
}
