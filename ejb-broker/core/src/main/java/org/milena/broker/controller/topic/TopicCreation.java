package org.milena.broker.controller.topic;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.requests.ApiError;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.ConfigDescriber;
import org.milena.broker.config.ConfigValidation;
import org.milena.broker.config.TopicKeys;
import org.milena.broker.controller.config.ConfigLevelGuard;
import org.milena.broker.controller.config.JmsRetention;
import org.milena.broker.controller.config.RemoteStorageGuard;
import org.milena.broker.controller.config.RetentionGroupsGuard;
import org.milena.broker.controller.config.SchemaTopicGuard;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.controller.partition.PendingPartitions;
import org.milena.broker.controller.placement.Placement;
import org.milena.broker.log.NoSpaceException;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.metadata.MetadataStore.PartitionRow;
import org.milena.broker.metadata.MetadataStore.TopicRow;

/** Creates topics; called on the serial executor. */
public final class TopicCreation {

    private static final System.Logger LOG = System.getLogger(TopicCreation.class.getName());

    private final AdminContext context;
    private final TopicChanges changes;
    private final PendingPartitions partitions;
    /** Names whose logs are being made, by their form without collision characters. */
    private final Map<String, String> beingMade = new HashMap<>();

    public TopicCreation(AdminContext context, TopicChanges changes, PendingPartitions partitions) {
        this.context = context;
        this.changes = changes;
        this.partitions = partitions;
    }

    /** @param inTime throws when it is too late to begin */
    public CompletableFuture<CreateTopicsResponseData> create(CreateTopicsRequestData request, Runnable inTime) {
        Placement.checkTotal(request.topics().stream().mapToLong(this::partitions));
        Map<String, Integer> occurrences = new HashMap<>();
        request.topics().forEach(topic -> occurrences.merge(topic.name(), 1, Integer::sum));
        Publication publication = new Publication(context, partitions);
        Placement placement = partitions.placement();
        Map<String, CompletableFuture<CreatableTopicResult>> results = new LinkedHashMap<>();
        for (CreatableTopic topic : request.topics()) {
            if (!results.containsKey(topic.name())) {
                results.put(topic.name(), changes.run(topic.name(), () -> {
                    inTime.run();
                    return create(topic, occurrences.get(topic.name()), request.validateOnly(), placement, publication);
                }).exceptionally(error -> failure(topic.name(), TopicChanges.cause(error))));
            }
        }
        publication.leave();
        return CompletableFuture.allOf(results.values().toArray(CompletableFuture[]::new)).thenApply(done -> {
            CreateTopicsResponseData response = new CreateTopicsResponseData();
            results.values().forEach(result -> response.topics().add(result.join()));
            return response;
        });
    }

    /**
     * Creates a topic with a given id.
     *
     * @param beforeStoring runs once the topic has been found valid
     */
    public CompletableFuture<Void> create(CreatableTopic topic, Uuid id, Runnable beforeStoring) {
        return changes.run(topic.name(), () -> {
            checkName(topic.name(), 1);
            TopicRow row = plan(topic, partitions.placement());
            beforeStoring.run();
            return make(new TopicRow(id, row.name(), false, false, row.partitions(), row.configs()), new Publication(context, partitions).begun());
        });
    }

    private CompletableFuture<CreatableTopicResult> create(CreatableTopic topic, int occurrences, boolean validateOnly,
                                                           Placement placement, Publication publication) {
        checkName(topic.name(), occurrences);
        TopicRow row = plan(topic, placement);
        return validateOnly ? CompletableFuture.completedFuture(success(row)) : make(row, publication).thenApply(made -> success(row));
    }

    private String collision(String name) {
        String unified = Topic.unifyCollisionChars(name);
        return context.image().topicsByName().keySet().stream()
                .filter(other -> Topic.hasCollisionChars(other) && Topic.unifyCollisionChars(other).equals(unified))
                .findFirst().orElse(beingMade.get(unified));
    }

    private void checkName(String name, int occurrences) {
        if (occurrences > 1) {
            throw new InvalidRequestException("Duplicate topic name.");
        }
        if (name.equals("__cluster_metadata")) {
            throw new InvalidRequestException("Creation of internal topic __cluster_metadata is prohibited.");
        }
        Topic.validate(name);
        if (context.image().topic(name) != null) {
            throw new TopicExistsException("Topic '" + name + "' already exists.");
        }
        String existing = Topic.hasCollisionChars(name) ? collision(name) : null;
        if (existing != null) {
            throw new InvalidTopicException("Topic '" + name + "' collides with existing topic: " + existing);
        }
    }

    private TopicRow plan(CreatableTopic topic, Placement placement) {
        Map<String, String> configs = new LinkedHashMap<>();
        topic.configs().forEach(config -> configs.put(config.name(), config.value()));
        JmsRetention.keepGroups(topic.name(), Map.of(), configs, context.image());
        ConfigValidation.topic(configs, context.config().get());
        RemoteStorageGuard.checkConfigs(topic.name(), Map.of(), configs, context.config().get());
        ConfigLevelGuard.check(TopicKeys.KEYS, configs, partitions.registeredBrokers());
        RetentionGroupsGuard.checkConfigs(topic.name(), configs, context.config().get());
        List<PartitionRow> rows = topic.assignments().isEmpty() ? automatic(topic, placement) : manual(topic, placement);
        SchemaTopicGuard.checkConfigs(topic.name(), rows.size(), configs, context.image(), partitions.registeredBrokers());
        return new TopicRow(Uuid.randomUuid(), topic.name(), Topic.isInternal(topic.name()), false, rows, configs);
    }

    /** As many as are asked for; what makes no sense counts nothing, and is told later. */
    private long partitions(CreatableTopic topic) {
        return !topic.assignments().isEmpty() ? topic.assignments().size()
                : topic.numPartitions() == -1 ? context.config().get().intValue("num.partitions") : Math.max(0, topic.numPartitions());
    }

    private List<PartitionRow> automatic(CreatableTopic topic, Placement placement) {
        if (topic.replicationFactor() < -1 || topic.replicationFactor() == 0) {
            throw new InvalidReplicationFactorException("Replication factor must be larger than 0, or -1 to use the default value.");
        }
        if (topic.numPartitions() < -1 || topic.numPartitions() == 0) {
            throw new InvalidPartitionsException("Number of partitions was set to an invalid non-positive value.");
        }
        BrokerConfig config = context.config().get();
        int partitions = topic.numPartitions() == -1 ? config.intValue("num.partitions") : topic.numPartitions();
        int replicas = topic.replicationFactor() == -1 ? placement.replicationFactor(config, "default.replication.factor")
                : topic.replicationFactor();
        return placement.place(0, partitions, replicas);
    }

    private List<PartitionRow> manual(CreatableTopic topic, Placement placement) {
        if (topic.replicationFactor() != -1) {
            throw new InvalidRequestException("A manual partition assignment was specified, but replication factor was not set to -1.");
        }
        if (topic.numPartitions() != -1) {
            throw new InvalidRequestException("A manual partition assignment was specified, but numPartitions was not set to -1.");
        }
        PartitionRow[] rows = new PartitionRow[topic.assignments().size()];
        int replicationFactor = -1;
        for (CreatableReplicaAssignment assignment : topic.assignments()) {
            placement.checkManual(assignment.brokerIds(), replicationFactor);
            replicationFactor = assignment.brokerIds().size();
            int index = assignment.partitionIndex();
            if (index < 0 || index >= rows.length) {
                throw new InvalidReplicaAssignmentException("partitions should be a consecutive 0-based integer sequence");
            }
            if (rows[index] != null) {
                throw new InvalidReplicaAssignmentException("Found multiple manual partition assignments for partition " + index);
            }
            rows[index] = placement.planned(index, assignment.brokerIds());
        }
        return List.of(rows);
    }

    /**
     * The database first, with partitions that have never had a leader. Then brokers make the logs, and the partitions get their leaders. What a
     * crash cuts short the next start completes, as nobody can have written to it; a log that can't be made takes all back.
     */
    private CompletableFuture<Void> make(TopicRow row, Publication publication) {
        TopicImage topic = MetadataImages.topic(row);
        String unified = Topic.unifyCollisionChars(row.name());
        if (Topic.hasCollisionChars(row.name())) {
            beingMade.put(unified, row.name());
        }
        CompletableFuture<Void> made;
        try {
            made = plan(row, topic, publication);
        } catch (RuntimeException | Error e) {
            made = CompletableFuture.failedFuture(e);
        }
        return made.whenCompleteAsync((led, error) -> {
            beingMade.remove(unified, row.name());
            if (error == null) {
                LOG.log(INFO, "Created topic {0} with id {1} and {2} partition(s), configs {3}", topic.name(), topic.id(),
                        topic.partitions().size(), topic.configs());
            } else if (!(TopicChanges.cause(error) instanceof NoSpaceException)) { // of which the log directory has told
                LOG.log(WARNING, "Topic " + row.name() + " could not be created", TopicChanges.cause(error));
            }
        }, context.serial());
    }

    private CompletableFuture<Void> plan(TopicRow row, TopicImage topic, Publication publication) {
        try {
            context.store().createTopic(row);
        } catch (TopicExistsException e) {
            TopicRow left = context.store().load().topics().stream().filter(known -> known.name().equals(row.name())).findFirst()
                    .orElseThrow(() -> e);
            if (left.partitions().stream().anyMatch(partition -> partition.leaderEpoch() >= 0)) {
                throw e;
            }
            // An attempt that failed, or whose outcome nobody knew, left it.
            context.store().deleteTopic(left.id());
            return new Publication(context, partitions).begun().takeBack(MetadataImages.topic(left))
                    .thenComposeAsync(gone -> plan(row, topic, new Publication(context, partitions).begun()), context.serial());
        }
        return publication.plan(topic, () -> context.store().deleteTopic(topic.id()));
    }

    private CreatableTopicResult success(TopicRow row) {
        CreatableTopicResult result = new CreatableTopicResult().setName(row.name()).setTopicId(row.id()).setErrorMessage(null)
                .setNumPartitions(row.partitions().size()).setReplicationFactor((short) row.partitions().get(0).replicas().size());
        for (ConfigDescriber.Entry entry : ConfigDescriber.topic(context.config().get(), row.configs())) {
            result.configs().add(new CreatableTopicConfigs().setName(entry.key().name()).setValue(entry.value())
                    .setReadOnly(false).setConfigSource(entry.source().id()).setIsSensitive(entry.key().sensitive()));
        }
        return result;
    }

    private static CreatableTopicResult failure(String name, Throwable e) {
        ApiError error = ApiError.fromThrowable(e);
        return new CreatableTopicResult().setName(name).setErrorCode(error.error().code()).setErrorMessage(error.messageWithFallback())
                .setNumPartitions(-1).setReplicationFactor((short) -1);
    }
}
