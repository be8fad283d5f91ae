package org.milena.sql;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.access.FaultyAccessStore;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;

/** A broker for each test, and the servers that the test starts on it. */
abstract class ServiceTestBase {

    static final Caller ANNA = new Caller(TestServer.ADMIN, Caller.Origin.CONSOLE, "127.0.0.1");

    @TempDir
    Path dir;
    volatile EmbeddedBroker broker;
    private final InMemoryMetadataStore metadata = new InMemoryMetadataStore();
    private final FaultyAccessStore users = FaultyAccessStore.withAdministrator(TestServer.ADMIN);
    private final List<TestServer> servers = new ArrayList<>();

    @BeforeEach
    void startBroker() {
        broker = EmbeddedBroker.startWithUsers(dir.resolve("broker"), metadata, Map.of(), users);
    }

    @AfterEach
    void stopAll() {
        servers.forEach(TestServer::close);
        broker.close();
    }

    TestServer server(String name, Map<String, String> settings) throws IOException {
        TestServer server = new TestServer(dir.resolve(name), () -> broker, settings);
        servers.add(server);
        return server;
    }

    TestServer server() throws IOException {
        return server("one", Map.of());
    }

    /** The client properties of the service itself. */
    Map<String, Object> ownLogin() {
        Map<String, Object> login = new HashMap<>();
        ((Map<?, ?>) broker.services().apply("sql/client", Map.of()).get("properties")).forEach((key, value) -> login.put((String) key, value));
        return login;
    }

    void saveUser(String name, Role role, String... topicPrefixes) {
        broker.broker().access().users().save(ANNA, new User(name, role, List.of(topicPrefixes), List.of(), false));
    }
}
