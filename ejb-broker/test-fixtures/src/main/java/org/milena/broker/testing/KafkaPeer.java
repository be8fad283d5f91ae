package org.milena.broker.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.milena.testing.Ports;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;
import org.milena.testing.process.Jvm;

/** Apache Kafka as one KRaft node in a JVM of its own, from the jars of module kafka-libs. It can be restarted on the same port and data. */
public final class KafkaPeer implements AutoCloseable {
    private static final String CLUSTER_ID = "AAAAAAAAQACAAAAAAAAAAQ";
    private static final String PROPERTIES = """
            process.roles=broker,controller
            node.id=1
            listeners=PLAINTEXT://127.0.0.1:%1$d,CONTROLLER://127.0.0.1:%2$d
            controller.listener.names=CONTROLLER
            listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT
            controller.quorum.voters=1@127.0.0.1:%2$d
            log.dirs=%3$s
            offsets.topic.replication.factor=1
            transaction.state.log.replication.factor=1
            transaction.state.log.min.isr=1
            transaction.state.log.num.partitions=1
            share.coordinator.state.topic.replication.factor=1
            share.coordinator.state.topic.min.isr=1
            group.initial.rebalance.delay.ms=0
            log.cleaner.backoff.ms=200
            """;

    private final Path directory;
    private final int port;
    private final int controllerPort = Ports.reserve();
    private final Map<String, String> config = new TreeMap<>();
    private boolean usesLog4j;
    private ExternalProcess broker;

    /** @param directory for the config file and the data, which is formatted when it is new */
    public KafkaPeer(Path directory) {
        this(directory, Ports.reserve());
    }

    public KafkaPeer(Path directory, int port) {
        this.directory = directory.toAbsolutePath();
        this.port = port;
    }

    /** Gives the broker loggers, which it lacks with the cheaper default logging. */
    public KafkaPeer withLog4j() {
        usesLog4j = true;
        return this;
    }

    /** Adds or overrides broker configs for the next start. */
    public KafkaPeer configure(Map<String, String> more) {
        config.putAll(more);
        return this;
    }

    public Path logDirectory() {
        return directory.resolve("data");
    }

    public int port() {
        return port;
    }

    public String bootstrap() {
        return "127.0.0.1:" + port;
    }

    /** Returns when the broker serves clients. */
    public void start() throws IOException {
        StringBuilder text = new StringBuilder(PROPERTIES.formatted(port, controllerPort, logDirectory()));
        config.forEach((key, value) -> text.append(key).append('=').append(value).append('\n'));
        String properties = Files.writeString(Files.createDirectories(directory).resolve("server.properties"), text).toString();
        List<Path> jars = Jvm.kafkaClassPath("tools");
        if (!Files.exists(logDirectory().resolve("meta.properties"))) {
            try (ExternalProcess format = Jvm.start(jars, "kafka.tools.StorageTool", List.of("format", "-t", CLUSTER_ID, "-c", properties))) {
                format.awaitSuccess(ExternalProcess.PATIENCE);
            }
        }
        broker = usesLog4j ? Jvm.startWithLog4j(jars, "kafka.Kafka", List.of(properties)) : Jvm.start(jars, "kafka.Kafka", List.of(properties));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap(), "reconnect.backoff.max.ms", 100))) {
            Wait.until("Apache Kafka at " + bootstrap(), ExternalProcess.PATIENCE, () -> isServing(admin), () -> broker.describe("is not serving"));
        }
    }

    private boolean isServing(Admin admin) throws InterruptedException {
        if (!broker.isAlive()) {
            throw new AssertionError(broker.describe("ended instead of serving"));
        }
        try {
            return !admin.describeCluster(new DescribeClusterOptions().timeoutMs(2_000)).nodes().get().isEmpty();
        } catch (ExecutionException notYet) {
            return false;
        }
    }

    public long pid() {
        return broker.pid();
    }

    /** A controlled shutdown. */
    public void stop() {
        broker.terminate();
        broker.awaitExit(ExternalProcess.PATIENCE);
    }

    public void kill() {
        broker.close();
        broker.awaitExit(ExternalProcess.PATIENCE);
    }

    @Override
    public void close() {
        if (broker != null) {
            kill();
        }
    }
}
