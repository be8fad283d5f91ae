package org.milena.broker.network.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.network.tls.TlsServer.BROKER;
import static org.milena.broker.network.tls.TlsServer.CA;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.network.WireClient;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.Logged;
import org.milena.broker.testing.TestAuthorizers;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.Wait;

/** A whole broker with an SSL listener, and Kafka's Java clients. */
class TlsBrokerTest {

    private static final String DYNAMIC = "listener.name.ssl.ssl.keystore.location";

    private final InMemoryMetadataStore store = new InMemoryMetadataStore();

    @TempDir
    Path dir;

    private EmbeddedBroker start(Map<String, String> more) {
        Map<String, String> config = new HashMap<>(more);
        config.put("listeners", "SSL://127.0.0.1:0");
        config.put("ssl.keystore.location", CertificateAuthority.writePemKeystore(BROKER, dir.resolve("broker.pem")).toString());
        return EmbeddedBroker.start(dir.resolve("data"), store, config);
    }

    private Properties client(EmbeddedBroker broker) {
        return broker.properties("security.protocol", "SSL", "ssl.truststore.type", "PEM",
                "ssl.truststore.location", CA.writePemTruststore(dir.resolve("ca.pem")).toString());
    }

    /** With one log directory the connection moves to a data loop and reads the files. With two it stays, and gets copies. */
    @ParameterizedTest
    @CsvSource({"boringssl, 1", "jdk, 1", "auto, 2"})
    void clientsProduceAndConsume(String provider, int directories) throws Exception {
        Map<String, String> config = Map.of("milena.tls.provider", provider,
                "log.dirs", dir.resolve("a") + (directories == 1 ? "" : "," + dir.resolve("b")));
        Random random = new Random(1);
        List<byte[]> sent = new ArrayList<>();
        try (EmbeddedBroker broker = start(config)) {
            try (var producer = new KafkaProducer<>(client(broker), new ByteArraySerializer(), new ByteArraySerializer())) {
                for (int size : new int[] {1, 700_001, 16_384, 900_000, 5, 400_003}) {
                    byte[] value = new byte[size];
                    random.nextBytes(value);
                    sent.add(value);
                    producer.send(new ProducerRecord<>("secret", 0, null, value)).get();
                }
            }
            Properties large = client(broker);
            large.put("max.partition.fetch.bytes", 10_000_000);
            List<byte[]> received = new ArrayList<>();
            try (var consumer = new KafkaConsumer<>(large, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
                consumer.assign(List.of(new TopicPartition("secret", 0)));
                consumer.seek(new TopicPartition("secret", 0), 0);
                Wait.until("all records are consumed", () -> {
                    consumer.poll(Duration.ofMillis(100)).forEach(record -> received.add(record.value()));
                    return received.size() >= sent.size();
                });
            }
            assertThat(received).hasSameSizeAs(sent);
            assertThat(Arrays.deepEquals(received.toArray(), sent.toArray())).as("the records are unchanged").isTrue();
        }
    }

    /** Returns the error message, or null. */
    private static String alter(EmbeddedBroker broker, String brokerId, String key, Object value) throws Exception {
        var resource = new IncrementalAlterConfigsRequestData.AlterConfigsResource().setResourceType(ConfigResource.Type.BROKER.id())
                .setResourceName(brokerId);
        resource.configs().add(new IncrementalAlterConfigsRequestData.AlterableConfig().setName(key).setValue(value.toString()));
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources().add(resource);
        var response = broker.broker().topics().incrementalAlterConfigs(request, TestAuthorizers.UNRESTRICTED).get().responses().get(0);
        return response.errorCode() == 0 ? null : response.errorMessage();
    }

    private static String subject(EmbeddedBroker broker) {
        return broker.broker().monitoring().certificates().get(0).subject();
    }

    @Test
    void aDynamicKeystoreIsValidatedAndUsedUntilItIsBadAtAStart() throws Exception {
        Path next = CertificateAuthority.writePemKeystore(CA.issue("CN=next"), dir.resolve("next.pem"));
        Map<String, String> config = Map.of("ssl.allow.dn.changes", "true");
        try (EmbeddedBroker broker = start(config)) {
            assertThat(alter(broker, "", DYNAMIC, next)).contains("only for one broker and one listener");
            assertThat(alter(broker, "1", "ssl.keystore.location", next)).contains("only for one broker and one listener");
            assertThat(alter(broker, "1", "listener.name.typo.ssl.keystore.location", next)).contains("does not name a TLS listener");
            assertThat(alter(broker, "1", DYNAMIC, Files.copy(next, dir.resolve("data/next.pem")))).contains("not a file in the directory");
            assertThat(alter(broker, "1", DYNAMIC, Files.writeString(dir.resolve("bad.pem"), "bad"))).contains("bad.pem", "not a complete");
            for (String key : List.of("ssl.keystore.password", "ssl.keystore.key", "ssl.truststore.location", "ssl.client.auth")) {
                assertThat(alter(broker, "1", "listener.name.ssl." + key, "none")).startsWith("Cannot update these configs dynamically");
            }
            assertThat(alter(broker, "1", DYNAMIC, next)).isNull();
            Wait.until("the new keystore is used", () -> subject(broker).equals("CN=next"));
        }
        try (EmbeddedBroker broker = start(config)) {
            assertThat(subject(broker)).isEqualTo("CN=next");
        }
        Files.delete(next);
        try (Logged logged = new Logged(TlsListener.class.getName()); EmbeddedBroker broker = start(config)) {
            assertThat(subject(broker)).isEqualTo("CN=broker");
            assertThat(logged.messages()).anyMatch(line -> line.contains("next.pem") && line.contains("Correct or delete the dynamic config"));
            assertThat(alter(broker, "1", "max.connections", 100)).as("a change of another key").isNull();
            assertMetrics(broker);
        }
    }

    private static void assertMetrics(EmbeddedBroker broker) throws Exception {
        try (WireClient plaintext = new WireClient(broker.port())) {
            plaintext.send((byte) 0);
            assertThat(plaintext.closedByServer()).isTrue();
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        broker.broker().metrics().scrape(out, null);
        double expiry = BROKER.getCertificate().getNotAfter().toInstant().getEpochSecond();
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("milena_tls_certificate_expiry_timestamp_seconds{listener=\"SSL\"} " + expiry,
                "milena_tls_handshake_failures_total{listener=\"SSL\",reason=\"plaintext-client\"} 1.0");
    }
}
