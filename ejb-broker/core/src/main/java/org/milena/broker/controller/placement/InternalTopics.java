package org.milena.broker.controller.placement;

import java.util.Map;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.milena.broker.config.BrokerConfig;

/** How topics look that the broker creates by itself: its own, and those that clients merely ask for. */
public final class InternalTopics {

    private InternalTopics() {
    }

    /** @param placement knows how many brokers there are to hold replicas */
    public static CreatableTopic creatable(String name, BrokerConfig config, Placement placement) {
        CreatableTopic topic = new CreatableTopic().setName(name).setNumPartitions(-1).setReplicationFactor((short) -1);
        if (name.equals(Topic.GROUP_METADATA_TOPIC_NAME)) {
            topic.setNumPartitions(config.intValue("offsets.topic.num.partitions"))
                    .setReplicationFactor((short) placement.replicationFactor(config, "offsets.topic.replication.factor"));
        } else if (name.equals(Topic.TRANSACTION_STATE_TOPIC_NAME)) {
            topic.setNumPartitions(config.intValue("transaction.state.log.num.partitions"))
                    .setReplicationFactor((short) placement.replicationFactor(config, "transaction.state.log.replication.factor"));
        }
        configs(name, config, topic.replicationFactor())
                .forEach((key, value) -> topic.configs().add(new CreatableTopicConfig().setName(key).setValue(value)));
        return topic;
    }

    /** Unless it is set, a decision needs two of three replicas, as in Kafka. Of two it needs one, or no broker could be restarted. */
    public static int transactionMinInSync(BrokerConfig config, int replicas) {
        String key = "transaction.state.log.min.isr";
        return Placement.isSet(config, key) || replicas < 3 ? config.intValue(key) : 2;
    }

    /** The settings of a topic of ours; empty for any other. */
    public static Map<String, String> configs(String name, BrokerConfig config, int replicas) {
        return switch (name) {
            case Topic.GROUP_METADATA_TOPIC_NAME -> Map.of("cleanup.policy", "compact", "compression.type", "producer",
                    "segment.bytes", String.valueOf(config.intValue("offsets.topic.segment.bytes")));
            case Topic.TRANSACTION_STATE_TOPIC_NAME -> Map.of("cleanup.policy", "compact", "compression.type", "uncompressed",
                    "min.insync.replicas", String.valueOf(transactionMinInSync(config, replicas)),
                    "segment.bytes", String.valueOf(config.intValue("transaction.state.log.segment.bytes")));
            default -> Map.of();
        };
    }
}
