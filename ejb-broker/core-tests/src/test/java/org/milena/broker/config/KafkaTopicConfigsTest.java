package org.milena.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.ConfigResource.Type;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tools that copy a topic from Kafka, such as MirrorMaker, may send any of Kafka's topic configs. */
class KafkaTopicConfigsTest {

    @Test
    void everyTopicConfigOfKafkaIsKnown() throws IllegalAccessException {
        Set<String> names = new HashSet<>();
        for (Field field : TopicConfig.class.getFields()) {
            if (field.getName().endsWith("_CONFIG") && !field.isAnnotationPresent(Deprecated.class)) {
                names.add((String) field.get(null));
            }
        }
        assertThat(TopicKeys.KEYS.all().keySet()).containsAll(names);
    }

    @Test
    void aTopicIsCreatedWithAllOfThemAndKeepsThem(@TempDir Path dir) throws Exception {
        Map<String, String> configs = new HashMap<>(Map.of("cleanup.policy", "compact", "unclean.leader.election.enable", "false",
                "preallocate", "false", "remote.storage.enable", "false", "local.retention.ms", "3600000", "local.retention.bytes", "-2",
                "remote.log.copy.disable", "false", "remote.log.delete.on.disable", "true"));
        TopicKeys.KEYS.all().forEach((name, key) -> configs.putIfAbsent(name, key.defaultValue()));
        try (LiveBroker broker = LiveBroker.start(dir)) {
            String topic = broker.topic(configs);
            assertThat(broker.describe(Type.TOPIC, topic)).isEqualTo(configs);
            assertThat(broker.log(topic).config().cleanupDelete()).isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource({"preallocate, true, does not preallocate",
        "max.decompressed.message.bytes, 0, at least 1",
        "local.retention.ms, -3, at least -2", "unclean.leader.election.enable, sí, true or false"})
    void otherValuesAreRefusedWithTheCause(String name, String value, String cause) {
        assertThatThrownBy(() -> ConfigValidation.topic(Map.of(name, value), BrokerConfig.of(Map.of())))
                .isInstanceOf(InvalidConfigurationException.class).hasMessageContainingAll(name, cause);
    }
}
