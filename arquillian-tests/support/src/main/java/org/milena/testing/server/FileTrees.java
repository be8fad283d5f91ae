package org.milena.testing.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The file operations that prepare a server's directory. */
public final class FileTrees {
    private FileTrees() { }

    public static void delete(Path root) throws IOException {
        if (Files.exists(root)) {
            try (Stream<Path> paths = Files.walk(root)) {
                for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }

    /** Copies the content of {@code from} into the existing directory {@code to}. */
    public static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> paths = Files.walk(from)) {
            for (Path path : paths.skip(1).toList()) {
                Files.copy(path, to.resolve(from.relativize(path)));
            }
        }
    }

    /** A deployment scanner that watches the target's directory never sees a partial file. */
    static void copyAtomically(Path from, Path to) throws IOException {
        Path partial = Files.createDirectories(to.getParent()).resolveSibling(to.getFileName() + ".partial");
        Files.move(Files.copy(from, partial, StandardCopyOption.REPLACE_EXISTING), to, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Replaces the first match. Fails if there is none, so that a new server release cannot silently ignore an edit. */
    static void replaceFirst(Path file, String regex, String replacement) throws IOException {
        Matcher matcher = Pattern.compile(regex).matcher(Files.readString(file));
        if (!matcher.find()) {
            throw new IllegalStateException(file + " does not contain " + regex);
        }
        Files.writeString(file, matcher.replaceFirst(replacement));
    }
}
