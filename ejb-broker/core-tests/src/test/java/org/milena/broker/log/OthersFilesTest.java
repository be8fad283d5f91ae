package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OthersFilesTest {

    @TempDir
    Path dir;

    private List<String> others() throws IOException {
        return OthersFiles.in(new NioDisk(), dir);
    }

    private void file(String name) throws IOException {
        Path file = dir.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "");
    }

    @Test
    void aNewOrEmptyDirectoryHasNone() throws IOException {
        assertThat(OthersFiles.in(new NioDisk(), dir.resolve("missing"))).isEmpty();
        Files.createDirectory(dir.resolve("lost+found"));
        file(".snapshot");
        assertThat(others()).isEmpty();
    }

    @Test
    void anotherProgramsFilesAreNamed() throws IOException {
        file("server.log");
        file("app.log");
        file("archive-2025/app.log.gz");
        assertThat(others()).containsExactly("app.log", "archive-2025", "server.log");
    }

    @Test
    void whereABrokerHasBeenAllIsWell() throws IOException {
        file("app.log");
        file("meta.properties");
        assertThat(others()).isEmpty();
    }

    @Test
    void whereAPartitionIsAllIsWell() throws IOException {
        file("app.log");
        file("orders-0/00000000000000000000.log");
        assertThat(others()).isEmpty();
    }

    @Test
    void whatABrokerKeepsBesideThePartitionsIsNoOthers() throws IOException {
        file("milena-reserve");
        file("milena-settings.properties");
        file("cleaner-offset-checkpoint");
        assertThat(others()).isEmpty();
    }
}
