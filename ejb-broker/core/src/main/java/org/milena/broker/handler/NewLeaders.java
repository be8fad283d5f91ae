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
 * Who leads the partitions that this broker has just refused to a client, for the same response: the client goes there at once, where it would
 * otherwise wait and ask for metadata (KIP-951).
 */
public final class NewLeaders {

    /** Takes one new leader into the response. */
    @FunctionalInterface
    public interface Leader {
        void tell(int broker, int epoch);
    }

    /** Takes the address of one of them. */
    @FunctionalInterface
    public interface Endpoint {
        void tell(int broker, String host, int port, String rack);
    }

    private final MetadataImage image;
    private final AdvertisedBrokers advertised;
    private final Map<Integer, BrokerImage> told = new TreeMap<>();

    public NewLeaders(RequestContext context, MetadataImage image) {
        this.image = image;
        this.advertised = new AdvertisedBrokers(context, image);
    }

    /**
     * Nothing is told of a leader that can't be reached, which includes none.
     *
     * @param name of the topic; null or empty where the request has its id
     */
    public void find(String name, Uuid id, int partition, Leader leader) {
        TopicImage topic = name == null || name.isEmpty() ? image.topic(id) : image.topic(name);
        if (topic == null || partition >= topic.partitions().size()) {
            return;
        }
        PartitionImage now = topic.partitions().get(partition);
        advertised.live().stream().filter(broker -> broker.id() == now.leader()).findAny().ifPresent(broker -> {
            told.put(broker.id(), broker);
            leader.tell(broker.id(), now.leaderEpoch());
        });
    }

    public boolean isEmpty() {
        return told.isEmpty();
    }

    /** Call it last. */
    public void endpoints(Endpoint endpoint) {
        told.values().forEach(broker -> {
            Address address = advertised.addressOf(broker);
            endpoint.tell(broker.id(), address.host(), address.port(), broker.rack());
        });
    }
}
