package org.milena.broker.architecture;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Where the project's sources are, whichever module's tests ask. */
final class SourceTree {

    private static final Set<String> NOT_OURS = Set.of("target", "node_modules", ".git", ".idea");

    private SourceTree() {
    }

    /** The topmost directory with a pom above the module under test. */
    static Path root() {
        Path directory = Path.of("").toAbsolutePath();
        while (directory.getParent() != null && Files.exists(directory.getParent().resolve("pom.xml"))) {
            directory = directory.getParent();
        }
        return directory;
    }

    /** The files of all modules that have one of the extensions, without build output. */
    static List<Path> files(Set<String> extensions) throws IOException {
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(root(), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return NOT_OURS.contains(directory.getFileName().toString()) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                String name = file.getFileName().toString();
                if (extensions.contains(name.substring(name.lastIndexOf('.') + 1))) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException error) {
                return FileVisitResult.CONTINUE; // another build removes its files while we look
            }
        });
        return files;
    }
}
