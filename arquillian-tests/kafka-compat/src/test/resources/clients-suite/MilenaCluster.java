package org.apache.kafka.common.test.junit;

import static org.apache.kafka.common.test.junit.SuiteRunner.request;

import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kafka.server.ControllerServer;
import kafka.server.KafkaBroker;
import kafka.server.KafkaConfig;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.GroupProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.test.ClusterInstance;
import org.apache.kafka.common.test.JaasUtils;
import org.apache.kafka.common.test.api.ClusterConfig;
import org.apache.kafka.common.test.api.Type;
import org.apache.kafka.server.fault.FaultHandlerException;
import org.apache.kafka.test.TestUtils;

/** The cluster of one case of Kafka's suite. Its brokers are Milena's, and run in the process that has started the {@link SuiteRunner}. */
final class MilenaCluster implements ClusterInstance {

    private final ClusterConfig config;
    private final Type type;
    private final Map<Integer, KafkaBroker> brokers = new TreeMap<>();
    private final Map<Integer, Integer> ports = new TreeMap<>();
    private final Set<Integer> running = ConcurrentHashMap.newKeySet();
    private Path directory;
    private boolean isStarted;
    private boolean isStopped;

    MilenaCluster(ClusterConfig config, Type type) {
        this.config = config;
        this.type = type;
        for (int id = 0; id < config.numBrokers(); id++) {
            brokers.put(id, new BrokerView(this, id).asKafkaBroker());
        }
    }

    /** Kafka's class insists on a controller, which nothing connects to. */
    KafkaConfig kafkaConfig(int id) {
        Map<String, String> all = brokerConfig(id);
        all.merge("listener.security.protocol.map", "CONTROLLER:PLAINTEXT", (own, more) -> own + "," + more);
        all.putAll(Map.of("process.roles", "broker", "controller.listener.names", "CONTROLLER", "controller.quorum.voters", "3000@localhost:0",
                "inter.broker.listener.name", clientListener().value()));
        return new KafkaConfig(all, false);
    }

    boolean isRunning(int id) {
        return running.contains(id);
    }

    @Override
    public void start() {
        if (!isStarted) {
            isStarted = true;
            directory = Path.of(request("create", String.valueOf(config.numBrokers())));
            brokers.keySet().forEach(this::startBroker);
        }
    }

    /** A broker keeps its port across a restart. */
    @Override
    public void startBroker(int id) {
        if (running.contains(id)) {
            return;
        }
        Stream<String> configs = brokerConfig(id).entrySet().stream().map(entry -> entry.getKey() + "=" + entry.getValue());
        ports.put(id, Integer.valueOf(request(Stream.concat(Stream.of("start", String.valueOf(id)), configs).toArray(String[]::new))));
        running.add(id);
    }

    private Map<String, String> brokerConfig(int id) {
        String listener = clientListener().value();
        String logDirs = IntStream.range(0, config.numDisksPerBroker()).mapToObj(disk -> directory.resolve("logs-" + id + "-" + disk).toString())
                .collect(Collectors.joining(","));
        Map<String, String> all = new HashMap<>(Map.of("node.id", String.valueOf(id), "log.dirs", logDirs,
                "listeners", listener + "://localhost:" + ports.getOrDefault(id, 0),
                "listener.security.protocol.map", listener + ":" + config.brokerSecurityProtocol()));
        if (config.brokerSecurityProtocol() == SecurityProtocol.SASL_PLAINTEXT) {
            String login = "org.apache.kafka.common.security.plain.PlainLoginModule required user_%s=\"%s\" user_%s=\"%s\";".formatted(
                    JaasUtils.KAFKA_PLAIN_ADMIN, JaasUtils.KAFKA_PLAIN_ADMIN_PASSWORD,
                    JaasUtils.KAFKA_PLAIN_USER1, JaasUtils.KAFKA_PLAIN_USER1_PASSWORD);
            all.putAll(Map.of("sasl.enabled.mechanisms", "PLAIN", clientListener().saslMechanismConfigPrefix("PLAIN") + "sasl.jaas.config", login,
                    "milena.acl.mode", "enforce", "super.users", "User:" + JaasUtils.KAFKA_PLAIN_ADMIN));
        }
        all.putAll(config.serverProperties());
        all.putAll(config.perServerOverrideProperties().getOrDefault(id, Map.of()));
        return all;
    }

    @Override
    public void shutdownBroker(int id) {
        if (running.remove(id)) {
            request("stop", String.valueOf(id));
        }
    }

    @Override
    public void stop() {
        isStopped = true;
        running.clear();
        request("close");
    }

    @Override
    public boolean started() {
        return isStarted;
    }

    @Override
    public boolean stopped() {
        return isStopped;
    }

    @Override
    public Type type() {
        return type;
    }

    @Override
    public ClusterConfig config() {
        return config;
    }

    @Override
    public Map<Integer, KafkaBroker> brokers() {
        return new TreeMap<>(brokers);
    }

    @Override
    public Map<Integer, ControllerServer> controllers() {
        throw BrokerView.internals("controller nodes");
    }

    @Override
    public Set<Integer> controllerIds() {
        return Set.of();
    }

    @Override
    public ListenerName controllerListenerName() {
        throw BrokerView.internals("controller nodes");
    }

    @Override
    public String bootstrapControllers() {
        throw BrokerView.internals("controller nodes");
    }

    @Override
    public ListenerName clientListener() {
        return config.brokerListenerName();
    }

    @Override
    public String bootstrapServers() {
        return ports.values().stream().map(port -> "localhost:" + port).collect(Collectors.joining(","));
    }

    @Override
    public List<Integer> brokerBoundPorts() {
        return List.copyOf(ports.values());
    }

    @Override
    public String clusterId() {
        return request("cluster-id");
    }

    @Override
    public Set<GroupProtocol> supportedGroupProtocols() {
        return Set.of(GroupProtocol.CLASSIC, GroupProtocol.CONSUMER);
    }

    @Override
    public Optional<FaultHandlerException> firstFatalException() {
        return Optional.empty();
    }

    @Override
    public Optional<FaultHandlerException> firstNonFatalException() {
        return Optional.empty();
    }

    @Override
    public void waitForReadyBrokers() {
        ensureConsistentMetadata();
    }

    @Override
    public void ensureConsistentMetadata() {
        request("settle");
    }

    @Override
    public void waitTopicCreation(String topic, int count) throws InterruptedException {
        TestUtils.waitForCondition(() -> running.stream().allMatch(id -> new BrokerView(this, id).partitions(topic).size() == count), 60_000,
                () -> "Not all brokers know " + count + " partitions of " + topic);
    }

    @Override
    public void waitTopicDeletion(String topic) throws InterruptedException {
        waitTopicCreation(topic, 0);
        TestUtils.waitForCondition(() -> running.stream().allMatch(id -> new BrokerView(this, id).role(new TopicPartition(topic, 0)).isEmpty()),
                "A broker still has a log of " + topic);
    }

    @Override
    public void waitAcls(AclBindingFilter filter, Collection<AccessControlEntry> entries) throws InterruptedException {
        try (Admin admin = admin()) {
            TestUtils.waitForCondition(() -> admin.describeAcls(filter).values().get().stream().map(AclBinding::entry).collect(Collectors.toSet())
                    .equals(Set.copyOf(entries)), "The ACLs are not " + entries);
        }
        ensureConsistentMetadata();
    }
}
