package org.milena.broker.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.controller.placement.InternalTopics;
import org.milena.broker.controller.placement.Placement;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImages;

/** Tests the replication factor of a topic whose creation request specifies none. */
class ReplicationFactorTest {

    private static final List<String> TOPICS = List.of("t", "__consumer_offsets", "__transaction_state");

    private static MetadataImage imageWithBrokers(int brokers) {
        return MetadataImages.withBrokers(MetadataImages.empty("c"), 1,
                IntStream.rangeClosed(1, brokers).mapToObj(id -> new BrokerImage(id, "host", 9092, null)).toList());
    }

    /** Returns the replication factors of a user topic and of two internal topics, in the order of {@link #TOPICS}. */
    private static List<Integer> factors(int brokers, Map<String, String> configs) {
        BrokerConfig config = BrokerConfig.of(configs);
        Placement placement = new Placement(imageWithBrokers(brokers));
        return TOPICS.stream().map(topic -> {
            int requested = InternalTopics.creatable(topic, config, placement).replicationFactor();
            return requested == -1 ? placement.replicationFactor(config, "default.replication.factor") : requested;
        }).toList();
    }

    @Test
    void theDefaultIsThreeCappedAtTheNumberOfBrokers() {
        assertThat(factors(1, Map.of())).containsExactly(1, 1, 1);
        assertThat(factors(2, Map.of())).containsExactly(2, 2, 2);
        assertThat(factors(3, Map.of())).containsExactly(3, 3, 3);
        assertThat(factors(5, Map.of())).containsExactly(3, 3, 3);
    }

    @Test
    void configuredFactorsOverrideTheDefault() {
        assertThat(factors(5, Map.of("default.replication.factor", "1", "offsets.topic.replication.factor", "4",
                "transaction.state.log.replication.factor", "2"))).containsExactly(1, 4, 2);
    }
}
