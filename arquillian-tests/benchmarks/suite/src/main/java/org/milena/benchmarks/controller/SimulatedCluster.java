package org.milena.benchmarks.controller;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.milena.benchmarks.method.Meter;
import org.milena.broker.Broker;
import org.milena.broker.BrokerEnvironment;
import org.milena.broker.cluster.Member;
import org.milena.broker.cluster.MemberStore;
import org.milena.broker.cluster.Membership;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.controller.channel.ControllerMessages;
import org.milena.broker.controller.channel.ControllerMessages.ReplicaReport;
import org.milena.broker.controller.channel.RequestOrder.Stamp;
import org.milena.broker.ejb.DatabaseMemberStore;
import org.milena.broker.ejb.DatabaseMetadataStore;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.Address;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.MetadataStore;
import org.milena.broker.metadata.MetadataStore.PartitionRow;
import org.milena.broker.metadata.MetadataStore.PartitionUpdate;
import org.milena.broker.metadata.MetadataStore.TopicRow;
import org.milena.broker.platform.Resources;
import org.milena.broker.replication.HeldReplica;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.persistence.Database;
import org.milena.persistence.DatabaseSettings;
import org.milena.persistence.testing.PostgreSql;
import org.milena.protocol.message.ControllerResponseData;
import org.milena.protocol.message.MetadataChangedRequestData;
import org.milena.testing.Ports;
import org.milena.testing.Wait;

/**
 * A real broker without replicas, and 50 simulated ones that have three replicas of each partition. These send heartbeats to the database and
 * reports to the controller. One of them is the controller until it fails, and then the real broker succeeds it.
 */
final class SimulatedCluster implements AutoCloseable {

    private static final int BROKERS = 50;
    private static final int TOPIC_PARTITIONS = 100;
    private static final int FAILING = 1;
    private static final int REAL = BROKERS + 1;

    private final int partitions;
    private final Resources resources = new Resources();
    private final SimulatedPeers peers = new SimulatedPeers();
    private final Map<Integer, Long> incarnations = new TreeMap<>();
    private MetadataStore metadata;
    private MemberStore members;
    private Broker broker;

    SimulatedCluster(int partitions) {
        this.partitions = partitions;
    }

    void start(Path directory) throws IOException, InterruptedException {
        PostgreSql server = resources.add(PostgreSql.startOrSkip());
        DatabaseSettings settings = DatabaseSettings.url(server.url(), server.user(), "");
        Database shared = resources.add(Database.open(settings));
        metadata = new DatabaseMetadataStore(shared);
        members = new DatabaseMemberStore(shared);
        for (int id = 1; id <= BROKERS; id++) {
            incarnations.put(id, metadata.newIncarnation(id, 0));
            register(id, Member.State.ACTIVE);
        }
        resources.add("heartbeats", Executors.newSingleThreadScheduledExecutor())
                .scheduleWithFixedDelay(() -> incarnations.forEach(members::heartbeat), 0, Membership.HEARTBEAT_INTERVAL_MS, TimeUnit.MILLISECONDS);
        takeControl();
        for (int first = 0; first < partitions; first += TOPIC_PARTITIONS) {
            createTopic(first);
        }

        Database own = resources.add(Database.open(settings));
        BrokerConfig config = BrokerConfig.of(Map.of("milena.data.dir", directory.toString(), "node.id", String.valueOf(REAL),
                "listeners", "PLAINTEXT://127.0.0.1:" + Ports.reserve(), "auto.leader.rebalance.enable", "false",
                "milena.broker.session.timeout.ms", "60000"));
        broker = resources.add(new Broker(new BrokerEnvironment(config, peers, () -> new DatabaseMetadataStore(own),
                () -> Optional.of(new DatabaseMemberStore(own)), null)));
        EmbeddedBroker.startAllStages(broker);
    }

    private void register(int id, Member.State state) {
        members.register(new Member(id, incarnations.get(id), 0, state, List.of(new Address("PLAINTEXT", "127.0.0.1", 1)), null, Membership.LEVEL));
    }

    private void takeControl() {
        metadata.decideAs(members.takeControl(FAILING, incarnations.get(FAILING), members.view().controllerEpoch()));
    }

    private void createTopic(int first) {
        List<PartitionRow> rows = IntStream.range(0, TOPIC_PARTITIONS).mapToObj(index -> {
            List<Integer> replicas = IntStream.range(0, 3).mapToObj(rank -> (first + index + rank) % BROKERS + 1).toList();
            return new PartitionRow(index, replicas.get(0), 0, replicas, replicas, 0);
        }).toList();
        metadata.createTopic(new TopicRow(Uuid.randomUuid(), "topic-" + first, false, false, rows, Map.of()));
    }

    /**
     * The time begins when the failure is known. It ends when the successor has stored a new leader and ISR for each partition of the failed broker,
     * has accepted every report, and one broker has read the changes.
     */
    void failOver(Meter meter) throws Exception {
        long position = bringBack();
        Map<Integer, List<HeldReplica>> logs = logsByBroker();
        register(FAILING, Member.State.STOPPED);
        AtomicReference<List<TopicRow>> changed = new AtomicReference<>();
        meter.time(() -> {
            peers.sendTo(REAL, new MetadataChangedRequestData().setBroker(FAILING)).get();
            while (broker.metadata().image().controllerId() != REAL) {
                TimeUnit.MILLISECONDS.sleep(1);
            }
            report(logs);
            return changed.getAndSet(metadata.changesSince(position).topics());
        });
        long recovered = changed.get().stream().flatMap(topic -> topic.partitions().stream())
                .filter(row -> row.isr().contains(row.leader()) && !row.isr().contains(FAILING)).count();
        if (recovered != partitions) {
            throw new IllegalStateException("Only " + recovered + " of " + partitions + " partitions have failed over");
        }
    }

    /** Makes the failing broker the controller, and gives it its partitions again. Returns the number of that change. */
    private long bringBack() {
        register(FAILING, Member.State.ACTIVE);
        takeControl();
        List<PartitionUpdate> updates = metadata.load().topics().stream().flatMap(topic -> topic.partitions().stream()
                .filter(row -> row.replicas().contains(FAILING)).map(row -> new PartitionUpdate(topic.id(), new PartitionRow(row.index(),
                        row.replicas().get(0), row.leaderEpoch() + 1, row.replicas(), row.replicas(), row.version() + 1), row.version()))).toList();
        if (!metadata.updatePartitions(updates)) {
            throw new IllegalStateException("The real broker has changed partitions although it is not the controller");
        }
        PartitionUpdate last = updates.get(updates.size() - 1);
        Wait.until("the real broker to follow", () -> {
            MetadataImage image = broker.metadata().image();
            return image.controllerId() == FAILING && image.topic(last.topicId()) != null
                    && image.topic(last.topicId()).partitions().get(last.next().index()).version() == last.next().version();
        });
        return metadata.lastChange();
    }

    private Map<Integer, List<HeldReplica>> logsByBroker() {
        Map<Integer, List<HeldReplica>> logs = new TreeMap<>();
        for (TopicImage topic : broker.metadata().image().topicsById().values()) {
            for (PartitionImage state : topic.partitions()) {
                state.replicas().forEach(id -> logs.computeIfAbsent(id, any -> new ArrayList<>()).add(new HeldReplica(topic.id(), state.index(),
                        state.leaderEpoch(), 0, id == state.leader() ? state.leaderEpoch() : -1, true, true)));
            }
        }
        logs.remove(FAILING);
        return logs;
    }

    private void report(Map<Integer, List<HeldReplica>> logs) throws ExecutionException, InterruptedException {
        long epoch = members.view().controllerEpoch();
        List<CompletableFuture<ControllerResponseData>> responses = new ArrayList<>();
        logs.forEach((id, held) -> responses.add(peers.sendTo(REAL, ControllerMessages.write(
                new Stamp(id, incarnations.get(id), epoch, 0), new ReplicaReport(id, incarnations.get(id), Long.MAX_VALUE, true, true, held)))));
        for (CompletableFuture<ControllerResponseData> response : responses) {
            List<Errors> errors = ControllerMessages.readErrors(response.get());
            if (!errors.equals(List.of(Errors.NONE))) {
                throw new IllegalStateException("The controller has refused a report: " + errors);
            }
        }
    }

    @Override
    public void close() {
        resources.close();
    }
}
