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
 * Authorizes and finds the partitions of a fetch, by the rules of its version.
 *
 * @param context   of the request
 * @param rack      of a consumer that has one, and may therefore read from followers (KIP-392); else empty
 * @param redirects whether leaders send such consumers to followers in their racks
 */
record PartitionLookup(ReplicaManager replicas, RequestContext context, String rack, boolean redirects, TopicAuthorization authorization) {

    private static final int ZSTD_SINCE = 10;

    /** @throws ApiException what the client is to be told of this partition */
    ReadableReplica find(FetchPartition want) {
        boolean byName = context.apiVersion() < FetchHandler.TOPIC_IDS_SINCE;
        if (authorization.isRestricted()) {
            authorize(want, byName);
        }
        FetchPartition.Key key = want.key();
        ReadableReplica partition = rack.isEmpty() ? null : replicas.readableFollower(
                byName ? replicas.metadata().topic(key.topic()) : replicas.metadata().topic(key.topicId()), key.index(), want.fetchOffset());
        if (partition == null) {
            partition = byName ? replicas.partition(key.topic(), key.index()) : findById(want);
        }
        ensureReadable(partition);
        return partition;
    }

    private void authorize(FetchPartition want, boolean byName) {
        if (byName) {
            authorization.requireByName(want.key().topic());
        } else {
            TopicImage topic = replicas.metadata().topic(want.key().topicId());
            authorization.requireById(topic == null ? want.name() : topic.name()); // the session remembers the name of a deleted topic
        }
    }

    /** The follower in the consumer's rack that it is to read from; -1 where it stays here, as when this broker is in that rack. */
    int nearer(ReadableReplica partition, FetchPartition want) {
        if (!redirects || rack.isEmpty() || !(partition instanceof Partition led) || want.fetchOffset() < led.log().logStartOffset()
                || want.leaderEpoch() >= 0 && want.leaderEpoch() != led.leaderEpoch()) {
            return -1;
        }
        List<Integer> near = new AdvertisedBrokers(context, replicas.metadata()).live().stream()
                .filter(broker -> rack.equals(broker.rack())).map(BrokerImage::id).toList();
        return near.isEmpty() || near.contains(replicas.broker()) ? -1
                : led.followersAt(want.fetchOffset()).stream().filter(near::contains).findFirst().orElse(-1);
    }

    private ReadableReplica findById(FetchPartition want) {
        FetchPartition.Key key = want.key();
        try {
            ReadableReplica partition = replicas.partition(key.topicId(), key.index());
            want.found(partition.topicPartition().topic());
            return partition;
        } catch (UnknownTopicIdException e) {
            if (want.name() == null) {
                throw e;
            }
            replicas.partition(want.name(), key.index()); // throws when there is none of that name any more
            throw new InconsistentTopicIdException("Topic " + want.name() + " no longer has the id " + key.topicId());
        }
    }

    /** As Kafka: a client that does not know zstd (KIP-110) is told so by the topic's setting, whatever the records are compressed with. */
    private void ensureReadable(ReadableReplica partition) {
        if (context.apiVersion() < ZSTD_SINCE && partition.log().config().compressionType().equals(CompressionType.ZSTD.name)) {
            throw Errors.UNSUPPORTED_COMPRESSION_TYPE.exception();
        }
    }
}
