package org.milena.broker.replication;

import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.cluster.Peers;
import org.milena.broker.transaction.TransactionDurability;
import org.milena.protocol.PrivateApiKey;

/**
 * Implements the two inter-broker requests that make another broker flush a log; see {@link PartitionMessages}. An instance sends FlushReplica to
 * followers. The static methods handle incoming FlushReplica and SecureTransaction requests, and report a failure as an error code in the response.
 */
public final class PartitionRequests implements ReplicaFlushes {

    private static final System.Logger LOG = System.getLogger(PartitionRequests.class.getName());

    private final Peers peers;

    public PartitionRequests(Peers peers) {
        this.peers = peers;
    }

    @Override
    public CompletableFuture<Void> flush(int broker, Uuid topicId, int partition, int leaderEpoch, long endOffset) {
        Struct request = PartitionMessages.write(new PartitionMessages.FlushRequest(topicId, partition, leaderEpoch, endOffset));
        return peers.send(broker, PrivateApiKey.FLUSH_REPLICA, request).thenAccept(PartitionMessages::readResponse);
    }

    /** Handles a leader's {@link PrivateApiKey#FLUSH_REPLICA} request by flushing this broker's follower replica. */
    public static CompletableFuture<Struct> handleFlush(ReplicaManager replicas, Struct request) {
        PartitionMessages.FlushRequest flush = PartitionMessages.readFlushRequest(request);
        return withErrorResponse(replicas.flush(flush.topicId(), flush.partition(), flush.leaderEpoch(), flush.endOffset())
                .thenApply(done -> PartitionMessages.response(Set.of())));
    }

    /**
     * Handles a {@link PrivateApiKey#SECURE_TRANSACTION} request, which closes a transaction to further records in one partition and flushes the
     * records that are there.
     *
     * @param local serves only the partitions that this broker leads. The sender has looked up the leader, so the request is not forwarded
     */
    public static CompletableFuture<Struct> handleSecure(TransactionDurability local, Struct request) {
        PartitionMessages.SecureRequest closeAndFlush = PartitionMessages.readSecureRequest(request);
        return withErrorResponse(local.secure(closeAndFlush.partition(), closeAndFlush.producerId(), closeAndFlush.producerEpoch())
                .thenApply(PartitionMessages::response));
    }

    private static CompletableFuture<Struct> withErrorResponse(CompletableFuture<Struct> response) {
        return response.exceptionally(e -> {
            Throwable cause = Errors.maybeUnwrapException(e);
            LOG.log(cause instanceof ApiException ? Level.DEBUG : Level.ERROR, "A flush that another broker requested could not be confirmed",
                    cause);
            return PartitionMessages.response(Errors.forException(cause), cause.getMessage());
        });
    }
}
