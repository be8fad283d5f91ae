package org.milena.broker.replication;

import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.transaction.TransactionDurability;
import org.milena.protocol.PrivateApiKey;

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
        Struct request = FlushMessages.write(new FlushMessages.FlushRequest(topicId, partition, leaderEpoch, endOffset));
        return peers.send(broker, PrivateApiKey.FLUSH_REPLICA, request).thenAccept(FlushMessages::readResponse);
    }

    /** Handles a leader's {@link PrivateApiKey#FLUSH_REPLICA} request by flushing this broker's follower replica. */
    public static CompletableFuture<Struct> handleFlush(ReplicaManager replicas, Struct request) {
        FlushMessages.FlushRequest flush = FlushMessages.readFlushRequest(request);
        return withErrorResponse(replicas.flush(flush.topicId(), flush.partition(), flush.leaderEpoch(), flush.endOffset())
                .thenApply(done -> FlushMessages.response(Set.of())));
    }

    /**
     * Handles a {@link PrivateApiKey#SECURE_TRANSACTION} request, which closes a transaction to further records in one partition and flushes the
     * records that are there.
     *
     * @param local serves only the partitions that this broker leads. The sender has looked up the leader, so the request is not forwarded
     */
    public static CompletableFuture<Struct> handleCloseAndFlush(TransactionDurability local, Struct request) {
        FlushMessages.CloseAndFlushRequest closeAndFlush = FlushMessages.readCloseAndFlushRequest(request);
        return withErrorResponse(local.secure(closeAndFlush.partition(), closeAndFlush.producerId(), closeAndFlush.producerEpoch())
                .thenApply(FlushMessages::response));
    }

    private static CompletableFuture<Struct> withErrorResponse(CompletableFuture<Struct> response) {
        return response.exceptionally(e -> {
            Throwable cause = Errors.maybeUnwrapException(e);
            LOG.log(cause instanceof ApiException ? Level.DEBUG : Level.ERROR, "A flush that another broker requested could not be confirmed",
                    cause);
            return FlushMessages.response(Errors.forException(cause), cause.getMessage());
        });
    }
}
