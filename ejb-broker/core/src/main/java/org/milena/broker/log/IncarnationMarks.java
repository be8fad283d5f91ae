package org.milena.broker.log;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Ties each log directory of a clustered broker to the broker's registration in the metadata database. A file in the directory holds the incarnation
 * that last used it and that incarnation's heartbeat count. A directory whose file is behind the registration was restored from a backup or a
 * snapshot, or was offline, and lacks what the broker acknowledged since, whatever its clean-shutdown marker says. Kafka ignores the file.
 *
 * <p>Thread-safe. Writing blocks on the directory's disk.
 */
public final class IncarnationMarks {

    static final String NAME = "milena-incarnation";

    /** Heartbeats that may be missing when only the process was killed: the count is written after the database has stored it. */
    private static final long KILL_TOLERANCE = 4;

    /** Ten minutes of heartbeats, for a machine that went down: the count is not flushed, but no page stays dirty for that long. */
    private static final long REBOOT_TOLERANCE = 1_200;

    /** In place of a heartbeat count: the directory is known to be outdated. */
    private static final long OUTDATED = -1;

    private static final Pattern FORMAT = Pattern.compile("incarnation=(\\d{1,18})\nboot=(.*)\nheartbeats=(-?\\d{1,18})\n");

    private static final System.Logger LOG = System.getLogger(IncarnationMarks.class.getName());

    /** What a directory held at this start. The heartbeat count is {@link Long#MAX_VALUE} where it is not known. */
    private record Found(long incarnation, long heartbeats, long tolerance) {
    }

    private final Disk disk;
    private final String boot;
    private final Map<Path, Found> found = new HashMap<>();

    /** Reads the directories. Call it before the logs are opened, which removes the clean-shutdown marker. */
    IncarnationMarks(Disk disk, List<Path> directories, String boot) {
        this.disk = disk;
        this.boot = boot;
        for (Path directory : directories) {
            try {
                found.put(directory, read(directory));
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "The incarnation of " + directory + " cannot be read; the directory counts as outdated", e);
            }
        }
    }

    private Found read(Path directory) throws IOException {
        long bySettings = SettingsFile.incarnation(disk, directory); // the only record that release 0.2 keeps
        Path file = directory.resolve(NAME);
        Matcher mark = FORMAT.matcher(disk.exists(file) ? new String(disk.readAll(file), StandardCharsets.UTF_8) : "");
        if (!mark.lookingAt() || Long.parseLong(mark.group(1)) < bySettings) {
            return new Found(bySettings, Long.MAX_VALUE, 0);
        }
        long tolerance = disk.exists(directory.resolve(LogNames.CLEAN_SHUTDOWN)) ? Long.MAX_VALUE
                : !boot.isEmpty() && boot.equals(mark.group(2)) ? KILL_TOLERANCE : REBOOT_TOLERANCE;
        return new Found(Long.parseLong(mark.group(1)), Long.parseLong(mark.group(3)), tolerance);
    }

    /** Whether the directory, as this start found it, is older than the broker's last registration. */
    public boolean isOutdated(Path directory, long registeredIncarnation, long registeredHeartbeats) {
        Found mark = found.get(directory);
        return mark == null || mark.incarnation < registeredIncarnation || mark.heartbeats == OUTDATED
                || mark.incarnation == registeredIncarnation && registeredHeartbeats - mark.heartbeats > mark.tolerance;
    }

    /** Durably gives the directory to a new incarnation, before that registers. */
    public void begin(Path directory, long incarnation, long heartbeats) {
        write(directory, incarnation, heartbeats, true);
    }

    /** Records a heartbeat, in place and without a flush. */
    public void heartbeat(Path directory, long incarnation, long heartbeats) {
        write(directory, incarnation, heartbeats, false);
    }

    /** Durably marks the directory as outdated, for the next start. */
    public void outdate(Path directory, long incarnation) {
        write(directory, incarnation, OUTDATED, true);
    }

    private void write(Path directory, long incarnation, long heartbeats, boolean durable) {
        byte[] text = String.format(Locale.ROOT, "incarnation=%d\nboot=%s\nheartbeats=%018d\n", incarnation, boot, heartbeats)
                .getBytes(StandardCharsets.UTF_8);
        Path file = directory.resolve(NAME);
        try {
            if (durable) {
                disk.replace(file, text, true);
            } else {
                try (Disk.Handle handle = disk.open(file, Disk.Mode.CREATE)) {
                    handle.write(ByteBuffer.wrap(text), 0);
                }
            }
        } catch (IOException e) {
            LOG.log(durable ? Level.WARNING : Level.DEBUG, file + " cannot be written. At the next start the replicas in this directory may have "
                    + "to catch up before they can lead", e);
        }
    }
}
