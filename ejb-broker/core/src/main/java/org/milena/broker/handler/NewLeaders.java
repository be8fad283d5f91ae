package org.milena.broker.handler;

import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.Address;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/**
 * Collects the current leaders of the partitions that this broker has rejected in one response (KIP-951). With them the client can retry at the new
 * leader immediately, instead of backing off and refreshing its metadata.
 */
public final class NewLeaders {

    /** Adds the current leader of one partition to the response. */
    @FunctionalInterface
    public interface LeaderCallback {
        void accept(int broker, int epoch);
    }

    /** Adds the endpoint of one leader to the response. */
    @FunctionalInterface
    public interface EndpointCallback {
        void accept(int broker, String host, int port, String rack);
    }

    private final MetadataImage image;
    private final AdvertisedBrokers advertised;
    private final Map<Integer, BrokerImage> reportedLeaders = new TreeMap<>();

    public NewLeaders(RequestContext context, MetadataImage image) {
        this.image = image;
        this.advertised = new AdvertisedBrokers(context, image);
    }

    /**
     * Passes the partition's leader to the callback. Does nothing if the partition has no leader, or the client cannot reach it.
     *
     * @param topicName null or empty if the request identifies the topic by id
     */
    public void reportLeader(String topicName, Uuid topicId, int partition, LeaderCallback callback) {
        TopicImage topic = topicName == null || topicName.isEmpty() ? image.topic(topicId) : image.topic(topicName);
        if (topic == null || partition >= topic.partitions().size()) {
            return;
        }
        PartitionImage state = topic.partitions().get(partition);
        advertised.live().stream().filter(broker -> broker.id() == state.leader()).findAny().ifPresent(broker -> {
            reportedLeaders.put(broker.id(), broker);
            callback.accept(broker.id(), state.leaderEpoch());
        });
    }

    public boolean isEmpty() {
        return reportedLeaders.isEmpty();
    }

    /** Passes the endpoint of each reported leader to the callback. Must be called after the last call of {@link #reportLeader}. */
    public void reportEndpoints(EndpointCallback callback) {
        reportedLeaders.values().forEach(broker -> {
            Address address = advertised.addressOf(broker);
            callback.accept(broker.id(), address.host(), address.port(), broker.rack());
        });
    }
}
