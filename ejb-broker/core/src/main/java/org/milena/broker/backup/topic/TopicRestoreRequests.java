package org.milena.broker.backup.topic;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.NotControllerException;
import org.milena.broker.api.TopicRestores;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.authorizer.Authorizer;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Principal;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.backup.format.Catalog;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.backup.restore.Selection;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.TopicRestore;
import org.milena.broker.operation.routing.Failures;
import org.milena.broker.operation.routing.RequestRouter;
import org.milena.protocol.message.RestoreTopicResponseData;

/** The operations of the console. Thread-safe; nothing blocks. */
public final class TopicRestoreRequests implements TopicRestores {

    private static final int MAX_ARGUMENT_LENGTH = 1_000;

    private final Optional<PointLookup> lookup;
    private final RequestRouter router;
    private final Authorizer authorizer;

    /** @param lookup empty if the backup is off */
    public TopicRestoreRequests(Optional<PointLookup> lookup, RequestRouter router, Authorizer authorizer) {
        this.lookup = lookup;
        this.router = router;
        this.authorizer = authorizer;
    }

    @Override
    public CompletionStage<PointTopics> topics(Caller caller, Instant at) {
        return Failures.wrap("The recovery point could not be read", () -> {
            new Authorization(authorizer, Principal.of(caller)).require(Operation.ALTER, Resource.CLUSTER);
            return PointLookup.require(lookup).find(() -> at == null ? Selection.NEWEST : Selection.at(at.toEpochMilli())).thenApply(this::topics);
        });
    }

    private PointTopics topics(Snapshot point) {
        MetadataImage image = router.image();
        return new PointTopics(point.id().toString(), Instant.ofEpochMilli(point.header().timeMs()), point.catalog().topics().stream()
                .filter(topic -> !PointLookup.isReserved(topic.name()))
                .map(topic -> new Topic(topic.name(), topic.partitions(), PointLookup.records(point, topic), presence(topic, image)))
                .toList());
    }

    private static Presence presence(Catalog.Topic topic, MetadataImage image) {
        if (image.topic(topic.id()) != null) {
            return Presence.EXISTS;
        }
        return image.topic(topic.name()) == null ? Presence.DELETED : Presence.RECREATED;
    }

    @Override
    public CompletionStage<Void> start(Caller caller, String point, String topic, String name) {
        return Failures.wrap("The topic could not be restored", () -> {
            if (Stream.of(point, topic, name).anyMatch(argument -> argument == null || argument.length() > MAX_ARGUMENT_LENGTH)) {
                throw new InvalidRequestException("The recovery point, the topic or the new name is missing or too long");
            }
            int controller = router.image().controllerId();
            if (controller < 0) {
                throw new NotControllerException("The cluster has no controller. Try again");
            }
            return router.broker(controller).send(caller, TopicRestoreApis.request(point, topic, name), RestoreTopicResponseData.class)
                    .thenAccept(TopicRestoreApis::check);
        });
    }

    @Override
    public CompletionStage<List<Job>> jobs(Caller caller) {
        return Failures.wrap("The restores could not be listed", () -> {
            MetadataImage image = router.image();
            Predicate<String> isVisible = router.limits(caller).topics();
            return CompletableFuture.completedFuture(TopicRestore.topicIds(image).stream().map(image::topic)
                    .filter(topic -> topic != null && isVisible.test(topic.name())).sorted(Comparator.comparing(TopicImage::name))
                    .map(topic -> job(topic.name(), TopicRestore.of(image, topic.id()).orElseThrow())).toList());
        });
    }

    private Job job(String name, TopicRestore restore) {
        boolean hasFailed = restore.stage() == TopicRestore.Stage.FAILED;
        return new Job(name, restore.source(), restore.point(), Instant.ofEpochMilli(restore.pointMs()), restore.restored(),
                restore.records(), lookup.isEmpty() && !hasFailed ? PointLookup.BACKUP_IS_OFF : restore.problem(), hasFailed);
    }
}
