package org.milena.broker.remote;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;
import org.milena.broker.config.BackupKeys;
import org.milena.broker.metadata.RemoteDeletions;
import org.milena.broker.objects.ObjectContent;
import org.milena.broker.objects.ObjectStore;

/**
 * The controller's removal of the objects of deleted topics. A deletion that the metadata has recorded becomes a marker in the bucket, and only a
 * marker lets objects be deleted. A topic that the metadata merely does not know keeps its objects, because the database may have been restored from
 * a backup. One round runs at a time; nothing blocks.
 */
final class DeletedTopicCleanup {

    private static final Logger LOG = System.getLogger(DeletedTopicCleanup.class.getName());

    private static final int BATCH = 1_000;
    private static final Pattern TOPIC_ID = Pattern.compile("[\\w-]{22}");
    private static final Pattern TIMED_MARKER = Pattern.compile("\\S+ (\\d{1,18})");

    private final RemoteEnvironment environment;
    private final ControllerMetadata metadata;
    private final BucketOwnership ownership;
    private final RemoteCounters counters;
    private final ObjectStore store;
    private final String markers;
    /** The time from which the delay of each marker counts. */
    private final Map<Uuid, Long> markedMs = Collections.synchronizedMap(new LinkedHashMap<>());
    /** The wall-clock time of each marker. */
    private final Map<Uuid, Long> deletedAtMs = new ConcurrentHashMap<>();
    private volatile Set<Uuid> withLogs = Set.of();
    private volatile boolean hasListed;

    DeletedTopicCleanup(RemoteEnvironment environment, ControllerMetadata metadata, BucketOwnership ownership, RemoteCounters counters) {
        this.environment = environment;
        this.metadata = metadata;
        this.ownership = ownership;
        this.counters = counters;
        this.store = environment.store();
        this.markers = environment.layout().deletedTopics();
    }

    /** Another controller may add markers from now on. */
    void resigned() {
        hasListed = false;
    }

    CompletableFuture<Void> run() {
        if (!ownership.mayDelete()) {
            return CompletableFuture.completedFuture(null);
        }
        return listMarkers().thenCompose(listed -> createMarkers()).thenCompose(created -> watchBrokers())
                .thenCompose(watched -> inTurn(due(), this::deleteObjects));
    }

    /** A broker that has not learned of a deletion may still upload. So the objects are deleted once more after the last one has. */
    private CompletableFuture<Void> watchBrokers() {
        return markedMs.isEmpty() ? CompletableFuture.completedFuture(null) : metadata.topicsWithLogs().thenAccept(ids -> {
            withLogs.stream().filter(id -> !ids.contains(id)).forEach(id -> markedMs.replace(id, environment.clock().monotonicMillis()));
            withLogs = ids;
        });
    }

    private CompletableFuture<Void> listMarkers() {
        return hasListed ? CompletableFuture.completedFuture(null) : store.list(markers, Integer.MAX_VALUE).thenCompose(keys -> {
            List<Uuid> ids = keys.stream().map(key -> key.substring(markers.length())).filter(TOPIC_ID.asMatchPredicate()).sorted()
                    .map(Uuid::fromString).toList();
            ids.forEach(this::marked);
            return inTurn(BackupKeys.isEnabled(environment.config()) ? ids : List.of(), this::readTime);
        }).thenRun(() -> hasListed = true);
    }

    /** A marker of release 0.4 has no time. */
    private CompletableFuture<Void> readTime(Uuid topicId) {
        return store.readIfExists(markers + topicId).thenAccept(content -> content.map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .map(TIMED_MARKER::matcher).filter(Matcher::matches).ifPresent(marker -> deletedAtMs.put(topicId, Long.valueOf(marker.group(1)))));
    }

    private ObjectContent marker(Uuid topicId) {
        return ObjectContent.of((topicId + " " + environment.clock().stampMillis()).getBytes(StandardCharsets.UTF_8));
    }

    /** The backup's retention counts from the marker's own time, because restarts would otherwise postpone its end forever. */
    private boolean isInRecoveryPoints(Uuid topicId) {
        return BackupKeys.isEnabled(environment.config())
                && environment.clock().confirmed(environment.clock().millis()) - deletedAtMs.get(topicId) < environment.garbageDelayMs();
    }

    private void marked(Uuid topicId) {
        markedMs.putIfAbsent(topicId, environment.clock().monotonicMillis());
        deletedAtMs.putIfAbsent(topicId, environment.clock().stampMillis());
    }

    private CompletableFuture<Void> createMarkers() {
        List<Uuid> recorded = RemoteDeletions.of(environment.image());
        return recorded.isEmpty() ? CompletableFuture.completedFuture(null) : metadata.confirmDeleted(recorded).thenCompose(deleted ->
                inTurn(deleted, id -> store.create(markers + id, marker(id)).thenRun(() -> marked(id)))
                        .thenCompose(done -> metadata.forgetDeletions(deleted, recorded.stream().filter(id -> !deleted.contains(id)).toList())));
    }

    /** A topic with a marker exists if the database was restored from before its deletion. It keeps what is left of its objects. */
    private List<Uuid> due() {
        long latestMs = environment.clock().monotonicMillis() - environment.deleteDelayMs();
        synchronized (markedMs) {
            return markedMs.entrySet().stream().filter(marker -> marker.getValue() <= latestMs).map(Map.Entry::getKey)
                    .filter(id -> environment.image().topic(id) == null && !isInRecoveryPoints(id)).toList();
        }
    }

    private CompletableFuture<Void> inTurn(List<Uuid> topicIds, Function<Uuid, CompletableFuture<Void>> step) {
        CompletableFuture<Void> all = CompletableFuture.completedFuture(null);
        for (Uuid id : topicIds) {
            all = all.thenComposeAsync(done -> step.apply(id), environment.scheduler());
        }
        return all;
    }

    private CompletableFuture<Void> deleteObjects(Uuid topicId) {
        return store.list(environment.layout().topic(topicId), BATCH).thenComposeAsync(keys -> {
            if (!ownership.mayDelete()) {
                return CompletableFuture.completedFuture(null);
            }
            if (keys.isEmpty() && withLogs.contains(topicId)) {
                markedMs.put(topicId, Long.MAX_VALUE);
                return CompletableFuture.completedFuture(null);
            }
            if (keys.isEmpty()) {
                return store.delete(List.of(markers + topicId)).thenRun(() -> {
                    markedMs.remove(topicId);
                    deletedAtMs.remove(topicId);
                    LOG.log(Level.DEBUG, "The bucket has no objects of the deleted topic with id {0} any more", topicId);
                });
            }
            counters.add(RemoteCounters.Event.DELETE_REQUESTS, keys.size());
            return store.delete(keys).whenComplete((done, error) -> counters.add(RemoteCounters.Event.DELETE_ERRORS, error == null ? 0 : 1))
                    .thenCompose(done -> deleteObjects(topicId));
        }, environment.scheduler());
    }
}
