package org.milena.connect;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.testing.SecondTier;

/** The command {@code install-plugin} with files. {@code DebeziumPipelineTest} runs it with Maven coordinates. */
@SecondTier // it needs unzip
class InstallPluginTest {

    private static final String MANIFEST = "META-INF/services/org.apache.kafka.connect.source.SourceConnector";

    @TempDir
    Path directory;

    private static byte[] archive(Map<String, byte[]> entries) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue());
            }
        }
        return bytes.toByteArray();
    }

    private static byte[] jar(String entry) throws IOException {
        return archive(Map.of(entry, new byte[1]));
    }

    private String install(int status, String... arguments) throws Exception {
        Process process = new ProcessBuilder(Stream.concat(Stream.of(Path.of("install-plugin").toAbsolutePath().toString()), Stream.of(arguments))
                .toList()).directory(directory.toFile()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(status);
        return output;
    }

    private List<String> installed() throws IOException {
        Path plugins = directory.resolve("my plugins");
        try (Stream<Path> files = Files.walk(plugins)) {
            return files.skip(1).map(file -> plugins.relativize(file).toString()).sorted().toList();
        }
    }

    @Test
    void aZipIsInstalledWithoutTheWorkersLibrariesAndReplacedByTheNextVersion() throws Exception {
        Files.write(directory.resolve("acme-1.0.zip"), archive(Map.of("acme/lib/acme-1.0.jar", jar(MANIFEST), "acme/README.md", new byte[1],
                "acme/lib/kafka-clients-3.9.0.jar", jar("A"), "acme/lib/jackson-databind-2.15.0.jar", jar("B"), "acme/lib/ojdbc11.jar", jar("C"))));
        Files.write(directory.resolve("driver.jar"), jar("D"));
        Files.write(directory.resolve("acme-2.0.jar"), jar(MANIFEST));

        install(0, "--exclude", "ojdbc*", "--keep", "jackson-*", "my plugins", "acme-1.0.zip", "driver.jar");
        assertThat(installed()).containsExactly("acme", "acme/acme-1.0.jar", "acme/driver.jar", "acme/jackson-databind-2.15.0.jar");

        install(0, "my plugins", "acme-2.0.jar");
        assertThat(installed()).containsExactly("acme", "acme/acme-2.0.jar");
    }

    @Test
    void aSourceThatIsNoPluginChangesNothing() throws Exception {
        Files.write(directory.resolve("acme-1.0.jar"), jar(MANIFEST));
        Files.write(directory.resolve("acme-2.0.jar"), jar("Old.class"));
        Files.write(directory.resolve("acme-3.0.zip"), jar("README.md"));
        Files.writeString(directory.resolve("acme-4.0.zip"), "<html>Not found</html>");
        install(0, "my plugins", "acme-1.0.jar");

        assertThat(install(1, "my plugins", "acme-2.0.jar")).contains("No jar declares a connector");
        assertThat(install(1, "my plugins", "acme-3.0.zip")).contains("no jar to install");
        assertThat(install(1, "my plugins", "acme-4.0.zip")).contains("not a valid archive");
        assertThat(install(1, "my plugins", "acme:1.0")).contains("neither GROUP:ARTIFACT:VERSION");
        assertThat(install(1, "--name", "..", "my plugins", "acme-1.0.jar")).contains("cannot be a plugin's name");
        assertThat(install(2, "my plugins")).contains("DIRECTORY SOURCE");
        assertThat(installed()).containsExactly("acme", "acme/acme-1.0.jar");
    }
}
