package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.config.RemoteStorageKeys;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.RemoteRead;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.remote.DisplacedRecords;
import org.milena.broker.remote.RemoteLogManager;
import org.milena.broker.remote.RemoteLogStatus;
import org.milena.broker.remote.RemoteProblem;
import org.milena.broker.remote.StoredManifest;
import org.milena.broker.replication.Partition;

/**
 * Partition 0 of a tiered topic in a simulated cluster, for tests of a single scenario. Unless a test says otherwise, records are retained for ever,
 * and leave the disks a second after they were written. Every wait also checks that the latest manifest is intact.
 */
record SimTieredTopic(SimCluster cluster, String name) {

    static final Map<String, String> KEEP_LOCAL = Map.of("local.retention.ms", "-1");
    static final int FETCH_VERSION = 12;
    private static final long TIMEOUT_MS = 120_000;
    private static final long STEP_MS = 20;

    /** Starts a standalone broker, if {@code brokers} is 1, or a cluster. Its transaction log has one replica, on the last broker. */
    static SimCluster start(int brokers, Map<String, String> configs) {
        Map<String, String> all = new HashMap<>(SimTiering.BROKER_CONFIG);
        all.putAll(Map.of("transaction.state.log.num.partitions", "1", "transaction.state.log.min.isr", "1"));
        all.putAll(configs);
        SimCluster cluster = brokers == 1 ? SimCluster.standalone(new Random(1), all) : new SimCluster(new Random(1), brokers, all);
        cluster.world.advance(2_000);
        return cluster;
    }

    /** Starts the brokers, and creates a topic with a replica on each of them, led by broker 1. */
    static SimTieredTopic on(int brokers, Map<String, String> topicConfigs) {
        return new SimTieredTopic(start(brokers, Map.of()), "t").create(topicConfigs, IntStream.rangeClosed(1, brokers).boxed().toList());
    }

    SimTieredTopic create(Map<String, String> configs, List<Integer> replicas) {
        Map<String, String> all = new HashMap<>(Map.of("remote.storage.enable", "true", "retention.ms", "-1", "local.retention.ms", "1000"));
        all.putAll(configs);
        CreatableTopic topic = new CreatableTopic().setName(name).setNumPartitions(-1).setReplicationFactor((short) -1);
        all.forEach((key, value) -> topic.configs().add(new CreatableTopicConfig().setName(key).setValue(value)));
        topic.assignments().add(new CreatableReplicaAssignment().setBrokerIds(replicas));
        new SimTopics(cluster).create(List.of(topic));
        return this;
    }

    /** The same topic in a cluster that was restored from a backup. Starts its brokers. */
    SimTieredTopic restoredIn(SimCluster backup) {
        backup.nodes.forEach(SimNode::start);
        SimTieredTopic restored = new SimTieredTopic(backup, name);
        restored.await("a leader", () -> restored.leaderNode() != null);
        return restored;
    }

    void set(String key, String value) {
        new SimAdmin(cluster).set(ConfigResource.Type.TOPIC, name, key, value);
    }

    void setOnBrokers(String key, String value) {
        new SimAdmin(cluster).set(ConfigResource.Type.BROKER, "", key, value);
    }

    // ---- state

    TopicPartition partition() {
        return new TopicPartition(name, 0);
    }

    SimBucket bucket() {
        return cluster.bucket;
    }

    BucketCheck objects() {
        MetadataImage image = cluster.nodes.stream().map(SimNode::image).filter(each -> each.topic(name) != null).findFirst().orElseThrow();
        return new BucketCheck(bucket(), StoredManifest.prefix(image.clusterId(), image.topic(name).id(), 0));
    }

    StoredManifest manifest() {
        return objects().manifest();
    }

    /** The offsets of the remote segments, each as its first and last. */
    List<String> remoteRanges() {
        return manifest().segments().stream().map(segment -> segment.baseOffset() + "-" + (segment.endOffset() - 1)).toList();
    }

    /** The responsive broker that leads in the latest epoch, or null. */
    SimNode leaderNode() {
        return cluster.nodes.stream().filter(node -> node.isResponsive() && node.replicas.led(name, 0) != null)
                .max(Comparator.comparingInt(node -> node.replicas.led(name, 0).leaderEpoch())).orElse(null);
    }

    PartitionLog log(int broker) {
        return cluster.node(broker).log(partition());
    }

    PartitionLog log() {
        return leaderNode().log(partition());
    }

    List<PartitionLog> logs() {
        return cluster.nodes.stream().filter(SimNode::isResponsive).flatMap(node -> node.broker().logs().log(partition()).stream()).toList();
    }

    /** What a broker reports about the bucket, or else about this partition. */
    Optional<RemoteProblem> problem(int broker) {
        RemoteLogManager manager = cluster.node(broker).broker().remoteLogs();
        return manager.problem().or(() -> manager.status(partition()).map(RemoteLogStatus::problem));
    }

    List<DisplacedRecords> displaced() {
        return leaderNode().broker().remoteLogs().status(partition()).orElseThrow().displaced();
    }

    /** The values of all displaced records. */
    List<String> exportDisplaced() {
        List<String> values = new ArrayList<>();
        for (DisplacedRecords records : displaced()) {
            for (long offset = records.firstOffset(); offset < records.endOffset();) {
                CompletableFuture<RemoteRead> read = leaderNode().broker().remoteLogs().readDisplaced(partition(), records.id(), offset, 1);
                await("displaced records", read::isDone);
                LogEntry.of(MemoryRecords.readableRecords(read.join().bytes().copy())).forEach(entry -> values.add(entry.value()));
                offset = read.join().nextOffset();
            }
        }
        return values;
    }

    /** The directories in which a broker has saved segments. */
    List<Path> strayCopies(int broker) {
        return cluster.node(broker).disk().list(Path.of("/logs")).stream().filter(path -> path.toString().endsWith("-stray")).toList();
    }

    /** Follows the advice of the controller's alert. */
    void claimBucket() {
        await("a controller", () -> cluster.node(cluster.controllerId()) != null);
        String message = awaitProblem(cluster.controllerId(), RemoteProblem.Kind.OWNERSHIP).message();
        assertThat(message).contains(RemoteStorageKeys.CLAIM + "=");
        setOnBrokers(RemoteStorageKeys.CLAIM, message.substring(message.lastIndexOf('=') + 1));
    }

    // ---- time

    void advance(long ms) {
        cluster.world.advance(ms);
        bucket().assertNoViolation();
    }

    void await(String description, BooleanSupplier condition) {
        for (long waitedMs = 0; !condition.getAsBoolean(); waitedMs += STEP_MS) {
            if (waitedMs > TIMEOUT_MS) {
                throw new AssertionError("Waited in vain for " + description + ". " + manifest() + ", problems: "
                        + cluster.nodes.stream().map(node -> problem(node.id)).toList());
            }
            advance(STEP_MS);
        }
    }

    void awaitServing() {
        await("a leader", () -> leaderNode() != null && !leaderNode().replicas.led(name, 0).awaitsRemoteLog());
    }

    void awaitLeader(int broker) {
        await("broker " + broker + " to lead", () -> leaderNode() == cluster.node(broker));
    }

    RemoteProblem awaitProblem(int broker, RemoteProblem.Kind kind) {
        await("a problem of kind " + kind, () -> problem(broker).filter(problem -> problem.kind() == kind).isPresent());
        return problem(broker).orElseThrow();
    }

    void awaitUploaded(long endOffset) {
        await("the upload up to " + endOffset, () -> manifest().endOffset() == endOffset);
        objects().assertIntact();
    }

    void awaitEmptyDisks() {
        await("all records to leave the disks", () -> logs().stream().allMatch(log -> log.localStartOffset() == log().logEndOffset()));
        objects().assertIntact();
    }

    // ---- writes

    /** Commits each value as a batch of its own. */
    void write(String... values) {
        Stream.of(values).forEach(value -> write(new SimpleRecord(Utils.utf8(value))));
    }

    /** Commits the first batch of an idempotent producer. */
    void writeAs(long producerId, String value) {
        write(MemoryRecords.withIdempotentRecords(Compression.NONE, producerId, (short) 0, 0,
                new SimpleRecord(cluster.world.millis(), Utils.utf8(value))));
    }

    void write(SimpleRecord record) {
        write(MemoryRecords.withRecords(Compression.NONE, record));
    }

    private void write(MemoryRecords batch) {
        awaitServing();
        Partition leader = leaderNode().replicas.partition(name, 0);
        leader.append(batch.buffer(), AppendOrigin.CLIENT, -1, error -> { });
        await("the commit", () -> leader.highWatermark() == leader.log().logEndOffset());
    }

    /** Writes one segment, and waits until it is only in the bucket. */
    void archive(String... values) {
        write(values);
        awaitEmptyDisks();
    }

    /** Closes the active segment of one replica, by a look at a clock that is ahead by {@code segment.ms} for each record. */
    void roll(int broker) {
        PartitionLog log = log(broker);
        log.rollIfDue(cluster.world.millis() + 2 * log.logEndOffset() * log.config().segmentMs());
    }

    void deleteRecords(long offset) {
        new SimAdmin(cluster).ask(leaderNode().id, SimAdmin.deleteRecords(partition(), offset), DeleteRecordsResponseData.class);
        assertThat(log().logStartOffset()).isEqualTo(offset);
    }

    // ---- reads

    FetchTopic from(long offset) {
        return new FetchTopic().setTopic(name).setPartitions(List.of(new FetchPartition().setFetchOffset(offset).setPartitionMaxBytes(1 << 20)));
    }

    /** Sends a request, and advances the time until its response. */
    <T> T ask(SimNode node, int version, ApiMessage request, Class<T> type) {
        CompletableFuture<ApiMessage> response = node.serve(-1, ApiKeys.forId(request.apiKey()), (short) version, request)
                .thenApply(SimPeers::withCopiedRecords);
        cluster.world.run();
        await("a response", response::isDone);
        return type.cast(response.join());
    }

    /** One {@code read_committed} fetch from the leader, without a wait of its own. */
    PartitionData fetch(long offset) {
        FetchRequestData request = new FetchRequestData().setIsolationLevel(IsolationLevel.READ_COMMITTED.id()).setTopics(List.of(from(offset)));
        return ask(leaderNode(), FETCH_VERSION, request, FetchResponseData.class).responses().get(0).partitions().get(0);
    }

    static List<LogEntry> entries(PartitionData data) {
        return data.records() instanceof MemoryRecords records ? LogEntry.of(records) : List.of();
    }

    /** What a {@code read_committed} consumer gets from the leader's log start offset on. It retries after a retriable error. */
    List<String> consume() {
        awaitServing();
        List<String> values = new ArrayList<>();
        long[] position = {log().logStartOffset()};
        await("the consumer", () -> {
            PartitionData data = fetch(position[0]);
            assertThat(Errors.forCode(data.errorCode())).isIn(Errors.NONE, Errors.KAFKA_STORAGE_ERROR, Errors.NOT_LEADER_OR_FOLLOWER);
            Map<Long, Long> abortMarkers = new HashMap<>();
            for (LogEntry entry : entries(data)) {
                position[0] = entry.offset() + 1;
                if (entry.kind() == LogEntry.Kind.ABORT) {
                    abortMarkers.put(entry.producerId(), entry.offset());
                } else if (!entry.isMarker() && data.abortedTransactions().stream().noneMatch(aborted -> aborted.producerId() == entry.producerId()
                        && aborted.firstOffset() <= entry.offset() && aborted.firstOffset() > abortMarkers.getOrDefault(entry.producerId(), -1L))) {
                    values.add(entry.value());
                }
            }
            return position[0] == log().logEndOffset();
        });
        return values;
    }
}
