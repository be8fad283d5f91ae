package org.milena.broker.replication;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.transaction.BranchContent;
import org.milena.broker.transaction.TransactionDurability;
import org.milena.broker.transaction.TransactionMarkers;
import org.milena.protocol.TaggedFields;
import org.milena.protocol.message.FlushResponseData;
import org.milena.protocol.message.SecureTransactionRequestData;

/**
 * Gives a transaction coordinator access to the partitions of its transactions, wherever their leaders are. {@link #write} and {@link #secure} are
 * routed to the partition's leader: by a direct call if that is this broker, and otherwise by a request. If the leader has just changed, they fail
 * and the caller retries. All other operations concern only this broker, and are delegated to the local implementations. No method blocks.
 */
public final class TransactionPartitionRouter implements TransactionMarkers, TransactionDurability {

    /** The tag of an empty tagged field that Milena adds to a marker, to ask the receiver to flush it. Kafka does not define this tag. */
    private static final int FLUSH_TAG = 10_000;

    private final int self;
    private final Supplier<MetadataImage> metadata;
    private final ReplicaManager replicas;
    private final TransactionMarkers localMarkers;
    private final TransactionDurability localDurability;
    private final InterBrokerSender peers;
    private final MarkerRequests markerRequests;

    /**
     * @param localMarkers    writes markers to the partitions that this broker leads
     * @param localDurability flushes the partitions that this broker leads
     */
    public TransactionPartitionRouter(int self, Supplier<MetadataImage> metadata, ReplicaManager replicas, TransactionMarkers localMarkers,
                                 TransactionDurability localDurability, InterBrokerSender peers) {
        this.self = self;
        this.metadata = metadata;
        this.replicas = replicas;
        this.localMarkers = localMarkers;
        this.localDurability = localDurability;
        this.peers = peers;
        this.markerRequests = new MarkerRequests(peers);
    }

    /**
     * Returns the id of the partition's leader if that is another broker. Returns -1 if this broker is the leader or there is no leader. The caller
     * then uses the local implementation, which fails with the appropriate error if there is no leader.
     */
    private int remoteLeader(TopicPartition tp) {
        if (replicas.led(tp.topic(), tp.partition()) != null) { // This broker leads the partition.
            return -1;
        }
        TopicImage topic = metadata.get().topic(tp.topic());
        int leader = topic == null || tp.partition() >= topic.partitions().size() ? -1 : topic.partitions().get(tp.partition()).leader();
        return leader == self ? -1 : leader;
    }

    /**
     * Converts another broker's error. UNKNOWN_TOPIC_OR_PARTITION becomes a leadership error, because that broker may not have learned of a new topic
     * yet. Only this broker's metadata, which had the topic when it was added to the transaction, can show that the topic was deleted.
     */
    private static RuntimeException convertRemoteError(Errors error, String message, TopicPartition tp) {
        return error == Errors.UNKNOWN_TOPIC_OR_PARTITION ? new NotLeaderOrFollowerException("The leader of " + tp + " has not loaded the "
                + "partition yet")
                : error.exception(message);
    }

    // ---- markers

    /** Has the partition's leader append a commit or abort marker. With {@code mustFlush}, completes only when the marker is on disk. */
    @Override
    public CompletableFuture<Void> write(TopicPartition tp, long producerId, short producerEpoch, int coordinatorEpoch, boolean commit,
                                         short transactionVersion, boolean mustFlush) {
        int leader = remoteLeader(tp);
        if (leader < 0) {
            return localMarkers.write(tp, producerId, producerEpoch, coordinatorEpoch, commit, transactionVersion, mustFlush);
        }
        WritableTxnMarker marker = new WritableTxnMarker().setProducerId(producerId).setProducerEpoch(producerEpoch)
                .setCoordinatorEpoch(coordinatorEpoch)
                .setTransactionResult(commit).setTransactionVersion((byte) transactionVersion)
                .setTopics(List.of(new WritableTxnMarkerTopic().setName(tp.topic()).setPartitionIndexes(List.of(tp.partition()))));
        if (mustFlush) {
            marker.unknownTaggedFields().add(new RawTaggedField(FLUSH_TAG, new byte[0]));
        }
        return markerRequests.write(leader, tp, marker).thenAccept(error -> {
            if (error != Errors.NONE) {
                throw convertRemoteError(error, error.message(), tp);
            }
        });
    }

    /** Whether the sending broker requires the marker to be flushed before the response. */
    public static boolean requiresFlush(WritableTxnMarker marker) {
        return TaggedFields.has(marker, FLUSH_TAG);
    }

    /**
     * Whether the producer has a possibly hanging transaction in a partition that this broker leads, other than the excluded ones. That is a
     * transaction which has been open since the leader election, and which its coordinator has not yet confirmed.
     */
    @Override
    public boolean hangs(long producerId, Set<TopicPartition> excluded) {
        return localMarkers.hangs(producerId, excluded);
    }

    /** Returns the coordinator epoch of the producer's last marker in a partition that this broker leads, or -1 if there is no marker. */
    @Override
    public int lastCoordinatorEpoch(TopicPartition tp, long producerId) {
        return localMarkers.lastCoordinatorEpoch(tp, producerId);
    }

    /** Returns the highest producer epoch that the partitions led by this broker know for the producer id, or -1 if they know none. */
    @Override
    public short lastEpoch(long producerId) {
        return localMarkers.lastEpoch(producerId);
    }

    // ---- durability

    /**
     * Has the partition's leader close the transaction to further records, and flush the records that are there. A two-phase commit needs this before
     * the transaction counts as prepared.
     *
     * @return the transaction's records and consumer offsets in this partition, once they are on disk
     */
    @Override
    public CompletableFuture<Set<BranchContent>> secure(TopicPartition tp, long producerId, short producerEpoch) {
        int leader = remoteLeader(tp);
        if (leader < 0) {
            return localDurability.secure(tp, producerId, producerEpoch);
        }
        SecureTransactionRequestData request = new SecureTransactionRequestData().setTopic(tp.topic()).setPartition(tp.partition())
                .setProducerId(producerId).setProducerEpoch(producerEpoch);
        return peers.send(leader, request, FlushResponseData.class).thenApply(response ->
                FlushMessages.readResponse(response, (error, message) -> convertRemoteError(error, message, tp)));
    }

    /** Flushes a partition of {@code __transaction_state} that this broker leads. */
    @Override
    public CompletableFuture<Void> flushState(int partition) {
        return localDurability.flushState(partition);
    }

    /** Whether all log directories of this broker are online. */
    @Override
    public boolean allOnline() {
        return localDurability.allOnline();
    }
}
