package org.milena.broker.replication;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.FetchResponse;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.log.DamagedRange;
import org.milena.broker.log.LogIntegrity;
import org.milena.broker.log.PartitionLog;

/**
 * One attempt to overwrite a follower's first damaged range with its leader's batches. It sends ordinary follower fetches, so the leader may run any
 * release, and the replication throttle applies. If the leader's log has other batches there, it asks for the log to be copied again. After a
 * failure that may pass, it simply ends. Confined to the given thread.
 */
final class RangeRepair {

    private static final System.Logger LOG = System.getLogger(RangeRepair.class.getName());

    private static final int MAX_FETCH_BYTES = 1 << 20;

    private final FollowedPartition follower;
    private final LogIntegrity integrity;
    private final InterBrokerSender peers;
    private final Follower self;
    private final Executor thread;
    private DamagedRange whole;
    /** The part that is not written yet. */
    private DamagedRange rest;
    private boolean hasEnded;

    RangeRepair(FollowedPartition follower, LogIntegrity integrity, InterBrokerSender peers, Follower self, Executor thread) {
        this.follower = follower;
        this.integrity = integrity;
        this.peers = peers;
        this.self = self;
        this.thread = thread;
    }

    boolean hasEnded() {
        return hasEnded;
    }

    /** Asks the leader for the offset whose loss an operator has accepted here. If it has that, the log is copied again after all. */
    void probe(long offset) {
        rest = new DamagedRange(0, 0, 1, offset, offset + 1, "");
        fetch(data -> {
            hasEnded = true;
            if (hasRecordAt(data, offset)) {
                integrity.requestCopy();
            } else if (isAnswer(data) && integrity.isSuspect()) {
                integrity.trust();
            }
        });
    }

    /** The leader may have accepted the same loss, and have a marker or an empty batch there. A copy is harmless then. */
    private static boolean hasRecordAt(PartitionData data, long offset) {
        boolean isRemote = data.errorCode() == Errors.OFFSET_MOVED_TO_TIERED_STORAGE.code();
        return isRemote || (data.records() instanceof MemoryRecords records && records.sizeInBytes() > Long.BYTES
                && records.buffer().getLong(records.buffer().position()) <= offset);
    }

    private boolean isAnswer(PartitionData data) {
        return switch (Errors.forCode(data.errorCode())) {
            case NONE -> FetchResponse.recordsSize(data) > 0 || lacksRange(data);
            case KAFKA_STORAGE_ERROR, CORRUPT_MESSAGE, OFFSET_OUT_OF_RANGE -> true;
            default -> false;
        };
    }

    void start() {
        whole = integrity.damage().stream().findFirst().orElse(null);
        rest = whole;
        hasEnded = whole == null;
        if (!hasEnded) {
            fetch(this::onResponse);
        }
    }

    private void fetch(Consumer<PartitionData> action) {
        peers.send(follower.leader(), ApiKeys.FETCH, ReplicaFetcher.VERSION, request())
                .thenAcceptAsync(response -> action.accept(partitionIn((FetchResponseData) response)), thread)
                .whenCompleteAsync((done, error) -> {
                    if (error != null) {
                        hasEnded = true;
                        LOG.log(Level.DEBUG, "The repair of " + follower.topicPartition() + " is tried again", error);
                    }
                }, thread);
    }

    private FetchRequestData request() {
        PartitionLog log = follower.log();
        FetchRequestData.FetchPartition partition = new FetchRequestData.FetchPartition().setPartition(follower.topicPartition().partition())
                .setFetchOffset(rest.firstOffset()).setLastFetchedEpoch(log.epochForOffset(rest.firstOffset() - 1).orElse(-1))
                .setLogStartOffset(log.logStartOffset()).setCurrentLeaderEpoch(follower.leaderEpoch())
                .setPartitionMaxBytes(Math.max(1, Math.min(MAX_FETCH_BYTES, rest.endPosition() - rest.position())));
        return new FetchRequestData().setMaxWaitMs(0).setMinBytes(0).setMaxBytes(MAX_FETCH_BYTES).setSessionEpoch(FetchMetadata.FINAL_EPOCH)
                .setReplicaState(new FetchRequestData.ReplicaState().setReplicaId(self.broker()).setReplicaEpoch(self.incarnation()))
                .setTopics(List.of(new FetchRequestData.FetchTopic().setTopicId(follower.topicId()).setPartitions(List.of(partition))));
    }

    /** A response that is empty or outdated counts as an error that may pass. */
    private PartitionData partitionIn(FetchResponseData response) {
        return response.responses().stream().flatMap(topic -> topic.partitions().stream()).findFirst().filter(data -> !follower.hasEnded())
                .orElseGet(() -> new PartitionData().setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code()));
    }

    private void onResponse(PartitionData data) {
        if (data.records() instanceof MemoryRecords records && records.sizeInBytes() > 0) {
            write(records);
        } else if (lacksRange(data)) {
            giveUp();
        } else {
            end();
        }
    }

    private boolean lacksRange(PartitionData data) {
        return switch (Errors.forCode(data.errorCode())) {
            case NONE -> data.divergingEpoch().endOffset() >= 0 || rest.firstOffset() >= data.highWatermark(); // else it is throttled
            case OFFSET_OUT_OF_RANGE -> data.logStartOffset() < rest.endOffset(); // else this replica is about to delete the range too
            case OFFSET_MOVED_TO_TIERED_STORAGE -> true;
            default -> false;
        };
    }

    private void write(MemoryRecords records) {
        Optional<DamagedRange> left = integrity.patch(rest, records.buffer());
        if (left.isEmpty()) {
            giveUp();
            return;
        }
        rest = left.get();
        if (rest.position() < rest.endPosition()) {
            fetch(this::onResponse);
            return;
        }
        end();
        if (integrity.damage().contains(whole)) { // The disk does not keep what is written there, or the leader has other bytes.
            integrity.requestCopy();
        }
    }

    private void giveUp() {
        hasEnded = true;
        integrity.requestCopy();
    }

    private void end() {
        hasEnded = true;
        if (!rest.equals(whole)) {
            integrity.checkAgain(whole);
        }
    }
}
