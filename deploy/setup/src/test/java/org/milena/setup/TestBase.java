package org.milena.setup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.milena.common.config.PropertiesFiles;

/** A base directory as the launcher creates it, on which a test runs the command. */
final class TestBase {

    static final String XML = "wildfly/configuration/standalone.xml";

    final Path path;
    final Map<String, String> variables = new HashMap<>();
    Instant now = Instant.now();
    boolean running;

    TestBase(Path path) throws IOException {
        this.path = path;
        variables.put("MILENA_BASE", path.toString());
        write("milena.properties", "listeners=PLAINTEXT://127.0.0.1:9092\n");
        write("server.env", "MILENA_PORT_OFFSET=0\n");
        write(XML, Files.readString(Path.of("src/test/resources/standalone.xml")));
    }

    Path write(String file, String text) throws IOException {
        Files.createDirectories(path.resolve(file).getParent());
        return Files.writeString(path.resolve(file), text);
    }

    String read(String file) throws IOException {
        return Files.readString(path.resolve(file));
    }

    Properties configs() throws IOException {
        return PropertiesFiles.parseStrictly(Files.readAllBytes(path.resolve("milena.properties")));
    }

    X509Certificate certificate() {
        return PemFiles.certificates(path.resolve("security/broker.pem")).get(0);
    }

    Path cluster() {
        return path.resolve("security/cluster");
    }

    String secure(Object... arguments) {
        return run(0, arguments);
    }

    /** Returns the message, after checking that no file has changed. */
    String refusal(Object... arguments) throws IOException {
        Map<Path, String> before = files();
        String message = run(1, arguments);
        assertThat(files()).isEqualTo(before);
        return message;
    }

    String run(int exitCode, Object... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        int actual = SecureCommand.run(Stream.of(arguments).map(Object::toString).toArray(String[]::new), variables, now, false, writer, writer);
        assertThat(actual).as("%s", output).isEqualTo(exitCode);
        return output.toString();
    }

    /** Applies a bundle and returns the output. After a refusal, no file may have changed. */
    String apply(int exitCode, Path bundle) throws IOException {
        Map<Path, String> before = files();
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        assertThat(BundleCommand.run(path, bundle, running, variables, now, writer, writer)).as("%s", output).isEqualTo(exitCode);
        if (exitCode != 0) {
            assertThat(files()).isEqualTo(before);
        }
        return output.toString();
    }

    Map<Path, String> files() throws IOException {
        return files(path);
    }

    /** The permissions of each file, followed by its content. */
    static Map<Path, String> files(Path path) throws IOException {
        Map<Path, String> files = new HashMap<>();
        try (Stream<Path> tree = Files.walk(path)) {
            for (Path file : tree.toList()) {
                files.put(file, PosixFilePermissions.toString(Files.getPosixFilePermissions(file))
                        + (Files.isDirectory(file) ? "" : Files.readString(file, ISO_8859_1)));
            }
        }
        return files;
    }
}
