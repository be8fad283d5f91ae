package org.milena.jms.suites;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.jms.MilenaConnectionFactory;
import org.milena.testing.QuickStart;

/** Runs the program of docs/start/jms.md with only milena-jms.jar and the JMS API, as the page does. */
class JmsQuickStartTest {

    @Test
    void theProgramPrintsTheMessageThatItHasSent(@TempDir Path dataDir, @TempDir Path sources) throws IOException {
        QuickStart quickStart = QuickStart.read("jms.md", "HelloJms.java");
        try (EmbeddedBroker broker = EmbeddedBroker.start(dataDir)) {
            List<String> output = quickStart.run(broker.bootstrap(), sources, List.of(MilenaConnectionFactory.class, JMSContext.class));

            assertThat(output).containsExactly("Received: Hello from JMS");
            assertThat(quickStart.page()).contains(output);
        }
    }
}
