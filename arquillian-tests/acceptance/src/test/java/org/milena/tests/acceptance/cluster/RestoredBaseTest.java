package org.milena.tests.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.testing.LongRun;
import org.milena.testing.Ports;
import org.milena.testing.Wait;
import org.milena.testing.process.S3Server;

/** A secured standalone broker of the distribution loses its base, and is restored from S3 on a runtime without the JDK's tools. */
@LongRun
class RestoredBaseTest {

    private static final String TOPIC = "orders";

    private Path directory;
    private Server server;
    private S3Server bucket;

    @BeforeEach
    void install() throws IOException {
        directory = Installation.handOver(Files.createTempDirectory("milena-restore").toRealPath());
        Installation installation = new Installation(directory.resolve("read only"));
        server = new Server(installation, directory.resolve("the base"), 1, Ports.reserveBlock(Server.PORTS));
        bucket = S3Server.s3Proxy(directory.resolve("s3"));
        installation.unpack();
    }

    @AfterEach
    void remove() throws IOException {
        try (S3Server closing = bucket) {
            server.kill();
            Files.writeString(Files.createDirectories(Path.of("target", "servers")).resolve("restored-base.log"), server.log());
        } finally {
            Installation.run("chmod", "-R", "u+w", directory);
            Installation.run("rm", "-r", directory);
        }
    }

    @Test
    void recordsLoginsAndAclsOutliveTheBase() throws Exception {
        createSecuredBase();
        server.run("milena", "start");
        User admin;
        User shop;
        try (Administrator administrator = administrator()) {
            admin = administrator.user();
            shop = administrator.createUser("shop");
            administrator.createTopic(TOPIC, Map.of());
            administrator.allow(shop, "TOPIC", TOPIC, "WRITE");
        }
        assertThat(produce(shop)).isZero();
        Instant acknowledged = Instant.now();
        Wait.until("a later recovery point", () -> Instant.parse(admin.get(server, Administrator.API + "/backup").at("/newest/time")
                .asText(Instant.EPOCH.toString())).isAfter(acknowledged));
        assertThat(server.run("milena", "backup", "verify")).anyMatch(line -> line.contains("is intact"));

        server.kill();
        Installation.run("rm", "-r", server.base());
        createSecuredBase();
        assertThat(server.run("milena", "restore")).anyMatch(line -> line.startsWith("Node 1 is restored"));
        List<String> started = server.run("milena", "start");

        assertThat(started).noneMatch(line -> line.contains("admin-password"));
        assertThat(produce(shop)).as("the offset after the restored record, with the old login and ACL").isOne();
        User oldAdmin = new User(admin.name(), admin.password(), admin.clientConfig(), new Https(security().resolve("ca.pem")));
        assertThat(oldAdmin.get(server, Administrator.API + "/backup").has("restoredFrom")).isTrue();
    }

    private void createSecuredBase() throws IOException {
        server.run("milena", "init");
        server.configure("listeners=PLAINTEXT://" + server.kafkaAddress(), "milena.backup.interval.ms=500");
        server.configure(bucket.brokerConfigs("restore").entrySet().stream().map(Object::toString).toArray(String[]::new));
        int offset = server.httpsPort() - 8443;
        server.setVariable("MILENA_PORT_OFFSET", offset);
        server.setVariable("MILENA_SERVICES", "none");
        server.setVariable("JAVA_OPTS", Cluster.jvmOptions() + " -Xmx1g -Djboss.management.http.port=" + (server.managementPort() - offset));
        server.run("milena", "secure", "--host", Server.HOST);
    }

    private Path security() {
        return server.base().resolve("security");
    }

    private Administrator administrator() throws Exception {
        return new Administrator(List.of(server), security());
    }

    /** The user's configs name the CA's file, which each base writes anew. */
    private static long produce(User user) throws Exception {
        try (KafkaProducer<String, byte[]> producer = user.producer()) {
            return producer.send(new ProducerRecord<>(TOPIC, 0, null, "order".getBytes(StandardCharsets.UTF_8))).get().offset();
        }
    }
}
