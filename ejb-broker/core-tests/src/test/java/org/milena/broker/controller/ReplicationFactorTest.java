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

/** How many replicas a topic gets when nobody has said it. */
class ReplicationFactorTest {

    private static final List<String> TOPICS = List.of("t", "__consumer_offsets", "__transaction_state");

    private static MetadataImage living(int brokers) {
        return MetadataImages.withBrokers(MetadataImages.empty("c"), 1,
                IntStream.rangeClosed(1, brokers).mapToObj(id -> new BrokerImage(id, "host", 9092, null)).toList());
    }

    /** Of an ordinary topic, and of the broker's own. */
    private static List<Integer> factors(int brokers, Map<String, String> settings) {
        BrokerConfig config = BrokerConfig.of(settings);
        Placement placement = new Placement(living(brokers));
        return TOPICS.stream().map(topic -> {
            int asked = InternalTopics.creatable(topic, config, placement).replicationFactor();
            return asked == -1 ? placement.replicationFactor(config, "default.replication.factor") : asked;
        }).toList();
    }

    @Test
    void threeOrAsManyAsThereAreNodes() {
        assertThat(factors(1, Map.of())).containsExactly(1, 1, 1);
        assertThat(factors(2, Map.of())).containsExactly(2, 2, 2);
        assertThat(factors(3, Map.of())).containsExactly(3, 3, 3);
        assertThat(factors(5, Map.of())).containsExactly(3, 3, 3);
    }

    @Test
    void whatIsSetHolds() {
        assertThat(factors(5, Map.of("default.replication.factor", "1", "offsets.topic.replication.factor", "4",
                "transaction.state.log.replication.factor", "2"))).containsExactly(1, 4, 2);
    }
}
