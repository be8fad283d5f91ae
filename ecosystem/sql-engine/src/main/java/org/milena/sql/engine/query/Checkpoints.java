package org.milena.sql.engine.query;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.flink.util.FileUtils;
import org.milena.sql.protocol.EngineException;
import org.milena.sql.protocol.ErrorCode;

/**
 * The checkpoint directory of one persistent query. All runs of the query write into it, and checkpoint ids keep rising across them. Beside Flink's
 * checkpoints and savepoints it has empty marker files for what Flink does not record.
 */
final class Checkpoints {
    /** A complete checkpoint or savepoint. */
    record Snapshot(long id, Path directory) {
    }

    /** The facts that marker files record. */
    enum Marker {
        /** The query was started with this directory. */
        STARTED("started"),
        /** The query has completed a checkpoint, so it may have committed output. */
        CHECKPOINTED("checkpointed"),
        /** The query has reached the end of its input. Flink deletes its checkpoints then. */
        FINISHED("finished"),
        /** The query's last run has failed because compaction removed unread records. */
        INPUT_LOST("input-lost");

        private final String file;

        Marker(String file) {
            this.file = file;
        }
    }

    static final String METADATA = "_metadata";

    private final Path directory;

    Checkpoints(Path root, String query) {
        this.directory = root.resolve(query);
    }

    Path directory() {
        return directory;
    }

    boolean has(Marker marker) {
        return Files.exists(directory.resolve(marker.file));
    }

    void set(Marker marker) {
        touch(directory.resolve(marker.file));
    }

    void clear(Marker marker) {
        try {
            Files.deleteIfExists(directory.resolve(marker.file));
        } catch (IOException e) {
            throw unusable(directory, e);
        }
    }

    /** Records that the snapshot's transactions need no check: they are committed, or the user has accepted their loss. */
    void settle(Snapshot snapshot) {
        touch(directory.resolve("settled-" + snapshot.id()));
    }

    boolean isSettled(Snapshot snapshot) {
        return Files.exists(directory.resolve("settled-" + snapshot.id()));
    }

    /** The epoch of the checkpoints in this directory. */
    long epoch() {
        return highest("epoch-").orElse(0);
    }

    void beginEpoch(long epoch) {
        touch(directory.resolve("epoch-" + epoch));
    }

    /** Returns the server's state TTL at the first call. OVER windows and temporal joins have none in their plan, and would follow later changes. */
    long initialStateTtlMs(long current) {
        long initial = highest("state-ttl-").orElse(current);
        touch(directory.resolve("state-ttl-" + initial));
        return initial;
    }

    /** Returns the snapshot with the highest id. No job of the query may be running, but Flink may still be deleting older snapshots. */
    Optional<Snapshot> latest() {
        List<Snapshot> found = new ArrayList<>();
        try {
            Files.walkFileTree(directory, Set.of(), 3, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    if (file.endsWith(METADATA)) {
                        read(file).ifPresent(found::add);
                    }
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                    return e instanceof NoSuchFileException ? FileVisitResult.CONTINUE : super.visitFileFailed(file, e);
                }
            });
        } catch (IOException e) {
            throw unusable(directory, e);
        }
        return found.stream().max(Comparator.comparingLong(Snapshot::id));
    }

    void delete() {
        deleteTree(directory);
    }

    static void deleteTree(Path directory) {
        try {
            FileUtils.deleteDirectory(directory.toFile());
        } catch (IOException e) {
            throw unusable(directory, e);
        }
    }

    /** The file starts with a magic number, a version and the id. A damaged file is an error: resuming from an older one would repeat output. */
    private static Optional<Snapshot> read(Path metadata) {
        try (DataInputStream in = new DataInputStream(Files.newInputStream(metadata))) {
            if (in.readInt() != org.apache.flink.runtime.checkpoint.Checkpoints.HEADER_MAGIC_NUMBER) {
                throw new IOException("not a checkpoint");
            }
            in.readInt();
            return Optional.of(new Snapshot(in.readLong(), metadata.getParent()));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw unreadable(metadata, e);
        }
    }

    static EngineException unreadable(Path metadata, IOException e) {
        return new EngineException(ErrorCode.NO_CHECKPOINT, "The checkpoint " + metadata + " cannot be read (" + e + "). Restore the file, or "
                + "drop the query and create it again.", e);
    }

    /** Returns the highest number of the marker files with the prefix. */
    private OptionalLong highest(String prefix) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.toFile().getName()).filter(name -> name.matches(prefix + "\\d{1,18}"))
                    .mapToLong(name -> Long.parseLong(name.substring(prefix.length()))).max();
        } catch (IOException | UncheckedIOException e) {
            throw unusable(directory, e);
        }
    }

    private void touch(Path marker) {
        try {
            Files.createDirectories(directory);
            try (FileChannel file = FileChannel.open(marker, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                file.force(true);
            }
        } catch (IOException e) {
            throw unusable(directory, e);
        }
    }

    static EngineException unusable(Path directory, Exception e) {
        return new EngineException(ErrorCode.UNAVAILABLE, "The checkpoint directory " + directory + " cannot be used (" + e + ").", e);
    }
}
