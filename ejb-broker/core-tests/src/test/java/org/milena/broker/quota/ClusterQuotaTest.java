package org.milena.broker.quota;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.milena.broker.quota.QuotaFixture.APPLICATION;
import static org.milena.broker.quota.QuotaFixture.entity;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.security.QuotaOperations.ThrottledClient;
import org.milena.broker.api.security.QuotaType;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.network.WireClient;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.Wait;

/** Quotas on a broker that is not the controller, while the controller admits no client at all. */
class ClusterQuotaTest {

    @Test
    void brokersPassEveryLimitAndForwardedRequestsAreThrottled(@TempDir Path dir) throws Exception {
        InMemoryMetadataStore store = new InMemoryMetadataStore();
        try (EmbeddedBroker controller = EmbeddedBroker.startMember(dir.resolve("1"), store.forAnother(),
                Map.of("node.id", "1", "max.connection.creation.rate", "0", "listener.name.plaintext.max.connections", "1"));
             EmbeddedBroker other = EmbeddedBroker.startMember(dir.resolve("2"), store.forAnother(), Map.of("node.id", "2"))) {
            Wait.until("both brokers are live", () -> List.of(controller, other).stream().map(broker -> broker.broker().metadata().image())
                    .allMatch(image -> image.brokers().size() == 2 && image.controllerId() == 1));
            QuotaFixture.set(other, entity("client-id", "wire"), QuotaType.CONTROLLER_MUTATION_RATE, 1e-6);
            Wait.until("the quota is known", () -> !other.broker().operations().quotas().list(APPLICATION).toCompletableFuture().join().isEmpty());

            try (WireClient client = new WireClient(other.port())) {
                var response = (CreateTopicsResponseData) client.call(ApiKeys.CREATE_TOPICS, 7, QuotaWire.create(1, "first", "second"));
                assertThat(response.topics()).extracting(topic -> Errors.forCode(topic.errorCode()))
                        .containsExactly(Errors.NONE, Errors.THROTTLING_QUOTA_EXCEEDED);
                assertThat(response.throttleTimeMs()).isPositive();
            }
            Wait.untilAsserted("the other broker reports", () -> assertThat(
                    controller.broker().operations().quotas().throttled(APPLICATION).toCompletableFuture().join())
                    .extracting(ThrottledClient::broker, ThrottledClient::clientId).containsExactly(tuple(2, "wire")));

            try (WireClient client = new WireClient(controller.port())) {
                client.send(WireClient.frame(ApiKeys.API_VERSIONS, 2, 1, new ApiVersionsRequestData()));
                assertThat(client.closedByServer()).isTrue();
            }
        }
    }
}
