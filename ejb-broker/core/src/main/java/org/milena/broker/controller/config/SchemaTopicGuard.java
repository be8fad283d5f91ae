package org.milena.broker.controller.config;

import java.util.Map;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.authorizer.Decision;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.cluster.Feature;
import org.milena.broker.config.SchemaRegistryKeys;
import org.milena.broker.controller.context.RegisteredBrokers;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.SchemaTopic;

/** Keeps the schema registry's topic compacted and in one partition, and lets only administrators change its owner, in every ACL mode. */
public final class SchemaTopicGuard {

    private SchemaTopicGuard() {
    }

    /** Checks the configs that a topic is about to have. */
    public static void checkConfigs(String name, int partitions, Map<String, String> configs, MetadataImage image, RegisteredBrokers brokers) {
        if (configs.containsKey(SchemaRegistryKeys.OWNER)) {
            brokers.require(Feature.SCHEMA_REGISTRY, "Writing to the schema registry");
        }
        if (!SchemaTopic.isOwned(name, configs, image)) {
            return;
        }
        if (partitions != 1) {
            throw new InvalidConfigurationException("The schema registry needs topic " + name + " to have one partition, not " + partitions);
        }
        if (!configs.getOrDefault(TopicConfig.CLEANUP_POLICY_CONFIG, "").strip().equals(TopicConfig.CLEANUP_POLICY_COMPACT)) {
            throw new InvalidConfigurationException("Topic " + name + " must have cleanup.policy=compact, or retention would delete schemas");
        }
    }

    /** @param topic null if it does not exist */
    static void checkAlteration(TopicImage topic, Map<String, String> next, Authorization sender, MetadataImage image, RegisteredBrokers brokers) {
        if (topic == null) {
            return;
        }
        if (SchemaTopic.isOwned(topic.name(), topic.configs(), image) != SchemaTopic.isOwned(topic.name(), next, image)) {
            Decision decision = sender.authorize(Operation.ALTER_SECURITY_CONFIGS, Resource.CLUSTER);
            if (!decision.isAllowed()) {
                throw decision.error().exception("The request would change or remove " + SchemaRegistryKeys.OWNER + ". " + decision.reason());
            }
        }
        checkConfigs(topic.name(), topic.partitions().size(), next, image, brokers);
    }
}
