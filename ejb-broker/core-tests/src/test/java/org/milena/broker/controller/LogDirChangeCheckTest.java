package org.milena.broker.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;

/** Tests restarts of a broker whose {@code log.dirs} have changed. */
class LogDirChangeCheckTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @TempDir
    Path dir;
    private final InMemoryMetadataStore store = new InMemoryMetadataStore();
    private Path oldDir;
    private Path otherDir;

    @BeforeEach
    void createTopic() {
        oldDir = dir.resolve("old");
        otherDir = dir.resolve("other");
        try (EmbeddedBroker broker = start(store, oldDir)) {
            create(broker);
        }
    }

    private EmbeddedBroker start(InMemoryMetadataStore metadata, Path... directories) {
        return EmbeddedBroker.start(dir.resolve("data"), metadata,
                Map.of("log.dirs", Arrays.stream(directories).map(Path::toString).collect(Collectors.joining(","))));
    }

    private static void create(EmbeddedBroker broker) {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(10_000);
        request.topics().add(AdminFixture.topic(ORDERS.topic(), 1));
        assertThat(broker.broker().topics().createTopics(request).join().topics().find(ORDERS.topic()).errorCode()).isZero();
    }

    private void assertStarts(boolean expectLog, Path... directories) {
        try (EmbeddedBroker broker = start(store, directories)) {
            assertThat(broker.broker().logs().log(ORDERS).isPresent()).as("orders in %s", List.of(directories)).isEqualTo(expectLog);
        }
    }

    private void assertStartFails(Path... directories) {
        assertThatThrownBy(() -> start(store, directories)).isInstanceOf(KafkaStorageException.class)
                .hasMessageContaining("The log directories were [" + oldDir + "] at the last start")
                .hasMessageContaining("is now " + List.of(directories))
                .hasMessageContaining("none of this broker's 1 partitions");
    }

    @Test
    void everyStartFailsWhileTheNewDirectoriesHoldNoPartition() {
        assertStartFails(otherDir);
        assertStartFails(otherDir);
        assertStarts(true, oldDir);
    }

    @Test
    void anotherBrokersPartitionOfTheSameNameDoesNotCount() throws IOException {
        try (EmbeddedBroker otherBroker = start(new InMemoryMetadataStore(), otherDir)) {
            create(otherBroker);
        }
        Files.delete(otherDir.resolve("meta.properties"));
        assertStartFails(otherDir);
    }

    @Test
    void aRenamedDirectoryIsAccepted() throws IOException {
        Files.move(oldDir, otherDir);
        assertStarts(true, otherDir);
    }

    @Test
    void aNewDirectoryWithTheMovedPartitionsIsAccepted() throws IOException {
        Files.createDirectories(otherDir);
        Files.move(oldDir.resolve("orders-0"), otherDir.resolve("orders-0"));
        assertStarts(true, otherDir);
    }

    @Test
    void anEmptyDirectoryAtTheSamePathOrASymlinkToItIsAccepted() throws IOException {
        Files.move(oldDir, dir.resolve("broken"));
        assertStarts(false, oldDir);
        assertStarts(false, Files.createSymbolicLink(dir.resolve("link"), oldDir));
    }

    @Test
    void otherDirectoriesMayBeAddedReplacedAndRemoved() {
        assertStarts(true, oldDir, otherDir);
        assertStarts(true, oldDir, dir.resolve("third"));
        assertStarts(true, oldDir);
    }

    /** This is the remedy that the error message recommends. */
    @Test
    void listingOldAndNewDirectoriesOnceAcceptsTheLossOfTheRecords() throws IOException {
        Files.move(oldDir, dir.resolve("broken"));
        assertStartFails(otherDir);
        assertStarts(false, oldDir, otherDir);
        assertStarts(false, otherDir);
    }

    @Test
    void theCheckIsSkippedIfNoDirectoriesWereRecorded() {
        store.alterConfigs("node", "1", java.util.Collections.singletonMap("log.dirs", null));
        assertStarts(false, otherDir);
    }

    @Test
    void aBrokerWithoutPartitionsMayChangeItsDirectories() {
        InMemoryMetadataStore empty = new InMemoryMetadataStore();
        start(empty, dir.resolve("first")).close();
        start(empty, dir.resolve("second")).close();
        assertThat(dir.resolve("second/meta.properties")).exists();
    }
}
