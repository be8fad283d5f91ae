package org.milena.jms.suites;

import jakarta.jms.ConnectionFactory;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.jms.MilenaConnectionFactory;
import org.milena.testing.Ports;
import org.milena.testing.Wait;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.core.JmsTemplate;

/** A broker for each test class, and a factory, a template and a destination name for each test. */
abstract class SpringFixture {

    private static Path dataDir;
    private static InMemoryMetadataStore store;
    private static Map<String, String> config;
    private static EmbeddedBroker broker;

    MilenaConnectionFactory factory;
    JmsTemplate template;
    String destination;
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();

    @BeforeAll
    static void startBroker(@TempDir Path dir) {
        dataDir = dir;
        store = new InMemoryMetadataStore();
        config = Map.of("listeners", "PLAINTEXT://127.0.0.1:" + Ports.reserve());
        broker = EmbeddedBroker.start(dataDir, store, config);
    }

    @AfterAll
    static void stopBroker() {
        broker.close();
    }

    static void restartBroker() {
        withoutBroker(() -> { });
    }

    static void withoutBroker(Runnable action) {
        broker.close();
        try {
            action.run();
        } finally {
            broker = EmbeddedBroker.start(dataDir, store, config);
        }
    }

    @BeforeEach
    void createFactory(TestInfo test) {
        factory = new MilenaConnectionFactory(broker.bootstrap());
        closeAfterTest(factory);
        destination = test.getTestMethod().orElseThrow().getName();
        template = template(factory);
    }

    @AfterEach
    void closeResources() throws Exception {
        while (!resources.isEmpty()) {
            resources.pop().close();
        }
    }

    void closeAfterTest(AutoCloseable resource) {
        resources.push(resource);
    }

    /** Returns a template whose default destination is the test's. */
    JmsTemplate template(ConnectionFactory connections) {
        JmsTemplate created = new JmsTemplate(connections);
        created.setDefaultDestinationName(destination);
        created.setReceiveTimeout(Wait.TIMEOUT.toMillis());
        return created;
    }

    CachingConnectionFactory cachingFactory() {
        CachingConnectionFactory caching = new CachingConnectionFactory(factory);
        closeAfterTest(caching::destroy);
        return caching;
    }
}
