package org.milena.web.alerts;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.milena.broker.Broker;
import org.milena.broker.cluster.Brokers;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.SkippingClock;

/** Three brokers with two log directories each. The overview is that of the first broker that runs, and the faults are on the others. */
final class Cluster implements Stage, AutoCloseable {

    final SimulatedDisks disks = new SimulatedDisks();
    final Brokers brokers;
    final Clients clients;

    private final SkippingClock clock = new SkippingClock();
    private final Path directory;

    Cluster(Path directory) {
        this.directory = directory;
        brokers = new Brokers(directory, id -> Map.of("milena.segment.cache.bytes", "0", "replica.fetch.max.bytes", "1000",
                "milena.log.dir.min.free", "1000000", "log.dirs", logDir(id, "a") + "," + logDir(id, "b")), disks, clock);
        clients = new Clients(brokers.properties());
    }

    Path logDir(int broker, String name) {
        return directory.resolve("logs-" + broker + name);
    }

    void create(String topic, List<Integer> replicas, String... configs) throws Exception {
        clients.admin.createTopics(List.of(new NewTopic(topic, Map.of(0, replicas)).configs(Clients.pairs(configs)))).all().get();
        brokers.awaitLeader(topic, 0);
    }

    @Override
    public Broker console() {
        return Stream.of(1, 2, 3).flatMap(id -> targets().get(id).stream()).findFirst().orElseThrow();
    }

    @Override
    public Map<Integer, Optional<Broker>> targets() {
        return Stream.of(1, 2, 3).collect(Collectors.toMap(id -> id, id -> Optional.ofNullable(brokers.broker(id)).map(EmbeddedBroker::broker)));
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
            brokers.close();
        }
    }
}
