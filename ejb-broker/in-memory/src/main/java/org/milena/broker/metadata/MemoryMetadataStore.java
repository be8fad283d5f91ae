package org.milena.broker.metadata;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.NotControllerException;
import org.apache.kafka.common.errors.StaleBrokerEpochException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.milena.broker.cluster.ClusterView;
import org.milena.broker.cluster.Member;
import org.milena.broker.cluster.MemberStore;

/**
 * A {@link MetadataStore} and {@link MemberStore} in memory, for brokers in tests. Thread-safe.
 *
 * <p>An instance is one broker's connection to the store. The brokers of a cluster each have their own instance, and share one {@link Data}. Each
 * write of topics or configs gets the next change number, so that a broker can read only what has changed since its last read.
 */
public class MemoryMetadataStore implements MetadataStore, MemberStore {

    private static final SecureRandom RANDOM = new SecureRandom();

    /** The state that the stores of all brokers share; guarded by its own monitor. */
    static final class Data {
        private final Map<Uuid, TopicRow> topics = new LinkedHashMap<>();
        /** The configs of all resources other than topics, by resource type, resource name and key. ACLs are stored as configs too. */
        private final Map<String, Map<String, Map<String, String>>> configs = new HashMap<>();
        /** The deleted topics whose logs may still exist on some broker. */
        private final Set<Uuid> deleted = new HashSet<>();
        /** The latest incarnation of each broker id. An incarnation identifies one start, like Kafka's broker epoch; 0 only reserves the id. */
        private final Map<Integer, Long> incarnations = new HashMap<>();
        /** The registered brokers, by id. */
        private final TreeMap<Integer, Member> members = new TreeMap<>();
        /** The number of the last change of each topic, including deleted topics. */
        private final Map<Uuid, Long> topicChanges = new HashMap<>();
        /** The number of the last change of each ACL key, including deleted ACLs. */
        private final Map<String, Long> aclChanges = new HashMap<>();
        private String clusterId;
        private long nextProducerId;
        /** The number of the latest change. */
        private long changes;
        /** A reader whose last change number is below this gets a full snapshot. */
        private long fullReadBelow = 1;
        /** The number of the last change of a resource other than a topic or an ACL. */
        private long lastConfigChange;
        /** The broker id of the controller, or -1 if there is none. */
        private int controller = -1;
        private long controllerEpoch;
        /** The cluster's feature level. */
        private int level = 1;
        /** The random secret that all brokers of the cluster share; null until the first broker requests it. */
        private byte[] secret;

        /** Replaces the whole state with a copy of {@code other}, to simulate a database backup or restore. */
        void copyFrom(Data other) {
            replace(topics, other.topics);
            configs.clear();
            other.configs.forEach((type, byName) -> byName.forEach((name, values) ->
                    configs.computeIfAbsent(type, t -> new HashMap<>()).put(name, new HashMap<>(values))));
            deleted.clear();
            deleted.addAll(other.deleted);
            replace(incarnations, other.incarnations);
            replace(members, other.members);
            replace(topicChanges, other.topicChanges);
            replace(aclChanges, other.aclChanges);
            clusterId = other.clusterId;
            nextProducerId = other.nextProducerId;
            changes = other.changes;
            fullReadBelow = other.fullReadBelow;
            lastConfigChange = other.lastConfigChange;
            controller = other.controller;
            controllerEpoch = other.controllerEpoch;
            level = other.level;
            secret = other.secret;
        }

        private static <K, V> void replace(Map<K, V> map, Map<K, V> other) {
            map.clear();
            map.putAll(other);
        }
    }

    final Data data;
    /** The controller epoch of this broker's writes: 0 if it is standalone, -1 if it is not the controller. */
    private long writeEpoch;
    /** The number of the last change made through this instance since {@link #decideAs}, or 0. A lower number in the data reveals a rollback. */
    private long lastChange;

    public MemoryMetadataStore() {
        this(new Data());
    }

    MemoryMetadataStore(Data data) {
        this.data = data;
    }

    /** A hook through which a subclass simulates a database failure. Called with the lock held; {@link #load} does not call it. */
    void checkAvailable() {
        // Memory is always available.
    }

    /** Called before each change of topics, partitions or configs. Refuses the change if this broker is not the current controller. */
    void checkMayWrite() {
        checkAvailable();
        if (writeEpoch < 0) {
            throw new NotControllerException("This broker is not the controller");
        }
        if (writeEpoch != 0 && writeEpoch != data.controllerEpoch) {
            throw new NotControllerException("Controller epoch " + writeEpoch + " has ended; the current epoch is " + data.controllerEpoch);
        }
        if (writeEpoch != 0 && data.changes < lastChange) {
            throw new NotControllerException("The metadata store was rolled back from change " + lastChange + " to " + data.changes);
        }
    }

    private long nextChangeNumber() {
        lastChange = ++data.changes;
        return lastChange;
    }

    private void recordChange(Uuid topic) {
        data.topicChanges.put(topic, nextChangeNumber());
    }

    private void put(TopicRow row) {
        data.topics.put(row.id(), row);
        recordChange(row.id());
    }

    /** Sets the controller epoch with which this broker writes from now on; see {@link #writeEpoch}. */
    @Override
    public void decideAs(long controllerEpoch) {
        synchronized (data) {
            writeEpoch = controllerEpoch;
            lastChange = 0;
        }
    }

    @Override
    public long lastChange() {
        synchronized (data) {
            return lastChange;
        }
    }

    /** Advances the change number and the controller epoch past the given values, and makes every reader's next read a full snapshot. */
    @Override
    public void countAbove(long changes, long controllerEpoch) {
        synchronized (data) {
            checkMayWrite();
            data.changes = Math.max(data.changes, changes) + 1;
            data.fullReadBelow = data.changes;
            data.controllerEpoch = Math.max(data.controllerEpoch, controllerEpoch) + 1;
        }
    }

    private Map<String, Map<String, Map<String, String>>> copyConfigs() {
        Map<String, Map<String, Map<String, String>>> copy = new HashMap<>();
        data.configs.forEach((type, byName) -> {
            Map<String, Map<String, String>> names = new HashMap<>();
            byName.forEach((name, values) -> {
                if (!values.isEmpty()) {
                    names.put(name, new TreeMap<>(values));
                }
            });
            copy.put(type, names);
        });
        return copy;
    }

    @Override
    public Snapshot load() {
        synchronized (data) {
            Map<String, Map<String, Map<String, String>>> copy = copyConfigs();
            data.topics.values().stream().filter(topic -> !topic.configs().isEmpty())
                    .forEach(topic -> copy.computeIfAbsent("topic", type -> new HashMap<>()).put(topic.name(), topic.configs()));
            return new Snapshot(List.copyOf(data.topics.values()), copy, Set.copyOf(data.deleted));
        }
    }

    @Override
    public Changes changesSince(long changes) {
        synchronized (data) {
            checkAvailable();
            boolean whole = changes < data.fullReadBelow || changes > data.changes;
            List<TopicRow> topics = data.topics.values().stream().filter(topic -> whole || data.topicChanges.get(topic.id()) > changes).toList();
            Set<Uuid> gone = new HashSet<>();
            data.topicChanges.forEach((id, change) -> {
                if (!whole && change > changes && !data.topics.containsKey(id)) {
                    gone.add(id);
                }
            });
            boolean includesConfigs = whole || data.lastConfigChange > changes;
            Map<String, String> acls = new HashMap<>();
            data.aclChanges.forEach((key, change) -> {
                if (!includesConfigs && change > changes) {
                    acls.put(key, data.configs.get(AclMetadata.TYPE).get(AclMetadata.NAME).get(key));
                }
            });
            return new Changes(data.changes, whole, topics, gone, includesConfigs ? copyConfigs() : null, Set.copyOf(data.deleted), acls);
        }
    }

    @Override
    public String clusterId(String preferred) {
        synchronized (data) {
            if (data.clusterId == null) {
                checkAvailable();
                data.clusterId = preferred != null ? preferred : Uuid.randomUuid().toString();
            }
            return data.clusterId;
        }
    }

    @Override
    public long lastIncarnation() {
        synchronized (data) {
            return data.incarnations.values().stream().mapToLong(Long::longValue).max().orElse(0);
        }
    }

    @Override
    public long newIncarnation(int brokerId, long above) {
        synchronized (data) {
            checkAvailable();
            long incarnation = Math.max(lastIncarnation(), above) + 1;
            data.incarnations.put(brokerId, incarnation);
            return incarnation;
        }
    }

    @Override
    public void createTopic(TopicRow topic) {
        synchronized (data) {
            checkMayWrite();
            if (data.topics.values().stream().anyMatch(t -> t.name().equals(topic.name()))) {
                throw new TopicExistsException("Topic '" + topic.name() + "' already exists.");
            }
            put(topic);
        }
    }

    @Override
    public void deleteTopic(Uuid id) {
        synchronized (data) {
            checkMayWrite();
            if (data.topics.remove(id) != null) {
                data.deleted.add(id);
                recordChange(id);
            }
        }
    }

    @Override
    public void forgetDeleted(Collection<Uuid> ids) {
        synchronized (data) {
            checkMayWrite();
            if (data.deleted.removeAll(ids)) {
                nextChangeNumber();
            }
        }
    }

    private TopicRow topic(Uuid id) {
        TopicRow row = data.topics.get(id);
        if (row == null) {
            throw new UnknownTopicIdException("No topic has the id " + id);
        }
        return row;
    }

    private static TopicRow withPartitions(TopicRow row, List<PartitionRow> partitions) {
        return new TopicRow(row.id(), row.name(), row.internal(), row.configsHeld(), List.copyOf(partitions), row.configs());
    }

    @Override
    public void addPartitions(Uuid topicId, List<PartitionRow> added) {
        synchronized (data) {
            checkMayWrite();
            TopicRow row = topic(topicId);
            List<PartitionRow> all = new ArrayList<>(row.partitions());
            for (PartitionRow partition : added) {
                if (partition.index() > all.size()) {
                    throw new IllegalArgumentException("Cannot add partition " + partition.index() + ": the next index is " + all.size());
                }
                if (partition.index() == all.size()) { // A lower index was added by an earlier attempt whose outcome was unknown.
                    all.add(partition);
                }
            }
            put(withPartitions(row, all));
        }
    }

    /** Removes the partitions from index {@code from} on, except those that have ever had a leader. */
    @Override
    public void removePartitions(Uuid topicId, int from) {
        synchronized (data) {
            checkMayWrite();
            TopicRow row = topic(topicId);
            put(withPartitions(row, row.partitions().stream().filter(p -> p.index() < from || p.leaderEpoch() >= 0).toList()));
        }
    }

    @Override
    public boolean updatePartition(Uuid topicId, PartitionRow next, long expectedVersion) {
        return updatePartitions(List.of(new PartitionUpdate(topicId, next, expectedVersion)));
    }

    @Override
    public boolean updatePartitions(List<PartitionUpdate> updates) {
        synchronized (data) {
            checkMayWrite();
            for (PartitionUpdate update : updates) {
                TopicRow row = data.topics.get(update.topicId());
                int index = update.next().index();
                if (row == null || index >= row.partitions().size() || row.partitions().get(index).version() != update.expectedVersion()) {
                    return false;
                }
            }
            for (PartitionUpdate update : updates) {
                PartitionRow next = update.next();
                TopicRow row = topic(update.topicId());
                List<PartitionRow> all = new ArrayList<>(row.partitions());
                all.set(next.index(), new PartitionRow(next.index(), next.leader(), next.leaderEpoch(), next.replicas(), next.isr(), next.eligible(),
                        update.expectedVersion() + 1, next.reassignment(), next.reconciliation()));
                put(withPartitions(row, all));
            }
            return true;
        }
    }

    @Override
    public void alterConfigs(String type, String name, Map<String, String> changes) {
        synchronized (data) {
            checkMayWrite();
            if (type.equals("topic")) {
                TopicRow row = data.topics.values().stream().filter(t -> t.name().equals(name)).findFirst().orElseThrow();
                put(new TopicRow(row.id(), row.name(), row.internal(), row.configsHeld(), row.partitions(), withChanges(row.configs(), changes)));
                return;
            }
            data.configs.computeIfAbsent(type, t -> new HashMap<>()).compute(name, (n, old) -> withChanges(old == null ? Map.of() : old, changes));
            long change = nextChangeNumber();
            if (type.equals(AclMetadata.TYPE)) {
                changes.keySet().forEach(key -> data.aclChanges.put(key, change));
            } else {
                data.lastConfigChange = change;
            }
        }
    }

    private static Map<String, String> withChanges(Map<String, String> old, Map<String, String> changes) {
        Map<String, String> result = new TreeMap<>(old);
        changes.forEach((key, value) -> {
            if (value == null) {
                result.remove(key);
            } else {
                result.put(key, value);
            }
        });
        return result;
    }

    /** Clears the topic's {@code configsHeld} flag, which means that its configs are unknown and suspends retention and compaction. */
    @Override
    public void releaseConfigs(Uuid topicId) {
        synchronized (data) {
            checkMayWrite();
            TopicRow row = topic(topicId);
            put(new TopicRow(row.id(), row.name(), row.internal(), false, row.partitions(), row.configs()));
        }
    }

    @Override
    public long allocateProducerIds(long above, int size) {
        synchronized (data) {
            checkAvailable();
            long first = Math.max(data.nextProducerId, above + 1);
            data.nextProducerId = first + size;
            return first;
        }
    }

    @Override
    public boolean shared() {
        return true;
    }

    @Override
    public int allocateBrokerId() {
        synchronized (data) {
            checkAvailable();
            IntStream replicas = data.topics.values().stream().flatMap(topic -> topic.partitions().stream())
                    .flatMapToInt(partition -> partition.replicas().stream().mapToInt(Integer::intValue));
            IntStream registered = Stream.concat(data.incarnations.keySet().stream(), data.members.keySet().stream()).mapToInt(Integer::intValue);
            int id = IntStream.concat(replicas, registered).max().orElse(0) + 1;
            data.incarnations.put(id, 0L);
            return id;
        }
    }

    @Override
    public void reserve(int broker) {
        synchronized (data) {
            checkAvailable();
            data.incarnations.putIfAbsent(broker, 0L);
        }
    }

    private ClusterView currentView() {
        return new ClusterView(data.controller, data.controllerEpoch, data.changes, data.level, List.copyOf(data.members.values()));
    }

    @Override
    public ClusterView view() {
        synchronized (data) {
            checkAvailable();
            return currentView();
        }
    }

    /** Returns the broker's registration, or throws if this incarnation is not the registered one. */
    private Member requireRegistered(int broker, long incarnation) {
        Member member = data.members.get(broker);
        if (member == null || member.incarnation() != incarnation) {
            throw new StaleBrokerEpochException("Incarnation " + incarnation + " of broker " + broker + " is no longer registered");
        }
        return member;
    }

    private static Member withHeartbeats(Member member, long heartbeats) {
        return new Member(member.id(), member.incarnation(), heartbeats, member.state(), member.addresses(), member.rack(), member.level(),
                member.security());
    }

    @Override
    public void register(Member member) {
        synchronized (data) {
            checkAvailable();
            currentView().ensureLevelSupported(member.level());
            Member before = data.members.get(member.id());
            if (before != null && before.incarnation() > member.incarnation()) {
                throw new StaleBrokerEpochException("Broker " + member.id() + " has since registered with incarnation " + before.incarnation());
            }
            if (data.controller == member.id() && (before == null || before.incarnation() != member.incarnation())) {
                data.controller = -1;
            }
            data.members.put(member.id(), withHeartbeats(member, before == null ? 1 : before.heartbeats() + 1));
        }
    }

    @Override
    public ClusterView heartbeat(int broker, long incarnation) {
        synchronized (data) {
            checkAvailable();
            Member member = requireRegistered(broker, incarnation);
            data.members.put(broker, withHeartbeats(member, member.heartbeats() + 1));
            return currentView();
        }
    }

    @Override
    public long takeControl(int broker, long incarnation, long expectedEpoch) {
        synchronized (data) {
            checkAvailable();
            requireRegistered(broker, incarnation);
            if (data.controllerEpoch != expectedEpoch) {
                return 0;
            }
            data.controller = broker;
            return ++data.controllerEpoch;
        }
    }

    @Override
    public void raiseLevel(int level, Set<Long> deadIncarnations) {
        synchronized (data) {
            checkAvailable();
            List<Member> below = data.members.values().stream().filter(member -> member.level() < level && member.state() != Member.State.STOPPED)
                    .toList();
            if (data.level < level && below.stream().allMatch(member -> deadIncarnations.contains(member.incarnation()))) {
                below.forEach(member -> data.members.remove(member.id()));
                data.level = level;
            }
        }
    }

    @Override
    public boolean unregister(int broker, long incarnation) {
        synchronized (data) {
            checkAvailable();
            Member member = data.members.get(broker);
            return member != null && member.incarnation() == incarnation
                    && data.topics.values().stream().flatMap(topic -> topic.partitions().stream())
                    .noneMatch(partition -> partition.replicas().contains(broker)) && data.members.remove(broker) != null;
        }
    }

    @Override
    public void resign(int broker, long incarnation) {
        synchronized (data) {
            checkAvailable();
            Member member = data.members.get(broker);
            if (data.controller == broker && member != null && member.incarnation() == incarnation) {
                data.controller = -1;
            }
        }
    }

    @Override
    public byte[] secret() {
        synchronized (data) {
            checkAvailable();
            if (data.secret == null) {
                data.secret = new byte[32];
                RANDOM.nextBytes(data.secret);
            }
            return data.secret.clone();
        }
    }
}
