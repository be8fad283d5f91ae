package org.milena.broker.metadata;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;

/**
 * Everything the broker knows of the cluster, immutable: brokers work from one image and swap it as a whole.
 *
 * @param version       grows with every change
 * @param topicsByName  topics by name
 * @param topicsById    the same topics by id
 * @param underway      what is decided and clients are not shown
 * @param resources     all other kinds of metadata; see {@link #get}
 */
public record MetadataImage(long version, String clusterId, int controllerId, List<BrokerImage> brokers,
                            Map<String, TopicImage> topicsByName, Map<Uuid, TopicImage> topicsById, Underway underway, Resources resources) {

    /** An image with nothing underway and with no resources other than these configs. */
    public MetadataImage(long version, String clusterId, int controllerId, List<BrokerImage> brokers,
                         Map<String, TopicImage> topicsByName, Map<Uuid, TopicImage> topicsById,
                         Map<String, Map<String, String>> brokerConfigs, Map<String, Map<String, String>> groupConfigs) {
        this(version, clusterId, controllerId, brokers, topicsByName, topicsById, Underway.NOTHING,
                Resources.NONE.with(MetadataKinds.BROKER_CONFIGS, brokerConfigs).with(MetadataKinds.GROUP_CONFIGS, groupConfigs));
    }

    /**
     * What brokers are still to do: each makes and removes logs of its own partitions, and tells the controller. By topic id; a topic that grows, or
     * that could not, has only the partitions in question here.
     *
     * @param planned have never had a leader
     * @param deleted have none any more: nothing but this allows a broker to delete records
     */
    public record Underway(Map<Uuid, TopicImage> planned, Map<Uuid, TopicImage> deleted) {

        public static final Underway NOTHING = new Underway(Map.of(), Map.of());
    }

    /**
     * A live broker with the addresses it advertises, the usual one first. {@code rack} may be null.
     *
     * @param incarnation of this start; larger than that of any start before
     */
    public record BrokerImage(int id, List<Address> addresses, String rack, long incarnation, BrokerSecurity security) {

        public BrokerImage(int id, List<Address> addresses, String rack, long incarnation) {
            this(id, addresses, rack, incarnation, BrokerSecurity.NONE);
        }

        /** One that has not registered yet, with the same address for everybody. */
        public BrokerImage(int id, String host, int port, String rack) {
            this(id, List.of(new Address("", host, port)), rack, 0);
        }

        /** The address of the listener with this name, or else the first. Not for clients: the first listener may have another protocol. */
        public Address at(String listener) {
            for (Address address : addresses) {
                if (address.listener().equals(listener)) {
                    return address;
                }
            }
            return addresses.get(0);
        }
    }

    /** An address that a broker advertises to the clients of one listener. */
    public record Address(String listener, String host, int port) {
    }

    /**
     * @param internal    {@code __consumer_offsets} and its kind
     * @param configs     the topic's own settings (overrides only)
     * @param configsHeld the settings are unknown: see {@link org.milena.broker.log.LogConfig#held()}
     */
    public record TopicImage(Uuid id, String name, boolean internal, List<PartitionImage> partitions,
                             Map<String, String> configs, boolean configsHeld) {
    }

    /**
     * @param leader      -1 when there is none
     * @param leaderEpoch -1 before the first leader
     * @param eligible    have left the in-sync replicas when these became fewer than {@code min.insync.replicas}, and have all that is committed
     *                    since nothing is until there are more (KIP-966)
     * @param version     grows with each change; the store changes only what has the version that the change was decided on
     * @param reassignment on its way to other replicas
     */
    public record PartitionImage(int index, int leader, int leaderEpoch, List<Integer> replicas, List<Integer> isr, List<Integer> eligible,
            long version, Reassignment reassignment, Reconciliation reconciliation) {

        public PartitionImage(int index, int leader, int leaderEpoch, List<Integer> replicas, List<Integer> isr, long version) {
            this(index, leader, leaderEpoch, replicas, isr, List.of(), version, Reassignment.NONE, Reconciliation.NONE);
        }

        /** One that nobody has changed yet. */
        public PartitionImage(int index, int leader, int leaderEpoch, List<Integer> replicas, List<Integer> isr) {
            this(index, leader, leaderEpoch, replicas, isr, 0);
        }

        public PartitionImage withoutLeader() {
            return new PartitionImage(index, -1, leaderEpoch, replicas, isr, eligible, version, reassignment, reconciliation);
        }
    }

    public TopicImage topic(String name) {
        return topicsByName.get(name);
    }

    public TopicImage topic(Uuid id) {
        return topicsById.get(id);
    }

    /** All resources of one kind. Does not allocate. */
    public <K, V> Map<K, V> get(ResourceKind<K, V> kind) {
        return resources.get(kind);
    }

    /** See {@link MetadataKinds#BROKER_CONFIGS}. */
    public Map<String, Map<String, String>> brokerConfigs() {
        return get(MetadataKinds.BROKER_CONFIGS);
    }

    /** See {@link MetadataKinds#GROUP_CONFIGS}. */
    public Map<String, Map<String, String>> groupConfigs() {
        return get(MetadataKinds.GROUP_CONFIGS);
    }

    /** Whether nobody but brokers could tell the two apart; both are of one history. */
    boolean showsTheSameAs(MetadataImage other) {
        return topicsById == other.topicsById && brokers == other.brokers && controllerId == other.controllerId
                && resources == other.resources && clusterId.equals(other.clusterId);
    }
}
