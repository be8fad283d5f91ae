package org.milena.broker.controller.topic;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicDeletionDisabledException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.requests.ApiError;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.controller.context.DeletionMarker;
import org.milena.broker.controller.partition.PendingPartitions;
import org.milena.broker.metadata.BucketOwner;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.OutcomeUnknownException;
import org.milena.broker.metadata.RemoteDeletions;
import org.milena.broker.metadata.SchemaTopic;

/** Deletes topics; called on the serial executor. */
public final class TopicDeletion {

    private static final System.Logger LOG = System.getLogger(TopicDeletion.class.getName());

    private final AdminContext context;
    private final TopicChanges changes;
    private final PendingPartitions partitions;
    private final DeletionMarker marker;

    public TopicDeletion(AdminContext context, TopicChanges changes, PendingPartitions partitions, DeletionMarker marker) {
        this.context = context;
        this.changes = changes;
        this.partitions = partitions;
        this.marker = marker;
    }

    /**
     * @param version of the request: before 3 there was no error of its own for disabled deletion
     * @param inTime  throws when it is too late to begin
     */
    public CompletableFuture<DeleteTopicsResponseData> delete(DeleteTopicsRequestData request, short version, Runnable inTime) {
        if (!context.config().get().flag("delete.topic.enable")) {
            throw version < 3 ? new InvalidRequestException("Topic deletion is disabled.")
                    : new TopicDeletionDisabledException("Topic deletion is disabled.");
        }
        List<DeleteTopicState> targets = new ArrayList<>(request.topics());
        request.topicNames().forEach(name -> targets.add(new DeleteTopicState().setName(name)));
        Map<Object, Integer> named = new HashMap<>();
        targets.forEach(target -> named.merge(target.name() != null ? target.name() : target.topicId(), 1, Integer::sum));
        Map<Uuid, Integer> resolved = new HashMap<>();
        targets.forEach(target -> {
            TopicImage topic = find(target);
            if (topic != null) {
                resolved.merge(topic.id(), 1, Integer::sum);
            }
        });
        Publication publication = new Publication(context, partitions);
        List<CompletableFuture<DeletableTopicResult>> results = new ArrayList<>();
        for (DeleteTopicState target : targets) {
            Integer occurrences = named.remove(target.name() != null ? target.name() : target.topicId());
            if (occurrences != null) {
                results.add(delete(target, occurrences, resolved, inTime, publication));
            }
        }
        publication.leave();
        return CompletableFuture.allOf(results.toArray(CompletableFuture[]::new)).thenApply(done -> {
            DeleteTopicsResponseData response = new DeleteTopicsResponseData();
            results.forEach(result -> response.responses().add(result.join()));
            return response;
        });
    }

    private TopicImage find(DeleteTopicState target) {
        return target.name() != null ? context.image().topic(target.name()) : context.image().topic(target.topicId());
    }

    private CompletableFuture<DeletableTopicResult> delete(DeleteTopicState target, int occurrences, Map<Uuid, Integer> resolved, Runnable inTime,
                                                           Publication publication) {
        DeletableTopicResult result = new DeletableTopicResult().setName(target.name()).setTopicId(target.topicId());
        TopicImage known = find(target);
        String name = target.name() != null ? target.name() : known != null ? known.name() : "";
        return changes.run(name, () -> {
            inTime.run();
            TopicImage topic = check(target, occurrences, resolved);
            return unlessHeld(topic, publication).thenApply(done -> result.setName(topic.name()).setTopicId(topic.id()));
        }).exceptionally(failure -> {
            ApiError error = ApiError.fromThrowable(TopicChanges.cause(failure));
            return result.setErrorCode(error.error().code()).setErrorMessage(error.messageWithFallback());
        });
    }

    private TopicImage check(DeleteTopicState target, int occurrences, Map<Uuid, Integer> resolved) {
        boolean byId = !target.topicId().equals(Uuid.ZERO_UUID);
        if (target.name() == null && !byId) {
            throw new InvalidRequestException("Neither topic name nor id were specified.");
        }
        if (target.name() != null && byId) {
            throw new InvalidRequestException("You may not specify both topic name and topic id.");
        }
        if (occurrences > 1) {
            throw new InvalidRequestException(byId ? "Duplicate topic id." : "Duplicate topic name.");
        }
        TopicImage topic = find(target);
        if (topic == null) {
            throw byId ? new UnknownTopicIdException("This server does not host this topic ID.") : new UnknownTopicOrPartitionException();
        }
        if (resolved.getOrDefault(topic.id(), 1) > 1) {
            throw new InvalidRequestException("The provided topic name maps to an ID that was already supplied.");
        }
        context.gate().ensureOpen();
        SchemaTopic.requireNotOwned(topic.name(), context.image(), "delete");
        return topic;
    }

    private CompletableFuture<Void> unlessHeld(TopicImage topic, Publication publication) {
        AtomicBoolean begun = new AtomicBoolean();
        marker.begin(topic);
        publication.enter();
        return context.deletions().unlessHeld(topic.name(), () -> {
            begun.set(true);
            return CompletableFuture.supplyAsync(() -> delete(topic, publication), context.serial()).thenCompose(Function.identity());
        }).whenCompleteAsync((done, error) -> {
            marker.end(topic);
            if (!begun.get()) {
                publication.leave();
            }
        }, context.serial());
    }

    /** Any topic may have had tiered storage, once the cluster has a bucket. If this fails, the topic is certainly not deleted. */
    private void scheduleRemoteDeletion(TopicImage topic) {
        try {
            if (BucketOwner.of(context.image()).number() > 0) {
                context.cache().publish(RemoteDeletions.add(context.store(), context.image(), topic.id()));
            }
        } catch (OutcomeUnknownException e) {
            throw new TimeoutException("Topic " + topic.name() + " was not deleted, because the metadata database did not respond", e);
        }
    }

    /**
     * The database first: if it fails nothing has changed. Then clients stop seeing the topic, then brokers remove its logs. The database knows
     * the topic as deleted until all of them are gone; what a crash or an offline directory keeps goes at the next start that sees it.
     */
    private CompletableFuture<Void> delete(TopicImage topic, Publication publication) {
        try {
            marker.requireMarked(topic);
            scheduleRemoteDeletion(topic);
            context.store().deleteTopic(topic.id());
            return publication.delete(topic).handle((gone, error) -> {
                if (error != null) {
                    LOG.log(WARNING, "Topic " + topic.name() + " (id " + topic.id() + ") is deleted, but not all of its logs could be removed. "
                            + "They will be removed when the broker next starts with their log directories online", TopicChanges.cause(error));
                } else {
                    LOG.log(INFO, "Deleted topic {0} with id {1}", topic.name(), topic.id());
                }
                return null;
            });
        } catch (OutcomeUnknownException e) {
            // The next start may find it deleted, and what was written to it until then would go, too.
            LOG.log(WARNING, "Topic " + topic.name() + " (id " + topic.id()
                    + ") may or may not have been deleted in the metadata database. It is unavailable until the broker restarts and reads the "
                    + "outcome", e);
            new Publication(context, partitions).begun().hide(topic); // At once, because branches can be prepared again after this.
            throw e;
        } finally {
            publication.leave();
        }
    }
}
