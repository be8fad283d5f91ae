package org.milena.broker.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.api.BrokerStatus;
import org.milena.broker.api.BrokerStatus.Check;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.TopicOperations.Topic;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.operation.BrokerReport;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;

/** A log directory whose writes block: nothing but its own partitions may notice. */
@SecondTier
class StalledDirectoryTest {

    /** Shorter than the request timeout of the clients. */
    private static final long LONG_STALL_MS = 20_000;

    @TempDir
    Path dir;

    private final FaultyDisk disk = new FaultyDisk();

    /** @param commitTimeoutMs how long a commit waits for the disk, and with it the heartbeats behind it: answers keep their order */
    private EmbeddedBroker start(String commitTimeoutMs, String sessionMs) {
        Map<String, String> settings = new HashMap<>(Scene.FREQUENT_HEARTBEATS);
        settings.putAll(Map.of("log.dirs", dir.resolve("a") + "," + dir.resolve("b"), "offsets.topic.num.partitions", "1",
                "milena.log.dir.min.free", "0", "offsets.commit.timeout.ms", commitTimeoutMs,
                "group.consumer.min.session.timeout.ms", sessionMs, "group.consumer.session.timeout.ms", sessionMs));
        return EmbeddedBroker.start(dir, new InMemoryMetadataStore(), settings, disk);
    }

    @ParameterizedTest
    @CsvSource({"classic,false,60000", "consumer,false,60000", "classic,true,500", "consumer,true,500"})
    void aStalledDirectoryHoldsUpOnlyItsOwnPartitions(String protocol, boolean withTheOffsets, String commitTimeoutMs) throws Exception {
        stall(protocol, withTheOffsets, commitTimeoutMs, 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    @LongRun
    void noSessionExpiresWhileHeartbeatsWaitBehindACommit(String protocol) throws Exception {
        stall(protocol, true, "60000", LONG_STALL_MS);
    }

    private void stall(String protocol, boolean withTheOffsets, String commitTimeoutMs, long stallMs) throws Exception {
        String sessionMs = String.valueOf(stallMs == 0 ? 45_000 : stallMs * 3 / 4);
        try (EmbeddedBroker broker = start(commitTimeoutMs, sessionMs)) {
            int port = broker.port();
            Scene.createTopic(port, "t", 4, Map.of());
            try (GroupMember one = member(port, protocol, sessionMs); GroupMember two = member(port, protocol, sessionMs)) {
                Wait.until("both members have two partitions", () -> one.assigned().size() == 2 && two.assigned().size() == 2);
                Path offsets = broker.broker().replicas().partition("__consumer_offsets", 0).log().directory().path();
                Path other = offsets.endsWith("a") ? dir.resolve("b") : dir.resolve("a");
                List<TopicPartition> places = Scene.onePerDirectory(broker, "t", 4, withTheOffsets ? List.of(other, offsets) : List.of(offsets, other));
                Wait.until("the group is stable", () -> group(port).groupState() == GroupState.STABLE);
                int taken = one.taken() + two.taken();
                Set<String> members = members(port);
                stallAndWatch(broker, withTheOffsets ? offsets : other, places.get(0), places.get(1), List.of(one, two), withTheOffsets, stallMs);
                assertThat(members(port)).as("members of the group").isEqualTo(members);
                assertThat(one.taken() + two.taken()).as("partitions taken from a member").isEqualTo(taken);
            }
        } finally {
            disk.heal(dir.resolve("a"));
            disk.heal(dir.resolve("b"));
        }
    }

    /** Whichever of the two the consumer asks for first. */
    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void aConsumerReadsOnWhileTheReadsOfAnotherDirectoryHang(String stalling) throws Exception {
        try (EmbeddedBroker broker = start("500", "45000"); var producer = Scene.producer(broker.port());
             var consumer = Scene.consumer(broker.port())) {
            Scene.createTopic(broker.port(), "t", 4, Map.of());
            Path stalled = dir.resolve(stalling);
            List<TopicPartition> places = Scene.onePerDirectory(broker, "t", 4, List.of(stalled, dir.resolve(stalling.equals("a") ? "b" : "a")));
            for (TopicPartition partition : places) {
                Scene.get(Scene.send(producer, partition, "before"));
            }
            disk.stallReads(stalled);
            consumer.assign(places);
            List<Integer> read = new ArrayList<>();
            Wait.until("the record of the healthy directory", () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> read.add(record.partition()));
                return !read.isEmpty();
            });
            disk.heal(stalled);
            Wait.until("the other record", () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> read.add(record.partition()));
                return read.size() == 2;
            });
            assertThat(read).containsExactly(places.get(1).partition(), places.get(0).partition());
        } finally {
            disk.heal(dir.resolve("a"));
            disk.heal(dir.resolve("b"));
        }
    }

    private void stallAndWatch(EmbeddedBroker broker, Path stalling, TopicPartition healthy, TopicPartition stalled, List<GroupMember> members,
                               boolean withTheOffsets, long stallMs) throws Exception {
        int port = broker.port();
        try (var toHealthy = Scene.producer(port); var toStalled = Scene.producer(port); Admin admin = Admin.create(Scene.properties(port))) {
            assertThat(Scene.get(Scene.send(toHealthy, healthy, "before")).offset()).isZero();
            assertThat(Scene.get(Scene.send(toStalled, stalled, "before")).offset()).isZero();
            Wait.until("the first records are consumed", () -> has(members, healthy, 0) && has(members, stalled, 0));
            disk.stall(stalling);
            long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(stallMs);
            Future<RecordMetadata> waiting = Scene.send(toStalled, stalled, "waits");
            Wait.until("the disk holds a thread", () -> disk.held() > 0);
            GroupMember owner = members.stream().filter(m -> m.assigned().contains(healthy)).findFirst().orElseThrow();
            assertHealthAndConsoleAnswer(broker, 2);
            int commits = owner.commitsDone();
            owner.commit(Map.of(healthy, new OffsetAndMetadata(1)));
            long next = 1;
            while (next <= 10 || System.nanoTime() < until) {
                assertThat(Scene.get(Scene.send(toHealthy, healthy, "meanwhile")).offset()).isEqualTo(next);
                long offset = next++;
                Wait.until("record " + offset + " of the other directory is consumed meanwhile", () -> has(members, healthy, offset));
                assertThat(admin.describeTopics(List.of("t")).allTopicNames().get(Scene.PATIENCE_S, TimeUnit.SECONDS).get("t").partitions())
                        .allSatisfy(p -> assertThat(p.leader()).isNotNull());
            }
            assertHealthAndConsoleAnswer(broker, 2);
            if (stallMs == 0) {
                members.forEach(GroupMember::awaitHeartbeats);
            }
            assertThat(waiting.isDone()).isFalse();
            if (!withTheOffsets) {
                Wait.until("the commit is acknowledged meanwhile", () -> owner.commitsDone() > commits);
                assertThat(owner.commitError()).isNull();
            }
            assertThat(disk.held()).isPositive();
            disk.heal(stalling);
            assertThat(Scene.get(waiting).offset()).isEqualTo(1);
            Wait.until("the record that waited is consumed", () -> has(members, stalled, 1));
            Wait.until("the commit is answered", () -> owner.commitsDone() > commits);
            if (owner.commitError() != null) {
                assertThat(owner.commitError()).isInstanceOf(RetriableException.class);
            } else {
                assertThat(admin.listConsumerGroupOffsets("g").partitionsToOffsetAndMetadata().get(30, TimeUnit.SECONDS).get(healthy).offset()).isEqualTo(1);
            }
        }
    }

    /** What the health endpoints and the status page ask for. The disk is healed only afterwards: an answer that waits for it never comes. */
    private static void assertHealthAndConsoleAnswer(EmbeddedBroker embedded, int directories) throws Exception {
        BrokerReport report = embedded.broker().report();
        BrokerStatus status = new BrokerStatus();
        report.register(status);
        assertThat(answer(status::readiness)).containsOnlyKeys("logs", "disk space", "topics", "transactions")
                .allSatisfy((name, check) -> assertThat(check.up()).as(name).isTrue());
        assertThat(answer(report::directories)).hasSize(directories).allSatisfy(d -> assertThat(d.failure()).isNull());
        Caller console = new Caller("anna", Caller.Origin.CONSOLE, null);
        assertThat(answer(() -> embedded.broker().operations().topics().list(console, new ListQuery("", 0, 100)).toCompletableFuture().get()).entries())
                .extracting(Topic::name).contains("t");
        assertThat(answer(report::advertised)).containsExactly(embedded.bootstrap());
        assertThat(answer(report::connections)).isPositive();
        assertThat(answer(report::clusterId)).isNotEmpty();
        assertThat(answer(() -> {
            ByteArrayOutputStream metrics = new ByteArrayOutputStream();
            embedded.broker().metrics().scrape(metrics, null);
            return metrics.toString(StandardCharsets.UTF_8);
        })).contains("kafka_");
        Wait.until("a sign of life of every thread while the disk stalls",
                () -> answer(status::liveness).get("threads").equals(Check.up(Map.of("longest wait ms", "0"))));
    }

    private static <T> T answer(Callable<T> question) throws Exception {
        FutureTask<T> task = new FutureTask<>(question);
        Thread thread = new Thread(task, "health");
        thread.setDaemon(true);
        thread.start();
        return task.get(30, TimeUnit.SECONDS);
    }

    private static ConsumerGroupDescription group(int port) throws Exception {
        try (Admin admin = Admin.create(Scene.properties(port))) {
            return admin.describeConsumerGroups(List.of("g")).all().get(30, TimeUnit.SECONDS).get("g");
        }
    }

    private static Set<String> members(int port) throws Exception {
        return group(port).members().stream().map(MemberDescription::consumerId).collect(Collectors.toSet());
    }

    private static boolean has(List<GroupMember> members, TopicPartition partition, long offset) {
        return members.stream().anyMatch(m -> m.has(partition, offset));
    }

    private static GroupMember member(int port, String protocol, String sessionMs) {
        return protocol.equals("consumer") ? Scene.member(port, protocol)
                : new GroupMember(port, "t", "group.id", "g", "session.timeout.ms", sessionMs, "heartbeat.interval.ms", "100");
    }
}
