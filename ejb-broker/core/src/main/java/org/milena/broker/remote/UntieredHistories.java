package org.milena.broker.remote;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;
import org.milena.broker.config.LogConfigs;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.Reconciliation;

/**
 * The controller's search for remote records of topics that are not tiered, as after the restore of a backup from before they were. It searches once
 * after it has become the controller, and then only watches what it has found. One round runs at a time; nothing blocks.
 */
final class UntieredHistories {

    private final RemoteEnvironment environment;
    private final Map<TopicIdPartition, RemoteProblem> found = new ConcurrentHashMap<>();
    private volatile boolean hasSearched;

    UntieredHistories(RemoteEnvironment environment) {
        this.environment = environment;
    }

    void resigned() {
        hasSearched = false;
        found.clear();
    }

    CompletableFuture<Void> run() {
        found.keySet().removeIf(partition -> !ignoresBucket(environment.image().topic(partition.topicId())));
        CompletableFuture<Void> search = CompletableFuture.completedFuture(null);
        for (TopicImage topic : hasSearched ? List.<TopicImage>of() : environment.image().topicsById().values()) {
            if (ignoresBucket(topic)) {
                search = search.thenComposeAsync(done -> search(topic), environment.scheduler());
            }
        }
        return search.thenRun(() -> hasSearched = true);
    }

    private boolean ignoresBucket(TopicImage topic) {
        return topic != null && !topic.internal() && !Reconciliation.appliesTo(topic.configs())
                && !LogConfigs.flag(environment.config(), topic.configs(), TopicConfig.REMOTE_LOG_DELETE_ON_DISABLE_CONFIG);
    }

    private CompletableFuture<Void> search(TopicImage topic) {
        return environment.store().list(environment.layout().topic(topic.id()), 1).thenCompose(keys -> CompletableFuture.allOf(
                topic.partitions().stream().limit(keys.isEmpty() ? 0 : Long.MAX_VALUE)
                        .map(partition -> search(new TopicIdPartition(topic.id(), partition.index(), topic.name())))
                        .toArray(CompletableFuture<?>[]::new)));
    }

    private CompletableFuture<Void> search(TopicIdPartition partition) {
        return new ManifestStore(environment, environment.layout().partition(partition.topicId(), partition.partition())).load()
                .thenAccept(manifest -> {
                    if (!manifest.segments().isEmpty()) {
                        found.put(partition, new RemoteProblem(RemoteProblem.Kind.UNTIERED, "The bucket has the offsets "
                                + manifest.logStartOffset() + " to " + (manifest.endOffset() - 1) + " of " + partition.topicPartition()
                                + ", but its topic is not tiered, as after the restore of an older backup. Before producers write, set "
                                + "remote.storage.enable=true to get them back. Or set remote.log.delete.on.disable=true to delete them",
                                environment.clock().millis()));
                    }
                });
    }

    Map<TopicPartition, RemoteProblem> problems() {
        Map<TopicPartition, RemoteProblem> problems = new HashMap<>();
        found.forEach((partition, problem) -> problems.put(partition.topicPartition(), problem));
        return problems;
    }
}
