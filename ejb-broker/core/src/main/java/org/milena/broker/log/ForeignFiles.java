package org.milena.broker.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Detects that a directory which is configured as a log directory holds the files of another program. */
public final class ForeignFiles {

    /** Entries that file systems, operating systems or a broker create next to the partitions. Names that begin with a dot are ignored too. */
    private static final Set<String> IGNORED_NAMES = Set.of("lost+found", "System Volume Information", "$RECYCLE.BIN",
            SettingsFile.NAME, SpaceReserve.NAME, Scrub.FILE, "bootstrap.checkpoint");

    private ForeignFiles() {
    }

    /**
     * Returns the sorted names of the files and directories that no broker created. The list is empty if the directory does not exist, has been used
     * by a broker before, or contains a partition.
     */
    public static List<String> list(Disk disk, Path directory) throws IOException {
        if (!disk.isDirectory(directory) || disk.exists(directory.resolve(MetaProperties.NAME))) {
            return List.of();
        }
        List<String> foreign = new ArrayList<>();
        for (Path entry : disk.list(directory)) {
            String name = entry.getFileName().toString();
            if (isPartition(disk, entry)) {
                return List.of();
            }
            if (!name.startsWith(".") && !IGNORED_NAMES.contains(name) && !name.endsWith("-offset-checkpoint")
                    && !name.startsWith("__cluster_metadata-")) {
                foreign.add(name);
            }
        }
        foreign.sort(null);
        return foreign;
    }

    /** A name like {@code backup-2025} is not sufficient: a partition directory also contains a segment file. */
    private static boolean isPartition(Disk disk, Path entry) throws IOException {
        return LogNames.partition(entry).isPresent() && disk.isDirectory(entry)
                && disk.list(entry).stream().anyMatch(file -> file.getFileName().toString().matches("\\d{20}\\.log"));
    }
}
