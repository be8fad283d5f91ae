package org.milena.broker.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.broker.api.Monitoring.Client;
import org.milena.broker.api.Monitoring.Clients;
import org.milena.broker.api.Monitoring.Source;
import org.milena.broker.network.ConnectedClient;

class ClientSummariesTest {

    private final List<ConnectedClient> connected = new ArrayList<>();

    private void connectNamed(String clientId, int address, String software, String version) {
        connect(clientId, address, software, version, new byte[30]);
    }

    /** Connects a client that reports no software name and has used the given API versions, such as {@code "Produce 7, Fetch 4"}. */
    private void connectUnnamed(String clientId, String usedVersions) {
        byte[] versions = new byte[30];
        for (String each : usedVersions.isEmpty() ? new String[0] : usedVersions.split(", ")) {
            String[] parts = each.split(" ");
            for (ApiKeys key : ApiKeys.values()) {
                if (key.name.equals(parts[0])) {
                    versions[key.id] = (byte) (Integer.parseInt(parts[1]) + 1);
                }
            }
        }
        connect(clientId, 1, "", "", versions);
    }

    private void connect(String clientId, int address, String software, String version, byte[] versions) {
        try {
            connected.add(new ConnectedClient(clientId, InetAddress.getByAddress(new byte[] {10, 0, 0, (byte) address}), "ANONYMOUS", "", "PLAINTEXT",
                    software, version, versions));
        } catch (UnknownHostException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void connectionsAreCountedByVersionAndOrigin() {
        connectNamed("orders", 1, "apache-kafka-java", "4.3.1");
        connectNamed("orders", 2, "apache-kafka-java", "4.3.1");
        connectNamed("orders", 2, "apache-kafka-java", "4.3.1");
        connectNamed("old", 3, "apache-kafka-java", "2.8.2");
        Clients clients = ClientSummaries.summarize(connected);
        assertThat(clients.connections()).isEqualTo(4);
        assertThat(clients.clients()).extracting(Client::version).containsExactly("2.8.2", "4.3.1");
        assertThat(clients.clients()).extracting(Client::connections).containsExactly(1, 3);
        assertThat(clients.clients().get(1).sources()).containsExactly(new Source("orders", "10.0.0.2", "ANONYMOUS", "PLAINTEXT", 2),
                new Source("orders", "10.0.0.1", "ANONYMOUS", "PLAINTEXT", 1));
        assertThat(clients.clients().get(1).sourceCount()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"apache-kafka-java, 2.8.2, true", "apache-kafka-java, 3.0.0, false", "apache-kafka-java, unknown, false", "librdkafka, 1.9.2, true",
        "librdkafka, v2.0.2, false", "confluent-kafka-python, 2.0.2-librdkafka-1.9.0, true", "confluent-kafka-go, v1.3.0-librdkafka-v2.1.0, false",
        "sarama, 1.40.0, false", "milena-connector, 0.1.0, false"})
    void anUnmaintainedLibraryVersionIsMarkedOld(String name, String version, boolean old) {
        connectNamed("c", 1, name, version);
        assertThat(ClientSummaries.summarize(connected).clients()).extracting(Client::old).containsExactly(old);
    }

    /** These API versions were observed from real clients. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sarama            | 1.22    | Produce 3, Metadata 5, InitProducerId 0
            kafka-python      | 2.0     | Fetch 4, ListOffsets 1, Metadata 5, FindCoordinator 0, JoinGroup 2, OffsetCommit 2, ApiVersions 0
            kafkajs           | 2.2     | Produce 7, Metadata 6, ApiVersions 2
            apache-kafka-java | 2.0     | Produce 6, Metadata 6, ApiVersions 2, InitProducerId 1
            apache-kafka-java | 2.1–2.2 | Produce 7, Metadata 7, ApiVersions 2
            """)
    void anUnnamedLibraryIsGuessedFromItsApiVersions(String name, String version, String usedVersions) {
        connectUnnamed("c", usedVersions);
        assertThat(ClientSummaries.summarize(connected).clients()).singleElement().satisfies(client -> {
            assertThat(client.name()).isEqualTo(name);
            assertThat(client.version()).isEqualTo(version);
            assertThat(client.guessed()).isTrue();
            assertThat(client.old()).isTrue();
            assertThat(client.requests()).isEmpty();
        });
    }

    @Test
    void theGuessCombinesAllConnectionsOfAClient() {
        connectUnnamed("c", "ApiVersions 2, Metadata 6");
        connectUnnamed("c", "Fetch 11, ApiVersions 2");
        connectUnnamed("other", "ApiVersions 2, Metadata 6");
        assertThat(ClientSummaries.summarize(connected).clients())
                .extracting(client -> client.name() + ":" + client.requests() + ":" + client.connections())
                .containsExactly("kafkajs::2", ":Metadata 6, ApiVersions 2:1");
    }

    @Test
    void aClientWithoutRequestsIsNotMarkedOld() {
        connectUnnamed("", "");
        assertThat(ClientSummaries.summarize(connected).clients()).singleElement().satisfies(client -> {
            assertThat(client.old()).isFalse();
            assertThat(client.name() + client.requests()).isEmpty();
        });
    }

    @Test
    void theListIsBounded() {
        for (int i = 0; i < 300; i++) {
            connectNamed("c", 1, "made-up-" + i, "1.0");
            connectNamed("c" + i, 1, "popular", "1.0");
        }
        Clients clients = ClientSummaries.summarize(connected);
        assertThat(clients.connections()).isEqualTo(600);
        assertThat(clients.clients()).hasSize(Clients.MAX_CLIENTS);
        assertThat(clients.clients().get(0)).satisfies(popular -> {
            assertThat(popular.connections()).isEqualTo(300);
            assertThat(popular.sources()).hasSize(Client.MAX_SOURCES);
            assertThat(popular.sourceCount()).isEqualTo(300);
        });
    }
}
