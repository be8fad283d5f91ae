package org.milena.connect.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The configs that a topic gets only at the cut-over, and the order of the others. */
class TopicCopierTest {

    @ParameterizedTest
    @ValueSource(strings = {"milena.key.schema.validation", "milena.value.schema.validation"})
    void schemaValidationIsOffUntilTheCutOver(String key) {
        assertThat(TopicCopier.changes("t", config(key, "id"), config(key, "id"), false).get(key).configEntry().value()).isEqualTo("none");
        assertThat(TopicCopier.changes("t", config(key, "id"), config(key, "none"), true).get(key).configEntry().value()).isEqualTo("id");
    }

    @Test
    void tieredStorageIsEnabledAfterTheRetentionIsSet() {
        Config source = new Config(Stream.of(config("remote.storage.enable", "true"), config("retention.ms", "-1"),
                config("local.retention.ms", "-1")).flatMap(config -> config.entries().stream()).toList());
        assertThat(TopicCopier.changes("t", source, new Config(List.of()), false).keySet())
                .containsExactly("local.retention.ms", "retention.ms", "remote.storage.enable");
    }

    private static Config config(String key, String value) {
        return new Config(List.of(new ConfigEntry(key, value, ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG, false, false, List.of(), null, null)));
    }
}
