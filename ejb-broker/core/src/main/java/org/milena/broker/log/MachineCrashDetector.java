package org.milena.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Detects an unclean shutdown of the machine by storing its boot id in each log directory. If the boot id is unchanged at the next start, everything
 * that the previous process wrote is on disk or still in the page cache, regardless of how that process ended.
 */
public final class MachineCrashDetector implements LastShutdown {

    static final String FILE_NAME = "boot-id";

    /**
     * Stored in place of the boot id after a start has detected possible data loss, until a controller has learned of the loss. Otherwise a clean
     * shutdown in between would hide the loss.
     */
    private static final String UNREPORTED = "unreported";

    /** Exists only on Linux. On other systems, every unclean shutdown of the process counts as a crash of the machine. */
    private static final Path BOOT_ID_PATH = Path.of("/proc/sys/kernel/random/boot_id");

    private static final System.Logger LOG = System.getLogger(MachineCrashDetector.class.getName());

    private final Disk disk;
    private final List<Path> directories;
    private final String bootId;
    private final IncarnationMarks incarnations;
    private volatile boolean intact;

    private MachineCrashDetector(Disk disk, List<Path> directories, String bootId) {
        this.disk = disk;
        this.directories = directories;
        this.bootId = bootId;
        this.incarnations = new IncarnationMarks(disk, directories, bootId);
        this.intact = directories.stream().allMatch(this::isIntact);
    }

    /**
     * Determines from the log directories whether records may have been lost. If so, it overwrites the existing boot id files, so that the loss is
     * remembered until {@link #markReported}. Must be called before the logs are opened, because opening them removes the clean shutdown file.
     */
    public static MachineCrashDetector read(Disk disk, List<Path> directories) {
        return read(disk, directories, readBootId());
    }

    /** @param boot the id of the machine's current boot, or an empty string if it is unknown */
    public static MachineCrashDetector read(Disk disk, List<Path> directories, String boot) {
        MachineCrashDetector mark = new MachineCrashDetector(disk, directories, boot);
        if (!mark.intact) {
            mark.markLoss();
        }
        return mark;
    }

    private static String readBootId() {
        try {
            return Files.readString(BOOT_ID_PATH).trim();
        } catch (IOException e) {
            return "";
        }
    }

    /**
     * Whether the directory cannot have lost records: it has no partition, or it has no unreported loss and either was shut down cleanly or was last
     * used in the current boot. An unreadable directory counts as intact, because that failure is reported separately.
     */
    private boolean isIntact(Path directory) {
        try {
            if (!disk.exists(directory) || disk.list(directory).stream().allMatch(path -> LogNames.partition(path).isEmpty())) {
                return true;
            }
            Path mark = directory.resolve(FILE_NAME);
            String storedBootId = disk.exists(mark) ? new String(disk.readAll(mark), StandardCharsets.UTF_8) : "";
            return !storedBootId.equals(UNREPORTED)
                    && (disk.exists(directory.resolve(LogNames.CLEAN_SHUTDOWN)) || !bootId.isEmpty() && storedBootId.equals(bootId));
        } catch (IOException e) {
            return true;
        }
    }

    @Override
    public boolean isIntact() {
        return intact;
    }

    /** A broker that has always been standalone has no boot id file, and no controller to notify. */
    @Override
    public void markLoss() {
        intact = false;
        directories.stream().filter(directory -> disk.exists(directory.resolve(FILE_NAME))).forEach(this::markUnreported);
    }

    @Override
    public void markReported() {
        intact = true;
        directories.forEach(this::writeBootId);
    }

    @Override
    public IncarnationMarks incarnations() {
        return incarnations;
    }

    private void writeBootId(Path directory) {
        try {
            disk.replace(directory.resolve(FILE_NAME), bootId.getBytes(StandardCharsets.UTF_8), true);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "The boot id could not be written to " + directory + ", so the next start may be treated as one "
                    + "after a power failure. Check the disk", e);
        }
    }

    /** Overwrites the file in place if it cannot be replaced, because a full disk has no space for a second file. */
    private void markUnreported(Path directory) {
        Path file = directory.resolve(FILE_NAME);
        byte[] text = UNREPORTED.getBytes(StandardCharsets.UTF_8);
        try {
            disk.replace(file, text, true);
        } catch (IOException notReplaced) {
            try (Disk.Handle handle = disk.open(file, Disk.Mode.WRITE)) {
                handle.write(ByteBuffer.wrap(text), 0);
                handle.truncate(text.length);
                handle.force();
            } catch (IOException e) {
                LOG.log(System.Logger.Level.WARNING, "Records may have been lost in an unclean shutdown of the machine, and this could not be "
                        + "recorded in " + file + ". If the broker is stopped before it has rejoined its cluster, the next start does not detect "
                        + "the loss. Check the disk, and keep the broker running until it has rejoined", e);
            }
        }
    }
}
