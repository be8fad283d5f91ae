package org.milena.setup.move;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * The files of an unfinished move. The plan is written before Artemis leaves the configuration, and deleted when the applications run again. The
 * index is written when all messages are in files, and nothing is sent before that.
 */
public record MoveDirectory(Path path) {

    private static final ObjectMapper JSON = new ObjectMapper();

    public boolean hasPlan() {
        return Files.exists(planFile());
    }

    /** Replaces whatever an earlier move has left. */
    public void begin(MovePlan plan) throws IOException {
        delete();
        Files.createDirectories(path);
        PosixFileAttributeView permissions = Files.getFileAttributeView(path, PosixFileAttributeView.class);
        if (permissions != null) {
            permissions.setPermissions(PosixFilePermissions.fromString("rwx------"));
        }
        write(planFile(), plan);
    }

    public void delete() throws IOException {
        Files.deleteIfExists(planFile());
        deleteTree(path);
    }

    MovePlan plan() throws IOException {
        return JSON.readValue(planFile().toFile(), MovePlan.class);
    }

    boolean hasIndex() {
        return Files.exists(indexFile());
    }

    <T> T readIndex(Class<T> type) throws IOException {
        return JSON.readValue(indexFile().toFile(), type);
    }

    void writeIndex(Object index) throws IOException {
        write(indexFile(), index);
    }

    Path journalCopy() {
        return path.resolve("journal-copy");
    }

    /** Keeps a second process out until the channel is closed or this process ends. */
    FileChannel lock() throws IOException {
        FileChannel channel = FileChannel.open(path.resolve("lock"), CREATE, WRITE);
        if (channel.tryLock() == null) {
            channel.close();
            throw new MoveException("Another process is moving the messages in " + path + ". Wait until it has ended.");
        }
        return channel;
    }

    static void deleteTree(Path root) throws IOException {
        if (Files.exists(root)) {
            try (Stream<Path> files = Files.walk(root)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    private Path planFile() {
        return path.resolve("plan.json");
    }

    private Path indexFile() {
        return path.resolve("index.json");
    }

    private static void write(Path file, Object value) throws IOException {
        Path partial = Files.write(Path.of(file + ".partial"), JSON.writeValueAsBytes(value), CREATE, TRUNCATE_EXISTING, WRITE, SYNC);
        Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
