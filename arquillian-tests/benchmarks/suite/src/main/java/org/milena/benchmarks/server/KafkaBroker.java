package org.milena.benchmarks.server;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.milena.testing.Ports;
import org.milena.testing.process.ExternalProcess;
import org.milena.testing.process.Jvm;

/** Apache Kafka as broker and controller, with the JVM options of its start script. */
public final class KafkaBroker extends Broker {

    private static final List<String> OPTIONS = List.of("-Xms1g", "-Xmx1g", "-server", "-XX:+UseG1GC", "-XX:MaxGCPauseMillis=20",
            "-XX:InitiatingHeapOccupancyPercent=35", "-XX:+ExplicitGCInvokesConcurrent", "-XX:MaxInlineLevel=15", "-Djava.awt.headless=true");
    private static final Pattern JAR = Pattern.compile(".*/kafka_2\\.13-([\\d.]+)\\.jar");

    public KafkaBroker() {
        super("Kafka");
    }

    private static List<Path> jars() throws IOException {
        try (Stream<Path> jars = Files.list(Checkout.built("arquillian-tests/kafka-libs/target/tools"))) {
            return jars.sorted().toList();
        }
    }

    public static String release() throws IOException {
        return "Apache Kafka " + jars().stream().map(jar -> JAR.matcher(jar.toString())).filter(Matcher::matches).findAny().orElseThrow().group(1);
    }

    @Override
    ProcessBuilder command(Path directory, Map<String, String> configs) throws IOException {
        String controller = "127.0.0.1:" + Ports.reserve();
        Map<String, String> all = new TreeMap<>(configs);
        all.putAll(Map.of("process.roles", "broker,controller", "node.id", "1", "controller.quorum.voters", "1@" + controller,
                "listeners", "PLAINTEXT://" + bootstrap() + ",CONTROLLER://" + controller, "controller.listener.names", "CONTROLLER",
                "log.dirs", directory.resolve("data").toString()));
        all.putAll(Map.of("offsets.topic.replication.factor", "1", "transaction.state.log.replication.factor", "1",
                "transaction.state.log.min.isr", "1"));
        Path file = directory.resolve("server.properties");
        Files.write(file, all.entrySet().stream().map(config -> config.getKey() + "=" + config.getValue()).toList());
        try (ExternalProcess format = Jvm.start(jars(), "kafka.tools.StorageTool",
                List.of("format", "-t", Uuid.randomUuid().toString(), "-c", file.toString()))) {
            format.awaitSuccess(ExternalProcess.PATIENCE);
        }

        ProcessBuilder builder = new ProcessBuilder(Path.of(JAVA_HOME, "bin", "java").toString());
        builder.command().addAll(OPTIONS);
        builder.command().addAll(List.of("kafka.Kafka", file.toString()));
        builder.environment().put("CLASSPATH", jars().stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
        return builder;
    }
}
