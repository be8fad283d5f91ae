package org.milena.broker.config;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigException;
import org.milena.broker.cluster.Feature;
import org.milena.broker.log.LogConfig;
import org.milena.broker.log.RetentionGroups;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.common.config.ConfigKey;
import org.milena.common.config.ConfigKey.Scope;
import org.milena.common.config.ConfigKeys;

/** The topic configs with which retention waits: for groups, or for an operator after a restore. */
public final class RetentionKeys {

    public static final String GROUPS = RetentionGroups.CONFIG;
    public static final String MAX_HELD_BYTES = "milena.retention.max.held.bytes";

    public static final String CLEANUP_HELD = LogConfig.CLEANUP_HELD;

    public static final int MAX_GROUPS = 100;
    private static final int MAX_GROUP_ID_CHARS = 1_000;

    private RetentionKeys() {
    }

    static void define(ConfigKeys keys) {
        keys.key(GROUPS, Type.LIST, "", Scope.TOPIC).sinceLevel(Feature.RETENTION_GROUPS.level())
                .check(ConfigDef.LambdaValidator.with(RetentionKeys::checkGroups, () -> "up to " + MAX_GROUPS + " group ids"))
                .add("The consumer groups, Streams groups and share groups that retention waits for. retention.ms and retention.bytes delete only "
                        + "records that all of them have consumed, and nothing while one has no offset. It cannot be combined with compaction.");
        keys.key(MAX_HELD_BYTES, Type.LONG, "-1", Scope.TOPIC).in(ConfigKey.Unit.BYTES).sinceLevel(Feature.RETENTION_GROUPS.level())
                .check(ConfigDef.LambdaValidator.with(RetentionKeys::checkLimit, () -> "-1, or at least 1"))
                .add("The bytes of a partition that a group in " + GROUPS + " may hold, from its oldest unfinished record on. At this size, "
                        + "producers are refused with POLICY_VIOLATION. With -1, only milena.log.dir.min.free limits them.");
        keys.key(CLEANUP_HELD, Type.BOOLEAN, "false", Scope.TOPIC).sinceLevel(Feature.CLEANUP_HOLD.level())
                .add("Suspends retention and compaction, and the expiry of committed offsets in this topic. A restore from a recovery point sets "
                        + "it. Deleting it releases the topic.");
    }

    private static void checkGroups(String name, Object value) {
        List<?> groups = (List<?>) value;
        if (groups.size() > MAX_GROUPS) {
            throw new ConfigException(name + " can name at most " + MAX_GROUPS + " groups, but names " + groups.size());
        }
        if (groups.stream().map(String::valueOf).anyMatch(group -> group.isEmpty() || group.length() > MAX_GROUP_ID_CHARS)) {
            throw new ConfigException("Each group id in " + name + " must have 1 to " + MAX_GROUP_ID_CHARS + " characters");
        }
        // Taken literally, these would name groups that never exist, and the topic would keep everything.
        if (!groups.isEmpty() && String.valueOf(groups.get(0)).startsWith("[") && String.valueOf(groups.get(groups.size() - 1)).endsWith("]")) {
            throw new ConfigException(name + " must be group ids separated by commas, without brackets. Only kafka-configs needs those");
        }
        if (groups.contains("*")) {
            throw new ConfigException(name + " has no wildcard. Name each group");
        }
    }

    private static void checkLimit(String name, Object value) {
        if ((Long) value < 1 && (Long) value != -1) {
            throw new ConfigException(name, value, "Value must be at least 1, or -1 for no limit");
        }
    }

    /**
     * The groups that a topic's own configs name, each once.
     *
     * @param configs need not be valid
     */
    public static List<String> groups(Map<String, String> configs) {
        return RetentionGroups.parse(configs.get(GROUPS));
    }

    /** Whether the topic exists and its retention waits for the group. */
    public static boolean waitsFor(MetadataImage image, String topic, String group) {
        TopicImage found = image.topic(topic);
        return found != null && groups(found.configs()).contains(group);
    }
}
