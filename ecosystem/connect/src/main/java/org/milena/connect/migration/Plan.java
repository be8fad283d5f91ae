package org.milena.connect.migration;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.connect.mirror.MirrorCheckpointConnector;
import org.apache.kafka.connect.mirror.MirrorSourceConnector;
import org.milena.service.RegistryAccess;

/**
 * What one migration copies, and its form as the configs of MirrorMaker's two connectors.
 *
 * @param alias    the source's name in MirrorMaker. It is new for each migration, so the offsets of a deleted one never skip records
 * @param source   the Kafka client properties of the source
 * @param topics   includes {@link #SCHEMAS_TOPIC} if the schemas are mirrored
 * @param registry the source's registry, if the schemas are imported through its API
 */
record Plan(String name, String alias, Map<String, String> source, List<String> topics, List<String> groups, Optional<RegistryAccess> registry,
            List<String> warnings, boolean completed, Baseline baseline, Report report) {

    static final String SCHEMAS_TOPIC = "_schemas";
    static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]{1,64}");

    private static final Pattern RECORDS_CONNECTOR = Pattern.compile("migration-(" + NAME + ")-records");
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String SOURCE = "source.cluster.";
    private static final String ALIAS = SOURCE + "alias";
    private static final String TOPICS = "migration.topics";
    private static final String GROUPS = "migration.groups";
    private static final String WARNINGS = "migration.warnings";
    private static final String COMPLETED = "migration.completed";
    private static final String BASELINE = "migration.baseline";
    private static final String REPORT = "migration.report";
    private static final String REGISTRY_URL = "migration.registry.url";
    private static final String REGISTRY_USER = "migration.registry.user";
    private static final String REGISTRY_PASSWORD = "migration.registry.password";
    private static final int MAX_TASKS = 4;
    /** The producer checks the uncompressed size, which can exceed the topic's limit for compressed batches. */
    private static final int MIN_REQUEST_BYTES = 32 << 20;
    /** With exactly-once, the producer is flushed after each poll, so it never buffers more than the task has in memory already. */
    private static final int TRANSACTIONAL_REQUEST_BYTES = 1 << 30;
    /** By default, MirrorMaker's consumer makes the source create a deleted topic again. */
    private static final Map<String, String> READ_ONLY_SOURCE = Map.of("source.consumer.allow.auto.create.topics", "false");

    static String recordsConnector(String name) {
        return "migration-" + name + "-records";
    }

    /** Returns nothing for a connector that is not the records connector of a migration. */
    static Optional<Plan> of(String connector, Map<String, String> config) {
        Matcher matcher = RECORDS_CONNECTOR.matcher(connector);
        if (!matcher.matches() || !config.keySet().containsAll(List.of(TOPICS, GROUPS, WARNINGS, ALIAS))) {
            return Optional.empty();
        }
        Map<String, String> source = new HashMap<>();
        for (String key : List.of("bootstrap.servers", "security.protocol", "sasl.mechanism", "sasl.jaas.config", "ssl.truststore.type",
                "ssl.truststore.certificates", "ssl.keystore.type", "ssl.keystore.certificate.chain", "ssl.keystore.key")) {
            Optional.ofNullable(config.get(SOURCE + key)).ifPresent(value -> source.put(key, value));
        }
        try {
            Optional<RegistryAccess> registry = Optional.ofNullable(config.get(REGISTRY_URL))
                    .map(url -> new RegistryAccess(URI.create(url), config.get(REGISTRY_USER), config.get(REGISTRY_PASSWORD)));
            return Optional.of(new Plan(matcher.group(1), config.get(ALIAS), source, list(config.get(TOPICS)), list(config.get(GROUPS)), registry,
                    list(config.get(WARNINGS)), Boolean.parseBoolean(config.get(COMPLETED)),
                    config.containsKey(BASELINE) ? JSON.readValue(config.get(BASELINE), Baseline.class) : Baseline.UNKNOWN,
                    config.containsKey(REPORT) ? JSON.readValue(config.get(REPORT), Report.class) : Report.NONE));
        } catch (JsonProcessingException | IllegalArgumentException edited) {
            return Optional.empty();
        }
    }

    /** Adds what keeps the source unchanged to the config of a records connector or of one of its tasks. Any other config is returned as it is. */
    static Map<String, String> withReadOnlySource(Map<String, String> config) {
        if (!config.containsKey(TOPICS) || !config.containsKey(ALIAS)) {
            return config;
        }
        Map<String, String> result = new HashMap<>(config);
        result.putAll(READ_ONLY_SOURCE);
        return result;
    }

    private static List<String> list(String json) throws JsonProcessingException {
        return JSON.readTree(json).valueStream().map(each -> each.asText()).toList();
    }

    /** A dollar sign is escaped so that Connect does not take it for a config provider's placeholder. */
    private static String json(Object value) {
        return JSON.valueToTree(value).toString().replace("$", "\\u0024");
    }

    String recordsConnector() {
        return recordsConnector(name);
    }

    String offsetsConnector() {
        return "migration-" + name + "-offsets";
    }

    /** MirrorMaker passes groups to its tasks as a comma-separated list, so it would take some ids for those of other groups. */
    List<String> syncedGroups() {
        return groups.stream().filter(group -> !group.contains(",") && group.equals(group.trim())).toList();
    }

    List<String> connectors() {
        return syncedGroups().isEmpty() || completed ? List.of(recordsConnector()) : List.of(recordsConnector(), offsetsConnector());
    }

    /** MirrorMaker's own topics in the target. */
    List<String> internalTopics() {
        return syncedGroups().isEmpty() ? List.of() : List.of("mm2-offset-syncs." + alias + ".internal", alias + ".checkpoints.internal");
    }

    String bootstrapServers() {
        return source.getOrDefault("bootstrap.servers", "");
    }

    boolean mirrorsSchemas() {
        return topics.contains(SCHEMAS_TOPIC);
    }

    Plan withWarnings(List<String> all) {
        return new Plan(name, alias, source, topics, groups, registry, all, completed, baseline, report);
    }

    Plan withBaseline(Baseline atStart) {
        return new Plan(name, alias, source, topics, groups, registry, warnings, completed, atStart, report);
    }

    Map<String, String> recordsConfig(short replicationFactor, int maxMessageBytes, boolean exactlyOnce) {
        Map<String, String> config = commonConfig();
        config.put("connector.class", MirrorSourceConnector.class.getName());
        config.put("tasks.max", String.valueOf(MAX_TASKS));
        config.put("exactly.once.support", exactlyOnce ? "required" : "requested");
        config.putAll(READ_ONLY_SOURCE);
        config.put("source.consumer.isolation.level", "read_committed");
        config.put("source.consumer.max.poll.records", "5000"); // each poll is one transaction
        config.put("source.consumer.interceptor.classes", NegativeTimestamps.class.getName());
        config.put("replication.factor", String.valueOf(replicationFactor));
        config.put("refresh.topics.interval.seconds", "30");
        config.put("heartbeats.replication.enabled", "false");
        // MirrorMaker drops all of a topic's configs if the target refuses one, and ignores those that the source's brokers set.
        config.put("sync.topic.configs.enabled", "false");
        config.put("sync.topic.acls.enabled", "false");
        config.put("emit.offset-syncs.enabled", String.valueOf(!syncedGroups().isEmpty()));
        if (!syncedGroups().isEmpty()) {
            config.put("offset-syncs.topic.location", "target");
            config.put("offset-syncs.topic.replication.factor", String.valueOf(replicationFactor));
            config.put("offset.lag.max", "0");
        }
        config.put("producer.override.compression.type", "lz4");
        String requestBytes = String.valueOf(Math.max(exactlyOnce ? TRANSACTIONAL_REQUEST_BYTES : MIN_REQUEST_BYTES, maxMessageBytes));
        config.put("producer.override.max.request.size", requestBytes);
        config.put("producer.override.buffer.memory", requestBytes);
        config.putAll(Map.of(TOPICS, json(topics), GROUPS, json(groups), WARNINGS, json(warnings), BASELINE, json(baseline)));
        registry.ifPresent(access -> config.put(REGISTRY_URL, access.url().toString()));
        registry.filter(access -> access.user() != null)
                .ifPresent(access -> config.putAll(Map.of(REGISTRY_USER, access.user(), REGISTRY_PASSWORD, access.password())));
        return config;
    }

    Map<String, String> offsetsConfig(short replicationFactor) {
        Map<String, String> config = commonConfig();
        config.put("connector.class", MirrorCheckpointConnector.class.getName());
        config.put("groups", patterns(syncedGroups()));
        config.put("groups.exclude", "");
        config.put("offset-syncs.topic.location", "target");
        config.put("checkpoints.topic.replication.factor", String.valueOf(replicationFactor));
        config.put("refresh.groups.interval.seconds", "30");
        config.put("emit.checkpoints.interval.seconds", "2");
        config.put("sync.group.offsets.enabled", "true");
        config.put("sync.group.offsets.interval.seconds", "2");
        return config;
    }

    /** The change to the records connector's config after the cut-over: it can never copy again, and the source's secrets are removed. */
    Map<String, String> completionPatch(Report result) {
        Map<String, String> patch = new HashMap<>(Map.of(COMPLETED, "true", "enabled", "false", WARNINGS, json(warnings)));
        source.keySet().stream().filter(key -> !key.equals("bootstrap.servers")).forEach(key -> patch.put(SOURCE + key, null));
        patch.put(REGISTRY_PASSWORD, null);
        patch.put(BASELINE, null);
        patch.put(REPORT, json(result.abridged()));
        return patch;
    }

    private Map<String, String> commonConfig() {
        Map<String, String> config = new HashMap<>();
        source.forEach((key, value) -> config.put(SOURCE + key, value));
        config.put(ALIAS, alias);
        config.put("target.cluster.alias", "milena");
        config.put("replication.policy.class", SameNamePolicy.class.getName());
        config.put("topics", patterns(topics));
        config.put("topics.exclude", "");
        for (String converter : List.of("key.converter", "value.converter", "header.converter")) {
            config.put(converter, "org.apache.kafka.connect.converters.ByteArrayConverter");
        }
        return config;
    }

    /** MirrorMaker takes regular expressions, separated by commas. */
    private static String patterns(Collection<String> names) {
        return names.stream().map(name -> name.codePoints().mapToObj(Plan::literal).collect(Collectors.joining())).collect(Collectors.joining(","));
    }

    private static String literal(int character) {
        if (Character.isLetterOrDigit(character) || character == '-' || character == '_') {
            return Character.toString(character);
        }
        return character == '.' ? "\\." : "\\x{" + Integer.toHexString(character) + "}";
    }

    @Override
    public String toString() {
        return "migration " + name + " from " + bootstrapServers();
    }
}
