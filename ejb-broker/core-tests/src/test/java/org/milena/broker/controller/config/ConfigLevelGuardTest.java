package org.milena.broker.controller.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.broker.cluster.ClusterView;
import org.milena.broker.cluster.Feature;
import org.milena.broker.cluster.Member;
import org.milena.broker.config.BrokerKeys;
import org.milena.broker.config.GroupKeys;
import org.milena.broker.config.TopicKeys;
import org.milena.broker.controller.context.RegisteredBrokers;
import org.milena.common.config.ConfigKey;

/** Configs that an earlier release does not know wait for the end of a rolling upgrade. */
class ConfigLevelGuardTest {

    private static final Map<String, String> UNCLEAN = Map.of("unclean.leader.election.enable", "true");

    private static RegisteredBrokers brokers(int clusterLevel, int levelOfOther) {
        RegisteredBrokers brokers = new RegisteredBrokers(1);
        brokers.update(new ClusterView(1, 1, 0, clusterLevel, List.of(
                new Member(1, 1, 0, Member.State.ACTIVE, List.of(), null, Feature.CONFIGS_OF_0_4.level()),
                new Member(2, 2, 0, Member.State.STOPPED, List.of(), null, levelOfOther))), Map.of());
        return brokers;
    }

    private static void checkTopic(Map<String, String> changes, RegisteredBrokers brokers) {
        ConfigLevelGuard.check(TopicKeys.KEYS, changes, brokers);
    }

    @Test
    void theyAreRefusedWhileAnOlderBrokerCanReturn() {
        for (Map<String, String> changes : List.of(UNCLEAN, Map.of("preallocate", "false"))) {
            assertThatThrownBy(() -> checkTopic(changes, brokers(1, 1))).isInstanceOf(InvalidConfigurationException.class)
                    .hasMessageContaining("brokers [2] run an earlier release");
        }
    }

    @Test
    void schemaValidationIsRefusedWhileABrokerWouldIgnoreIt() {
        Map<String, String> validation = Map.of("milena.value.schema.validation", "id");
        assertThatThrownBy(() -> checkTopic(validation, brokers(3, 3))).hasMessageContaining("[2] run an earlier release");
        assertThatCode(() -> checkTopic(validation, brokers(4, 4))).doesNotThrowAnyException();
    }

    @Test
    void tieredStorageIsRefusedWhileABrokerWouldDeleteWithoutUploading() {
        Map<String, String> tiered = Map.of("remote.storage.enable", "True");
        assertThatThrownBy(() -> checkTopic(tiered, brokers(4, 4))).hasMessageContaining("run an earlier release");
        assertThatCode(() -> {
            checkTopic(tiered, brokers(Feature.CONFIGS_OF_0_4.level(), Feature.CONFIGS_OF_0_4.level()));
            checkTopic(Map.of("remote.storage.enable", "false", "local.retention.ms", "1", "remote.log.copy.disable", "true"), brokers(4, 4));
        }).doesNotThrowAnyException();
    }

    @Test
    void theChoiceOfSubjectsIsRefusedWhileABrokerWouldIgnoreIt() {
        Map<String, String> context = Map.of("confluent.schema.validation.context.name", ".eu");
        assertThatThrownBy(() -> checkTopic(context, brokers(4, 4))).hasMessageContaining("run an earlier release");
        assertThatCode(() -> checkTopic(context, brokers(Feature.CONFIGS_OF_0_4.level(), Feature.CONFIGS_OF_0_4.level()))).doesNotThrowAnyException();
    }

    @Test
    void aLimitOfTheDecompressedSizeIsRefusedWhileABrokerWouldIgnoreIt() {
        String name = "max.decompressed.message.bytes";
        assertThatThrownBy(() -> checkTopic(Map.of(name, "1000"), brokers(4, 4))).hasMessageContaining("run an earlier release");
        assertThatCode(() -> {
            checkTopic(Map.of(name, "2147483639"), brokers(4, 4));
            checkTopic(Map.of(name, " 2147483647"), brokers(4, 4));
            checkTopic(Map.of(name, "1000"), brokers(Feature.CONFIGS_OF_0_4.level(), Feature.CONFIGS_OF_0_4.level()));
        }).doesNotThrowAnyException();
    }

    @Test
    void kafkasDeadLetterConfigsAreRefusedWhileABrokerWouldIgnoreThem() {
        assertThatThrownBy(() -> checkTopic(Map.of("errors.deadletterqueue.group.enable", "true"), brokers(4, 4)))
                .hasMessageContaining("run an earlier release");
        assertThatCode(() -> checkTopic(Map.of("errors.deadletterqueue.group.enable", "false"), brokers(4, 4))).doesNotThrowAnyException();
    }

    @Test
    void aBrokerKeyThatAnEarlierReleaseKnowsOnlyForTopicsIsRefusedWithEveryValue() {
        assertThatThrownBy(() -> ConfigLevelGuard.check(BrokerKeys.KEYS, Map.of("max.decompressed.message.bytes", "2147483639"), brokers(4, 4)))
                .hasMessageContaining("run an earlier release");
    }

    @ParameterizedTest
    @CsvSource({"0.3, 4", "0.4, 5", "0.5, 6"})
    void everyDynamicKeyThatAReleaseLacksDeclaresAHigherLevel(String release, int level) throws IOException {
        List<String> released = Files.readAllLines(Path.of("src/test/resources/release/config-keys-" + release + ".txt"));
        List<ConfigKey> accepted = Stream.of(BrokerKeys.KEYS, TopicKeys.KEYS, GroupKeys.KEYS).flatMap(keys -> keys.all().values().stream())
                .filter(ConfigKey::actsWithoutRestart).filter(key -> !isDynamicIn(released, key))
                .filter(key -> key.level().applyAsInt(key.defaultValue()) <= level).toList();
        assertThat(accepted).extracting(ConfigKey::name).isEmpty();
    }

    private static boolean isDynamicIn(List<String> released, ConfigKey key) {
        return released.contains(key.scope().name().toLowerCase(Locale.ROOT) + " " + key.name() + " is dynamic");
    }

    @Test
    void everythingElseIsAccepted() {
        assertThatCode(() -> {
            checkTopic(UNCLEAN, brokers(1, 2));
            checkTopic(UNCLEAN, brokers(2, 1));
            checkTopic(Map.of("retention.ms", "1"), brokers(1, 1));
            checkTopic(Collections.singletonMap("preallocate", null), brokers(1, 1));
        }).doesNotThrowAnyException();
    }
}
