package org.milena.broker.backup.format;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.milena.broker.api.registry.SchemaStorage;
import org.milena.broker.authorizer.Service;
import org.milena.broker.config.RemoteStorageKeys;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.MetadataKinds;
import org.milena.broker.metadata.TopicRestore;

/**
 * The metadata of a recovery point: everything in the metadata database that a restored cluster keeps.
 *
 * @param racks     of all registered brokers, by id; empty for a broker without one
 * @param resources configs, ACLs, quotas and the {@link Circumstances} in their stored form: type → name → entries
 */
public record Catalog(Map<Integer, String> racks, List<Topic> topics, Map<String, Map<String, Map<String, String>>> resources, Access access) {

    /** A topic without its assignment, because it may be restored onto other brokers. */
    public record Topic(Uuid id, String name, boolean isInternal, boolean configsHeld, int partitions, int replicationFactor,
                        Map<String, String> configs) {

        static Topic of(TopicImage topic) {
            int replicas = topic.partitions().stream().mapToInt(each -> each.reassignment().targetReplicas(each.replicas()).size()).max().orElse(1);
            return new Topic(topic.id(), topic.name(), topic.internal(), topic.configsHeld(), topic.partitions().size(), replicas, topic.configs());
        }

        /** Whether a topic's content is neither the broker's nor a service's. */
        public static boolean belongsToUsers(String name) {
            return !org.apache.kafka.common.internals.Topic.isInternal(name) && !Service.isReservedTopic(name) && !name.equals(SchemaStorage.TOPIC);
        }

        public boolean belongsToUsers() {
            return !isInternal && belongsToUsers(name);
        }

        public Stream<PartitionId> partitionIds() {
            return IntStream.range(0, partitions).mapToObj(index -> new PartitionId(id, index));
        }
    }

    /** The key of the broker configs that apply to all brokers. */
    private static final String CLUSTER_WIDE = "";

    /** @param brokers including those that are offline */
    public static Catalog of(MetadataImage image, Collection<BrokerImage> brokers, Access access, Circumstances circumstances) {
        Map<Integer, String> racks = new TreeMap<>();
        brokers.forEach(broker -> racks.put(broker.id(), Objects.requireNonNullElse(broker.rack(), "")));
        Map<String, Map<String, Map<String, String>>> resources = new TreeMap<>();
        Stream.of(MetadataKinds.CLIENT_QUOTAS, MetadataKinds.GROUP_CONFIGS, MetadataKinds.ACLS)
                .forEach(kind -> resources.put(kind.type(), kind.encode(image)));
        Map<String, String> clusterWide = new HashMap<>(image.brokerConfigs().getOrDefault(CLUSTER_WIDE, Map.of()));
        clusterWide.remove(RemoteStorageKeys.CLAIM);
        resources.put(MetadataKinds.BROKER_CONFIGS.type(), clusterWide.isEmpty() ? Map.of() : Map.of(CLUSTER_WIDE, clusterWide));
        resources.put(Circumstances.TYPE, circumstances.encode());
        List<Topic> topics = TopicRestore.otherTopics(image).stream().map(Topic::of).sorted(Comparator.comparing(Topic::name)).toList();
        return new Catalog(racks, topics, resources, access);
    }

    public List<PartitionId> partitions() {
        return topics.stream().flatMap(Topic::partitionIds).toList();
    }

    public Optional<Topic> topic(String name) {
        return topics.stream().filter(topic -> topic.name.equals(name)).findAny();
    }

    /** The dynamic configs for all brokers. */
    public Map<String, String> brokerConfigs() {
        return resources.get(MetadataKinds.BROKER_CONFIGS.type()).getOrDefault(CLUSTER_WIDE, Map.of());
    }

    public Circumstances circumstances() {
        return Circumstances.decode(resources.getOrDefault(Circumstances.TYPE, Map.of()));
    }

    void write(Encoder out) {
        out.map(racks, broker -> out.number(broker), out::text);
        out.list(topics, topic -> out.uuid(topic.id).text(topic.name).flag(topic.isInternal).flag(topic.configsHeld).number(topic.partitions)
                .number(topic.replicationFactor).map(topic.configs, out::text, out::text));
        out.map(resources, out::text, named -> out.map(named, out::text, entries -> out.map(entries, out::text, out::text)));
        access.write(out);
    }

    static Catalog read(Decoder in) {
        Map<Integer, String> racks = in.map(in::integer, in::text);
        List<Topic> topics = in.list(() -> readTopic(in));
        Map<String, Map<String, Map<String, String>>> resources = in.map(in::text, () -> in.map(in::text, () -> in.map(in::text, in::text)));
        Access access = Access.read(in);
        return new Catalog(racks, topics, resources, access);
    }

    private static Topic readTopic(Decoder in) {
        Uuid id = in.uuid();
        String name = in.text();
        boolean isInternal = in.flag();
        boolean configsHeld = in.flag();
        int partitions = in.integer();
        int replicationFactor = in.integer();
        Map<String, String> configs = in.map(in::text, in::text);
        return new Topic(id, name, isInternal, configsHeld, partitions, replicationFactor, configs);
    }

    /** Omits the configs, which may be secret. */
    @Override
    public String toString() {
        return "Catalog of " + topics.size() + " topics";
    }
}
