package org.milena.broker.operation.statistics;

import java.time.Duration;
import java.util.List;
import org.milena.broker.api.operation.ReplicationStatus.Partition;
import org.milena.broker.api.operation.ReplicationStatus.StalledFollower;
import org.milena.broker.replication.ReplicaManager;
import org.milena.protocol.message.ListStalledFollowersResponseData;
import org.milena.protocol.message.ListStalledFollowersResponseData.StalledReplica;

/** Reads and writes the response to ListStalledFollowers. */
public final class StalledMessages {

    /** A reason may quote an exception, and a string on the wire holds at most 32,767 bytes. */
    private static final int MAX_REASON_CHARS = 1_000;

    private StalledMessages() {
    }

    /** This broker's own. */
    public static List<StalledFollower> local(ReplicaManager replicas) {
        return replicas.stalledReplicas().stream().map(each -> new StalledFollower(
                new Partition(each.partition().topic(), each.partition().partition()), replicas.broker(), each.leader(),
                each.reason().substring(0, Math.min(each.reason().length(), MAX_REASON_CHARS)), Duration.ofMillis(each.stalledMs()))).toList();
    }

    public static ListStalledFollowersResponseData response(List<StalledFollower> followers) {
        return new ListStalledFollowersResponseData().setFollowers(followers.stream().map(each -> new StalledReplica()
                .setTopic(each.partition().topic()).setPartition(each.partition().index()).setBroker(each.broker())
                .setLeader(each.leader()).setReason(each.reason()).setStalledMs(each.duration().toMillis())).toList());
    }

    static List<StalledFollower> followers(ListStalledFollowersResponseData response) {
        return response.followers().stream().map(each -> new StalledFollower(new Partition(each.topic(), each.partition()), each.broker(),
                each.leader(), each.reason(), Duration.ofMillis(each.stalledMs()))).toList();
    }
}
