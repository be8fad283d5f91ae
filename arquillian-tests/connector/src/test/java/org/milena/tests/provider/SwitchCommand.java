package org.milena.tests.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.milena.testing.process.ExternalProcess;
import org.milena.testing.server.AppServer;

/** Runs {@code jms-provider} against a WildFly whose home is {@link #HOME}. */
final class SwitchCommand {

    static final Path HOME = Path.of("target", "servers", "wildfly", "switch-home").toAbsolutePath();

    private SwitchCommand() {
    }

    /** The command installs a module, and no test may write to the unpacked distribution. */
    static void linkHome() throws IOException {
        Files.createDirectories(HOME.resolve("modules"));
        for (String name : List.of("bin", "standalone", "welcome-content", "jboss-modules.jar", "modules/system")) {
            Files.deleteIfExists(HOME.resolve(name));
            Files.createSymbolicLink(HOME.resolve(name), Path.of(System.getProperty("milena.test.server.home"), name).toAbsolutePath());
        }
    }

    static String run(AppServer server, int expectedStatus, String... options) {
        try (ExternalProcess process = start(server, options)) {
            int status = process.awaitExit(Duration.ofMinutes(8));
            String output = process.out() + " " + process.err();
            assertThat(status).as(output).isEqualTo(expectedStatus);
            return output;
        }
    }

    static ExternalProcess start(AppServer server, String... options) {
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-jar",
                System.getProperty("milena.test.jms.setup"), "--wildfly", HOME.toString(), "--rar", System.getProperty("milena.test.jms.rar")));
        command.addAll(List.of(options));
        command.addAll(List.of("--", "--controller=127.0.0.1:" + server.managementPort()));
        return ExternalProcess.start(command, Map.of("JAVA_TOOL_OPTIONS", String.join(" ", AppServer.SHORT_LIVED_JVM)));
    }
}
