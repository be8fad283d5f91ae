package org.milena.compat.authorization;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.KafkaPeer;
import org.milena.compat.authorization.Probes.Probe;
import org.milena.testing.Ports;

/**
 * Sends every API, in its oldest and newest version, as each user of {@link Grants} to Milena and to Apache Kafka. Both have the same security
 * configs and ACLs, and must give the same {@link Outcome}.
 */
class AuthorizationAsKafkaTest {

    /** They need no ACL. */
    private static final Set<ApiKeys> OPEN = Set.of(ApiKeys.API_VERSIONS, ApiKeys.SASL_HANDSHAKE, ApiKeys.SASL_AUTHENTICATE,
            ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS, ApiKeys.PUSH_TELEMETRY);

    private static KafkaPeer peer;
    private static EmbeddedBroker embedded;
    private static SecuredBroker kafka;
    private static SecuredBroker milena;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        int open = Ports.reserve();
        int kafkaPort = Ports.reserve();
        int controller = Ports.reserve();
        peer = new KafkaPeer(directory.resolve("kafka"), open).configure(SecuredBroker.config()).configure(Map.of(
                "listeners", "PLAINTEXT://127.0.0.1:%d,SASL_PLAINTEXT://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d".formatted(open, kafkaPort,
                        controller),
                "controller.quorum.voters", "1@127.0.0.1:" + controller));
        peer.start();
        kafka = new SecuredBroker(kafkaPort);
        kafka.prepare();

        Map<String, String> config = new HashMap<>(SecuredBroker.config());
        config.put("listeners", "SASL_PLAINTEXT://127.0.0.1:0");
        embedded = EmbeddedBroker.start(directory.resolve("milena"), new InMemoryMetadataStore(), config);
        milena = new SecuredBroker(embedded.port());
        milena.prepare();
    }

    @AfterAll
    static void stop() throws Exception {
        try (KafkaPeer p = peer; EmbeddedBroker e = embedded; SecuredBroker k = kafka; SecuredBroker m = milena) {
            // Closes whichever have started.
        }
    }

    @Test
    void everyApiIsProbed() throws IOException {
        List<ApiKeys> probed = milena.probes().all().stream().map(Probe::key).toList();
        assertThat(milena.versions().stream().filter(api -> ApiKeys.hasId(api.apiKey())).map(api -> ApiKeys.forId(api.apiKey())))
                .allMatch(key -> OPEN.contains(key) || probed.contains(key));
    }

    @TestFactory
    Stream<DynamicTest> everyUserGetsKafkasOutcome() {
        List<Probe> ours = milena.probes().all();
        List<Probe> theirs = kafka.probes().all();
        return IntStream.range(0, ours.size()).mapToObj(i ->
                DynamicTest.dynamicTest(ours.get(i).toString(), () -> compare(ours.get(i), theirs.get(i))));
    }

    private static void compare(Probe ours, Probe theirs) throws IOException {
        ApiVersion own = milena.versions().find(ours.key().id);
        ApiVersion other = kafka.versions().find(ours.key().id);
        int oldest = Math.max(ours.minVersion(), Math.max(own.minVersion(), other.minVersion()));
        int newest = Math.min(ours.maxVersion(), Math.min(own.maxVersion(), other.maxVersion()));
        Map<String, List<String>> differences = new LinkedHashMap<>();
        for (int version : IntStream.of(oldest, newest).distinct().toArray()) {
            for (Grants grants : Grants.all()) {
                String expected = kafka.send(grants.user(), theirs, version);
                String actual = milena.send(grants.user(), ours, version);
                if (!actual.equals(expected)) {
                    differences.computeIfAbsent("%n%s v%d%n  Kafka:  %s%n  Milena: %s%n  users".formatted(ours, version, expected, actual),
                            text -> new ArrayList<>()).add(grants.user());
                }
            }
        }
        assertThat(differences).withFailMessage(differences::toString).isEmpty();
    }
}
