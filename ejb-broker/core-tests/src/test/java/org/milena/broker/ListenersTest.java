package org.milena.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;

/** Tests a broker with several listeners, as used when it has different host names inside and outside a network. */
class ListenersTest {

    @TempDir
    Path directory;

    @Test
    void clientsGetTheAdvertisedAddressOfTheListenerTheyUse() throws Exception {
        Map<String, String> settings = Map.of("listeners", "INTERNAL://127.0.0.1:0,EXTERNAL://127.0.0.1:0",
                "advertised.listeners", "EXTERNAL://localhost:0", "listener.security.protocol.map", "INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT");
        try (EmbeddedBroker broker = EmbeddedBroker.start(directory, new InMemoryMetadataStore(), settings)) {
            List<InetSocketAddress> bound = broker.broker().server().addresses();
            int internal = bound.get(0).getPort();
            int external = bound.get(1).getPort();
            assertThat(brokers(internal)).extracting(Node::host, Node::port).containsExactly(tuple("127.0.0.1", internal));
            assertThat(brokers(external)).extracting(Node::host, Node::port).containsExactly(tuple("localhost", external));
        }
    }

    private static Collection<Node> brokers(int port) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + port))) {
            return admin.describeCluster().nodes().get(30, TimeUnit.SECONDS);
        }
    }
}
