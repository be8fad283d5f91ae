package org.milena.broker.controller.config;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.milena.broker.cluster.ClusterView;
import org.milena.broker.cluster.Member;
import org.milena.broker.config.SchemaRegistryKeys;
import org.milena.broker.controller.context.RegisteredBrokers;
import org.milena.broker.metadata.MetadataImages;

/** The conditions under which the schema registry's topic can become owned. */
class SchemaTopicGuardTest {

    private static final Map<String, String> OWNED = Map.of(SchemaRegistryKeys.OWNER, "cluster", "cleanup.policy", "compact");

    private static void check(String topic, int partitions, int levelOfOtherBroker) {
        RegisteredBrokers brokers = new RegisteredBrokers(1);
        brokers.update(new ClusterView(1, 1, 0, levelOfOtherBroker, List.of(new Member(1, 1, 0, Member.State.ACTIVE, List.of(), null, 4),
                new Member(2, 2, 0, Member.State.STOPPED, List.of(), null, levelOfOtherBroker))), Map.of());
        SchemaTopicGuard.checkConfigs(topic, partitions, OWNED, MetadataImages.empty("cluster"), brokers);
    }

    @Test
    void ownershipWaitsUntilEveryBrokerProtectsTheTopic() {
        assertThatThrownBy(() -> check("_schemas", 1, 3)).hasMessageContaining("[2] run an earlier release");
        assertThatCode(() -> check("_schemas", 1, 4)).doesNotThrowAnyException();
    }

    @Test
    void onlyTheRegistrysTopicNeedsOnePartition() {
        assertThatThrownBy(() -> check("_schemas", 2, 4)).hasMessageContaining("one partition");
        assertThatCode(() -> check("source._schemas", 2, 4)).doesNotThrowAnyException();
    }
}
