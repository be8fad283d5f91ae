package org.milena.broker.handler.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.testing.Logged;
import org.milena.protocol.message.FindResourceManagerRequestData;

class ServerNameCheckTest {

    private final MetadataCache metadata = new MetadataCache(MetadataImages.empty("c"));

    /** Fakes the other brokers, given the XA node names of their application servers. A broker that is not in the map is unreachable. */
    private record FakePeers(Map<Integer, String> names) implements InterBrokerSender {

        @Override
        public CompletableFuture<ApiMessage> send(int broker, ApiKeys api, short version, ApiMessage request) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<ApiMessage> sendPrivate(int broker, short version, ApiMessage request) {
            return names.containsKey(broker)
                    ? CompletableFuture.completedFuture(RemoteNameLookup.buildResponse(new ResourceManagerNames(), names.get(broker),
                            (FindResourceManagerRequestData) request))
                    : CompletableFuture.failedFuture(new DisconnectException());
        }
    }

    private void publish(int... brokers) {
        MetadataImage next = MetadataImages.withBrokers(metadata.image(), 1,
                IntStream.of(brokers).mapToObj(id -> new BrokerImage(id, "host", 9092, null)).toList());
        metadata.publish(next);
    }

    private List<String> warnings(String name, Map<Integer, String> others) {
        try (Logged log = new Logged(ServerNameCheck.class.getName())) {
            metadata.addListener(new ServerNameCheck(4, name, new RemoteNameLookup(4, metadata::image, new FakePeers(others))));
            publish(1, 2, 3);
            assertThat(log.messages()).as("broker 4 has not joined yet").isEmpty();
            publish(1, 2, 3, 4);
            publish(1, 2, 3, 4, 5);
            return List.copyOf(log.messages());
        }
    }

    @Test
    void aDuplicateNodeNameIsLoggedOnceAfterJoining() {
        assertThat(warnings("1", Map.of(1, "1", 2, "two", 5, "1"))).containsExactly("This application server has the same XA node name, 1, as that "
                + "of broker 1. Enterprise beans of one server cannot send records in transactions while the other runs, and after a crash each may "
                + "roll back the other's prepared database transactions. Give each server a unique name: -Djboss.tx.node.id=NAME on WildFly, "
                + "-Dmilena.connector.server.name=NAME on Payara");
    }

    @Test
    void uniqueNodeNamesLogNoWarning() {
        assertThat(warnings("four", Map.of(1, "1", 2, "two"))).isEmpty();
    }
}
