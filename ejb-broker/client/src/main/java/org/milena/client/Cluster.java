package org.milena.client;

import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.milena.protocol.ClientSoftware;

/** What is known of a cluster, learnt as it is needed, and the connections to its brokers. Thread-safe. */
public final class Cluster implements AutoCloseable {

    /** So long a topic may take to come into being; a name that is only misspelt need not cost a whole send's patience. */
    private static final long UNKNOWN_TOPIC_MS = 5_000;

    /** {@code socket.connection.setup.timeout.ms}, ApiVersions included. */
    private static final long SETUP_MS = 10_000;

    private static final String TRANSACTION_STATE = "__transaction_state";

    private final Dialer dialer;
    private final ClientConfig config;
    private final Function<String, TopicDefinition> definitions;
    private final Partitioner partitioner = new Partitioner();
    private final Map<Integer, Endpoint> nodes = new ConcurrentHashMap<>();
    private final Map<String, Topic> topics = new ConcurrentHashMap<>();
    private final Map<Coordinated, Endpoint> coordinators = new ConcurrentHashMap<>();
    private final Map<Endpoint, BrokerConnections> connections = new ConcurrentHashMap<>();
    /** See {@link #membershipCoordinator}. */
    private final Map<Endpoint, BrokerConnections> membershipConnections = new ConcurrentHashMap<>();
    /** Whom {@link #any} could not reach, the latest last. Guarded by itself. */
    private final Set<Endpoint> unreached = new LinkedHashSet<>();
    private final boolean createsTopics;
    /** Null unless it is one of many clients. */
    private volatile ConnectionSetups setups;
    private volatile boolean prefersController;
    private volatile boolean closed;
    /** After a denial, {@link #statePartitions} waits until then, since the broker logs each one. */
    private volatile long describeStateAtNanos = System.nanoTime();

    public Cluster(Dialer dialer, ClientConfig config) {
        this(dialer, config, topic -> null);
    }

    /** @param definitions how a topic is to be made that is missing when it is first sent to; null of one that the broker makes as it likes */
    public Cluster(Dialer dialer, ClientConfig config, Function<String, TopicDefinition> definitions) {
        this(dialer, config, definitions, true);
    }

    private Cluster(Dialer dialer, ClientConfig config, Function<String, TopicDefinition> definitions, boolean createsTopics) {
        this.createsTopics = createsTopics;
        this.dialer = dialer;
        this.config = config;
        this.definitions = definitions;
    }

    /** A client whose sends to a missing topic fail. One that the broker created on the way would lack the configs of a JMS queue. */
    public static Cluster withoutTopicCreation(Dialer dialer, ClientConfig config) {
        return new Cluster(dialer, config, topic -> null, false);
    }

    /** Has this client take turns with the others that share the argument, whenever it opens a connection. */
    public void takeTurnsAt(ConnectionSetups shared) {
        setups = shared;
    }

    public ClientConfig config() {
        return config;
    }

    /** Shared by all senders, as in a KafkaProducer: concurrent transactions then meet in one partition, and share its fsyncs. */
    Partitioner partitioner() {
        return partitioner;
    }

    /** Asks a broker anything at all: that it is there and speaks our protocol. */
    public void check() throws ClientException {
        any(Deadline.after(config.deliveryTimeoutMs()));
    }

    /** Like {@link #check}, but retries for {@code delivery.timeout.ms}. */
    public void awaitBroker() throws ClientException {
        Deadline deadline = Deadline.after(config.deliveryTimeoutMs());
        ClientException failure = null;
        for (int attempt = 0; !deadline.over(); attempt++) {
            try {
                any(deadline);
                return;
            } catch (ClientException e) {
                if (!e.retriable()) {
                    throw e;
                }
                failure = e.orBefore(failure);
            }
            deadline.pause(config.backoff(attempt));
        }
        throw ClientException.timedOut("No broker could be reached", deadline, failure, false);
    }

    /** Whether a broker responds to a request in this time. A connection that is open may lead to a host that has failed. */
    public boolean responds(int patienceMs) {
        try {
            nodeIds(Deadline.after(patienceMs));
            return true;
        } catch (ClientException e) {
            return false;
        }
    }

    /** Whether a connection to a broker exists, or can be opened in this time. */
    public boolean isReachable(int patienceMs) {
        try {
            any(Deadline.after(patienceMs));
            return true;
        } catch (ClientException e) {
            return false;
        }
    }

    /**
     * That the cluster can prepare branches of distributed transactions. Says nothing where it can't be reached, so that what waits for it may
     * begin before it does.
     *
     * @throws ClientException it is there and can't
     */
    public void checkBranches(int patienceMs) throws ClientException {
        BrokerConnection broker;
        try {
            broker = any(Deadline.after(patienceMs));
        } catch (ClientException e) {
            return;
        }
        checkBranches(broker);
    }

    /** Likewise, of one that must be there. @throws ClientException it can't, or can't be reached */
    void requireBranches(Deadline deadline) throws ClientException {
        checkBranches(any(deadline));
    }

    private static void checkBranches(BrokerConnection broker) throws ClientException {
        if (!broker.servesBranches()) {
            throw ClientException.noBranches(broker.endpoint());
        }
    }

    /** The number of partitions of a topic, which is created if the broker does so by itself. */
    public int partitions(String topic) throws ClientException {
        return topic(topic, Deadline.after(config.deliveryTimeoutMs())).partitions();
    }

    // ---- topics

    /**
     * Makes a topic where there is none of its name. One that is there is not changed.
     *
     * @return how the one that is there differs from the definition
     * @throws ClientException the topic does not exist, or could not be looked up; {@link ClientException#isTemporary} if a retry may succeed
     */
    public TopicDifferences define(TopicDefinition definition, int patienceMs) throws ClientException {
        return new TopicCreation(this).define(definition, Deadline.after(patienceMs));
    }

    /** The topic as last described; asks when it is not known, or {@code metadata.max.age.ms} is over. */
    Topic topic(String name, Deadline deadline) throws ClientException {
        Topic known = topics.get(name);
        if (known != null && System.nanoTime() - known.loadedNanos() < TimeUnit.MILLISECONDS.toNanos(config.metadataMaxAgeMs())) {
            return known;
        }
        Deadline existence = deadline.within(UNKNOWN_TOPIC_MS);
        ClientException failure = null;
        for (int attempt = 0; ; attempt++) {
            try {
                return load(name, createsTopics, deadline);
            } catch (ClientException e) {
                failure = e.orBefore(failure);
            }
            if (!failure.retriable()) {
                throw failure;
            }
            boolean missing = failure.error() == Errors.UNKNOWN_TOPIC_OR_PARTITION;
            Deadline patience = missing ? existence : deadline;
            patience.pause(config.backoff(attempt));
            if (patience.over()) {
                throw ClientException.timedOut("Topic " + name + (missing ? " does not exist and was not created" : " could not be found"),
                        patience, failure, false);
            }
        }
    }

    /** What is known of the topic was wrong: to be asked again. */
    void forget(String topic) {
        topics.remove(topic);
    }

    /** The number of partitions of {@code __transaction_state}; 0 where nobody knows, as before the first transaction of all. */
    int statePartitions(Deadline deadline) {
        if (describeStateAtNanos - System.nanoTime() > 0) {
            return 0;
        }
        try {
            Topic known = topics.get(TRANSACTION_STATE);
            return (known != null ? known : load(TRANSACTION_STATE, false, deadline)).partitions();
        } catch (ClientException e) {
            if (e.error() == Errors.TOPIC_AUTHORIZATION_FAILED) {
                describeStateAtNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(config.metadataMaxAgeMs());
            }
            return 0;
        }
    }

    /** Asks once for the topic's current partitions and leaders. */
    Topic describe(String name, Deadline deadline) throws ClientException {
        return load(name, false, deadline);
    }

    private Topic load(String name, boolean create, Deadline deadline) throws ClientException {
        TopicDefinition definition = create ? definitions.apply(name) : null;
        MetadataRequestData request = new MetadataRequestData().setAllowAutoTopicCreation(create && definition == null)
                .setTopics(List.of(new MetadataRequestData.MetadataRequestTopic().setName(name)));
        MetadataResponseData answer = metadata(request, deadline);
        MetadataResponseTopic described = answer.topics().find(name);
        Errors error = described == null ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.forCode(described.errorCode());
        if (error == Errors.UNKNOWN_TOPIC_OR_PARTITION && definition != null) {
            new TopicCreation(this).create(definition, deadline); // described by the next attempt
        }
        if (error != Errors.NONE) {
            throw ClientException.of("Topic " + name + ": " + error.message(), error, create ? Needs.toWrite(name) : Needs.toDescribe(name));
        }
        Topic topic = Topic.of(described);
        topics.put(name, topic);
        return topic;
    }

    /** Asks any broker, and learns from the answer where the brokers are. */
    MetadataResponseData metadata(MetadataRequestData request, Deadline deadline) throws ClientException {
        BrokerConnection broker = any(deadline);
        MetadataResponseData answer = (MetadataResponseData) broker.send(ApiKeys.METADATA, broker.version(ApiKeys.METADATA, 12, 13), request)
                .await(deadline);
        answer.brokers().forEach(b -> nodes.put(b.nodeId(), new Endpoint(b.nodeId(), b.host(), b.port())));
        return answer;
    }

    // ---- brokers

    /** The coordinator of a transactional id, as last heard; asks when it is not known. */
    BrokerConnection transactionCoordinator(String transactionalId, Deadline deadline) throws ClientException {
        return coordinator(new Coordinated(CoordinatorType.TRANSACTION, transactionalId), deadline);
    }

    int transactionCoordinatorId(String transactionalId, Deadline deadline) throws ClientException {
        return locate(new Coordinated(CoordinatorType.TRANSACTION, transactionalId), deadline).nodeId();
    }

    int groupCoordinatorId(String groupId, Deadline deadline) throws ClientException {
        return locate(new Coordinated(CoordinatorType.GROUP, groupId), deadline).nodeId();
    }

    /** The coordinator of a group, as last heard; asks when it is not known. */
    BrokerConnection groupCoordinator(String groupId, Deadline deadline) throws ClientException {
        return coordinator(new Coordinated(CoordinatorType.GROUP, groupId), deadline);
    }

    /**
     * Likewise, for heartbeats and other requests outside of transactions. Within the JVM they have their own connections, because the broker moves
     * those that serve branches to threads that a stalled disk can block.
     */
    BrokerConnection membershipCoordinator(String groupId, Deadline deadline) throws ClientException {
        Endpoint endpoint = locate(new Coordinated(CoordinatorType.GROUP, groupId), deadline);
        return unlessClosed(connectionsTo(endpoint, dialer instanceof InVm ? membershipConnections : connections).get(deadline));
    }

    /** What is known of the id's coordinator may be wrong: to be asked again. */
    void forgetTransactionalId(String transactionalId) {
        coordinators.remove(new Coordinated(CoordinatorType.TRANSACTION, transactionalId));
    }

    /** What is known of the group's coordinator may be wrong: to be asked again. */
    void forgetGroup(String groupId) {
        coordinators.remove(new Coordinated(CoordinatorType.GROUP, groupId));
    }

    private BrokerConnection coordinator(Coordinated what, Deadline deadline) throws ClientException {
        return connect(locate(what, deadline), deadline);
    }

    private Endpoint locate(Coordinated what, Deadline deadline) throws ClientException {
        Endpoint known = coordinators.get(what);
        if (known == null) {
            known = findCoordinator(what.type, what.key, deadline);
            coordinators.put(what, known);
        }
        return known;
    }

    private Endpoint findCoordinator(CoordinatorType type, String key, Deadline deadline) throws ClientException {
        BrokerConnection broker = any(deadline);
        FindCoordinatorRequestData request = new FindCoordinatorRequestData().setKeyType(type.id()).setCoordinatorKeys(List.of(key));
        FindCoordinatorResponseData answer = (FindCoordinatorResponseData) broker.send(ApiKeys.FIND_COORDINATOR,
                broker.version(ApiKeys.FIND_COORDINATOR, 4, 6), request).await(deadline);
        FindCoordinatorResponseData.Coordinator found = answer.coordinators().get(0);
        Errors error = Errors.forCode(found.errorCode());
        if (error != Errors.NONE) {
            throw ClientException.of("No coordinator for " + (type == CoordinatorType.GROUP ? "group " : "transactional id ") + key + ": "
                    + error.message(), error, Needs.UNKNOWN.inGroup(key).inTransaction(key));
        }
        Endpoint endpoint = new Endpoint(found.nodeId(), found.host(), found.port());
        nodes.put(found.nodeId(), endpoint);
        return endpoint;
    }

    /** Takes over the brokers' addresses from another client of the same cluster, which spares this one a request for metadata. */
    void learnBrokers(Cluster other) {
        nodes.putAll(other.nodes);
    }

    /** The brokers of the cluster, as of now. */
    Set<Integer> nodeIds(Deadline deadline) throws ClientException {
        MetadataResponseData answer = metadata(new MetadataRequestData().setAllowAutoTopicCreation(false).setTopics(List.of()), deadline);
        return answer.brokers().stream().map(MetadataResponseBroker::nodeId).collect(Collectors.toSet());
    }

    /** A connection to the broker with this id, as of the last metadata. */
    BrokerConnection node(int nodeId, Deadline deadline) throws ClientException {
        return connect(endpoint(nodeId), deadline);
    }

    /** Likewise, for Produce and Fetch. */
    BrokerConnection leader(int nodeId, Deadline deadline) throws ClientException {
        return unlessClosed(connectionsTo(endpoint(nodeId)).getForRecords(deadline));
    }

    private Endpoint endpoint(int nodeId) throws ClientException {
        Endpoint endpoint = nodes.get(nodeId);
        if (endpoint == null) {
            throw ClientException.of("Broker " + nodeId + " is not known", Errors.LEADER_NOT_AVAILABLE);
        }
        return endpoint;
    }

    /** A connection to a broker that can ask all others on this client's behalf: any one, until {@link #preferController}. */
    BrokerConnection relay(Deadline deadline) throws ClientException {
        if (prefersController) {
            MetadataResponseData answer = metadata(new MetadataRequestData().setAllowAutoTopicCreation(false).setTopics(List.of()), deadline);
            if (answer.brokers().size() > 1 && answer.brokers().find(answer.controllerId()) != null) {
                return node(answer.controllerId(), deadline);
            }
        }
        return any(deadline);
    }

    /** A relay has had no answer in time. It may be cut off from the other brokers, and a broker that is gives up the controller's part. */
    void preferController() {
        prefersController = true;
    }

    /** A connection to whichever broker: one that is open, else the first that can be opened. */
    BrokerConnection any(Deadline deadline) throws ClientException {
        for (BrokerConnections each : connections.values()) {
            BrokerConnection open = each.anyOpen();
            if (open != null) {
                return open;
            }
        }
        ClientException last = null;
        for (Endpoint candidate : candidates()) {
            boolean hasTime = !deadline.over();
            try {
                return connect(candidate, deadline);
            } catch (ClientException e) {
                if (!e.retriable() && !e.isAccessFailure()) { // a bad certificate may be only this broker's
                    throw e;
                }
                last = last != null && last.isAccessFailure() ? last : e.orBefore(last);
                if (hasTime) {
                    unreached(candidate);
                }
            }
        }
        throw last == null ? ClientException.unreachable("No bootstrapServers are given", null) : last;
    }

    /**
     * Those of the configuration in their order, then those once heard of; but unreachable brokers come after all others. One that is silent
     * takes all the time that a caller has, and the next call must not begin with it again.
     */
    private List<Endpoint> candidates() {
        Set<Endpoint> candidates = new LinkedHashSet<>(dialer.bootstrap());
        candidates.addAll(nodes.values());
        synchronized (unreached) {
            for (Endpoint each : unreached) {
                if (candidates.remove(each)) {
                    candidates.add(each);
                }
            }
        }
        return List.copyOf(candidates);
    }

    private void unreached(Endpoint endpoint) {
        synchronized (unreached) {
            unreached.remove(endpoint);
            unreached.add(endpoint);
        }
    }

    private BrokerConnection connect(Endpoint endpoint, Deadline deadline) throws ClientException {
        return unlessClosed(connectionsTo(endpoint).get(deadline));
    }

    private BrokerConnections connectionsTo(Endpoint endpoint) throws ClientException {
        return connectionsTo(endpoint, connections);
    }

    private BrokerConnections connectionsTo(Endpoint endpoint, Map<Endpoint, BrokerConnections> pool) throws ClientException {
        if (closed) {
            throw ClientException.closed();
        }
        return pool.computeIfAbsent(endpoint, e -> new BrokerConnections(e, time -> dial(e, time)));
    }

    private BrokerConnection unlessClosed(BrokerConnection open) {
        if (closed) {
            open.close();
        }
        return open;
    }

    private BrokerConnection dial(Endpoint endpoint, Deadline deadline) throws ClientException {
        ConnectionSetups shared = setups;
        return shared == null ? dialNow(endpoint, deadline) : shared.open(endpoint, deadline, time -> dialNow(endpoint, time));
    }

    private BrokerConnection dialNow(Endpoint endpoint, Deadline deadline) throws ClientException {
        if (closed) {
            throw ClientException.closed();
        }
        try {
            return BrokerConnection.open(endpoint, dialer.open(endpoint), dialer.login(), ClientSoftware.CONNECTOR, config,
                    deadline.within(SETUP_MS));
        } catch (IOException e) {
            throw ClientException.unreachable(e.getMessage(), e);
        }
    }

    /** Closes every connection; what is under way fails. Idempotent. */
    @Override
    public void close() {
        closed = true;
        connections.values().forEach(BrokerConnections::close);
        membershipConnections.values().forEach(BrokerConnections::close);
    }

    private record Coordinated(CoordinatorType type, String key) {
    }
}
