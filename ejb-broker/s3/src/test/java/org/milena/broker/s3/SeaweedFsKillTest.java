package org.milena.broker.s3;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.config.ObjectStoreKeys;
import org.milena.broker.config.RemoteStorageKeys;
import org.milena.broker.faults.ForkedBroker;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.platform.Resources;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.Tiering;
import org.milena.broker.testing.TopicContents;
import org.milena.testing.LongRun;
import org.milena.testing.Seeds;
import org.milena.testing.Wait;
import org.milena.testing.process.S3Server;

/**
 * {@code kill -9} of SeaweedFS and of the broker at each {@linkplain RequestTrap.Point point} of an upload and a deletion, while producers run
 * transactions and retention deletes by size. The log and the bucket are checked after each kill, before retention can remove the evidence. A kill
 * of the broker follows each one of SeaweedFS, so the segment cache cannot hide a lost object.
 */
@LongRun
class SeaweedFsKillTest {

    private static final String TOPIC = "events";
    private static final List<TopicPartition> PARTITIONS = List.of(new TopicPartition(TOPIC, 0), new TopicPartition(TOPIC, 1));
    private static final long RETENTION_BYTES = 12L * Tiering.SEGMENT_BYTES;
    /** Enough for about two segments in each partition. */
    private static final int STEPS_AFTER_KILL = 25;
    /** The latest, and those that stay for readers. */
    private static final int MAX_MANIFESTS = 4;
    private static final String PREFIX = "killed";

    private enum Victim { SEAWEEDFS, BROKER }

    /** The fields of a manifest's line, and the objects beside it. A manifest of so few segments has no pages. */
    private record RemoteState(List<String[]> lines, List<String> objects, int manifests) {

        List<String[]> all(String kind) {
            return lines.stream().filter(fields -> fields[0].equals(kind)).toList();
        }
    }

    private final Resources resources = new Resources();
    @TempDir
    private Path directory;
    private volatile S3Server seaweed;
    private RequestTrap trap;
    private ForkedBroker broker;
    private ObjectStore bucket;
    private Admin admin;
    private RecordedWrites writes;
    private String topicPrefix;

    @BeforeEach
    void start() throws Exception {
        startSeaweed();
        trap = new RequestTrap(() -> seaweed.port());
        Map<String, String> configs = new HashMap<>(seaweed.brokerConfigs(PREFIX));
        configs.putAll(Map.of(ObjectStoreKeys.ENDPOINT, trap.endpoint(), RemoteStorageKeys.TASK_INTERVAL_MS, "200",
                RemoteStorageKeys.DELETE_DELAY_MS, "200"));
        bucket = Stores.open(resources, configs);
        broker = new ForkedBroker(directory.resolve("broker"), List.of("-Xmx512m"), configs).start();
        broker.awaitServing();
        String bootstrap = "127.0.0.1:" + broker.port();
        admin = Admin.create(EmbeddedBroker.clientProperties(bootstrap, "default.api.timeout.ms", "600000"));
        NewTopic topic = new NewTopic(TOPIC, PARTITIONS.size(), (short) 1).configs(Tiering.topicConfigs("retention.bytes", "" + RETENTION_BYTES));
        topicPrefix = admin.describeCluster().clusterId().get() + "/0/" + admin.createTopics(List.of(topic)).topicId(TOPIC).get() + "/";
        writes = new RecordedWrites(bootstrap, PARTITIONS, Seeds.random());
    }

    private void startSeaweed() throws IOException {
        seaweed = S3Server.seaweedFs(directory.resolve("seaweedfs"));
    }

    @AfterEach
    void stop() throws Exception {
        resources.close();
        for (AutoCloseable each : new AutoCloseable[] {writes, broker, trap, seaweed}) {
            if (each != null) {
                each.close();
            }
        }
        if (admin != null) {
            admin.close(Duration.ZERO);
        }
    }

    @Test
    void noRecordIsLostAndNoObjectIsLeftBehind() throws Exception {
        try {
            do {
                writeStep();
            } while (PARTITIONS.stream().anyMatch(partition -> writes.bytesFrom(partition, 0) < RETENTION_BYTES));
            for (RequestTrap.Point point : RequestTrap.Point.values()) {
                for (Victim victim : Victim.values()) {
                    killAt(point, victim);
                    verify();
                }
            }
            writeUntil(CompletableFuture.completedFuture(null)); // Only the next manifest removes those that a failed deletion has left.
            verify();
            for (TopicPartition partition : PARTITIONS) {
                assertThat(logStart(partition)).isPositive();
                Wait.forValue("the deletion of old manifests", () -> remoteState(partition).manifests(), count -> count <= MAX_MANIFESTS);
            }
        } catch (Exception | AssertionError e) {
            List<String> log = broker.output();
            String tail = String.join("\n", log.subList(Math.max(0, log.size() - 60), log.size()));
            throw new AssertionError(e + "\nThe broker's log ends with:\n" + tail, e);
        }
    }

    private void killAt(RequestTrap.Point point, Victim victim) throws Exception {
        RequestTrap.Catch request = trap.arm(point);
        FutureTask<Void> load = new FutureTask<>(() -> writeUntil(request.caught()));
        Thread thread = new Thread(load, "load");
        thread.start();
        try {
            String key = request.caught().get(Wait.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            if (victim == Victim.BROKER) {
                broker.kill();
                request.released().complete(null);
                broker.start().awaitServing();
            } else {
                seaweed.close();
                request.released().complete(null);
                startSeaweed();
            }
            load.get(Wait.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            System.out.println("Killed " + victim + " at " + point + " of " + key + "; " + writes.count() + " records so far");
        } finally {
            request.released().complete(null);
            thread.interrupt();
        }
    }

    /** Writes until a request is caught, and then a limited amount, so that the records of that time outlast the restart. */
    private Void writeUntil(CompletableFuture<?> caught) throws Exception {
        try {
            while (!caught.isDone()) {
                writeStep();
            }
        } catch (Exception | AssertionError e) {
            caught.completeExceptionally(e);
            throw e;
        }
        for (int i = 0; i < STEPS_AFTER_KILL; i++) {
            writeStep();
        }
        return null;
    }

    private void writeStep() throws Exception {
        writes.transact();
        for (TopicPartition partition : PARTITIONS) {
            logStart(partition);
        }
    }

    /** Fails if retention has deleted too much. */
    private long logStart(TopicPartition partition) throws ExecutionException, InterruptedException {
        long start = admin.listOffsets(Map.of(partition, OffsetSpec.earliest())).partitionResult(partition).get().offset();
        if (start > 0) {
            assertThat(writes.bytesFrom(partition, start)).as("the bytes of %s from its log start offset %d", partition, start)
                    .isGreaterThanOrEqualTo(RETENTION_BYTES);
        }
        return start;
    }

    private void verify() throws Exception {
        TopicContents.awaitMarkers(admin);
        for (TopicPartition partition : PARTITIONS) {
            Wait.untilAsserted("the end of all uploads and deletions of " + partition, () -> assertSettled(partition));
            for (IsolationLevel isolation : IsolationLevel.values()) {
                writes.verify(partition, logStart(partition), isolation);
            }
        }
    }

    /** Only the active segment is local, retention has nothing to delete, and the bucket has exactly the manifest's segments. */
    private void assertSettled(TopicPartition partition) throws Exception {
        RemoteState remote = remoteState(partition);
        String[] offsets = remote.all("offsets").get(0);
        List<String[]> segments = remote.all("segment");
        Path local = directory.resolve("broker").resolve("data").resolve("logs").resolve(partition.toString());
        Path active = local.resolve("%020d.log".formatted(Long.parseLong(offsets[2])));
        try (Stream<Path> files = Files.list(local)) {
            assertThat(files.filter(file -> file.toString().endsWith(".log"))).containsExactly(active);
        }
        long bytesAfterFirst = active.toFile().length() + segments.stream().skip(1).mapToLong(segment -> Long.parseLong(segment[5])).sum();
        assertThat(bytesAfterFirst).as("the bytes after the first segment").isLessThan(RETENTION_BYTES);
        assertThat(logStart(partition)).as("the log start offset").isEqualTo(Long.parseLong(offsets[1]));
        assertThat(remote.all("garbage")).isEmpty();
        assertThat(remote.objects()).as("the objects in the bucket")
                .containsExactlyInAnyOrderElementsOf(segments.stream().map(segment -> segment[1] + "-" + segment[3] + "-" + segment[4]).toList());
    }

    private RemoteState remoteState(TopicPartition partition) throws InterruptedException {
        String prefix = topicPrefix + partition.partition() + "/";
        String manifest = "manifest/";
        try {
            List<String> names = bucket.list(prefix, Integer.MAX_VALUE).get().stream().map(key -> key.substring(prefix.length())).toList();
            List<Long> numbers = names.stream().filter(name -> name.startsWith(manifest)).map(name -> Long.valueOf(name.substring(manifest.length())))
                    .sorted().toList();
            assertThat(numbers).as("the manifests").isNotEmpty();
            String text = new String(bucket.read(prefix + manifest + numbers.get(numbers.size() - 1)).get(), StandardCharsets.UTF_8);
            return new RemoteState(text.lines().map(line -> line.split(" ")).toList(),
                    names.stream().filter(name -> !name.startsWith(manifest)).toList(), numbers.size());
        } catch (ExecutionException e) {
            throw new AssertionError("The bucket cannot be read: " + e.getCause(), e);
        }
    }
}
