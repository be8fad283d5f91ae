package org.milena.broker.group;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.coordinator.CoordinatorRuntime;
import org.milena.broker.group.record.GroupRecord.Scope;
import org.milena.broker.group.streams.HeartbeatOutcome;

/**
 * Routes the requests of Streams groups to the group's shard. Methods may be called from any thread and never block. The futures complete on a
 * coordinator's thread, exceptionally with the ApiException that the client is to receive.
 */
public final class StreamsGroupService {

    private final CoordinatorRuntime<GroupCoordinatorShard> runtime;
    private final ToIntFunction<String> partitionFor;

    StreamsGroupService(CoordinatorRuntime<GroupCoordinatorShard> runtime, ToIntFunction<String> partitionFor) {
        this.runtime = runtime;
        this.partitionFor = partitionFor;
    }

    public CompletableFuture<HeartbeatOutcome> heartbeat(RequestInfo info, StreamsGroupHeartbeatRequestData request) {
        return runtime.write(partitionFor.applyAsInt(request.groupId()), Scope.members(request.groupId()),
                shard -> shard.streamsGroups().heartbeat(info, request));
    }

    public CompletableFuture<DescribedGroup> describe(String groupId) {
        return groupId.isEmpty() ? CompletableFuture.failedFuture(Errors.INVALID_GROUP_ID.exception())
                : runtime.read(partitionFor.applyAsInt(groupId), List.of(Scope.members(groupId)), shard -> shard.streamsGroups().describe(groupId));
    }
}
