package org.milena.benchmarks.kafka;

import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.milena.benchmarks.method.Meter;
import org.milena.benchmarks.server.Cluster;
import org.milena.benchmarks.server.Daemon;
import org.milena.testing.Wait;

/** Kills a broker, and measures the time until the next record is acknowledged. The record before must still be there. */
final class Failures {

    private static final Map<String, Object> PATIENT = Map.of("delivery.timeout.ms", 600_000, "reconnect.backoff.max.ms", 100);

    private Failures() {
    }

    /** The time begins when the only broker's process starts again. */
    static void restart(Cluster cluster, Meter meter) throws Exception {
        try (Topic topic = new Topic(cluster, 1); Writer writer = new Writer(topic, Values.SMALL, PATIENT)) {
            writer.send().get();
            cluster.broker(1).kill();
            meter.time(() -> {
                cluster.broker(1).start();
                return writer.send().get();
            });
            check(topic);
        }
    }

    /** The time begins with the kill of the partition's leader, and the producer has its default configs. */
    static void failOver(Cluster cluster, Meter meter) throws Exception {
        try (Topic topic = new Topic(cluster, 1, Map.of("min.insync.replicas", "2")); Writer writer = new Writer(topic, Values.SMALL, Map.of())) {
            writer.send().get();
            Daemon leader = cluster.broker(topic.describe().get(0).leader().id());
            meter.time(() -> {
                leader.kill();
                return writer.send().get();
            });
            leader.start();
            leader.awaitPort();
            check(topic);
        }
    }

    private static void check(Topic topic) throws ExecutionException, InterruptedException {
        Wait.until("all replicas of " + topic.name(), topic::isReady);
        if (topic.records() != 2) {
            throw new IllegalStateException("Two records were acknowledged, but the topic has " + topic.records());
        }
    }
}
