package org.milena.broker.controller.topic;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.requests.ApiError;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.controller.partition.PendingPartitions;
import org.milena.broker.controller.placement.Placement;
import org.milena.broker.log.NoSpaceException;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.metadata.MetadataStore.PartitionRow;
import org.milena.broker.metadata.SchemaTopic;

/** Adds partitions to topics; called on the serial executor. */
public final class PartitionCreation {

    private static final System.Logger LOG = System.getLogger(PartitionCreation.class.getName());

    private final AdminContext context;
    private final TopicChanges changes;
    private final PendingPartitions partitions;

    public PartitionCreation(AdminContext context, TopicChanges changes, PendingPartitions partitions) {
        this.context = context;
        this.changes = changes;
        this.partitions = partitions;
    }

    /** @param inTime throws when it is too late to begin */
    public CompletableFuture<CreatePartitionsResponseData> create(CreatePartitionsRequestData request, Runnable inTime) {
        Placement.checkTotal(request.topics().stream().mapToLong(this::added));
        Set<String> seen = new HashSet<>();
        Set<String> duplicates = new LinkedHashSet<>();
        request.topics().forEach(topic -> {
            if (!seen.add(topic.name())) {
                duplicates.add(topic.name());
            }
        });
        Publication publication = new Publication(context, partitions);
        List<CompletableFuture<CreatePartitionsTopicResult>> results = new ArrayList<>();
        duplicates.forEach(name -> results.add(CompletableFuture.completedFuture(result(name,
                new InvalidRequestException("Duplicate topic name.")))));
        for (CreatePartitionsTopic topic : request.topics()) {
            if (!duplicates.contains(topic.name())) {
                results.add(changes.run(topic.name(), () -> {
                    inTime.run();
                    return create(topic, request.validateOnly(), publication);
                }).handle((done, error) -> result(topic.name(), error == null ? null : TopicChanges.cause(error))));
            }
        }
        publication.leave();
        return CompletableFuture.allOf(results.toArray(CompletableFuture[]::new)).thenApply(done -> {
            CreatePartitionsResponseData response = new CreatePartitionsResponseData();
            results.forEach(result -> response.results().add(result.join()));
            return response;
        });
    }

    private long added(CreatePartitionsTopic request) {
        TopicImage topic = context.image().topic(request.name());
        return topic == null ? 0 : Math.max(0, (long) request.count() - topic.partitions().size());
    }

    private CompletableFuture<Void> create(CreatePartitionsTopic request, boolean validateOnly, Publication publication) {
        TopicImage topic = context.image().topic(request.name());
        List<PartitionRow> added = plan(request, topic);
        return validateOnly ? CompletableFuture.completedFuture(null) : make(topic, added, publication);
    }

    private List<PartitionRow> plan(CreatePartitionsTopic request, TopicImage topic) {
        if (topic == null) {
            throw new UnknownTopicOrPartitionException();
        }
        if (topic.internal()) {
            throw new InvalidPartitionsException("The number of partitions of " + topic.name() + " cannot be changed: "
                    + "it determines which partition stores the state of each group or transactional id, so that state would be lost.");
        }
        SchemaTopic.requireNotOwned(topic.name(), context.image(), "add partitions to");
        int existing = topic.partitions().size();
        if (request.count() == existing) {
            throw new InvalidPartitionsException("Topic already has " + existing + " partition(s).");
        }
        if (request.count() < existing) {
            throw new InvalidPartitionsException("The topic " + topic.name() + " currently has " + existing + " partition(s); "
                    + request.count() + " would not be an increase.");
        }
        int additional = request.count() - existing;
        int replicationFactor = topic.partitions().get(0).replicas().size();
        Placement placement = partitions.placement();
        if (request.assignments() == null) {
            return placement.place(existing, additional, replicationFactor);
        }
        if (request.assignments().size() != additional) {
            throw new InvalidReplicaAssignmentException("Attempted to add " + additional + " additional partition(s), but only "
                    + request.assignments().size() + " assignment(s) were specified.");
        }
        List<PartitionRow> rows = new ArrayList<>();
        for (int i = 0; i < additional; i++) {
            List<Integer> replicas = request.assignments().get(i).brokerIds();
            placement.checkManual(replicas, replicationFactor);
            rows.add(placement.planned(existing + i, replicas));
        }
        return rows;
    }

    /** As a new topic is made: see {@link TopicCreation}. */
    private CompletableFuture<Void> make(TopicImage topic, List<PartitionRow> rows, Publication publication) {
        TopicImage added = MetadataImages.withPartitions(topic, rows.stream().map(MetadataImages::partition).toList());
        CompletableFuture<Void> made;
        try {
            context.store().addPartitions(topic.id(), rows);
            made = publication.plan(added, () -> context.store().removePartitions(topic.id(), rows.get(0).index()));
        } catch (RuntimeException | Error e) {
            made = CompletableFuture.failedFuture(e);
        }
        return made.whenComplete((done, error) -> {
            if (error == null) {
                LOG.log(INFO, "Topic {0} now has {1} partitions", topic.name(), topic.partitions().size() + rows.size());
            } else if (!(TopicChanges.cause(error) instanceof NoSpaceException)) { // of which the log directory has told
                LOG.log(WARNING, "Partitions could not be added to topic " + topic.name(), TopicChanges.cause(error));
            }
        });
    }

    private static CreatePartitionsTopicResult result(String name, Throwable failure) {
        ApiError error = failure == null ? ApiError.NONE : ApiError.fromThrowable(failure);
        return new CreatePartitionsTopicResult().setName(name).setErrorCode(error.error().code()).setErrorMessage(error.message());
    }
}
