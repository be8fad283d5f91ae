package org.milena.broker.api.operation;

import java.util.Set;
import java.util.regex.Pattern;

/**
 * Tells the topics, groups and transactional ids that Milena creates for itself from those of applications, by their names. Lists hide the former by
 * default. It grants and denies nothing.
 *
 * <p>What carries an application's work belongs to the application, even if Milena chose the name: dead-letter topics, the groups of JMS
 * subscriptions and sink connectors, and the transactional ids of the resource adapter and of JMS sessions.
 */
public enum NameOwner {
    APPLICATION,
    /** Kafka's internal topics. */
    BROKER,
    SCHEMA_REGISTRY,
    /** The workers' group and topics, and the transactional ids of the workers and of source connectors. */
    CONNECT,
    /** The service's group, topic and transactional id, and the groups and transactional ids of persistent queries. */
    SQL,
    /** The topics in which a migration maps the source's offsets. */
    MIGRATION,
    /** The topics behind temporary JMS destinations. */
    JMS_REPLIES,
    /** The groups whose offsets record which dead letters are closed, and the transactions that replay or move records for an operator. */
    DEAD_LETTERS;

    /** Hides Milena's own groups. A group's lag still covers all its topics. */
    public static final NameLimits APPLICATION_GROUPS = new NameLimits(topic -> true, group -> ofGroup(group) == APPLICATION);

    private static final Set<String> KAFKA_TOPICS = Set.of("__consumer_offsets", "__transaction_state", "__share_group_state");
    private static final String SCHEMA_TOPIC = "_schemas";
    private static final String CONNECT_PREFIX = "_milena-connect";
    private static final String CONNECT_LEADER = "connect-cluster-" + CONNECT_PREFIX;
    private static final String SQL_PREFIX = "_milena-sql";
    private static final String REPLY_PREFIX = "_milena-jms-reply-";
    /** A migration's name and eight random digits. The topics of another MirrorMaker lack the digits. */
    private static final String ALIAS = "[\\w-]{1,64}-[0-9a-f]{8}";
    private static final Pattern MIGRATION_TOPIC =
            Pattern.compile("mm2-offset-syncs\\." + ALIAS + "\\.internal|" + ALIAS + "\\.checkpoints\\.internal");
    private static final String REPLAY_SUFFIX = ".replayed";

    public static NameOwner ofTopic(String topic) {
        if (KAFKA_TOPICS.contains(topic)) {
            return BROKER;
        }
        if (topic.equals(SCHEMA_TOPIC)) {
            return SCHEMA_REGISTRY;
        }
        if (topic.startsWith(REPLY_PREFIX)) {
            return JMS_REPLIES;
        }
        return topic.endsWith(".internal") && MIGRATION_TOPIC.matcher(topic).matches() ? MIGRATION : byPrefix(topic);
    }

    public static NameOwner ofGroup(String group) {
        return group.endsWith(REPLAY_SUFFIX) ? DEAD_LETTERS : byPrefix(group);
    }

    public static NameOwner ofTransaction(String transactionalId) {
        if (transactionalId.startsWith("_milena-dead-letters-") || transactionalId.startsWith("_milena-move-")) {
            return DEAD_LETTERS;
        }
        return transactionalId.equals(CONNECT_LEADER) ? CONNECT : byPrefix(transactionalId);
    }

    private static NameOwner byPrefix(String name) {
        if (name.startsWith(CONNECT_PREFIX)) {
            return CONNECT;
        }
        return name.startsWith(SQL_PREFIX) ? SQL : APPLICATION;
    }

    /** Whether the name is one of Milena's own. */
    public boolean isInternal() {
        return this != APPLICATION;
    }
}
