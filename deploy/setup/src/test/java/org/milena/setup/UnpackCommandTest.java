package org.milena.setup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The class path that the launchers take from the EAR. */
class UnpackCommandTest {

    @Test
    void hasOnlyTheJarsAlsoAfterARunThatWasKilled(@TempDir Path directory) throws IOException {
        Path ear = directory.resolve("milena.ear");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(ear))) {
            for (String name : List.of("broker.jar", "lib/core.jar", "console.war", "lib/../../outside.jar")) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write(name.getBytes(UTF_8));
            }
        }
        Path jars = Files.createDirectory(directory.resolve("jars"));
        Files.writeString(jars.resolve("core.jar"), "of the killed run");

        UnpackCommand.unpack(ear, jars);

        assertThat(jars.toFile().list()).containsExactlyInAnyOrder("broker.jar", "core.jar", UnpackCommand.COMPLETE);
        assertThat(jars.resolve("core.jar")).hasContent("lib/core.jar");
    }
}
