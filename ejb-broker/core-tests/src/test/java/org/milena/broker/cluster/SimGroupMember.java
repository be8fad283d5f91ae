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

/** A member of a consumer group, whatever its protocol. It commits what it owns, and as a zombie what it once owned. */
abstract class SimGroupMember {

    static final String GROUP = "members";
    static final int SESSION_MS = 4_000;
    static final int REBALANCE_MS = 2_000;

    private record Ownership(int partition, int generation, String member) {
    }

    private final SimClient client;
    private final ClusterHistory history;
    private final List<Ownership> everOwned = new ArrayList<>();
    /** A SyncGroup goes where its JoinGroup was answered. */
    private SimNode coordinator;
    private boolean waits;
    private int commits;

    SimGroupMember(SimClient client, ClusterHistory history) {
        this.client = client;
        this.history = history;
    }

    /** Sends the next request of its protocol. */
    abstract void next();

    /** How many commits were acknowledged. */
    final int commits() {
        return commits;
    }

    final void poll() {
        if (!waits) {
            coordinator = client.leader(SimClient.OFFSETS);
            next();
        }
    }

    final <T> void send(int version, ApiMessage request, Class<T> type, Consumer<T> answered) {
        waits = true;
        client.send(coordinator, version, () -> (ApiMessage) request.duplicate(), type, answer -> {
            waits = false;
            answered.accept(answer);
        }, () -> waits = false);
    }

    final void assigned(int partition, int generation, String member) {
        Ownership ownership = new Ownership(partition, generation, member);
        if (!everOwned.contains(ownership)) {
            everOwned.add(ownership);
            history.checkLater(() -> history.owners.assigned(partition, generation, member));
        }
    }

    final void commit(Random random) {
        if (everOwned.isEmpty()) {
            return;
        }
        Ownership owned = everOwned.get(random.nextBoolean() ? everOwned.size() - 1 : random.nextInt(everOwned.size()));
        Runnable acknowledged = history.owners.commits(owned.partition, owned.generation, owned.member);
        OffsetCommitRequestData request = new OffsetCommitRequestData().setGroupId(GROUP).setMemberId(owned.member)
                .setGenerationIdOrMemberEpoch(owned.generation).setTopics(List.of(new OffsetCommitRequestTopic().setName(ReplicationSimulation.TOPIC)
                        .setPartitions(List.of(new OffsetCommitRequestPartition().setPartitionIndex(owned.partition).setCommittedOffset(commits)))));
        client.send(client.leader(SimClient.OFFSETS), 9, request::duplicate, OffsetCommitResponseData.class, answer -> {
            if (answer.topics().get(0).partitions().get(0).errorCode() == Errors.NONE.code()) {
                commits++;
                history.checkLater(acknowledged);
            }
        }, () -> { });
    }
}
