package org.milena.benchmarks.artemis;

import jakarta.jms.ConnectionFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.utils.VersionLoader;
import org.milena.benchmarks.method.Meter;
import org.milena.benchmarks.method.Metric;
import org.milena.benchmarks.method.Processes;
import org.milena.benchmarks.method.Scene;
import org.milena.benchmarks.method.Side;
import org.milena.benchmarks.method.Workload;
import org.milena.benchmarks.server.Cluster;
import org.milena.benchmarks.server.Daemon;
import org.milena.benchmarks.server.MilenaCluster;
import org.milena.jms.MilenaConnectionFactory;
import org.milena.testing.Ports;

/** A standalone Milena and a standalone Artemis, with Jakarta Messaging clients in the suite's JVM. */
public final class Jms implements Scene {

    /** A turn on either provider. */
    private interface Load {

        void run(Messaging queue, Meter meter) throws Exception;
    }

    private final Cluster milena = new MilenaCluster(1);
    private Daemon artemis;
    private int artemisPort;

    @Override
    public String name() {
        return "jms";
    }

    @Override
    public List<Workload> workloads() {
        return List.of(
                workload("jms-queue", "16 senders and 16 listeners on one queue", List.of(Metric.RATE, Metric.CPU), Messaging::throughput),
                workload("jms-reply", "one request at a time, with a reply", List.of(Metric.RATE, Metric.P50, Metric.P99, Metric.CPU),
                        Messaging::requestAndReply),
                workload("jms-group", "receiving one message group, in transactions of 100", List.of(Metric.RATE, Metric.CPU), Messaging::group),
                workload("jms-selectors", "16 senders to 2,000 listeners that each select one JMSCorrelationID", List.of(Metric.RATE, Metric.CPU),
                        Messaging::selectors));
    }

    private Workload workload(String name, String description, List<Metric> metrics, Load load) {
        return new Workload(name, description, metrics,
                new Side("Milena", milena::processes, meter -> run(new MilenaConnectionFactory(milena.bootstrap()), name, load, meter)),
                new Side("Artemis", () -> new Processes(artemis.jvms().toList()),
                        meter -> run(new ActiveMQConnectionFactory("tcp://127.0.0.1:" + artemisPort), name, load, meter)));
    }

    private static void run(ConnectionFactory factory, String queue, Load load, Meter meter) throws Exception {
        try (Messaging messaging = new Messaging(factory, queue)) {
            load.run(messaging, meter);
        }
    }

    @Override
    public String start(Path directory) throws Exception {
        milena.start(directory.resolve("milena"));
        artemisPort = Ports.reserve();
        artemis = ArtemisBroker.in(directory.resolve("artemis"), artemisPort);
        artemis.start();
        artemis.awaitPort();
        return "ActiveMQ Artemis " + VersionLoader.getVersion().getFullVersion();
    }

    @Override
    public void close() throws IOException, InterruptedException {
        milena.close();
        if (artemis != null) {
            artemis.kill();
        }
    }
}
