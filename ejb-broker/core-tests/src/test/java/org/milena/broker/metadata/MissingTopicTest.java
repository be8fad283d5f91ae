package org.milena.broker.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.milena.broker.metadata.MetadataStore.Changes;
import org.milena.broker.metadata.MetadataStore.PartitionRow;
import org.milena.broker.metadata.MetadataStore.TopicRow;

/** Tests that a broker distinguishes a deleted topic from one that is merely missing from the metadata store. */
class MissingTopicTest {

    private static final Uuid ORDERS = new Uuid(1, 1);

    private static MetadataImage imageWithoutTopic(Set<Uuid> deleted) {
        TopicRow orders = new TopicRow(ORDERS, "orders", false, false, List.of(new PartitionRow(0, 1, 0, List.of(1), List.of(1), 1)), Map.of());
        MetadataImage before = MetadataImages.apply(MetadataImages.empty("c"), new Changes(1, true, List.of(orders), Set.of(), null, Set.of()), 1,
                List.of());
        assertThat(before.topic("orders")).isNotNull();
        return MetadataImages.apply(before, new Changes(2, true, List.of(), Set.of(), null, deleted), 1, List.of());
    }

    @Test
    void logsOfAMissingTopicAreKeptUnlessItIsMarkedDeleted() {
        assertThat(imageWithoutTopic(Set.of(ORDERS)).underway().deleted()).containsOnlyKeys(ORDERS);
        MetadataImage lost = imageWithoutTopic(Set.of());
        assertThat(lost.topic("orders")).isNull();
        assertThat(lost.underway().deleted()).isEmpty();
    }
}
