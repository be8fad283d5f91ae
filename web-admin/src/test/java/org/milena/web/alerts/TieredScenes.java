package org.milena.web.alerts;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.config.ConfigResource.Type;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.testing.Tiering;
import org.milena.testing.DisplacedObjects;
import org.milena.testing.Wait;

/** The states of tiered storage, with a directory as the bucket. */
final class TieredScenes {

    private TieredScenes() {
    }

    static Standalone stage(Path directory) {
        return new Standalone(directory, Tiering.brokerConfigs(directory.resolve("bucket")));
    }

    static List<AlertScene<Standalone>> all() {
        return List.of(new AlertScene<>("damaged and displaced records", Duration.ZERO, Duration.ZERO, List.of(damaged(), displaced())),
                new AlertScene<>("an unavailable bucket", Duration.ofMinutes(31), Duration.ofMinutes(5), outage()),
                new AlertScene<>("a backup from before a topic was tiered", Duration.ZERO, Duration.ZERO, List.of(untiered())));
    }

    private static State<Standalone> state(String rule, String labels, String overview) {
        return State.of(Standalone.class, rule, labels, overview);
    }

    private static void offload(Standalone stage, String topic) throws Exception {
        stage.clients.configure(Type.TOPIC, topic, Tiering.topicConfigs());
        fillSegment(stage, topic);
        Tiering.awaitOffloaded(stage.broker(), Clients.partition(topic));
    }

    private static void fillSegment(Standalone stage, String topic) throws Exception {
        stage.clients.send(topic, 2, Tiering.SEGMENT_BYTES * 2 / 3);
    }

    private static State<Standalone> damaged() {
        return state("MilenaTieredStorageDamaged", "", "have missing or damaged objects in the bucket: damaged-0").prepare(stage -> {
            stage.clients.create("damaged");
            offload(stage, "damaged");
            stage.clients.send("damaged", 10, 1); // The overview reads the latest records, and would cache the object while it is intact.
        }).enter(stage -> {
            String id = stage.console().metadata().image().topic("damaged").id().toString();
            Path object = Tiering.segmentObjects(stage.directory().resolve("bucket")).stream().filter(file -> file.toString().contains(id))
                    .findFirst().orElseThrow();
            Files.write(object, new byte[(int) Files.size(object)]);
            try (var consumer = new KafkaConsumer<>(stage.clients.with("auto.offset.reset", "earliest"), new ByteArrayDeserializer(),
                    new ByteArrayDeserializer())) {
                consumer.assign(List.of(Clients.partition("damaged")));
                Wait.until("the damage is found", () -> consumer.poll(Duration.ofMillis(20)).isEmpty()
                        && stage.console().remoteLogs().partitionProblems().containsKey(Clients.partition("damaged")));
            }
        }).leave(stage -> stage.clients.deleteRecords("damaged"));
    }

    private static State<Standalone> displaced() {
        return state("MilenaRecordsDisplaced", "topic=\"displaced\"", "have displaced records.*: displaced-0").prepare(stage -> {
            stage.clients.create("displaced");
            offload(stage, "displaced");
        }).enter(stage -> {
            MetadataImage image = stage.console().metadata().image();
            DisplacedObjects.create(stage.directory().resolve("bucket"), image.clusterId(), image.topic("displaced").id().toString(), 0);
            fillSegment(stage, "displaced");
        }).leave(stage -> Wait.until("the records are discarded", () -> stage.console().operations().topics()
                .discardDisplaced(Standalone.ANNA, "displaced", 0, DisplacedObjects.ID).handle((done, error) -> error == null)
                .toCompletableFuture().join()));
    }

    private static List<State<Standalone>> outage() {
        return List.of(state("MilenaTieredStorageUnavailable", "", "Tiered storage does not work on broker 1"),
                state("MilenaTieredPartitionsFailing", "kind=\"bucket\"", "cannot use the bucket.*archive-0"),
                state("MilenaUploadsStalled", "topic=\"archive\"", "No segment of topic archive on broker 1 was uploaded").prepare(stage -> {
                    stage.clients.create("archive");
                    offload(stage, "archive");
                }).enter(stage -> {
                    stage.broker().bucket().failAll();
                    fillSegment(stage, "archive");
                    Wait.until("a segment waits", () -> stage.console().remoteLogs().status(Clients.partition("archive")).orElseThrow()
                            .lagSegments() > 0);
                }).leave(stage -> stage.broker().bucket().recover()));
    }

    private static State<Standalone> untiered() {
        AtomicReference<InMemoryMetadataStore> backup = new AtomicReference<>();
        return state("MilenaUntieredHistory", "", "of topics that are not tiered have records in the bucket.*restored-0").prepare(stage -> {
            stage.clients.create("restored");
            stage.broker().close();
            backup.set(stage.store.copy());
            Path data = stage.directory().resolve("data");
            try (Stream<Path> files = Files.walk(data)) {
                for (Path file : files.toList()) {
                    Files.copy(file, stage.directory().resolve("backup").resolve(data.relativize(file)));
                }
            }
            stage.start();
            offload(stage, "restored");
        }).enter(stage -> {
            stage.broker().close();
            stage.store.goBackTo(backup.get());
            Files.move(stage.directory().resolve("data"), stage.directory().resolve("lost"));
            Files.move(stage.directory().resolve("backup"), stage.directory().resolve("data"));
            stage.start();
        }).leave(stage -> stage.clients.configure(Type.TOPIC, "restored", Map.of("remote.storage.enable", "true")));
    }
}
