package org.milena.broker.controller.config;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.junit.jupiter.api.Test;
import org.milena.broker.cluster.ClusterView;
import org.milena.broker.cluster.LevelGate;
import org.milena.broker.cluster.Member;
import org.milena.broker.controller.context.RegisteredBrokers;

/** Configs that an earlier release does not know wait for the end of a rolling upgrade. */
class NewTopicConfigsTest {

    private static final Map<String, String> UNCLEAN = Map.of("unclean.leader.election.enable", "true");

    private static RegisteredBrokers brokers(int clusterLevel, int levelOfOther) {
        RegisteredBrokers brokers = new RegisteredBrokers(1);
        brokers.update(new ClusterView(1, 1, 0, clusterLevel, List.of(
                new Member(1, 1, 0, Member.State.ACTIVE, List.of(), null, LevelGate.RELEASE_0_4),
                new Member(2, 2, 0, Member.State.STOPPED, List.of(), null, levelOfOther))), Map.of());
        return brokers;
    }

    @Test
    void theyAreRefusedWhileAnOlderBrokerCanReturn() {
        for (Map<String, String> changes : List.of(UNCLEAN, Map.of("preallocate", "false"))) {
            assertThatThrownBy(() -> NewTopicConfigs.check(changes, brokers(1, 1))).isInstanceOf(InvalidConfigurationException.class)
                    .hasMessageContaining("brokers [2] run an earlier release");
        }
    }

    @Test
    void schemaValidationIsRefusedWhileABrokerWouldIgnoreIt() {
        Map<String, String> validation = Map.of("milena.value.schema.validation", "id");
        assertThatThrownBy(() -> NewTopicConfigs.check(validation, brokers(3, 3))).hasMessageContaining("[2] run an earlier release");
        assertThatCode(() -> NewTopicConfigs.check(validation, brokers(4, 4))).doesNotThrowAnyException();
    }

    @Test
    void theChoiceOfSubjectsIsRefusedWhileABrokerWouldIgnoreIt() {
        Map<String, String> context = Map.of("confluent.schema.validation.context.name", ".eu");
        assertThatThrownBy(() -> NewTopicConfigs.check(context, brokers(4, 4))).hasMessageContaining("run an earlier release");
        assertThatCode(() -> NewTopicConfigs.check(context, brokers(LevelGate.RELEASE_0_4, LevelGate.RELEASE_0_4))).doesNotThrowAnyException();
    }

    @Test
    void aLimitOfTheDecompressedSizeIsRefusedWhileABrokerWouldIgnoreIt() {
        String name = "max.decompressed.message.bytes";
        assertThatThrownBy(() -> NewTopicConfigs.check(Map.of(name, "1000"), brokers(4, 4))).hasMessageContaining("run an earlier release");
        assertThatCode(() -> {
            NewTopicConfigs.check(Map.of(name, "2147483639"), brokers(4, 4));
            NewTopicConfigs.check(Map.of(name, "1000"), brokers(LevelGate.RELEASE_0_4, LevelGate.RELEASE_0_4));
        }).doesNotThrowAnyException();
    }

    @Test
    void kafkasDeadLetterConfigsAreRefusedWhileABrokerWouldIgnoreThem() {
        for (String name : List.of("group.enable", "auto.create.topics.enable", "topic.name.prefix")) {
            Map<String, String> changes = Map.of("errors.deadletterqueue." + name, "true");
            assertThatThrownBy(() -> NewTopicConfigs.check(changes, brokers(4, 4))).hasMessageContaining("run an earlier release");
        }
        assertThatCode(() -> NewTopicConfigs.check(Map.of("errors.deadletterqueue.group.enable", "false"), brokers(4, 4))).doesNotThrowAnyException();
    }

    @Test
    void everythingElseIsAccepted() {
        assertThatCode(() -> {
            NewTopicConfigs.check(UNCLEAN, brokers(1, 2));
            NewTopicConfigs.check(UNCLEAN, brokers(2, 1));
            NewTopicConfigs.check(Map.of("retention.ms", "1"), brokers(1, 1));
            NewTopicConfigs.check(Collections.singletonMap("preallocate", null), brokers(1, 1));
        }).doesNotThrowAnyException();
    }
}
