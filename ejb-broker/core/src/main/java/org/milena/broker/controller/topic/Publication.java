package org.milena.broker.controller.topic;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.controller.partition.PendingPartitions;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.MetadataImages;

/**
 * Publishes what one request decides on many topics in one image: each costs a walk over all topics. Changes that begin later, as they wait for an
 * earlier one of their topic, are published by themselves. Called on the serial executor only.
 */
final class Publication {

    private final AdminContext context;
    private final PendingPartitions changes;
    private final Map<Uuid, TopicImage> planned = new HashMap<>();
    private final Map<Uuid, TopicImage> deleted = new HashMap<>();
    private final List<TopicImage> hidden = new ArrayList<>();
    /** Changes that may still add something; the request itself is the first. */
    private int open = 1;

    Publication(AdminContext context, PendingPartitions changes) {
        this.context = context;
        this.changes = changes;
    }

    /** For a change that is decided by itself: published at once. */
    Publication begun() {
        leave();
        return this;
    }

    /** A change begins that decides later; {@link #leave} ends it. */
    void enter() {
        open++;
    }

    /** All changes of the request have begun, or one that came by {@link #enter} is decided. */
    void leave() {
        open--;
        publish();
    }

    /**
     * Has the logs of new partitions made; see {@link PendingPartitions#awaitLeaders}. When they can't be led, all is taken back.
     *
     * @param forget takes them out of the metadata store; when that fails, the next attempt or the next start finds them
     */
    CompletableFuture<Void> plan(TopicImage partitions, Runnable forget) {
        CompletableFuture<Void> led = changes.awaitLeaders(partitions);
        planned.put(partitions.id(), partitions);
        publish();
        return led.handleAsync((done, error) -> error == null ? led : undo(partitions, forget, TopicChanges.cause(error)), context.serial())
                .thenCompose(Function.identity());
    }

    private CompletableFuture<Void> undo(TopicImage partitions, Runnable forget, Throwable cause) {
        if (cause instanceof PendingPartitions.CreationInDoubtException) {
            return CompletableFuture.failedFuture(cause.getCause()); // The cause determines the client's error code.
        }
        CompletableFuture<Void> undone;
        try {
            forget.run();
            undone = new Publication(context, changes).begun().takeBack(partitions);
        } catch (RuntimeException e) {
            undone = CompletableFuture.failedFuture(e);
        }
        return undone.handle((gone, failure) -> {
            if (failure != null) {
                cause.addSuppressed(failure);
            }
            throw new CompletionException(cause);
        });
    }

    /** Hides a topic and has its logs removed; see {@link PendingPartitions#awaitRemoval}. */
    CompletableFuture<Void> delete(TopicImage topic) {
        hidden.add(topic);
        return takeBack(topic);
    }

    /** Has logs removed of partitions that clients have not seen. */
    CompletableFuture<Void> takeBack(TopicImage partitions) {
        CompletableFuture<Void> gone = changes.awaitRemoval(partitions);
        deleted.put(partitions.id(), partitions);
        publish();
        return gone;
    }

    /** Hides a topic and keeps its logs. */
    void hide(TopicImage topic) {
        hidden.add(topic);
        publish();
    }

    private void publish() {
        if (open > 0 || planned.isEmpty() && deleted.isEmpty() && hidden.isEmpty()) {
            return;
        }
        MetadataImage image = context.image();
        Map<Uuid, TopicImage> allPlanned = new HashMap<>(image.underway().planned());
        Map<Uuid, TopicImage> allDeleted = new HashMap<>(image.underway().deleted());
        List<TopicImage> begun = List.copyOf(planned.values());
        List<TopicImage> ended = List.copyOf(deleted.values());
        allPlanned.putAll(planned);
        allDeleted.putAll(deleted);
        allPlanned.keySet().removeAll(deleted.keySet());
        MetadataImage next = MetadataImages.withUnderway(hidden.isEmpty() ? image : MetadataImages.without(image, hidden), allPlanned, allDeleted);
        planned.clear();
        deleted.clear();
        hidden.clear();
        try {
            context.cache().publish(next);
        } catch (RuntimeException | Error e) { // nobody else hears of it
            begun.forEach(topic -> changes.failCreation(topic, e));
            ended.forEach(topic -> changes.onLogsRemoved(context.config().get().nodeId(), topic.id(), false, e));
        }
    }
}
