package org.milena.test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** A broker's temporary directory. It is deleted when it is closed, or else when the JVM ends. */
final class DataDirectory implements AutoCloseable {

    private final Path path;
    private final Thread hook = new Thread(this::deleteOnExit, "milena-test-cleanup");

    DataDirectory() {
        try {
            path = Files.createTempDirectory("milena-test-");
        } catch (IOException e) {
            throw new UncheckedIOException("The test broker's directory cannot be created in " + System.getProperty("java.io.tmpdir"), e);
        }
        Runtime.getRuntime().addShutdownHook(hook);
    }

    Path path() {
        return path;
    }

    /**
     * The JVM deletes these files after all shutdown hooks, in reverse order. Until then the broker keeps running, because other hooks may still
     * close its clients: Spring's does, and its consumers would wait for a stopped broker.
     */
    private void deleteOnExit() {
        try (Stream<Path> files = Files.walk(path)) {
            files.forEach(file -> file.toFile().deleteOnExit());
        } catch (IOException | UncheckedIOException e) {
            // Another hook is closing the broker, and deletes the directory.
        }
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException shuttingDown) {
            // The hook finds nothing to delete.
        }
        try (Stream<Path> files = Files.walk(path)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("The test broker's directory " + path + " cannot be deleted", e);
        }
    }
}
