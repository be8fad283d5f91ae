package org.milena.broker.handler.share;

import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.TopicAuthorization;
import org.milena.broker.handler.NewLeaders;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReplicaManager;

/** Authorizes and finds the partitions of one request, and names the leaders of those that are led elsewhere. Used on its event loop. */
final class LeaderLookup {

    private final ReplicaManager replicas;
    private final RequestContext context;
    private final TopicAuthorization authorization;
    private NewLeaders newLeaders;

    LeaderLookup(ReplicaManager replicas, RequestContext context) {
        this.replicas = replicas;
        this.context = context;
        this.authorization = TopicAuthorization.of(context.authorization(), Operation.READ);
    }

    /** @throws org.apache.kafka.common.errors.ApiException the partition's error in the response */
    Partition find(PartitionId id) {
        if (authorization.isRestricted()) {
            TopicImage topic = replicas.metadata().topic(id.topicId());
            authorization.requireById(topic == null ? null : topic.name());
        }
        if (id.index() < 0) {
            throw new UnknownTopicOrPartitionException("There is no partition " + id.index());
        }
        Partition partition = replicas.partition(id.topicId(), id.index());
        partition.ensureLeading();
        return partition;
    }

    boolean exists(PartitionId id) {
        TopicImage topic = replicas.metadata().topic(id.topicId());
        return topic != null && id.index() >= 0 && id.index() < topic.partitions().size();
    }

    /** Reports the current leader if the error says that it is another broker (KIP-951), and otherwise -1. */
    void reportLeader(PartitionId id, short errorCode, NewLeaders.LeaderCallback leader) {
        leader.accept(-1, -1);
        if (errorCode == Errors.NOT_LEADER_OR_FOLLOWER.code()) {
            newLeaders = newLeaders == null ? new NewLeaders(context, replicas.metadata()) : newLeaders;
            newLeaders.reportLeader(null, id.topicId(), id.index(), leader);
        }
    }

    /** Reports the addresses of the leaders that {@link #reportLeader} has named. */
    void reportEndpoints(NewLeaders.EndpointCallback endpoint) {
        if (newLeaders != null) {
            newLeaders.reportEndpoints(endpoint);
        }
    }
}
