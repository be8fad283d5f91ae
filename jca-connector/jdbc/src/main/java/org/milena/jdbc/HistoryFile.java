package org.milena.jdbc;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.UUID;

/**
 * Keeps one line about a database across restarts of the application server, in that server's data directory. Outside an application server it
 * keeps nothing.
 */
final class HistoryFile {

    private static final Logger LOG = System.getLogger(HistoryFile.class.getName());

    private static final String DIRECTORY = "milena-guard";

    /** Null outside an application server. */
    private final Path directory;
    private final String name;

    /** @param url may have a password, so only its hash is stored */
    private HistoryFile(String url, String suffix) {
        String base = System.getProperty("jboss.server.data.dir", System.getProperty("com.sun.aas.instanceRoot"));
        this.directory = base == null ? null : Path.of(base, DIRECTORY);
        this.name = UUID.nameUUIDFromBytes(url.getBytes(StandardCharsets.UTF_8)) + suffix;
    }

    /** PostgreSQL does not show when it was promoted, so only its earlier timeline tells a recent promotion from an old one. */
    static HistoryFile ofTimeline(String url) {
        return new HistoryFile(url, "");
    }

    /** A restore leaves the timeline unchanged, so only a {@link LastCommit} that is missing shows it. */
    static HistoryFile ofLastCommit(String url) {
        return new HistoryFile(url, ".commit");
    }

    static HistoryFile ofPendingCommits(String url) {
        return new HistoryFile(url, ".pending");
    }

    /** Returns what {@link #writeWords} has written, and nothing if that is damaged. */
    List<String> readWords() {
        String line = read();
        if (line == null) {
            return List.of();
        }
        String content = line.substring(line.indexOf(' ') + 1);
        if (!line.equals(withChecksum(content))) {
            LOG.log(Level.WARNING, "The guard's note " + directory.resolve(name) + " is damaged, so the commits in it are ignored: " + line);
            return List.of();
        }
        return List.of(content.split(" "));
    }

    void writeWords(List<String> words) {
        write(words.isEmpty() ? "" : withChecksum(String.join(" ", words)));
    }

    private static String withChecksum(String content) {
        return Integer.toHexString(content.hashCode()) + " " + content;
    }

    /** Returns null if nothing is known. */
    String read() {
        if (directory == null) {
            return null;
        }
        try {
            String line = Files.readString(directory.resolve(name)).strip();
            return line.isEmpty() ? null : line;
        } catch (NoSuchFileException e) {
            return null;
        } catch (IOException e) {
            warn(e);
            return null;
        }
    }

    void write(String line) {
        if (directory == null) {
            return;
        }
        try {
            Files.createDirectories(directory);
            Path written = Files.writeString(directory.resolve(name + ".tmp"), line);
            Files.move(written, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            warn(e);
        }
    }

    private void warn(IOException failure) {
        LOG.log(Level.WARNING, "The guard cannot use " + directory + ", so it may miss or misreport a failover of the database that happens while"
                + " this server is down. Make that directory writable: " + failure);
    }
}
