package org.milena.broker.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.log.LogDirectory;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;

/**
 * The file system says "No space left on device", because somebody else filled it faster than the guard looks or the guard is switched off:
 * what needs space is refused, reading and deleting go on, and so does all else by itself once there is space.
 */
@SecondTier
class FullDiskTest {

    private static final int DISK_MB = 32;

    @TempDir
    Path dir;

    private final InMemoryMetadataStore store = new InMemoryMetadataStore();

    private EmbeddedBroker start(SmallDisk disk, Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(Scene.FREQUENT_HEARTBEATS);
        settings.putAll(Map.of("log.dirs", disk.root().resolve("logs") + "," + dir.resolve("large"), "milena.log.dir.min.free", "0",
                "offsets.topic.num.partitions", "2"));
        settings.putAll(more);
        return EmbeddedBroker.start(dir.resolve("data"), store, settings);
    }

    /** Sends 40 MB; returns what was acknowledged. */
    private static Set<String> overfill(EmbeddedBroker broker, TopicPartition full) throws Exception {
        Set<String> acknowledged = new HashSet<>();
        try (var producer = Scene.producer(broker.port(), "retries", "0", "enable.idempotence", "false", "linger.ms", "0")) {
            List<Future<RecordMetadata>> sent = new ArrayList<>();
            for (int i = 0; i < 80; i++) {
                sent.add(Scene.send(producer, full, i + ":" + "x".repeat(SmallDisk.MEGABYTE / 2)));
            }
            for (int i = 0; i < sent.size(); i++) {
                try {
                    Scene.get(sent.get(i));
                    acknowledged.add(Integer.toString(i));
                } catch (ExecutionException e) {
                    // there was no space for it
                }
            }
        }
        assertThat(acknowledged.size()).as("acknowledged").isBetween(1, 79);
        return acknowledged;
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1"})
    void aFullDiskStaysOnlineAndLosesNothingThatWasAcknowledged(String flushMessages) throws Exception {
        Map<String, String> topic = flushMessages.isEmpty() ? Map.of() : Map.of("flush.messages", flushMessages);
        try (SmallDisk disk = new SmallDisk(dir.resolve("small"), DISK_MB)) {
            TopicPartition full;
            Set<String> acknowledged;
            try (EmbeddedBroker broker = start(disk, Map.of())) {
                Scene.createTopic(broker.port(), "t", 2, topic);
                List<TopicPartition> places = Scene.onePerDirectory(broker, "t", 2, List.of(disk.root().resolve("logs"), dir.resolve("large")));
                full = places.get(0);
                acknowledged = overfill(broker, full);
                assertThat(broker.broker().logs().directories()).allMatch(LogDirectory::online, "online");
                assertThat(numbers(broker, full)).containsAll(acknowledged);
                try (var producer = Scene.producer(broker.port())) {
                    assertThat(Scene.get(Scene.send(producer, places.get(1), "the other directory lives")).offset()).isZero();
                    Future<RecordMetadata> waiting = Scene.send(producer, full, "more:");
                    disk.grow(3 * DISK_MB);
                    assertThat(Scene.get(waiting).offset()).isEqualTo(numbers(broker, full).size() - 1);
                    acknowledged.add("more");
                }
            }
            try (EmbeddedBroker broker = start(disk, Map.of())) {
                assertThat(numbers(broker, full)).containsAll(acknowledged);
            }
        }
    }

    /** What {@link #overfill} numbered, each once. */
    private static Set<String> numbers(EmbeddedBroker broker, TopicPartition partition) {
        Set<String> there = new HashSet<>();
        Scene.readAll(broker.port(), partition).forEach(r -> assertThat(there.add(new String(r.value()).split(":")[0])).isTrue());
        return there;
    }

    /** To the last byte, and by another program: the broker writes nothing, and yet its checkpoints need space, as does each request below. */
    @ParameterizedTest(name = "the released reserve is taken too: {0}")
    @ValueSource(booleans = {false, true})
    void topicsCanBeDeletedAndNotCreatedUntilThereIsSpace(boolean reserveTaken) throws Exception {
        TopicPartition t = new TopicPartition("t", 0);
        try (SmallDisk disk = new SmallDisk(dir.resolve("small"), DISK_MB)) {
            Path logs = disk.root().resolve("logs");
            try (EmbeddedBroker broker = start(disk, Map.of("log.dirs", logs.toString(), "log.flush.offset.checkpoint.interval.ms", "50",
                    "log.segment.delete.delay.ms", "0")); Admin admin = Admin.create(Scene.properties(broker.port())); var producer = Scene.producer(broker.port())) {
                Scene.createTopic(broker.port(), "t", 1, Map.of());
                Scene.createTopic(broker.port(), "old", 1, Map.of());
                Scene.get(Scene.send(producer, t, "0"));
                LogDirectory directory = broker.broker().logs().directories().get(0);
                broker.broker().logs().keepSpace(directory, false); // the reserve is complete after this
                assertThat(logs.resolve("milena-reserve")).exists();
                disk.fill();
                Wait.until("the directory is full", directory::full);
                if (reserveTaken) {
                    disk.fill();
                }
                Future<RecordMetadata> waiting = Scene.send(producer, t, "1");
                assertThatThrownBy(() -> Scene.createTopic(broker.port(), "new", 1, Map.of())).hasCauseInstanceOf(KafkaStorageException.class)
                        .hasMessageContaining("Log directory " + logs + " is full: the log of new-0 can't be created until there is space");
                assertThat(Scene.readAll(broker.port(), t)).hasSize(1);
                admin.deleteTopics(List.of("old")).all().get(Scene.PATIENCE_S, TimeUnit.SECONDS);
                Wait.until("its files are gone", () -> {
                    try (Stream<Path> files = Files.list(logs)) {
                        return files.noneMatch(file -> file.getFileName().toString().startsWith("old-"));
                    }
                });
                assertThat(waiting.isDone()).isFalse();
                disk.free();
                assertThat(Scene.get(waiting).offset()).isEqualTo(1);
                Scene.createTopic(broker.port(), "new", 1, Map.of());
                assertThat(directory.failure()).isEmpty();
            }
        }
    }

    /** One directory only, and it starts full: what an operator sees, and how it comes back. */
    @Test
    void aBrokerWhoseDiskIsFullAtTheStartServesWhatItHasAndGoesOnWithSpace() throws Exception {
        TopicPartition t = new TopicPartition("t", 0);
        Map<String, String> guarded = Map.of("milena.log.dir.min.free", String.valueOf(8 * SmallDisk.MEGABYTE));
        try (SmallDisk disk = new SmallDisk(dir.resolve("small"), DISK_MB)) {
            guarded = new HashMap<>(guarded);
            guarded.put("log.dirs", disk.root().resolve("logs").toString());
            try (EmbeddedBroker broker = start(disk, guarded); var producer = Scene.producer(broker.port())) {
                Scene.createTopic(broker.port(), "t", 1, Map.of());
                Scene.get(Scene.send(producer, t, "0"));
                try (GroupMember member = Scene.member(broker.port(), "consumer")) {
                    Wait.until("the record is consumed", () -> member.has(t, 0));
                    member.commit(Map.of(t, new OffsetAndMetadata(1)));
                    Wait.until("the offset is committed", () -> member.commitsDone() == 1 && member.commitError() == null);
                }
            }
            disk.leave(0);
            try (EmbeddedBroker broker = start(disk, guarded); var producer = Scene.producer(broker.port(), "linger.ms", "0")) {
                Wait.until("produce is refused", () -> !broker.broker().diskSpace().refusals().isEmpty());
                assertThat(broker.broker().logs().directories()).allMatch(d -> d.online(), "online");
                assertThat(Scene.readAll(broker.port(), t)).hasSize(1);
                Future<RecordMetadata> waiting = Scene.send(producer, t, "1");
                disk.free();
                assertThat(waiting.get(Scene.PATIENCE_S, TimeUnit.SECONDS).offset()).isEqualTo(1);
                try (GroupMember member = Scene.member(broker.port(), "consumer")) {
                    Wait.until("the group goes on where it was", () -> member.has(t, 1));
                    assertThat(member.has(t, 0)).isFalse();
                }
            }
        }
    }
}
