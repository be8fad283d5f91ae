package org.milena.broker.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * A member of the workload's consumer group; subclasses implement the rebalance protocol. It commits offsets for partitions that it owns and, as a
 * zombie would, for partitions that it owned earlier. {@link OwnershipHistory} checks that the coordinator rejects the zombie's commits.
 */
abstract class SimGroupMember {

    static final String GROUP = "members";
    static final int SESSION_TIMEOUT_MS = 4_000;
    static final int REBALANCE_TIMEOUT_MS = 2_000;

    /** @param generation the generation id in the classic protocol, or the member epoch in the consumer protocol */
    private record Ownership(int partition, int generation, String member) {
    }

    private final SimClient client;
    private final ClusterHistory history;
    private final List<Ownership> everOwned = new ArrayList<>();
    /** Looked up once per {@link #poll}, so that a SyncGroup request goes to the broker that responded to the JoinGroup request. */
    private SimNode coordinator;
    private boolean isRequestInFlight;
    private int commitCount;

    SimGroupMember(SimClient client, ClusterHistory history) {
        this.client = client;
        this.history = history;
    }

    /** Sends the next request of the member's protocol, through {@link #send}. */
    abstract void sendNextRequest();

    /** The number of offset commits that the coordinator has acknowledged. */
    final int commitCount() {
        return commitCount;
    }

    /** Looks up the coordinator and sends the next protocol request, unless one is in flight. */
    final void poll() {
        if (!isRequestInFlight) {
            coordinator = client.leader(SimClient.OFFSETS);
            sendNextRequest();
        }
    }

    /** Sends a request to the coordinator. If no response arrives, the callback is not called, and the next {@link #poll} continues. */
    final <T> void send(int version, ApiMessage request, Class<T> type, Consumer<T> onResponse) {
        isRequestInFlight = true;
        client.send(coordinator, version, () -> (ApiMessage) request.duplicate(), type, response -> {
            isRequestInFlight = false;
            onResponse.accept(response);
        }, () -> isRequestInFlight = false);
    }

    /** Records that a partition was assigned to this member, and submits the check that the partition has one owner in that generation. */
    final void onAssigned(int partition, int generation, String memberId) {
        Ownership ownership = new Ownership(partition, generation, memberId);
        if (!everOwned.contains(ownership)) {
            everOwned.add(ownership);
            history.checkLater(() -> history.owners.onAssigned(partition, generation, memberId));
        }
    }

    /** Commits an offset under the latest assignment or under a random earlier one. Does not wait for other requests in flight. */
    final void commit(Random random) {
        if (everOwned.isEmpty()) {
            return;
        }
        Ownership owned = everOwned.get(random.nextBoolean() ? everOwned.size() - 1 : random.nextInt(everOwned.size()));
        Runnable checkOwnership = history.owners.onCommitSent(owned.partition, owned.generation, owned.member);
        OffsetCommitRequestData request = new OffsetCommitRequestData().setGroupId(GROUP).setMemberId(owned.member)
                .setGenerationIdOrMemberEpoch(owned.generation).setTopics(List.of(new OffsetCommitRequestTopic().setName(ReplicationSimulation.TOPIC)
                        .setPartitions(List.of(new OffsetCommitRequestPartition().setPartitionIndex(owned.partition)
                                .setCommittedOffset(commitCount)))));
        client.send(client.leader(SimClient.OFFSETS), 9, request::duplicate, OffsetCommitResponseData.class, response -> {
            if (response.topics().get(0).partitions().get(0).errorCode() == Errors.NONE.code()) {
                commitCount++;
                history.checkLater(checkOwnership);
            }
        }, () -> { });
    }
}
