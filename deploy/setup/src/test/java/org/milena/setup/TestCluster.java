package org.milena.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;

/** A directory of {@code bin/milena cluster}, on which a test runs the command. */
final class TestCluster {

    static final String THREE_ZONES = "--broker one.test=a --broker two.test=b --broker three.test=c";

    final Path path;
    Instant now = Instant.now();

    TestCluster(Path path) {
        this.path = path;
    }

    /** @param options separated by spaces */
    String run(String command, String options) {
        return run(0, command, options);
    }

    /** Returns the message, after checking that no file has changed. */
    String refusal(String command, String options) throws IOException {
        Map<Path, String> before = TestBase.files(path.getParent());
        String message = run(1, command, options);
        assertThat(TestBase.files(path.getParent())).isEqualTo(before);
        return message;
    }

    String run(int exitCode, String command, String options) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        String[] arguments = Stream.concat(Stream.of(command, path.toString()), Stream.of(options.split(" ")).filter(each -> !each.isEmpty()))
                .toArray(String[]::new);
        assertThat(ClusterCommand.run(path.resolveSibling("installation"), arguments, now, writer, writer)).as("%s", output).isEqualTo(exitCode);
        return output.toString();
    }

    String read(String file) throws IOException {
        return Files.readString(path.resolve(file));
    }

    Path file(String broker) {
        return path.resolve(broker + ".zip");
    }

    Bundle bundle(String broker) {
        return Bundle.read(file(broker));
    }
}
