package org.milena.compat.tiered;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;

/** Milena with a {@code file:} store gives the program the answers that {@link TieredStorageOnKafkaTest} has recorded from Apache Kafka. */
class TieredStorageOnMilenaTest {

    /** An answer in which Milena differs from Kafka on purpose. */
    private record Difference(String label, String answer, String reason) {
    }

    private static final String LOCAL_MAXIMUM = "Kafka looks for the largest timestamp only in local segments, so its answer is wrong";

    private static final List<Difference> DIFFERENCES = List.of(
            new Difference("enable an internal topic without compaction",
                    "INVALID_CONFIG remote.storage.enable cannot be true for the internal topic __transaction_state",
                    "Kafka accepts the config and ignores it"),
            new Difference("a default of compaction that a tiered topic inherits",
                    "INVALID_CONFIG log.cleanup.policy cannot include compact: 1 topic(s) with remote.storage.enable=true would inherit it. "
                            + "Set cleanup.policy=delete for these topics first",
                    "Kafka accepts the default, and the topic then has a combination that Kafka refuses everywhere else"),
            readOnly("remote.log.manager.copier.thread.pool.size"), readOnly("remote.log.reader.threads"),
            new Difference("unordered, settled, ListOffsets -3", "offset 24, time 9004, epoch 0", LOCAL_MAXIMUM),
            new Difference("quiet, all remote, ListOffsets -3", "offset 19, time 3004, epoch 0", LOCAL_MAXIMUM));

    @TempDir
    private Path directory;

    private final InMemoryMetadataStore store = new InMemoryMetadataStore();

    @AutoClose
    private EmbeddedBroker broker;

    private static Difference readOnly(String key) {
        return new Difference("describe broker " + key, "10 INT DEFAULT_CONFIG read-only [" + key + "=10 DEFAULT_CONFIG]",
                "Milena resizes none of its thread pools without a restart");
    }

    private int restart(boolean hasTieredStorage) throws Exception {
        if (broker != null) {
            broker.close();
        }
        Map<String, String> config = new HashMap<>(TieredStorageProgram.CONFIG);
        config.put("remote.log.storage.system.enable", String.valueOf(hasTieredStorage));
        config.put("milena.remote.url", "file:" + Files.createDirectories(directory.resolve("bucket")));
        broker = EmbeddedBroker.start(directory.resolve("broker"), store, config);
        return broker.port();
    }

    @Test
    void milenaAnswersAsKafka() throws Exception {
        Transcript expected = Transcript.ofKafka();
        for (Difference difference : DIFFERENCES) {
            assertThat(expected.replace(difference.label(), difference.answer())).as(difference.reason()).isNotNull()
                    .isNotEqualTo(difference.answer());
        }
        Transcript actual = TieredStorageProgram.run(this::restart, Path.of("target", "tiered-milena.txt"));
        assertThat(actual.lines()).containsExactlyInAnyOrderElementsOf(expected.lines());
    }
}
