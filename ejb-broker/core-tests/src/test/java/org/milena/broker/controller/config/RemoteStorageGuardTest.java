package org.milena.broker.controller.config;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.ConfigValidation;

/** What the comparison with Apache Kafka in {@code TieredStorageOnMilenaTest} does not show. */
class RemoteStorageGuardTest {

    private static final BrokerConfig TIERED = BrokerConfig.of(Map.of("remote.log.storage.system.enable", "true", "milena.remote.url", "file:/b"));
    private static final Map<String, String> ENABLED = Map.of("remote.storage.enable", "true");

    @Test
    void inheritedCompactionIsRefusedUnlessTheTopicOverridesIt() {
        BrokerConfig compacting = TIERED.with(Map.of("log.cleanup.policy", "compact,delete"), Map.of());
        assertThatThrownBy(() -> RemoteStorageGuard.checkConfigs("t", Map.of(), ENABLED, compacting))
                .isInstanceOf(InvalidConfigurationException.class).hasMessageContaining("only supports topics with cleanup.policy=delete");
        Map<String, String> deleting = Map.of("remote.storage.enable", "true", "cleanup.policy", "delete");
        assertThatCode(() -> RemoteStorageGuard.checkConfigs("t", Map.of(), deleting, compacting)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {"__consumer_offsets", "__transaction_state", "__share_group_state"})
    void internalTopicsAreRefused(String topic) {
        assertThatThrownBy(() -> RemoteStorageGuard.checkConfigs(topic, Map.of(), ENABLED, TIERED)).hasMessageContaining("internal topic " + topic);
    }

    @Test
    void spacesAroundTheValueDoNotHideThatATopicIsTiered() {
        Map<String, String> padded = Map.of("remote.storage.enable", " TRUE ");
        assertThatThrownBy(() -> RemoteStorageGuard.checkConfigs("t", padded, Map.of(), TIERED)).hasMessageContaining("without deleting remote data");
    }

    @Test
    void aTieredTopicCanBeDisabledOnABrokerWithoutTieredStorage() {
        Map<String, String> disabled = Map.of("remote.log.delete.on.disable", "true");
        assertThatCode(() -> RemoteStorageGuard.checkConfigs("t", ENABLED, disabled, BrokerConfig.of(Map.of()))).doesNotThrowAnyException();
    }

    @Test
    void whatRelease03AcceptedStaysAccepted() {
        Map<String, String> contradictory = Map.of("remote.storage.enable", "false", "cleanup.policy", "compact", "retention.ms", "1",
                "local.retention.ms", "2", "remote.copy.lag.ms", "3", "retention.bytes", "1", "local.retention.bytes", "-1",
                "remote.copy.lag.bytes", "3", "remote.log.copy.disable", "true", "remote.log.delete.on.disable", "true");
        for (BrokerConfig broker : new BrokerConfig[] {TIERED, BrokerConfig.of(Map.of())}) {
            assertThatCode(() -> {
                ConfigValidation.topic(contradictory, broker);
                RemoteStorageGuard.checkConfigs("__consumer_offsets", Map.of(), contradictory, broker);
                RemoteStorageGuard.checkConfigs("t", contradictory, Map.of(), broker);
            }).doesNotThrowAnyException();
        }
    }
}
