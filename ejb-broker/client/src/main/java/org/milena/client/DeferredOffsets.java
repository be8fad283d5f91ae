package org.milena.client;

import java.util.Map;
import org.apache.kafka.common.TopicIdPartition;

/** A group's offsets that a branch commits when it ends. Used by one thread at a time. */
final class DeferredOffsets implements DeferredWrite {

    private final Cluster cluster;
    private final String groupId;
    private final GroupCommit commit;
    private volatile ClientException failure;

    DeferredOffsets(Cluster cluster, Branch branch, GroupMember member, Map<TopicIdPartition, GroupOffset> offsets) {
        this.cluster = cluster;
        this.groupId = member.groupId();
        this.commit = new GroupCommit(cluster, branch, member, offsets);
    }

    @Override
    public boolean fitsRequestTo(Cluster client, int nodeId) throws ClientException {
        return client == cluster && cluster.groupCoordinatorId(groupId, deadline()) == nodeId;
    }

    @Override
    public void addTo(RequestChain chain) throws ClientException {
        commit.addTo(chain, deadline());
    }

    @Override
    public void send() throws ClientException {
        try {
            commit.send(deadline());
        } catch (ClientException e) {
            failure = e;
            throw e;
        }
    }

    /** Null unless {@link #send} has failed. */
    ClientException failure() {
        return failure;
    }

    private Deadline deadline() {
        return Deadline.after(cluster.config().deliveryTimeoutMs());
    }
}
