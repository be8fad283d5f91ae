package org.milena.broker.network.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.X509Bundle;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.Wait;

/** A whole broker with an SSL listener, and Kafka's Java clients. */
class TlsBrokerTest {

    private static final CertificateAuthority CA = new CertificateAuthority();

    @TempDir
    Path dir;

    private EmbeddedBroker start(X509Bundle certificate, Map<String, String> more) {
        Map<String, String> config = new HashMap<>(more);
        config.put("listeners", "SSL://127.0.0.1:0");
        config.put("ssl.keystore.location", CertificateAuthority.writePemKeystore(certificate, dir.resolve("broker.pem")).toString());
        return EmbeddedBroker.start(dir.resolve("data"), new InMemoryMetadataStore(), config);
    }

    private Properties client(EmbeddedBroker broker) {
        return broker.properties("security.protocol", "SSL", "ssl.truststore.type", "PEM",
                "ssl.truststore.location", CA.writePemTruststore(dir.resolve("ca.pem")).toString());
    }

    /** With one log directory the connection moves to a data loop and reads the files. With two it stays, and gets copies. */
    @ParameterizedTest
    @CsvSource({"boringssl, 1", "jdk, 1", "auto, 2"})
    void clientsProduceAndConsume(String provider, int directories) throws Exception {
        Map<String, String> config = Map.of("milena.ssl.provider", provider,
                "log.dirs", dir.resolve("a") + (directories == 1 ? "" : "," + dir.resolve("b")));
        Random random = new Random(1);
        List<byte[]> sent = new ArrayList<>();
        try (EmbeddedBroker broker = start(CA.issue("CN=broker"), config)) {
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
            assertThat(received).containsExactlyElementsOf(sent);
        }
    }
}
