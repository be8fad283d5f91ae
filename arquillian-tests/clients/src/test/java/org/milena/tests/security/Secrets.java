package org.milena.tests.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.config.ConfigResource;
import org.milena.tests.broker.Cluster;

/** The passwords and tokens that a test has used, and the search for them: as text, in hex, and as Java prints a byte array. */
final class Secrets {

    private final Map<String, String> secrets = new HashMap<>();

    /** @return the secret, which must be ASCII */
    String add(String name, String secret) {
        secrets.put(name, secret);
        return secret;
    }

    void assertAbsentFrom(String place, String text) {
        secrets.forEach((name, secret) -> {
            byte[] bytes = Cluster.bytes(secret);
            for (String form : List.of(secret, HexFormat.of().formatHex(bytes), Arrays.toString(bytes).replaceAll("[\\[\\]]", ""))) {
                int at = text.indexOf(form);
                assertThat(at).as(() -> name + " in " + place + ", after: " + text.substring(Math.max(0, at - 600), Math.max(0, at))).isNegative();
            }
        });
    }

    /** @param root a file, or a directory that contains at least one */
    void assertAbsentFromFiles(Path root) throws IOException {
        try (Stream<Path> tree = Files.walk(root)) {
            List<Path> files = tree.filter(Files::isRegularFile).toList();
            assertThat(files).as("files in " + root).isNotEmpty();
            for (Path file : files) {
                assertAbsentFrom(file.toString(), Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
    }

    void assertAbsentFromBrokerConfigs(Admin admin) {
        List<ConfigResource> brokers = Stream.of("1", "2", "3").map(id -> new ConfigResource(ConfigResource.Type.BROKER, id)).toList();
        Cluster.get(admin.describeConfigs(brokers, new DescribeConfigsOptions().includeSynonyms(true)).all()).forEach((broker, config) -> {
            assertThat(config.get("ssl.keystore.password")).isNotNull();
            config.entries().forEach(entry -> { // ConfigEntry.toString would hide a sensitive value
                assertAbsentFrom(entry.name(), String.valueOf(entry.value()));
                entry.synonyms().forEach(synonym -> assertAbsentFrom(synonym.name(), String.valueOf(synonym.value())));
            });
        });
    }
}
