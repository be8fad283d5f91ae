package org.milena.broker.group.streams;

import static org.milena.broker.group.GroupFixture.GROUP;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.group.GroupFixture;
import org.milena.broker.group.RequestInfo;
import org.milena.broker.group.record.TaskId;
import org.milena.broker.group.record.Tasks;
import org.milena.broker.group.share.ShareGroupFixture;

/** A simulated coordinator with the requests of Streams group {@code g}, which counts the records of {@code t}. Assignments are not delayed. */
final class StreamsFixture {

    static final RequestInfo INFO = new RequestInfo((short) 1, "client", "/127.0.0.1");
    static final int SESSION_MS = 45_000;

    final GroupFixture groups = new GroupFixture(Map.of("group.streams.initial.rebalance.delay.ms", 0, "group.streams.assignment.interval.ms", 0));

    StreamsFixture(int partitions) {
        setMetadata(Map.of("t", partitions, "t-log", partitions), Map.of());
    }

    void setMetadata(Map<String, Integer> partitionCounts, Map<String, String> groupConfigs) {
        groups.image = ShareGroupFixture.image(partitionCounts, groupConfigs);
    }

    /** A new coordinator loads the log. */
    void failOver() {
        groups.resign();
        groups.restart();
    }

    static StreamsGroupHeartbeatRequestData join(String memberId) {
        return Topologies.join(GROUP, memberId, Topologies.counting("t"));
    }

    /** @param owned null if the member does not report its tasks */
    static StreamsGroupHeartbeatRequestData heartbeat(String memberId, int epoch, Tasks owned) {
        StreamsGroupHeartbeatRequestData request = new StreamsGroupHeartbeatRequestData().setGroupId(GROUP).setMemberId(memberId)
                .setMemberEpoch(epoch);
        return owned == null ? request : request.setActiveTasks(ids(owned.active())).setStandbyTasks(ids(owned.standby())).setWarmupTasks(List.of());
    }

    private static List<TaskIds> ids(Collection<TaskId> tasks) {
        return TaskId.bySubtopology(tasks).entrySet().stream()
                .map(entry -> new TaskIds().setSubtopologyId(entry.getKey()).setPartitions(entry.getValue())).toList();
    }

    /** A failure becomes the response's error code. */
    StreamsGroupHeartbeatResponseData send(StreamsGroupHeartbeatRequestData request) {
        return groups.world.get(groups.coordinator.streamsGroups().heartbeat(INFO, request).thenApply(HeartbeatOutcome::response)
                .exceptionally(error -> new StreamsGroupHeartbeatResponseData().setErrorCode(Errors.forException(error).code())));
    }

    Errors error(StreamsGroupHeartbeatRequestData request) {
        return Errors.forCode(send(request).errorCode());
    }

    DescribedGroup describe() {
        return groups.world.get(groups.coordinator.streamsGroups().describe(GROUP));
    }

    /** Null if the response has no assignment. */
    static Tasks tasks(StreamsGroupHeartbeatResponseData response) {
        return response.activeTasks() == null ? null : new Tasks(taskIds(response.activeTasks()), taskIds(response.standbyTasks()));
    }

    private static SortedSet<TaskId> taskIds(List<StreamsGroupHeartbeatResponseData.TaskIds> tasks) {
        return tasks.stream().flatMap(ids -> ids.partitions().stream().map(partition -> new TaskId(ids.subtopologyId(), partition)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Active tasks of subtopology 0. */
    static Tasks active(int... partitions) {
        return new Tasks(IntStream.of(partitions).mapToObj(partition -> new TaskId("0", partition)).collect(Collectors.toCollection(TreeSet::new)),
                new TreeSet<>());
    }

    Errors commitInTransaction(String memberId, int epoch, int partition) {
        TxnOffsetCommitRequestData request = new TxnOffsetCommitRequestData().setTransactionalId("tx").setGroupId(GROUP).setProducerId(7)
                .setMemberId(memberId).setGenerationIdOrMemberEpoch(epoch).setTopics(List.of(new TxnOffsetCommitRequestTopic().setName("t")
                        .setPartitions(List.of(new TxnOffsetCommitRequestPartition().setPartitionIndex(partition)))));
        return Errors.forCode(groups.world.get(groups.coordinator.commitOffsets(new RequestInfo((short) 6, "client", "/127.0.0.1"), request,
                (id, producer, producerEpoch, partitions, add) ->
                        CompletableFuture.completedFuture(Map.of(partitions.iterator().next(), Errors.NONE))))
                .topics().get(0).partitions().get(0).errorCode());
    }
}
