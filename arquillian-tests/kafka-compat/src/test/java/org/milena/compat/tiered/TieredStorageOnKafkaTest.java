package org.milena.compat.tiered;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.testing.KafkaPeer;
import org.milena.testing.LongRun;
import org.milena.testing.process.Jvm;

/**
 * Checks the recorded transcript against Apache Kafka with its {@code LocalTieredStorage}. After a change of the program, run this test and copy
 * {@code target/tiered-kafka.txt} to {@code src/test/resources/tiered/kafka.txt}.
 */
@LongRun
class TieredStorageOnKafkaTest {

    private boolean isRunning;

    @Test
    void kafkaAnswersAsRecorded(@TempDir Path directory) throws Exception {
        try (KafkaPeer kafka = new KafkaPeer(directory.resolve("kafka"))) {
            kafka.configure(TieredStorageProgram.CONFIG).configure(Map.of(
                    "remote.log.storage.manager.class.name", "org.apache.kafka.server.log.remote.storage.LocalTieredStorage",
                    "remote.log.storage.manager.class.path", Jvm.kafkaClassPath("tiered-storage").get(0).toString(),
                    "rsm.config.dir", Files.createDirectory(directory.resolve("bucket")).toString(),
                    "remote.log.metadata.manager.listener.name", "PLAINTEXT",
                    "rlmm.config.remote.log.metadata.topic.replication.factor", "1",
                    "rlmm.config.remote.log.metadata.topic.min.isr", "1",
                    "rlmm.config.remote.log.metadata.topic.num.partitions", "1",
                    "log.initial.task.delay.ms", "0", "share.coordinator.state.topic.num.partitions", "1",
                    "group.share.assignment.interval.ms", "0"));
            Transcript live = TieredStorageProgram.run(hasTieredStorage -> {
                if (isRunning) {
                    kafka.stop();
                }
                kafka.configure(Map.of("remote.log.storage.system.enable", String.valueOf(hasTieredStorage))).start();
                isRunning = true;
                return kafka.port();
            }, Path.of("target", "tiered-kafka.txt"));
            assertThat(live.lines()).containsExactlyElementsOf(Transcript.ofKafka().lines());
        }
    }
}
