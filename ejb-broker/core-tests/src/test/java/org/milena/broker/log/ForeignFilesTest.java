package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ForeignFilesTest {

    @TempDir
    Path dir;

    private List<String> foreignFiles() throws IOException {
        return ForeignFiles.list(new NioDisk(), dir);
    }

    private void createFile(String name) throws IOException {
        Path file = dir.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "");
    }

    @Test
    void aMissingOrEmptyDirectoryHasNoForeignFiles() throws IOException {
        assertThat(ForeignFiles.list(new NioDisk(), dir.resolve("missing"))).isEmpty();
        Files.createDirectory(dir.resolve("lost+found"));
        createFile(".snapshot");
        assertThat(foreignFiles()).isEmpty();
    }

    @Test
    void anotherProgramsFilesAreListed() throws IOException {
        createFile("server.log");
        createFile("app.log");
        createFile("archive-2025/app.log.gz");
        assertThat(foreignFiles()).containsExactly("app.log", "archive-2025", "server.log");
    }

    @Test
    void aDirectoryWithMetaPropertiesIsAccepted() throws IOException {
        createFile("app.log");
        createFile("meta.properties");
        assertThat(foreignFiles()).isEmpty();
    }

    @Test
    void aDirectoryWithAPartitionIsAccepted() throws IOException {
        createFile("app.log");
        createFile("orders-0/00000000000000000000.log");
        assertThat(foreignFiles()).isEmpty();
    }

    @Test
    void theBrokersOwnFilesAreNotForeign() throws IOException {
        createFile("milena-reserve");
        createFile("milena-settings.properties");
        createFile("cleaner-offset-checkpoint");
        assertThat(foreignFiles()).isEmpty();
    }
}
