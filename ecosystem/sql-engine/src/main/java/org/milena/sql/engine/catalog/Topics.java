package org.milena.sql.engine.catalog;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.milena.schema.client.RegistryClientException;
import org.milena.sql.message.Correction;
import org.milena.sql.message.Suggestion;
import org.milena.sql.message.Warning;

/**
 * The topics that one user can see, as tables. It serves one request on one thread: each table is derived once, so that a statement is planned
 * with consistent columns. An unavailable broker is a {@link KafkaException}, and an unavailable registry a {@link RegistryClientException}.
 */
public final class Topics implements AutoCloseable {

    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9._-]{1,249}");
    private static final int MAX_INSPECTED = 3;

    private final Connection connection;
    private final Map<String, Correction> corrections;
    private final Map<String, Optional<TopicTable>> tables = new HashMap<>();
    /** Only the last few topics are kept with their samples, which can have several megabytes. */
    private final Deque<CorrectedTopic> inspected = new ArrayDeque<>();
    private Admin admin;

    /** @param corrections by topic */
    public Topics(Connection connection, Map<String, Correction> corrections) {
        this.connection = connection;
        this.corrections = corrections;
    }

    /** Whether a topic belongs to the broker, the registry or a service. Such topics are not listed, and cannot be written. */
    public static boolean isInternal(String topic) {
        return topic.startsWith("__") || topic.startsWith("_milena-") || topic.equals("_schemas");
    }

    public static boolean isValidName(String topic) {
        return NAME.matcher(topic).matches() && !topic.equals(".") && !topic.equals("..");
    }

    /** Returns the names of the topics, sorted. */
    public List<String> names() {
        return await(admin().listTopics().names()).stream().filter(name -> !isInternal(name)).sorted().toList();
    }

    /**
     * Returns a topic's table. It is empty if there is no such topic, or if the user may not know.
     *
     * @throws TableProblem if the correction is not valid, or the user lacks a right that the columns depend on
     */
    public Optional<TopicTable> table(String topic) {
        return tables.computeIfAbsent(topic, name -> inspect(name).map(CorrectedTopic::table));
    }

    public Optional<TopicDescription> describe(String topic) {
        try {
            return isValidName(topic) ? Optional.of(await(admin().describeTopics(List.of(topic)).allTopicNames()).get(topic)) : Optional.empty();
        } catch (UnknownTopicOrPartitionException | InvalidTopicException | TopicAuthorizationException e) {
            return Optional.empty();
        }
    }

    /** Returns the other ways to read a topic that its recent records point to, the most useful first. It throws as {@link #table} does. */
    public List<Suggestion> suggestions(String topic) {
        return inspect(topic).map(Suggestions::of).orElse(List.of());
    }

    /**
     * Checks a correction that is about to be stored against the recent records. One that is already stored keeps working if they change.
     *
     * @throws TableProblem with the remedy
     */
    public void checkNewCorrection(String topic) {
        inspect(topic).ifPresent(CorrectedTopic::check);
    }

    /** Warns of sources whose columns are an envelope around the data, whose first change events are gone, or that have {@link TableWarnings}. */
    public List<Warning> warnings(Collection<String> read) {
        List<Warning> warnings = new ArrayList<>();
        for (TopicTable table : read.stream().flatMap(topic -> table(topic).stream()).toList()) {
            (table.layout().changeEvents() ? deletedEvents(table) : Suggestions.warning(table)).ifPresent(warnings::add);
            inspect(table.topic()).map(TableWarnings::of).ifPresent(warnings::addAll);
        }
        return warnings;
    }

    /** This is no reason to refuse the statement, because a later snapshot may have repeated every row. */
    private Optional<Warning> deletedEvents(TopicTable table) {
        Map<TopicPartition, OffsetSpec> starts = IntStream.range(0, table.partitions()).boxed()
                .collect(Collectors.toMap(partition -> new TopicPartition(table.topic(), partition), partition -> OffsetSpec.earliest()));
        if (await(admin().listOffsets(starts).all()).values().stream().allMatch(start -> start.offset() == 0)) {
            return Optional.empty();
        }
        return Optional.of(new Warning("CHANGE_EVENTS_DELETED", "The oldest change events of " + table.topic() + " have been deleted, so the table "
                + "lacks any row that has had no change or snapshot since. To keep all rows, set cleanup.policy=compact and take a new snapshot."));
    }

    private Optional<CorrectedTopic> inspect(String topic) {
        Optional<CorrectedTopic> found = inspected.stream().filter(each -> each.table().topic().equals(topic)).findFirst();
        if (found.isEmpty()) {
            found = describe(topic).map(description -> new CorrectedTopic(new TopicEvidence(connection, description, isCompacted(topic)),
                    corrections.getOrDefault(topic, Correction.NONE)));
            found.ifPresent(inspected::addFirst);
        }
        if (inspected.size() > MAX_INSPECTED) {
            inspected.removeLast();
        }
        return found;
    }

    private boolean isCompacted(String topic) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        try {
            ConfigEntry policy = await(admin().describeConfigs(List.of(resource)).all()).get(resource).get(TopicConfig.CLEANUP_POLICY_CONFIG);
            return policy != null && policy.value() != null && policy.value().contains(TopicConfig.CLEANUP_POLICY_COMPACT);
        } catch (TopicAuthorizationException e) {
            throw TableProblem.forbidden("You need the right READ or WRITE on the topic " + topic + ". Apache Kafka also requires "
                    + "DESCRIBE_CONFIGS, to find out whether the topic is compacted.");
        }
    }

    public Connection connection() {
        return connection;
    }

    public Admin admin() {
        if (admin == null) {
            admin = admin(connection);
        }
        return admin;
    }

    public static Admin admin(Connection connection) {
        Properties properties = connection.properties();
        properties.put("enable.metrics.push", "false");
        return Admin.create(properties);
    }

    /** Waits for the result, which the admin client limits in time, and throws Kafka's own exception. */
    public static <T> T await(KafkaFuture<T> future) {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof KafkaException cause ? cause : new KafkaException(e.getCause());
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    @Override
    public void close() {
        if (admin != null) {
            admin.close(Duration.ZERO);
            admin = null;
        }
    }
}
