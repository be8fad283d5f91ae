package org.milena.sql.engine.query;

import static org.apache.flink.runtime.checkpoint.Checkpoints.HEADER_MAGIC_NUMBER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.sql.engine.query.Checkpoints.Snapshot;

class CheckpointsTest {
    private static final int OLD_CHECKPOINTS = 500;

    @TempDir
    private Path root;

    private Path write(String name, long id) throws IOException {
        Path directory = Files.createDirectories(root.resolve("query").resolve(name));
        Files.write(directory.resolve(Checkpoints.METADATA), ByteBuffer.allocate(16).putInt(HEADER_MAGIC_NUMBER).putInt(0).putLong(id).array());
        return directory;
    }

    @Test
    void findsTheSavepointWhileFlinkDeletesTheCheckpointsBeforeIt() throws IOException {
        List<Path> old = new ArrayList<>();
        for (int id = 0; id < OLD_CHECKPOINTS; id++) {
            old.add(write("chk-" + id, id));
        }
        Snapshot savepoint = new Snapshot(OLD_CHECKPOINTS, write("savepoint-1", OLD_CHECKPOINTS));
        CompletableFuture<Void> deletion = CompletableFuture.runAsync(() -> old.forEach(Checkpoints::deleteTree));
        try {
            do {
                assertThat(new Checkpoints(root, "query").latest()).contains(savepoint);
            } while (!deletion.isDone());
        } finally {
            deletion.join();
        }
    }

    @Test
    void doesNotPassOverADamagedCheckpoint() throws IOException {
        write("chk-1", 1);
        Files.write(write("chk-2", 2).resolve(Checkpoints.METADATA), new byte[2]);
        assertThatThrownBy(new Checkpoints(root, "query")::latest).hasMessageContainingAll("chk-2", "cannot be read");
    }
}
