package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.broker.api.BrokerStatus;
import org.milena.broker.config.Proves;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;

/** The first start on the log directory of a Kafka with tiered storage needs the operator's confirmation. */
class TieredHistoryTest {

    private static final String CONFIRM = "milena.adopt.without.remote.records";

    @TempDir
    Path data;
    @TempDir
    Path logs;

    @Test
    @Proves(CONFIRM)
    void aFirstAdoptionIsRefusedUntilConfirmedAndLaterStartsWarn() throws IOException {
        history(0);
        partition(TieredHistory.METADATA_TOPIC, 0);
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> start(false).close()).hasMessageContainingAll("tiered storage", CONFIRM, "history-0 (0 to 4999)");
        }
        assertThat(logs.toFile().list()).containsExactlyInAnyOrder("history-0", TieredHistory.METADATA_TOPIC + "-0", LogNames.LOG_STARTS);

        start(true).close();
        try (EmbeddedBroker broker = start(false)) {
            assertThat(broker.broker().replicas().led("history", 0).log().logStartOffset()).isEqualTo(5_000);
            BrokerStatus status = new BrokerStatus();
            broker.broker().report().register(status);
            assertThat(status.readiness().toString()).contains(TieredHistory.WARNING);
        }
    }

    @ParameterizedTest
    @CsvSource({"0,false,true", "100,true,true", "100,false,false", "5000,true,false", "5001,true,false"})
    void withoutTheMetadataTopicTheCheckpointDecides(long logStartOffset, boolean cleanShutdown, boolean refused) throws IOException {
        history(logStartOffset);
        if (cleanShutdown) {
            Files.createFile(logs.resolve(LogNames.CLEAN_SHUTDOWN));
        }
        assertThat(catchThrowable(() -> TieredHistory.check(new NioDisk(), List.of(logs), false)) != null).isEqualTo(refused);
    }

    private EmbeddedBroker start(boolean confirmed) {
        return EmbeddedBroker.start(data, new InMemoryMetadataStore(), Map.of("log.dirs", logs.toString(), CONFIRM, Boolean.toString(confirmed)));
    }

    private void history(long logStartOffset) throws IOException {
        partition("history", 5_000);
        Files.writeString(logs.resolve(LogNames.LOG_STARTS), "0\n1\nhistory 0 " + logStartOffset + "\n");
    }

    private void partition(String topic, long baseOffset) throws IOException {
        Path directory = Files.createDirectory(logs.resolve(topic + "-0"));
        Files.writeString(directory.resolve("partition.metadata"), "version: 0\ntopic_id: " + Uuid.randomUuid());
        Files.createFile(directory.resolve("%020d.log".formatted(baseOffset)));
    }
}
