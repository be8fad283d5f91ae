package org.milena.broker.testing;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.RemoteTier;
import org.milena.testing.Wait;

/** Configs and waits for tests of tiered storage with a directory as the bucket. */
public final class Tiering {

    /** The smallest that a topic may have. */
    public static final int SEGMENT_BYTES = 1 << 20;

    private Tiering() {
    }

    /** Creates the directory, and returns broker configs with which tiered storage acts quickly. {@code more} has keys and values in turn. */
    public static Map<String, String> brokerConfigs(Path bucket, String... more) {
        try {
            Files.createDirectories(bucket);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return with(Map.of("remote.log.storage.system.enable", "true", "milena.remote.url", "file:" + bucket,
                "remote.log.manager.task.interval.ms", "50", "milena.remote.delete.delay.ms", "0"), more);
    }

    /** A topic that keeps everything, and deletes each segment from the disk as soon as it is uploaded. Its active segment stays. */
    public static Map<String, String> topicConfigs(String... more) {
        return with(Map.of("remote.storage.enable", "true", "segment.bytes", String.valueOf(SEGMENT_BYTES), "retention.ms", "-1",
                "local.retention.bytes", "1", "file.delete.delay.ms", "0"), more);
    }

    private static Map<String, String> with(Map<String, String> configs, String... more) {
        Map<String, String> all = new HashMap<>(configs);
        for (int i = 0; i < more.length; i += 2) {
            all.put(more[i], more[i + 1]);
        }
        return all;
    }

    public static PartitionLog log(EmbeddedBroker broker, TopicPartition partition) {
        return Wait.forValue("the log of " + partition, () -> broker.broker().logs().log(partition), Optional::isPresent).orElseThrow();
    }

    /** Waits until the broker's only local segment is the active one and others have been deleted, and returns the local start offset. */
    public static long awaitOffloaded(EmbeddedBroker broker, TopicPartition partition) {
        PartitionLog log = log(broker, partition);
        Wait.until("only the active segment of " + partition + " is local", Wait.TIMEOUT,
                () -> log.localStartOffset() > log.logStartOffset() && RemoteTier.of(log).orElseThrow().backlog(0).segments() == 0,
                () -> broker.broker().remoteLogs().problem() + " " + broker.broker().remoteLogs().status(partition));
        return log.localStartOffset();
    }

    /** The objects of a bucket that hold segments. */
    public static List<Path> segmentObjects(Path bucket) {
        return objects(bucket).stream().filter(file -> file.getFileName().toString().matches("\\d+-\\d+-\\p{XDigit}{16}")).toList();
    }

    /** All files below a directory, while a broker creates and deletes some. */
    public static List<Path> objects(Path directory) {
        File[] children = directory.toFile().listFiles();
        return children == null ? List.of() : Stream.of(children).sorted()
                .flatMap(child -> child.isFile() ? Stream.of(child.toPath()) : objects(child.toPath()).stream()).toList();
    }
}
