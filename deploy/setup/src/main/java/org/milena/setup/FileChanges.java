package org.milena.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Replaces several files, or none. All are first written beside their targets, and then renamed in the order in which they were added. Only the
 * owner can ever read a file, unless it was added as public.
 */
final class FileChanges {

    private static final Set<PosixFilePermission> PRIVATE = PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> PUBLIC = PosixFilePermissions.fromString("rw-r--r--");

    private record Content(byte[] bytes, Set<PosixFilePermission> permissions) {
    }

    private interface Undo {
        void run() throws IOException;
    }

    private final Map<Path, Content> files = new LinkedHashMap<>();
    private final Deque<Undo> undo = new ArrayDeque<>();

    void put(Path file, byte[] content) {
        files.put(file, new Content(content, PRIVATE));
    }

    void put(Path file, String text) {
        put(file, text.getBytes(UTF_8));
    }

    void putPublic(Path file, String text) {
        files.put(file, new Content(text.getBytes(UTF_8), PUBLIC));
    }

    /** @throws IOException if a failure could not be undone */
    void commit() throws IOException {
        Path target = null;
        try {
            Map<Path, Path> staged = new LinkedHashMap<>();
            for (Map.Entry<Path, Content> file : files.entrySet()) {
                target = Files.exists(file.getKey()) ? file.getKey().toRealPath() : file.getKey(); // a symbolic link stays one
                createDirectory(target.getParent());
                staged.put(target, stage(target, file.getValue()));
            }
            for (Map.Entry<Path, Path> file : staged.entrySet()) {
                target = file.getKey();
                replace(target, file.getValue());
            }
        } catch (IOException e) {
            while (!undo.isEmpty()) {
                undo.pop().run();
            }
            throw new SetupException(target + " cannot be written: " + SetupException.reason(e) + ".");
        }
    }

    private void createDirectory(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            createDirectory(directory.getParent());
            Files.createDirectory(directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            undo.push(() -> Files.delete(directory));
        }
    }

    private Path stage(Path target, Content content) throws IOException {
        Path staged = Files.createTempFile(target.resolveSibling("."), ".secure-", ".tmp", PosixFilePermissions.asFileAttribute(PRIVATE));
        undo.push(() -> Files.deleteIfExists(staged));
        Files.write(staged, content.bytes(), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        return Files.setPosixFilePermissions(staged, content.permissions());
    }

    private void replace(Path target, Path staged) throws IOException {
        Undo restore = () -> Files.delete(target);
        if (Files.exists(target)) {
            Content before = new Content(Files.readAllBytes(target), Files.getPosixFilePermissions(target));
            restore = () -> Files.move(stage(target, before), target, StandardCopyOption.ATOMIC_MOVE);
        }
        Files.move(staged, target, StandardCopyOption.ATOMIC_MOVE);
        undo.push(restore);
    }
}
