package org.milena.setup.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.testing.Wait;

/** The command does not wait for ever, and reports the server's own errors. */
class ToolTest {

    private static final List<String> ENDLESS = List.of("tail", "-f", "/dev/null");

    @Test
    void aCallEndsWhenTheServerHasExited() {
        assertThatThrownBy(() -> new Tool(ENDLESS).endingWith(() -> true).run()).hasMessage("The server's process has exited.");
        Wait.until("the end of the tool", () -> ProcessHandle.current().children().findAny().isEmpty());
    }

    @Test
    void aCallEndsWhenItsTimeIsUp() {
        assertThatThrownBy(() -> new Tool(ENDLESS, Duration.ZERO, () -> false).run()).hasMessageContaining("has not responded");
    }

    @Test
    void onlyNewErrorsAreReportedWithoutTheirStackTraces(@TempDir Path directory) throws IOException {
        String earlier = "2027-01-01 10:00:00,000 ERROR [old] earlier\n";
        Path file = Files.writeString(directory.resolve("server.log"), earlier);
        ServerLog log = ServerLog.fromNow(file);
        assertThat(log.errors()).isEmpty();

        Files.writeString(file, earlier + "2027-01-01 10:00:01,000 INFO  [a] fine\n2027-01-01 10:00:02,000 FATAL [b] broken\n\tat B\nCaused by: C\n");
        assertThat(log.errors()).contains("[b] broken", "Caused by: C").doesNotContain("earlier", "fine", "at B");
    }
}
