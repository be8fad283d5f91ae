package org.milena.setup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Puts the jars of the EAR into one directory, from which the launchers run {@code restore}, {@code promote} and {@code backup}. A Java runtime
 * without the JDK has no program for that. Several processes may unpack into the same directory, and read it meanwhile.
 */
public final class UnpackCommand {

    /** Created last, so the launchers repeat a run that was killed. */
    static final String COMPLETE = "complete";

    private UnpackCommand() {
    }

    /** The arguments are the EAR and the directory. */
    public static void main(String[] arguments) {
        try {
            unpack(Path.of(arguments[0]), Path.of(arguments[1]));
        } catch (IOException e) {
            System.err.println("milena: " + arguments[0] + " cannot be unpacked to " + arguments[1] + ": " + e);
            System.exit(1);
        }
    }

    static void unpack(Path ear, Path directory) throws IOException {
        Files.createDirectories(directory);
        try (ZipFile archive = new ZipFile(ear.toFile())) {
            for (ZipEntry entry : Collections.list(archive.entries())) {
                if (entry.getName().matches("(lib/)?[\\w.+-]+\\.jar")) {
                    try (InputStream content = archive.getInputStream(entry)) {
                        write(content, directory, entry.getName().replace("lib/", ""));
                    }
                }
            }
        }
        write(InputStream.nullInputStream(), directory, COMPLETE);
    }

    /** A standby may start again after a power cut, so each file is on disk before it has its name. */
    private static void write(InputStream content, Path directory, String name) throws IOException {
        Path temporary = Files.createTempFile(directory, name, ".tmp");
        try {
            Files.copy(content, temporary, StandardCopyOption.REPLACE_EXISTING);
            try (FileChannel file = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
                file.force(true);
            }
            Files.move(temporary, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }
}
