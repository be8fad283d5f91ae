package org.milena.broker.log;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file beside the segments which says that the log's older records are in remote storage. Without it, recovery would take the first segment for the
 * start of the log. Writing it is the commit point of every change of the local start offset: recovery removes the segments below that offset.
 *
 * @param logStartOffset at the time of writing; the directory's checkpoint may have a later one
 */
record RemoteMarker(long logStartOffset, long localStartOffset) {

    static final String NAME = "milena-remote-start";

    private static final Pattern CONTENT = Pattern.compile("(\\d{1,18}) (\\d{1,18})\\s*");

    /** Returns null if the log has none. */
    static RemoteMarker read(Disk disk, Path directory) throws IOException {
        Path file = directory.resolve(NAME);
        if (!disk.exists(file)) {
            return null;
        }
        Matcher content = CONTENT.matcher(new String(disk.readAll(file), StandardCharsets.UTF_8));
        if (!content.matches()) {
            throw new IOException("Malformed " + file + ": it must have the log start offset and the base offset of the first local segment");
        }
        return new RemoteMarker(Long.parseLong(content.group(1)), Long.parseLong(content.group(2)));
    }

    void write(Disk disk, Path directory) throws IOException {
        disk.replace(directory.resolve(NAME), (logStartOffset + " " + localStartOffset + "\n").getBytes(StandardCharsets.UTF_8), true);
    }

    /** The removal of segments becomes durable first, or a power cut could bring back some of those that the marker excludes. */
    static void delete(Disk disk, Path directory) throws IOException {
        disk.syncDirectory(directory);
        disk.delete(directory.resolve(NAME));
        disk.syncDirectory(directory);
    }
}
