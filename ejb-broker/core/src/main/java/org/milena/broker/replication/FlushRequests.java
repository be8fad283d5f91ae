package org.milena.broker.replication;

import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.transaction.TransactionDurability;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.FlushReplicaRequestData;
import org.milena.protocol.message.FlushResponseData;
import org.milena.protocol.message.SecureTransactionRequestData;

/**
 * Implements the two inter-broker requests that make another broker flush a log; see {@link FlushMessages}. An instance sends FlushReplica to
 * followers. The static methods handle incoming FlushReplica and SecureTransaction requests, and report a failure as an error code in the response.
 */
public final class FlushRequests implements ReplicaFlusher {

    private static final System.Logger LOG = System.getLogger(FlushRequests.class.getName());

    private final InterBrokerSender peers;

    public FlushRequests(InterBrokerSender peers) {
        this.peers = peers;
    }

    @Override
    public CompletableFuture<Void> flush(int broker, Uuid topicId, int partition, int leaderEpoch, long endOffset) {
        FlushReplicaRequestData request =
                new FlushReplicaRequestData().setTopicId(topicId).setPartition(partition).setLeaderEpoch(leaderEpoch).setEndOffset(endOffset);
        return peers.send(broker, request, FlushResponseData.class).thenAccept(response -> FlushMessages.readResponse(response, Errors::exception));
    }

    /** Handles a leader's {@link PrivateApiKey#FLUSH_REPLICA} request by flushing this broker's follower replica. */
    public static CompletableFuture<FlushResponseData> handleFlush(ReplicaManager replicas, FlushReplicaRequestData flush) {
        return withErrorResponse(replicas.flush(flush.topicId(), flush.partition(), flush.leaderEpoch(), flush.endOffset())
                .thenApply(done -> new FlushResponseData()));
    }

    /**
     * Handles a {@link PrivateApiKey#SECURE_TRANSACTION} request, which closes a transaction to further records in one partition and flushes the
     * records that are there.
     *
     * @param local serves only the partitions that this broker leads. The sender has looked up the leader, so the request is not forwarded
     */
    public static CompletableFuture<FlushResponseData> handleCloseAndFlush(TransactionDurability local, SecureTransactionRequestData request) {
        return withErrorResponse(local.secure(new TopicPartition(request.topic(), request.partition()), request.producerId(), request.producerEpoch())
                .thenApply(FlushMessages::response));
    }

    private static CompletableFuture<FlushResponseData> withErrorResponse(CompletableFuture<FlushResponseData> response) {
        return response.exceptionally(e -> {
            Throwable cause = Errors.maybeUnwrapException(e);
            LOG.log(cause instanceof ApiException ? Level.DEBUG : Level.ERROR, "A flush that another broker requested could not be confirmed",
                    cause);
            return new FlushResponseData().setErrorCode(Errors.forException(cause).code()).setErrorMessage(cause.getMessage());
        });
    }
}
