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

/** Starts of one node whose {@code log.dirs} change in between. */
class LogDirsOfLastStartTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @TempDir
    Path dir;
    private final InMemoryMetadataStore store = new InMemoryMetadataStore();
    private Path old;
    private Path other;

    @BeforeEach
    void createTopic() {
        old = dir.resolve("old");
        other = dir.resolve("other");
        try (EmbeddedBroker broker = start(store, old)) {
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

    private void starts(boolean withRecords, Path... directories) {
        try (EmbeddedBroker broker = start(store, directories)) {
            assertThat(broker.broker().logs().log(ORDERS).isPresent()).as("orders in %s", List.of(directories)).isEqualTo(withRecords);
        }
    }

    private void isRefused(Path... directories) {
        assertThatThrownBy(() -> start(store, directories)).isInstanceOf(KafkaStorageException.class)
                .hasMessageContaining("The log directories were [" + old + "] at the last start")
                .hasMessageContaining("is now " + List.of(directories))
                .hasMessageContaining("none of this broker's 1 partitions");
    }

    @Test
    void directoriesThatMovedWithoutTheirPartitionsStopEachStart() {
        isRefused(other);
        isRefused(other);
        starts(true, old);
    }

    @Test
    void anotherNodesPartitionOfTheSameNameIsNotThisNodes() throws IOException {
        try (EmbeddedBroker stranger = start(new InMemoryMetadataStore(), other)) {
            create(stranger);
        }
        Files.delete(other.resolve("meta.properties"));
        isRefused(other);
    }

    @Test
    void aRenamedDirectoryIsTheSame() throws IOException {
        Files.move(old, other);
        starts(true, other);
    }

    @Test
    void partitionsMayMoveAlone() throws IOException {
        Files.createDirectories(other);
        Files.move(old.resolve("orders-0"), other.resolve("orders-0"));
        starts(true, other);
    }

    @Test
    void aReplacedDiskIsNoMoveNorIsAnotherNameOfIt() throws IOException {
        Files.move(old, dir.resolve("broken"));
        starts(false, old);
        starts(false, Files.createSymbolicLink(dir.resolve("link"), old));
    }

    @Test
    void directoriesMayBeAddedAndOneOfThemMayMove() {
        starts(true, old, other);
        starts(true, old, dir.resolve("third"));
        starts(true, old);
    }

    /** What the message of the refusal recommends. */
    @Test
    void recordsThatAreGoneForGoodAreLetGoByNamingBothOnce() throws IOException {
        Files.move(old, dir.resolve("broken"));
        isRefused(other);
        starts(false, old, other);
        starts(false, other);
    }

    @Test
    void whoRemembersNothingStartsAsBefore() {
        store.alterConfigs("node", "1", java.util.Collections.singletonMap("log.dirs", null));
        starts(false, other);
    }

    @Test
    void aNodeWithoutPartitionsGoesWhereItIsTold() {
        InMemoryMetadataStore empty = new InMemoryMetadataStore();
        start(empty, dir.resolve("first")).close();
        start(empty, dir.resolve("second")).close();
        assertThat(dir.resolve("second/meta.properties")).exists();
    }
}
