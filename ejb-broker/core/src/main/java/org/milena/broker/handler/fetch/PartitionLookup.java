package org.milena.broker.handler.fetch;

import java.util.List;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InconsistentTopicIdException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.milena.broker.authorizer.TopicAuthorization;
import org.milena.broker.handler.AdvertisedBrokers;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReadableReplica;
import org.milena.broker.replication.ReplicaManager;

/**
 * Authorizes and looks up the partitions of a fetch request, according to the request's version.
 *
 * @param rack      the rack of a consumer, which may then fetch from followers (KIP-392); empty if the request has none
 * @param redirects whether a leader redirects such a consumer to a follower in the consumer's rack
 */
record PartitionLookup(ReplicaManager replicas, RequestContext context, String rack, boolean redirects, TopicAuthorization authorization) {

    private static final int ZSTD_SINCE = 10;

    /**
     * Returns the local replica to read from: the leader or, for a consumer with a rack, a follower that can serve the fetch offset.
     *
     * @throws ApiException the error to return for this partition
     */
    ReadableReplica find(FetchPartition requested) {
        boolean byName = context.apiVersion() < FetchHandler.TOPIC_IDS_SINCE;
        if (authorization.isRestricted()) {
            authorize(requested, byName);
        }
        FetchPartition.Key key = requested.key();
        ReadableReplica partition = rack.isEmpty() ? null : replicas.readableFollower(
                byName ? replicas.metadata().topic(key.topic()) : replicas.metadata().topic(key.topicId()), key.index(), requested.fetchOffset());
        if (partition == null) {
            partition = byName ? replicas.partitionForFetch(key.topic(), key.index()) : findById(requested);
        }
        ensureReadable(partition);
        return partition;
    }

    private void authorize(FetchPartition requested, boolean byName) {
        if (byName) {
            authorization.requireByName(requested.key().topic());
        } else {
            TopicImage topic = replicas.metadata().topic(requested.key().topicId());
            authorization.requireById(topic == null ? requested.name() : topic.name()); // the session remembers the name of a deleted topic
        }
    }

    /** Returns the follower in the consumer's rack that the consumer should fetch from, or -1 if it should keep fetching from this broker. */
    int preferredReadReplica(ReadableReplica partition, FetchPartition requested) {
        if (!redirects || rack.isEmpty() || !(partition instanceof Partition leader) || requested.fetchOffset() < leader.log().logStartOffset()
                || requested.leaderEpoch() >= 0 && requested.leaderEpoch() != leader.leaderEpoch()) {
            return -1;
        }
        List<Integer> brokersInRack = new AdvertisedBrokers(context, replicas.metadata()).live().stream()
                .filter(broker -> rack.equals(broker.rack())).map(BrokerImage::id).toList();
        // replicas.broker() is this broker's id. followersAt() lists the in-sync followers that can serve the offset, least lag first.
        return brokersInRack.isEmpty() || brokersInRack.contains(replicas.broker()) ? -1
                : leader.followersAt(requested.fetchOffset()).stream().filter(brokersInRack::contains).findFirst().orElse(-1);
    }

    private ReadableReplica findById(FetchPartition requested) {
        FetchPartition.Key key = requested.key();
        try {
            ReadableReplica partition = replicas.partitionForFetch(key.topicId(), key.index());
            requested.found(partition.topicPartition().topic()); // remembers the topic's name, to detect later that the topic was recreated
            return partition;
        } catch (UnknownTopicIdException e) {
            if (requested.name() == null) {
                throw e;
            }
            replicas.partitionForFetch(requested.name(), key.index()); // throws if the partition no longer exists under this topic name
            throw new InconsistentTopicIdException("Topic " + requested.name() + " no longer has the id " + key.topicId());
        }
    }

    /** As in Kafka, a client too old for zstd (KIP-110) is rejected based on the topic's compression.type, whatever codec the records use. */
    private void ensureReadable(ReadableReplica partition) {
        if (context.apiVersion() < ZSTD_SINCE && partition.log().config().compressionType().equals(CompressionType.ZSTD.name)) {
            throw Errors.UNSUPPORTED_COMPRESSION_TYPE.exception();
        }
    }
}
