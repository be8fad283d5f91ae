package org.milena.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.QuickStart;
import org.slf4j.Logger;

/** Runs the program of docs/start/kafka-client.md with the two jars that the page downloads. */
class KafkaQuickStartTest {

    @Test
    void theProgramPrintsTheRecordThatItHasProduced(@TempDir Path dataDir, @TempDir Path sources) throws IOException {
        QuickStart quickStart = QuickStart.read("kafka-client.md", "Hello.java");
        Map<String, String> config = Map.of("group.initial.rebalance.delay.ms", "0");
        try (EmbeddedBroker broker = EmbeddedBroker.start(dataDir, new InMemoryMetadataStore(), config)) {
            List<String> output = quickStart.run(broker.bootstrap(), sources, List.of(KafkaProducer.class, Logger.class));

            assertThat(output).containsExactly("Consumed: Hello from Java");
            assertThat(quickStart.page()).contains(output);
        }
    }
}
