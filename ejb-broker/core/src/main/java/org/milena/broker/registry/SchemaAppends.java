package org.milena.broker.registry;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.api.registry.SchemaStorage;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.SchemaTopic;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReplicaManager;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.AppendSchemaRecordsRequestData;
import org.milena.protocol.message.AppendSchemaRecordsResponseData;

/**
 * Conditional appends to the schema registry's topic. The partition's executor compares the log end offset and appends in one task, so of all
 * writers that have read the log to the same offset, at most one succeeds. A former leader is fenced by replication: its append is not committed.
 */
public final class SchemaAppends {

    private static final int ACKS_ALL = -1;

    private final ReplicaManager replicas;

    public SchemaAppends(ReplicaManager replicas) {
        this.replicas = replicas;
    }

    /** Serves the registries of other brokers. */
    public Api<AppendSchemaRecordsRequestData, ApiMessage> api() {
        return Api.interBroker(PrivateApiKey.APPEND_SCHEMA_RECORDS, this::handle);
    }

    private void handle(RequestContext context, AppendSchemaRecordsRequestData request) {
        ByteBuffer batch = ByteBuffer.wrap(Utils.toArray(request.batch())); // outlives the receive buffer
        appendHere(request.topicId(), request.expectedEnd(), batch).whenComplete((appended, failure) -> {
            ApiError error = failure == null ? ApiError.NONE : ApiError.fromThrowable(failure);
            context.reply(new AppendSchemaRecordsResponseData()
                    .setErrorCode(error.error().code()).setErrorMessage(error.message()).setAppended(failure == null && appended));
        });
    }

    /** Appends at the leader, which may be this broker. The result is false if the log does not end at {@code expectedEnd}. */
    CompletableFuture<Boolean> append(int nodeId, InterBrokerSender peers, Uuid topicId, long expectedEnd, ByteBuffer batch) {
        TopicImage topic = replicas.metadata().topic(topicId);
        int leader = topic == null ? -1 : topic.partitions().get(0).leader();
        if (leader < 0) {
            return CompletableFuture.failedFuture(Errors.LEADER_NOT_AVAILABLE.exception("The topic has no leader"));
        }
        if (leader == nodeId) {
            return appendHere(topicId, expectedEnd, batch);
        }
        AppendSchemaRecordsRequestData request = new AppendSchemaRecordsRequestData().setTopicId(topicId).setExpectedEnd(expectedEnd)
                .setBatch(batch);
        return peers.send(leader, request, AppendSchemaRecordsResponseData.class).thenApply(response -> {
            Errors error = Errors.forCode(response.errorCode());
            if (error != Errors.NONE) {
                throw error.exception(response.errorMessage());
            }
            return response.appended();
        });
    }

    private CompletableFuture<Boolean> appendHere(Uuid topicId, long expectedEnd, ByteBuffer batch) {
        try {
            Partition partition = replicas.partition(topicId, 0);
            return CompletableFuture.supplyAsync(() -> appendIfAt(partition, expectedEnd, batch), partition::execute)
                    .thenCompose(Function.identity());
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletableFuture<Boolean> appendIfAt(Partition partition, long expectedEnd, ByteBuffer batch) {
        MetadataImage image = replicas.metadata();
        TopicImage topic = image.topic(partition.topicId());
        if (topic == null || !SchemaTopic.isOwned(topic.name(), topic.configs(), image)) { // retriable: this broker may not know of a takeover yet
            throw new NotLeaderOrFollowerException("The schema registry does not own topic " + SchemaStorage.TOPIC + " on its leader");
        }
        if (partition.log().logEndOffset() != expectedEnd) {
            return CompletableFuture.completedFuture(false);
        }
        CompletableFuture<Void> committed = new CompletableFuture<>();
        long offset = partition.append(batch, AppendOrigin.CLIENT, ACKS_ALL, error -> {
            if (error == null) {
                committed.complete(null);
            } else {
                committed.completeExceptionally(error);
            }
        }).firstOffset();
        if (offset != expectedEnd) { // a produce request that was admitted just before a takeover runs on another thread
            throw new InvalidTopicException("A client wrote to " + SchemaStorage.TOPIC + " during the takeover. Check the latest schemas");
        }
        return committed.thenCompose(done -> partition.flush()).thenApply(done -> true);
    }
}
