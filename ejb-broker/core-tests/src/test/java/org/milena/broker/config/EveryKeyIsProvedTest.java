package org.milena.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.ConfigResource.Type;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * Every key that DescribeConfigs returns has a test that shows what it does ({@link Proves}, {@link TopicKeysActTest}), and no other
 * key can be set.
 */
class EveryKeyIsProvedTest {

    /**
     * Read by the shell around the broker before there is a broker, and by the console: proved by their own tests (DatabaseKeysTest in ejb-broker/ejb,
     * ExternalRegistryTest in milena-records).
     */
    private static final Set<String> OF_THE_SHELL = Set.of("milena.datasource.url", "milena.datasource.user",
            "milena.datasource.password", "milena.datasource.jndi", "milena.schema.registry.url", "milena.metrics.login");

    @TempDir
    Path dir;

    private static Set<String> proved() throws Exception {
        Set<String> proved = new TreeSet<>(TopicKeysActTest.proved().toList());
        for (Class<?> test : tests()) {
            for (Method method : test.getDeclaredMethods()) {
                Proves proves = method.getAnnotation(Proves.class);
                if (proves != null) {
                    assertThat(method.isAnnotationPresent(Test.class) || method.isAnnotationPresent(ParameterizedTest.class))
                            .as(method + " is a test").isTrue();
                    proved.addAll(List.of(proves.value()));
                }
            }
        }
        return proved;
    }

    private static List<Class<?>> tests() throws IOException, URISyntaxException {
        Path classes = Path.of(EveryKeyIsProvedTest.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        List<Class<?>> tests = new ArrayList<>();
        try (Stream<Path> files = Files.walk(classes)) {
            for (Path file : files.filter(file -> file.toString().endsWith("Test.class")).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(Proves.class.getName().replace('.', '/'))) {
                    tests.add(load(classes.relativize(file).toString().replace(File.separatorChar, '.').replaceFirst("\\.class$", "")));
                }
            }
        }
        return tests;
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(name);
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void everyKeyThatDescribeConfigsReturnsIsProved() throws Exception {
        Set<String> described = new HashSet<>();
        try (LiveBroker broker = LiveBroker.start(dir)) {
            described.addAll(broker.describe(Type.TOPIC, broker.topic(java.util.Map.of())).keySet());
            for (String throttle : Set.of("leader.replication.throttled.rate", "follower.replication.throttled.rate",
                    "replica.alter.log.dirs.io.max.bytes.per.second")) {
                assertThat(broker.describe(Type.BROKER, "1")).as("as in Kafka").doesNotContainKey(throttle);
                broker.alter(Type.BROKER, "1", throttle, "1000");
            }
            described.addAll(broker.describe(Type.BROKER, "1").keySet());
            described.addAll(broker.describe(Type.GROUP, "g").keySet());
        }
        Set<String> defined = new HashSet<>();
        Stream.of(TopicKeys.KEYS, BrokerKeys.KEYS, GroupKeys.KEYS).forEach(keys -> defined.addAll(keys.all().keySet()));
        assertThat(described).as("described are the keys that are defined").isEqualTo(defined);
        Set<String> unproved = new TreeSet<>(described);
        unproved.removeAll(proved());
        unproved.removeAll(InactiveTopicKeys.NAMES); // see KafkaTopicConfigsTest
        assertThat(unproved).as("keys that no test shows to act").isEqualTo(new TreeSet<>(OF_THE_SHELL));
        assertThat(described).as("proofs of keys that there are").containsAll(proved());
    }

    @Test
    void aKeyThatDoesNotActIsRefused() throws Exception {
        try (LiveBroker broker = LiveBroker.start(dir)) {
            String topic = broker.topic(java.util.Map.of());
            assertThatThrownBy(() -> broker.alter(Type.TOPIC, topic, "no.such.key", "true")).hasMessage("Unknown topic config name: no.such.key");
            assertThatThrownBy(() -> broker.alter(Type.BROKER, "", "background.threads", "3")).hasMessage("Unknown broker config name: background.threads");
            assertThatThrownBy(() -> broker.alter(Type.GROUP, "g", "streams.assignor.name", "x")).hasMessage("Unknown group config name: streams.assignor.name");
            assertThatThrownBy(() -> broker.alter(ConfigResource.Type.BROKER, "1", "num.io.threads", "3"))
                    .hasMessageContaining("Cannot update these configs dynamically: [num.io.threads]");
        }
        assertThatThrownBy(() -> LiveBroker.start(dir, "authorizer.class.name", "x")).hasMessageContaining("authorizer.class.name");
    }
}
