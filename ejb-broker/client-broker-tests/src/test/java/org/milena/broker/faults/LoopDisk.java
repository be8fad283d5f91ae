package org.milena.broker.faults;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;

/**
 * An ext4 file system on a loop device, whose power can be cut. The image file has only what the file system has written to the device, so a copy of
 * it lacks the dirty pages and the uncommitted journal. Mounting needs root: elsewhere the test is skipped.
 */
final class LoopDisk implements AutoCloseable {

    /** The journal is committed by fsync, and otherwise only every ten minutes. */
    private static final String MOUNT_OPTIONS = "loop,commit=600";

    private final Path image;
    private final Path root;

    LoopDisk(Path directory) throws IOException {
        image = directory.resolve("disk.img");
        root = Files.createDirectories(directory.resolve("disk"));
        assumeTrue(tryFormatAndMount(), "skipped: an ext4 image cannot be mounted here (that needs root, a loop device and mkfs.ext4)");
    }

    private boolean tryFormatAndMount() {
        try {
            return succeeds("mkfs.ext4", "-q", "-J", "size=16", "-E", "lazy_itable_init=0", image.toString(), "3G") && succeeds(mountCommand());
        } catch (UncheckedIOException programIsMissing) {
            return false;
        }
    }

    Path root() {
        return root;
    }

    /** Discards what has not reached the device, and mounts the rest. No process may have a file open. */
    void cutPower() throws IOException {
        Path copy = image.resolveSibling("copy.img");
        Path device = Path.of(run("findmnt", "--noheadings", "--output", "SOURCE", root.toString()).get(0));
        Path statistics = Path.of("/sys/block").resolve(device.getFileName()).resolve("stat");
        // A copy that overlaps the kernel's writeback could have a state that the device never had.
        Wait.until("a copy of the image during which the device is idle", () -> {
            String before = Files.readString(statistics);
            run("cp", "--sparse=always", image.toString(), copy.toString());
            return before.equals(Files.readString(statistics));
        });
        Wait.until("the image is unmounted", () -> succeeds("umount", root.toString()));
        Files.move(copy, image, StandardCopyOption.REPLACE_EXISTING);
        run(mountCommand());
    }

    private String[] mountCommand() {
        return new String[] {"mount", "-o", MOUNT_OPTIONS, image.toString(), root.toString()};
    }

    private static List<String> run(String... command) {
        try (ExternalProcess process = ExternalProcess.start(List.of(command), Map.of())) {
            return process.awaitSuccess(ExternalProcess.PATIENCE);
        }
    }

    private static boolean succeeds(String... command) {
        try (ExternalProcess process = ExternalProcess.start(List.of(command), Map.of())) {
            return process.awaitExit(ExternalProcess.PATIENCE) == 0;
        }
    }

    @Override
    public void close() {
        succeeds("umount", "--lazy", root.toString());
    }
}
