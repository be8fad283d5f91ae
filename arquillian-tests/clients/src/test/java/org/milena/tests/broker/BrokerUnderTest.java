package org.milena.tests.broker;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.milena.broker.testing.KafkaPeer;

/**
 * The one broker all tests of a run share. System property {@code milena.bootstrap} says which: an address, or
 * {@code kafka} to start Apache Kafka itself, or nothing to start a stock WildFly with the built EAR. What was started
 * here is stopped after the last test.
 */
public final class BrokerUnderTest implements BeforeAllCallback {
    /** Short timers and small internal topics, for every single broker of these tests: ours and Apache Kafka. */
    public static final Map<String, String> CONFIG = Map.of(
        "group.initial.rebalance.delay.ms", "0",
        "group.consumer.heartbeat.interval.ms", "500",
        "group.consumer.min.heartbeat.interval.ms", "500",
        "log.segment.delete.delay.ms", "1000",
        "offsets.topic.num.partitions", "4",
        "transaction.state.log.num.partitions", "4");
    private static final ExtensionContext.Namespace SPACE = ExtensionContext.Namespace.create(BrokerUnderTest.class);
    private static volatile String bootstrap;
    private static volatile Standalone standalone;

    /** The address clients connect to. */
    public static String bootstrap() {
        return bootstrap;
    }

    /** The server that was started here. Skips the test if the run tests another broker. */
    public static Standalone server() {
        Assumptions.assumeTrue(standalone != null, "needs the server of this build");
        return standalone;
    }

    /** Whether these tests calibrate themselves against Apache Kafka instead of testing us. */
    public static boolean isKafka() {
        return "kafka".equals(System.getProperty("milena.bootstrap"));
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        Running running = context.getRoot().getStore(SPACE).getOrComputeIfAbsent(Running.class, key -> tryToStart(), Running.class);
        if (running.failure() != null) throw new AssertionError("no broker to test", running.failure());
        bootstrap = running.bootstrap();
        standalone = running.server() instanceof Standalone own ? own : null;
    }

    /** A broker that did not come up is not tried again by every class. */
    private static Running tryToStart() {
        try {
            return start();
        } catch (IOException | RuntimeException | AssertionError e) {
            return new Running(null, () -> { }, e);
        }
    }

    private static Running start() throws IOException {
        String given = System.getProperty("milena.bootstrap", "");
        Path target = Path.of(System.getProperty("milena.test.target", "target"));
        if (given.isEmpty()) {
            Standalone server = new Standalone("clients");
            return new Running(server.bootstrap(), server, null);
        }
        if (given.equals("kafka")) {
            KafkaPeer kafka = new KafkaPeer(target.resolve("kafka-" + ProcessHandle.current().pid())).configure(CONFIG);
            kafka.start();
            return new Running(kafka.bootstrap(), kafka, null);
        }
        return new Running(given, () -> { }, null);
    }

    private record Running(String bootstrap, AutoCloseable server, Throwable failure) implements AutoCloseable {
        @Override
        public void close() throws Exception {
            server.close();
        }
    }
}
