package org.milena.broker.group.streams;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.EndpointToPartitions;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.TopicPartition;
import org.milena.broker.group.record.StreamsGroupValue.Endpoint;
import org.milena.broker.group.record.TaskId;
import org.milena.broker.group.record.Tasks;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/**
 * The partitions that each application instance hosts, by which instances route interactive queries to each other.
 *
 * @param epoch     a member that sends another value receives the list. It is a hash of the list and not a counter, so that it means the same at
 *                  the next coordinator
 * @param instances one entry for all threads of an instance, because clients before 4.4 keep only the last entry of an endpoint
 */
record Endpoints(int epoch, Map<Endpoint, Instance> instances) {

    static final Endpoints NONE = new Endpoints(0, Map.of());

    /** @param tasks those of each of the instance's threads */
    record Instance(List<Tasks> tasks, EndpointToPartitions partitions, long hash) {
    }

    /** Rebuilds only the entries whose tasks have changed. The topology and its topics must be the same as before. */
    Endpoints update(StreamsGroup group, MetadataImage image) {
        SortedMap<Endpoint, List<Tasks>> tasks = new TreeMap<>(Comparator.comparing(Endpoint::host).thenComparingInt(Endpoint::port));
        for (StreamsMember member : group.members()) {
            if (member.metadata().endpoint() != null) {
                tasks.computeIfAbsent(member.metadata().endpoint(), endpoint -> new ArrayList<>()).add(member.current().assigned());
            }
        }
        if (tasks.isEmpty()) {
            return NONE;
        }
        Map<String, List<String>> inputs = new HashMap<>();
        group.topology().subtopologies().forEach(subtopology -> inputs.put(subtopology.id(), subtopology.inputTopics()));
        Map<Endpoint, Instance> next = new LinkedHashMap<>();
        tasks.forEach((endpoint, ofThreads) -> {
            Instance known = instances.get(endpoint);
            next.put(endpoint, known != null && known.tasks().equals(ofThreads) ? known : instance(endpoint, ofThreads, inputs, image));
        });
        return new Endpoints(1 + (int) (hash(next.values().stream().map(Instance::hash).toList()) % Integer.MAX_VALUE), next);
    }

    List<EndpointToPartitions> partitions() {
        return instances.values().stream().map(Instance::partitions).toList();
    }

    private static Instance instance(Endpoint endpoint, List<Tasks> tasks, Map<String, List<String>> inputs, MetadataImage image) {
        EndpointToPartitions partitions = new EndpointToPartitions()
                .setUserEndpoint(new StreamsGroupHeartbeatResponseData.Endpoint().setHost(endpoint.host()).setPort(endpoint.port()))
                .setActivePartitions(partitions(tasks.stream().flatMap(each -> each.active().stream()), inputs, image))
                .setStandbyPartitions(partitions(tasks.stream().flatMap(each -> each.standby().stream()), inputs, image));
        return new Instance(tasks, partitions, hash(partitions));
    }

    /** Hashes the text, because the messages' own hash codes collide when two instances swap tasks. */
    private static long hash(Object value) {
        CRC32C hash = new CRC32C();
        hash.update(value.toString().getBytes(StandardCharsets.UTF_8));
        return hash.getValue();
    }

    /** A task has no partition of a source topic that is narrower than its subtopology. */
    private static List<TopicPartition> partitions(Stream<TaskId> tasks, Map<String, List<String>> inputs, MetadataImage image) {
        SortedMap<String, List<Integer>> partitions = new TreeMap<>();
        tasks.sorted().forEach(task -> {
            for (String name : inputs.getOrDefault(task.subtopologyId(), List.of())) {
                TopicImage topic = image.topic(name);
                if (topic != null && task.partition() < topic.partitions().size()) {
                    partitions.computeIfAbsent(name, key -> new ArrayList<>()).add(task.partition());
                }
            }
        });
        return partitions.entrySet().stream().map(topic -> new TopicPartition().setTopic(topic.getKey()).setPartitions(topic.getValue())).toList();
    }
}
