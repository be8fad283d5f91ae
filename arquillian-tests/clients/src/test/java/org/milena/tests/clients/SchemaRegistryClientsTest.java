package org.milena.tests.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.testing.process.ExternalProcess;
import org.milena.tests.broker.BrokerUnderTest;
import org.milena.tests.broker.Cluster;
import org.milena.tests.broker.Standalone;

/** Confluent's and KafkaJS's registry clients produce and consume all three formats, with references and evolution. */
@ExtendWith(BrokerUnderTest.class)
class SchemaRegistryClientsTest {

    @ParameterizedTest
    @ValueSource(strings = {"confluent", "kafkajs"})
    void producesAndConsumesAllFormats(String library) {
        String url = BrokerUnderTest.server().registryUrl();
        Map<String, String> environment = Map.of("NODE_PATH", Drivers.target("node/node_modules").toString(), "no_proxy", "*");
        Availability.require(Availability.problem("the schema registry clients", List.of("node", "-e",
                "['@confluentinc/schemaregistry', '@kafkajs/confluent-schema-registry'].forEach(name => require.resolve(name))"), environment));
        String prefix = Cluster.name("registry-" + library);
        List.of("avro", "protobuf", "json").forEach(format -> Cluster.create(prefix + "-" + format, 1, Map.of()));

        try (ExternalProcess client = ExternalProcess.start(List.of("node", Drivers.source("node/schema_registry.js"), library,
                BrokerUnderTest.bootstrap(), url, "admin", Standalone.ADMIN_PASSWORD, prefix), environment)) {
            assertThat(client.awaitSuccess(ExternalProcess.PATIENCE)).contains("ok AVRO", "ok PROTOBUF", "ok JSON");
        }
    }
}
